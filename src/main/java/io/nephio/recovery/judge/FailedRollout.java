package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.PodTemplate;
import io.nephio.recovery.facts.ReplicaSet;
import io.nephio.recovery.facts.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Proves that a workload fails by what its newest revision changed: none of its pods has ever got
 * ready, and those of the revision before had.
 */
public record FailedRollout(ReplicaSet newest, ReplicaSet before) {

  /**
   * A kubelet says within this time that a new pod is not ready yet. With the strategy Recreate,
   * the old pods end about so long before the new ones start.
   */
  private static final Duration MOMENT = Duration.ofMinutes(1);

  /** These wait for the Node, the network or a volume, and not for what the template tells. */
  private static final Set<String> NOT_STARTED = Set.of("ContainerCreating", "PodInitializing");

  /** Returns the proof; empty if the cause may be another. */
  public static Optional<FailedRollout> of(ClusterContext context, Workload workload) {
    List<ReplicaSet> revisions =
        context.revisionsOf(workload.owner()).stream()
            .filter(r -> r.revision().matches("[0-9]{1,9}") && !r.template().isEmpty())
            .sorted(Comparator.comparing(FailedRollout::number).reversed())
            .toList();
    if (revisions.size() < 2
        || workload.paused()
        || workload.onDelete()
        || workload.observedGeneration() < workload.generation()) {
      return Optional.empty();
    }
    ReplicaSet newest = revisions.get(0);
    ReplicaSet before = revisions.get(1);
    return isCurrent(workload, newest)
            && hasNeverBeenReady(context, workload, newest)
            && wasReady(context, workload, before, newest)
        ? Optional.of(new FailedRollout(newest, before))
        : Optional.empty();
  }

  /** Returns whether images, commands, arguments or environment differ. */
  public boolean runsOther() {
    return !newest.template().equals(before.template());
  }

  /** Returns in what else they differ. */
  public Set<Character> parts() {
    return PodTemplate.differing(before.parts(), newest.parts());
  }

  private static int number(ReplicaSet revision) {
    return Integer.parseInt(revision.revision());
  }

  /** Returns whether the workload has this revision now. A DaemonSet does not tell. */
  private static boolean isCurrent(Workload workload, ReplicaSet newest) {
    return switch (workload.ref().kind()) {
      case "Deployment" -> newest.revision().equals(workload.revision());
      case "StatefulSet" -> newest.ref().name().equals(workload.revision());
      default -> true;
    };
  }

  private static boolean hasNeverBeenReady(
      ClusterContext context, Workload workload, ReplicaSet newest) {
    List<Pod> pods = pods(context, workload, newest);
    boolean incomplete =
        workload.ref().kind().equals("Deployment")
            ? workload.isRolling()
            : pods.stream().noneMatch(p -> p.unreadySince().isAfter(p.created().plus(MOMENT)));
    return incomplete
        && !pods.isEmpty()
        && pods.stream().noneMatch(Pod::isReady)
        && pods.stream().noneMatch(p -> p.isWaitingFor(NOT_STARTED))
        && pods.stream().allMatch(p -> context.node(p.node()).filter(Node::isReady).isPresent());
  }

  /** Finds the pods by their label, which ends the name of the revision or is all of it. */
  private static List<Pod> pods(ClusterContext context, Workload workload, ReplicaSet revision) {
    String name = revision.ref().name();
    return context.podsOf(workload.owner()).stream()
        .filter(p -> !p.finished() && !p.deleting() && !p.revision().isEmpty())
        .filter(p -> name.equals(p.revision()) || name.endsWith("-" + p.revision()))
        .toList();
  }

  /**
   * Asks the pods, or the Deployment if they are gone: it was available until the newest revision
   * came. That one must be new, because a revision that comes back keeps its age.
   */
  private static boolean wasReady(
      ClusterContext context, Workload workload, ReplicaSet before, ReplicaSet newest) {
    Optional<Instant> unavailable =
        workload.condition("Available", Status.False).flatMap(Condition::since);
    return pods(context, workload, before).stream().anyMatch(Pod::isReady)
        || unavailable
            .filter(since -> since.isAfter(newest.created().minus(MOMENT)))
            .filter(since -> since.isAfter(before.created().plus(MOMENT)))
            .filter(since -> newest.created().isAfter(before.created()))
            .isPresent();
  }
}
