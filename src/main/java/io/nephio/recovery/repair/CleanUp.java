package io.nephio.recovery.repair;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.ReplacedPods;
import io.nephio.recovery.ledger.PlannedAction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Deletes the {@link ReplacedPods} of a cluster. One proposal at a time has those of all owners and
 * of all events, so that a reboot does not make a pull request for each workload.
 *
 * <p>Each pod is judged by itself: when the proposal is made, and whenever the plan is asked about
 * it again. So a record stands although others have failed since, or some of its pods are gone.
 */
public record CleanUp(Policy policy, ClusterContext context, ProtectedTargetRule protectedTarget) {
  private static final int MAX_PODS = 50;

  /** Returns the action for an incident about such pods; empty for any other incident. */
  public Optional<PlannedAction> action(Incident incident) {
    if (!ReplacedPods.areFoundBy(context, incident.root())) {
      return Optional.empty();
    }
    List<ObjectRef> free =
        ReplacedPods.all(context).stream()
            .filter(p -> objection(incident, p).isEmpty())
            .limit(MAX_PODS)
            .map(Pod::ref)
            .toList();
    List<ObjectRef> pods = free.isEmpty() ? List.of(incident.root().object()) : free;
    return Optional.of(new PlannedAction(Action.DeletePod, pods.get(0), Optional.empty(), pods));
  }

  /** Returns why one of the pods must stay. Those that are gone by now do not matter. */
  public Optional<Objection> objection(Incident incident, PlannedAction act) {
    if (!act.isCleanUp()) {
      return Optional.empty();
    }
    return act.pods().stream()
        .flatMap(ref -> context.pod(ref).stream())
        .filter(p -> !p.deleting())
        .flatMap(p -> objection(incident, p).stream())
        .findFirst();
  }

  private Optional<Objection> objection(Incident incident, Pod pod) {
    if (!ReplacedPods.contain(context, pod)) {
      return Objection.later(pod.ref() + " is not a failed pod that others have replaced");
    }
    Instant due = pod.endedAt().plus(context.policy().podCrashThreshold().duration());
    if (due.isAfter(context.now())) {
      return Objection.later(pod.ref() + " has only just failed", due);
    }
    Optional<Workload> sick =
        context
            .topOwner(pod)
            .flatMap(context::workload)
            .filter(workload -> workload.ready() < workload.desired());
    if (sick.isPresent()) {
      return Objection.later(
          sick.get().readyPods() + " are ready; left-over pods are deleted once that is repaired");
    }
    PlannedAction alone = new PlannedAction(Action.DeletePod, pod.ref(), Optional.empty());
    Approvals approvals = new Approvals(context.cluster(), alone, Optional.empty());
    return protectedTarget
        .objection(context, incident, alone)
        .or(() -> approvals.observed(policy.spec()));
  }
}
