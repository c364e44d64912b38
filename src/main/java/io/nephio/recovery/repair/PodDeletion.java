package io.nephio.recovery.repair;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.List;
import java.util.Optional;

/** Deletes a pod, if a new one follows that may not fail in the same way. */
public final class PodDeletion implements Repair {
  @Override
  public Optional<PlannedAction> cure(ClusterContext context, Incident incident) {
    return incident.root().reason().isPodFailure()
        ? Optional.of(
            new PlannedAction(Action.DeletePod, incident.root().object(), Optional.empty()))
        : Optional.empty();
  }

  @Override
  public List<SafetyRule> rules() {
    return List.of(PodDeletion::replaceable, new DependencyRule(), new EvictionRule(false));
  }

  private static Optional<Objection> replaceable(
      ClusterContext context, Incident incident, PlannedAction act) {
    Optional<Pod> pod = context.pod(incident.root().object());
    Optional<Objection> controllerObjection = pod.flatMap(p -> controllerObjection(context, p));
    if (controllerObjection.isPresent()
        || pod.filter(p -> blocksItsRollback(context, p)).isPresent()) {
      return controllerObjection;
    }
    return PodConfigurationRule.objection(incident)
        .or(() -> pod.flatMap(p -> revisionObjection(context, incident, p)))
        .or(() -> failedPodObjection(context, incident));
  }

  private static Optional<Objection> controllerObjection(ClusterContext context, Pod pod) {
    if (pod.mirror()) {
      return Objection.never(
          "a mirror pod: the kubelet of Node " + pod.node() + " runs it from a file of its own");
    }
    if (pod.controller().isEmpty()) {
      return Objection.never(
          "no controller owns this pod, so a deleted one would not come back; check its logs");
    }
    Owner controller = pod.controller().get();
    if (controller.kind().equals("Job")) {
      return Objection.never(
          "the Job controller retries by itself; deleting the pod would lose its logs and may run"
              + " the Job again");
    }
    Owner top = context.topOwner(pod).orElse(controller);
    return top.apiVersion().startsWith("apps/")
        ? Optional.empty()
        : Objection.never(
            "its controller "
                + top.kind()
                + " "
                + top.name()
                + " is unknown to the operator, which cannot tell whether a deleted pod would come"
                + " back");
  }

  /**
   * Forbids deleting a crashing pod if no other pod of its revision is ready. Nothing shows then
   * whether the pod or its revision is at fault.
   */
  private static Optional<Objection> revisionObjection(
      ClusterContext context, Incident incident, Pod pod) {
    if (incident.root().reason() != Reason.PodCrashLoop) {
      return Optional.empty();
    }
    Optional<Owner> owner = incident.root().owner();
    List<Pod> pods = owner.map(context::podsOf).orElse(List.of());
    List<Pod> others =
        pods.stream()
            .filter(p -> p.revision().equals(pod.revision()) && !p.finished() && !p.equals(pod))
            .toList();
    long ready = pods.stream().filter(Pod::isReady).count();
    boolean unlisted =
        owner
            .flatMap(context::workload)
            .filter(w -> w.updated() > 1 && w.ready() > ready)
            .isPresent();
    return unlisted || others.stream().anyMatch(Pod::isReady)
        ? Optional.empty()
        : Objection.never(
            (others.isEmpty()
                    ? "the only pod of its revision crashes"
                    : "no pod of its revision is ready")
                + ", so a new one probably would crash too: check its logs, image and configuration");
  }

  /**
   * Forbids deleting a failed pod that is already replaced, or whose owner's pods fail one after
   * the other.
   */
  private static Optional<Objection> failedPodObjection(ClusterContext context, Incident incident) {
    if (incident.root().reason() != Reason.PodFailed) {
      return Optional.empty();
    }
    Optional<Owner> owner = incident.root().owner();
    Optional<Workload> workload = owner.flatMap(context::workload);
    if (workload.filter(w -> w.ready() >= w.desired()).isPresent()) {
      return Objection.never(
          "it has been replaced: "
              + workload.get().readyPods()
              + " are ready; what is left may be removed by hand");
    }
    long failed =
        owner.stream()
            .flatMap(o -> context.podsOf(o).stream())
            .filter(p -> p.phase().equals("Failed"))
            .count();
    return failed > 1
        ? Objection.never(
            failed
                + " pods of this owner failed one after the other, so a new one would too; find out"
                + " why")
        : Optional.empty();
  }

  /**
   * Returns whether the pod blocks the rollback of its StatefulSet. Only then does deleting a
   * misconfigured pod help: the StatefulSet waits until its pod of the old revision is ready, which
   * never happens, before it creates one of the good revision.
   */
  private static boolean blocksItsRollback(ClusterContext context, Pod pod) {
    return pod.controller()
        .filter(c -> c.kind().equals("StatefulSet"))
        .flatMap(context::workload)
        .filter(w -> !w.onDelete())
        .filter(w -> !w.revision().isEmpty() && !pod.revision().isEmpty())
        .filter(w -> !w.revision().equals(pod.revision()))
        .isPresent();
  }

  @Override
  public List<Pod> evictedPods(ClusterContext context, PlannedAction act) {
    return context.pod(act.target()).stream().toList();
  }

  /** Only one pod fails, or several on one Node, so their revision is not at fault. */
  @Override
  public String why(ClusterContext context, Incident incident, PlannedAction act, Breaker breaker) {
    String pod = act.target().namespace() + "/" + act.target().name();
    long failing = incident.findings().stream().filter(f -> f.reason().isPodFailure()).count();
    String on = String.join(", ", incident.root().nodes());
    return WorkloadRestart.ready(context, incident)
        + (failing == 1
            ? pod + " is the only pod of its revision that fails here"
            : "%d pods of it fail, all on Node %s; %s is the first".formatted(failing, on, pod));
  }

  @Override
  public TargetObject target(RemediationSpec spec, ClusterContext context) {
    return new PodTarget(spec, context);
  }

  @Override
  public RepairText text(RemediationSpec spec) {
    return new RepairText(
        "delete",
        RepairText.target(spec),
        "delete "
            + RepairText.namedTarget(spec)
            + "; "
            + RepairText.controller(spec)
            + " creates a new one",
        "The logs of the pod go with it.",
        "its namespace is not protected; no error is seen in image, configuration or secrets; a"
            + " controller creates a new pod",
        "the new pod has been Ready");
  }

  @Override
  public boolean restartsContainers() {
    return true;
  }

  @Override
  public List<KubectlCommand> byHand(RemediationSpec spec, Cluster cluster) {
    return List.of(KubectlCommand.evict(Ledger.target(spec)));
  }

  @Override
  public ActionEvent event(RemediationSpec spec) {
    return new ActionEvent("PodDeleted", ActionEvent.object(spec) + " deleted by eviction");
  }
}
