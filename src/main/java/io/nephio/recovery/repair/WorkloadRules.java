package io.nephio.recovery.repair;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.FieldLimits;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.ledger.PlannedAction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Forbids restarting a workload if the new pods would fail in the same way. */
final class WorkloadRules implements SafetyRule {
  private static final int LONGEST = 200;

  @Override
  public Optional<Objection> objection(
      ClusterContext context, Incident incident, PlannedAction act) {
    boolean evicts = act.action() == Action.RestartPods;
    Optional<Workload> seen = incident.root().owner().flatMap(context::workload);
    if (seen.isEmpty()) {
      return Objection.never("the workload was not read");
    }
    Workload workload = seen.get();
    if (workload.controller().isPresent() && !evicts) {
      return Objection.never(
          workload.controller().get().kind()
              + " "
              + workload.controller().get().name()
              + " owns this workload and would undo the restart; look there");
    }
    if (workload.onDelete()) {
      return Objection.never("its update strategy is OnDelete: a person has to delete its pods");
    }
    Optional<Condition> refused = workload.condition("ReplicaFailure", Status.True);
    if (refused.isPresent()) {
      return Objection.never(
          "its pods are refused: " + refused.get().reason() + " " + refused.get().message());
    }
    return ending(context, workload).or(() -> pods(context, incident, workload, act));
  }

  /** A StatefulSet creates no pod while the last one of that name still ends. */
  private static Optional<Objection> ending(ClusterContext context, Workload workload) {
    if (!workload.isStatefulSet()) {
      return Optional.empty();
    }
    Duration timeout = context.policy().workloadRolloutTimeout().duration();
    return context.podsOf(workload.owner()).stream()
        .filter(p -> context.node(p.node()).filter(Node::isReady).isPresent())
        .filter(
            p ->
                p.deletionDeadline()
                    .filter(end -> context.hasPassed(end.plus(timeout)))
                    .isPresent())
        .findFirst()
        .flatMap(
            p ->
                Objection.never(
                    "its pod %s is being deleted and does not end, and no other can take its place: look at its finalizers, its volumes and the kubelet"
                        .formatted(p.ref().name())));
  }

  private static Optional<Objection> pods(
      ClusterContext context, Incident incident, Workload workload, PlannedAction act) {
    if (!(context.cluster().contents().pods() instanceof Listing.Read<?>)) {
      return Objection.never(
          "its pods were not read, so the operator cannot tell why they are not ready");
    }
    List<Pod> pods =
        context.podsOf(workload.owner()).stream()
            .filter(p -> !p.isReady() && !p.finished())
            .toList();
    if (pods.isEmpty()) {
      return Objection.never(
          "its missing pods are not being created: check quota, admission and the controller");
    }
    if (act.action() == Action.RestartPods) {
      // A pod that has taken the place of an evicted one is still starting.
      pods = pods.stream().filter(p -> act.pods().contains(p.ref())).toList();
    }
    Optional<Condition> nowhere =
        pods.stream().flatMap(p -> p.unschedulable().stream()).findFirst();
    if (nowhere.isPresent()) {
      return Objection.never(
          "no Node fits its pods: " + FieldLimits.truncate(nowhere.get().message(), LONGEST));
    }
    return notStarting(context, incident, pods);
  }

  private static Optional<Objection> notStarting(
      ClusterContext context, Incident incident, List<Pod> pods) {
    Optional<Pod> starting =
        pods.stream().filter(p -> p.phase().equals("Pending") && !p.node().isEmpty()).findFirst();
    Optional<Finding> sick =
        incident.findings().stream()
            .filter(f -> f.reason().isPodFailure() && f.owner().equals(incident.root().owner()))
            .findFirst();
    if (sick.isEmpty() && starting.isPresent()) {
      return Objection.never(
          "its pod "
              + starting.get().ref().name()
              + " is scheduled and does not start: "
              + context
                  .warning(starting.get().ref())
                  .map(w -> FieldLimits.truncateStart(w.text(), LONGEST))
                  .orElse("check its volumes, Secrets, ConfigMaps and events"));
    }
    return incident.root().reason().isPodFailure()
        ? Optional.empty()
        : sick.flatMap(f -> crashing(incident, f));
  }

  /**
   * Leaves the decision to the incident of the crashing pod, unless a new pod would not help
   * either.
   */
  private static Optional<Objection> crashing(Incident incident, Finding sick) {
    boolean never =
        sick.reason() == Reason.PodConfigError
            || sick.nodes().size() > 1
            || isOnSeveralNodes(incident)
            || sick.owner().filter(o -> o.kind().equals("DaemonSet")).isPresent();
    return never
        ? Objection.never(sick.message() + ": a restart would not fix that")
        : Objection.later("its pod " + sick.object().name() + " crashes, and is judged separately");
  }

  private static boolean isOnSeveralNodes(Incident incident) {
    return incident.symptoms().stream()
            .filter(f -> f.reason().isPodFailure())
            .flatMap(f -> f.nodes().stream())
            .distinct()
            .count()
        > 1;
  }
}
