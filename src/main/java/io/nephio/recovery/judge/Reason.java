package io.nephio.recovery.judge;

import io.nephio.recovery.api.FailureClass;
import java.util.Optional;

/** Kinds of failure, spelled as in the plan's JSON and in the records. */
public enum Reason {
  InfraUnready,
  ControlPlaneUnhealthy(FailureClass.Machine, true),
  ClusterUnreachable,
  CredentialProblem,
  ControlPlaneOrNetwork,
  MachineFailed(FailureClass.Machine),
  MachineNotRunning(FailureClass.Machine),
  MachineNodeMissing(FailureClass.Machine),
  MachineDeletionStuck(FailureClass.Machine),
  NodeNotReady(FailureClass.Machine),
  /** A Ready Node whose host or runtime is broken, as it reports or as its pods show. */
  NodeUnhealthy(FailureClass.Machine),
  NodePressure(FailureClass.Pressure),
  NodeNetworkUnavailable(FailureClass.Network),
  /** A Node reports something that only people know the meaning of. */
  NodeProblem(FailureClass.Pressure),
  PodCrashLoop(FailureClass.Crash),
  PodFailed(FailureClass.Crash),
  PodConfigError(FailureClass.Crash),
  WorkloadStalled(FailureClass.Rollout),
  CrdMissing(FailureClass.Crd),
  CrdNotEstablished(FailureClass.Crd);

  private final Optional<FailureClass> failureClass;
  private final boolean gates;

  Reason() {
    this.failureClass = Optional.empty();
    this.gates = true;
  }

  Reason(FailureClass failureClass) {
    this(failureClass, false);
  }

  Reason(FailureClass failureClass, boolean gates) {
    this.failureClass = Optional.of(failureClass);
    this.gates = gates;
  }

  /**
   * Returns the failure class; empty if the whole cluster fails and no action inside it can help.
   */
  public Optional<FailureClass> failureClass() {
    return failureClass;
  }

  /**
   * Returns whether the failure blocks everything else in the cluster (section A of the recovery
   * flow).
   */
  public boolean gates() {
    return gates;
  }

  /** Returns whether a Machine failed, or the Node that it became. */
  public boolean isMachineFailure() {
    return !gates && failureClass.filter(FailureClass.Machine::equals).isPresent();
  }

  public boolean isPodFailure() {
    return failureClass.filter(FailureClass.Crash::equals).isPresent();
  }

  public boolean isPodOrWorkloadFailure() {
    return isPodFailure() || this == WorkloadStalled;
  }

  /** Returns whether the Node is Ready, but a bad place for its pods. */
  public boolean isPressureOrNetwork() {
    return this == NodePressure || this == NodeNetworkUnavailable;
  }
}
