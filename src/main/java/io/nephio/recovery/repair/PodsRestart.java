package io.nephio.recovery.repair;

import io.nephio.recovery.api.FieldLimits;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restarts a workload by evicting its stalled pods one after another. */
final class PodsRestart implements Repair {
  @Override
  public List<SafetyRule> rules() {
    return List.of(
        new PodConfigurationRule(),
        new DependencyRule(),
        new WorkloadRules(),
        PodsRestart::stalled,
        new EvictionRule(true));
  }

  private static Optional<Objection> stalled(
      ClusterContext context, Incident incident, PlannedAction act) {
    int pods = act.pods().size();
    if (pods > FieldLimits.PODS) {
      return Objection.never(
          "%d of its pods stall, and at most %d are evicted one after another: look for a common cause"
              .formatted(pods, FieldLimits.PODS));
    }
    return pods > 0
        ? Optional.empty()
        : Objection.later(
            "none of its pods on a ready Node has been unready for "
                + context.policy().workloadRolloutTimeout().text());
  }

  @Override
  public List<Pod> evictedPods(ClusterContext context, PlannedAction act) {
    return act.pods().stream().flatMap(p -> context.pod(p).stream()).toList();
  }

  @Override
  public String why(ClusterContext context, Incident incident, PlannedAction act, Breaker breaker) {
    Optional<Workload> workload = incident.root().owner().flatMap(context::workload);
    String owner =
        workload
            .flatMap(Workload::controller)
            .map(c -> c.kind() + " " + c.name() + " would undo a restart annotation, so ")
            .orElse("");
    String others =
        workload
            .filter(Workload::isStatefulSet)
            .map(w -> w.updated() < w.desired() ? " until its unfinished update goes on" : "")
            .map(until -> "; those that are ready stay" + until)
            .orElse("");
    return WorkloadRestart.ready(context, incident)
        + owner
        + "the pods that stall (%d) are evicted in turn".formatted(act.pods().size())
        + others;
  }

  @Override
  public TargetObject target(RemediationSpec spec, ClusterContext context) {
    return new WorkloadTarget(spec, context.cluster());
  }

  @Override
  public RepairText text(RemediationSpec spec) {
    return new RepairText(
        "restart",
        RepairText.target(spec),
        "evict the stalled pods of "
            + RepairText.namedTarget(spec)
            + ", as their PodDisruptionBudget allows: "
            + RepairText.pods(spec, ", then ")
            + "; each only once the others are ready",
        "The logs of these pods go with them.",
        "its namespace is not protected; it is not paused or OnDelete; "
            + (spec.target().kind().equals("StatefulSet")
                ? "all its other members are ready; "
                : "")
            + "no error is seen in image, configuration, volumes or scheduling; pods are evicted,"
            + " never deleted",
        "all its pods have been Ready");
  }

  @Override
  public boolean restartsContainers() {
    return true;
  }

  @Override
  public boolean isSeenLater(RemediationSpec spec) {
    return true;
  }

  /** Waits after each pod until one more is ready than before. */
  @Override
  public List<KubectlCommand> byHand(RemediationSpec spec, Cluster cluster) {
    ObjectRef workload = Ledger.target(spec);
    int ready =
        cluster.contents().workloads().items().stream()
            .filter(w -> w.ref().uid().equals(workload.uid()))
            .mapToInt(Workload::ready)
            .sum();
    List<KubectlCommand> commands = new ArrayList<>();
    for (ObjectRef pod : Ledger.pods(spec)) {
      if (!commands.isEmpty()) {
        ready++;
        String condition = "--for=jsonpath={.status.readyReplicas}=" + ready;
        commands.add(KubectlCommand.on(workload, "wait", condition, "--timeout=10m"));
      }
      commands.add(KubectlCommand.evict(pod));
    }
    return commands;
  }

  @Override
  public ActionEvent event(RemediationSpec spec) {
    return new ActionEvent(
        "PodsRestarted", "stalled pods of " + ActionEvent.object(spec) + " evicted one by one");
  }
}
