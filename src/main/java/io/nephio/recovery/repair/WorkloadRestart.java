package io.nephio.recovery.repair;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.ReplicaSet;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.ledger.PlannedAction;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses how a stalled workload is restarted: by an annotation in its pod template, or by evicting
 * its pods.
 *
 * <p>The annotation does not last if a custom resource owns the workload, because the controller of
 * that resource writes the template back. In a StatefulSet it does not restart the pod that hangs.
 * The controller waits for that one, and then restarts all the others.
 */
public final class WorkloadRestart {
  /** Sorts {@code db-2} before {@code db-10}. */
  private static final Comparator<ObjectRef> BY_ORDINAL =
      Comparator.comparing((ObjectRef pod) -> pod.name().length()).thenComparing(ObjectRef::name);

  private WorkloadRestart() {}

  public static PlannedAction of(ClusterContext context, Finding stalled) {
    Optional<Workload> evicted =
        stalled
            .owner()
            .flatMap(context::workload)
            .filter(
                w ->
                    w.isStatefulSet()
                        || w.controller().filter(Owner::isCustomResource).isPresent());
    return evicted.isEmpty()
        ? new PlannedAction(Action.RestartRollout, stalled.object(), Optional.empty())
        : new PlannedAction(
            Action.RestartPods,
            stalled.object(),
            Optional.empty(),
            stalledPods(context, evicted.get()).stream().map(Pod::ref).sorted(BY_ORDINAL).toList());
  }

  /**
   * Returns the pods of the failing revision that have not been ready for {@code
   * workloadRolloutTimeout}. Ready ones serve, and one that has just started may get ready. On a
   * Node that is not ready, the Node is the cause.
   */
  static List<Pod> stalledPods(ClusterContext context, Workload workload) {
    Instant latest = context.now().minus(context.policy().workloadRolloutTimeout().duration());
    return context.podsOf(workload.owner()).stream()
        .filter(p -> !p.isReady() && !p.finished() && !p.deleting())
        .filter(p -> !p.unreadySince().isAfter(latest))
        .filter(p -> p.containers().stream().noneMatch(Pod.Container::starting))
        .filter(p -> !isOutdated(context, workload, p))
        .filter(p -> context.node(p.node()).filter(n -> !n.isReady()).isEmpty())
        .toList();
  }

  /**
   * Returns whether the pod is of an older revision of a Deployment, which removes it by itself. A
   * StatefulSet goes on only when its pods of older revisions are ready too.
   */
  private static boolean isOutdated(ClusterContext context, Workload workload, Pod pod) {
    return pod.controller()
        .flatMap(context::replicaSet)
        .map(ReplicaSet::revision)
        .filter(r -> !r.isEmpty() && !r.equals(workload.revision()))
        .isPresent();
  }

  /** Tells how much of a workload is ready. */
  static String ready(ClusterContext context, Incident incident) {
    Optional<Owner> owner = incident.root().owner();
    Optional<Workload> workload = owner.flatMap(context::workload);
    return workload
        .map(w -> w.readyPods() + " ready; ")
        .or(() -> owner.map(o -> o.kind() + " " + o.name() + " creates a new pod; "))
        .orElse("");
  }
}
