package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.ControlPlane;
import io.nephio.recovery.facts.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Implements section A2 of the recovery flow: checks the control plane, KubeadmControlPlane or
 * equivalent.
 *
 * <p>The whole control plane looks unhealthy while one member is replaced. So nothing is found
 * while a member is deleted or provisioned within its time limit. After that, {@link MachineJudge}
 * reports the Machine itself.
 */
record ControlPlaneJudge(ClusterContext context) {
  /** Reasons for {@code Ready=False} that mean work in progress in the v1beta1 contract. */
  private static final List<String> IN_PROGRESS =
      List.of("ScalingUp", "ScalingDown", "RollingUpdateInProgress", "Deleting");

  /** How a KubeadmControlPlane words it, in either contract. */
  private static final Pattern LEFT_OVER =
      Pattern.compile("does not have a corresponding machine", Pattern.CASE_INSENSITIVE);

  /**
   * One unhealthy member makes these conditions False while the control plane may still be
   * available.
   */
  static final List<String> OF_MEMBERS =
      List.of("EtcdClusterHealthy", "ControlPlaneComponentsHealthy");

  List<Finding> judge() {
    return context.cluster().clusterApi().findControlPlane().stream()
        .filter(plane -> !plane.deleting() && !plane.paused())
        .flatMap(plane -> unhealthy(plane).stream())
        .toList();
  }

  private Optional<Finding> unhealthy(ControlPlane plane) {
    boolean initialized = context.cluster().clusterApi().initialized().orElse(true);
    List<String> problems = new ArrayList<>();
    if (!initialized) {
      problems.add("it was never initialized");
    }
    if (plane.hasUnreadyReplicas()) {
      problems.add(
          plane.ready().orElse(0) + " of " + plane.replicas().orElse(0) + " replicas ready");
    }
    List<Condition> bad = initialized ? failedConditions(plane) : List.of();
    bad.forEach(c -> problems.add((c.summary() + " " + c.text()).strip()));
    if (problems.isEmpty() || (initialized && isReplacingMember())) {
      return Optional.empty();
    }
    Instant since = context.notAfterNow(since(plane, initialized, bad));
    String object = plane.ref().toString();
    List<Evidence> evidence = new ArrayList<>();
    if (problems.size() > bad.size()) {
      evidence.add(new Evidence(object, problems.get(0), "", Optional.of(since)));
    }
    bad.forEach(c -> evidence.add(Evidence.of(plane.ref(), c)));
    return Optional.of(
        context.finding(
            plane.ref(),
            Reason.ControlPlaneUnhealthy,
            since,
            since.plus(context.policy().controlPlaneTimeout().duration()),
            evidence,
            "the control plane is not healthy: " + String.join(", ", problems)));
  }

  /**
   * Returns the conditions that show a failure. The newest contract has {@code Available};
   * providers of the older one use {@code Ready} for the same.
   */
  private List<Condition> failedConditions(ControlPlane plane) {
    boolean unreachable =
        context.cluster().connectivity() instanceof Connectivity.Unreachable
            || context.cluster().clusterApi().failedProbe().isPresent();
    return Stream.concat(Stream.of("Available", "Ready"), OF_MEMBERS.stream())
        .flatMap(plane::notTrue)
        .filter(
            c ->
                !(unreachable || OF_MEMBERS.contains(c.type()))
                    || c.status() == Condition.Status.False)
        .filter(
            c ->
                !c.type().equals("Ready")
                    || !(plane.rollingOut() || IN_PROGRESS.contains(c.reason())))
        .filter(c -> plane.hasUnreadyReplicas() || !isLeftOver(c))
        .toList();
  }

  /**
   * Returns whether the condition is False only because of what a former member has left: a Node or
   * an entry in etcd's list of members.
   */
  private boolean isLeftOver(Condition condition) {
    List<ControlPlaneMember> members = ControlPlaneMember.all(context.cluster());
    boolean healthy =
        !members.isEmpty() && members.stream().allMatch(m -> m.nodeReady() && m.reportsHealth());
    return (healthy && !condition.type().equals("Available"))
        || (!condition.message().isBlank()
            && Stream.of(condition.message().split("[\\n;]"))
                .allMatch(line -> line.isBlank() || LEFT_OVER.matcher(line).find()));
  }

  private boolean isReplacingMember() {
    return context.cluster().machines().stream()
        .filter(Machine::controlPlane)
        .anyMatch(m -> m.deleting() ? isDeletingInTime(m) : isStarting(m));
  }

  private boolean isDeletingInTime(Machine machine) {
    Duration limit = context.policy().machineDeletionTimeout().duration();
    return machine.deletionRequested().map(t -> !context.hasPassed(t.plus(limit))).orElse(true);
  }

  private boolean isStarting(Machine machine) {
    Duration limit = context.policy().machineStartupTimeout().duration();
    return machine.node().isEmpty()
        && machine.failure().isEmpty()
        && !context.hasPassed(machine.created().plus(limit));
  }

  private Instant since(ControlPlane plane, boolean initialized, List<Condition> bad) {
    if (!initialized) {
      Optional<Instant> infrastructure = trueSince(context.cluster().infrastructureReady());
      return infrastructure.filter(plane.created()::isBefore).orElse(plane.created());
    }
    Stream<Condition> missing =
        plane.hasUnreadyReplicas() ? missingReplicaConditions(plane) : Stream.empty();
    return Stream.concat(bad.stream(), missing)
        .flatMap(c -> c.since().stream())
        .min(Comparator.naturalOrder())
        .or(() -> trueSince(plane.condition("ScalingUp")))
        .orElseGet(context::uncachedNow);
  }

  private static Optional<Instant> trueSince(Optional<Condition> condition) {
    return condition.filter(c -> c.status() == Condition.Status.True).flatMap(Condition::since);
  }

  /** Returns the conditions that may tell since when replicas are missing. */
  private Stream<Condition> missingReplicaConditions(ControlPlane plane) {
    return Stream.concat(
        Stream.concat(Stream.of("MachinesReady"), OF_MEMBERS.stream()).flatMap(plane::notTrue),
        context.cluster().machines().stream()
            .filter(Machine::controlPlane)
            .flatMap(m -> m.notTrue("NodeHealthy", "Ready")));
  }
}
