package io.nephio.recovery.judge;

import io.nephio.recovery.api.RebootFirst;
import io.nephio.recovery.facts.BareMetalHost;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finds the only Machine of a control plane dead, although its cluster is unreachable.
 *
 * <p>An unreachable cluster is unknown, not failed. This is the one exception, because the death of
 * that Machine takes away the API that would prove it, and a reboot is the only remedy. It takes
 * all of this evidence: its host is on and provisioned; neither Cluster API nor the operator has
 * got an answer for {@code controlPlaneTimeout}; other clusters have answered the operator all that
 * time.
 */
public final class SilentControlPlane {

  private SilentControlPlane() {}

  /** The evidence, and since when all of it is there. */
  private record Silence(
      Machine machine, BareMetalHost host, Condition probe, Instant alone, Instant since) {}

  private static Optional<Silence> silence(ClusterContext context) {
    Cluster cluster = context.cluster();
    List<Machine> members = cluster.machines().stream().filter(Machine::controlPlane).toList();
    if (members.size() != 1
        || context.policy().rebootFirst() == RebootFirst.Never
        || !(cluster.connectivity() instanceof Connectivity.Unreachable lost)
        || lost.aloneSince().isEmpty()) {
      return Optional.empty();
    }
    Optional<BareMetalHost> host =
        cluster.clusterApi().hostOf(members.get(0)).filter(h -> h.poweredOn() && h.isProvisioned());
    Optional<Condition> probe = cluster.clusterApi().failedProbe();
    if (host.isEmpty() || probe.isEmpty()) {
      return Optional.empty();
    }
    Instant alone = lost.aloneSince().get();
    Instant since = probe.get().since().filter(alone::isBefore).orElse(alone);
    return Optional.of(
        new Silence(members.get(0), host.get(), probe.get(), alone, context.notAfterNow(since)));
  }

  /** Returns whether the evidence has been there for long enough, without any interruption. */
  public static boolean isProven(ClusterContext context) {
    Duration timeout = context.policy().controlPlaneTimeout().duration();
    return silence(context).filter(s -> context.hasPassed(s.since().plus(timeout))).isPresent();
  }

  static Optional<Finding> finding(ClusterContext context) {
    return silence(context).map(s -> finding(context, s));
  }

  private static Finding finding(ClusterContext context, Silence silence) {
    String cluster = context.cluster().object().toString();
    Machine machine = silence.machine();
    BareMetalHost host = silence.host();
    return new MachineJudge(context)
        .finding(
            machine,
            Reason.ControlPlaneUnhealthy,
            silence.since(),
            context.policy().controlPlaneTimeout().duration(),
            List.of(
                Evidence.of(context.cluster().object(), silence.probe()),
                new Evidence(
                    cluster,
                    "reachable=False",
                    "other clusters answer the operator",
                    Optional.of(silence.alone())),
                new Evidence(
                    host.ref().toString(), "poweredOn=true", host.state(), Optional.empty())),
            "the only control-plane Machine is silent: since "
                + silence.since()
                + " neither Cluster API nor this operator reaches its API server, other clusters"
                + " answer, and "
                + host.ref()
                + " is on and provisioned");
  }
}
