package io.nephio.recovery.repair;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.FailedRollout;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Restarts a workload by an annotation in its pod template, in its package if it has one. */
final class RolloutRestart implements Repair {
  @Override
  public Optional<PlannedAction> cure(ClusterContext context, Incident incident) {
    return incident.root().reason() == Reason.WorkloadStalled
        ? Optional.of(WorkloadRestart.of(context, incident.root()))
        : Optional.empty();
  }

  @Override
  public List<SafetyRule> rules() {
    return List.of(
        new PodConfigurationRule(),
        new DependencyRule(),
        new WorkloadRules(),
        RolloutRestart::outage,
        new EvictionRule(false));
  }

  private static Optional<Objection> outage(
      ClusterContext context, Incident incident, PlannedAction act) {
    return workload(context, act)
        .filter(w -> w.ready() > 0 && w.maxUnavailable() >= w.desired())
        .flatMap(
            w ->
                Objection.never(
                    "its update strategy would end all ready pods (%d) before new ones are ready"
                        .formatted(w.ready())));
  }

  /** Returns the ready pods if the update may end some of them before new ones are ready. */
  @Override
  public List<Pod> evictedPods(ClusterContext context, PlannedAction act) {
    return workload(context, act).stream()
        .filter(w -> w.ready() > w.desired() - w.maxUnavailable())
        .flatMap(w -> context.podsOf(w.owner()).stream())
        .filter(Pod::isReady)
        .toList();
  }

  private static Optional<Workload> workload(ClusterContext context, PlannedAction act) {
    return context.workload(Owner.of(act.target()));
  }

  @Override
  public String why(ClusterContext context, Incident incident, PlannedAction act, Breaker breaker) {
    boolean changed =
        workload(context, act)
            .flatMap(w -> FailedRollout.of(context, w))
            .filter(FailedRollout::runsOther)
            .isPresent();
    return WorkloadRestart.ready(context, incident)
        + (changed
            ? "no pod of its newest revision has ever been ready, those of the one before were:"
                + " what changed may be the cause, and a restart does not take it back"
            : "no cause is seen that a restart would not fix");
  }

  @Override
  public TargetObject target(RemediationSpec spec, ClusterContext context) {
    return new WorkloadTarget(spec, context.cluster());
  }

  @Override
  public RepairText text(RemediationSpec spec) {
    boolean edits = spec.edit() != null;
    return new RepairText(
        "restart",
        RepairText.target(spec),
        "replace the pods of "
            + RepairText.namedTarget(spec)
            + " one after the other, by an annotation "
            + (edits ? "in its package and on the workload" : "of its pod template"),
        "The logs of the old pods go with them."
            + (edits ? " A revert replaces the pods once again." : ""),
        "its namespace is not protected; it is not paused, OnDelete or owned by another controller;"
            + " no error is seen in image, configuration, volumes or scheduling; no ready pod ends"
            + " before a new one is ready, unless PodDisruptionBudgets allow it",
        "all its pods have been Ready");
  }

  @Override
  public boolean restartsContainers() {
    return true;
  }

  @Override
  public List<KubectlCommand> byHand(RemediationSpec spec, Cluster cluster) {
    Map<String, ?> annotations = Map.of(WellKnownNames.RESTARTED_AT, spec.proposedAt().toString());
    return List.of(
        KubectlCommand.patch(
            Ledger.target(spec),
            Map.of(),
            Map.of("template", Map.of("metadata", Map.of("annotations", annotations)))));
  }

  @Override
  public ActionEvent event(RemediationSpec spec) {
    return new ActionEvent("RolloutRestarted", ActionEvent.object(spec) + " restarted");
  }
}
