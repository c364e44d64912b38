package io.nephio.recovery.facts;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A pod of a workload cluster.
 *
 * @param deletionDeadline end of the grace period, if the pod is being deleted
 * @param mirror whether it mirrors a static pod, which the kubelet runs from a local file
 * @param controller direct controller
 * @param revision revision of the owner's template that it was created from; empty if unknown
 * @param node empty until it is scheduled
 * @param containers init containers first
 * @param emptyDirs names of the emptyDir volumes that are on the disk of its Node
 */
public record Pod(
    ObjectRef ref,
    Map<String, String> labels,
    Instant created,
    boolean deleting,
    Optional<Instant> deletionDeadline,
    boolean mirror,
    Optional<Owner> controller,
    String revision,
    String node,
    String phase,
    String reason,
    List<Condition> conditions,
    List<Container> containers,
    List<String> emptyDirs)
    implements HasConditions {

  public Pod {
    labels = Map.copyOf(labels);
    conditions = List.copyOf(conditions);
    containers = List.copyOf(containers);
    emptyDirs = List.copyOf(emptyDirs);
  }

  /**
   * A container, its current state and the end of its previous run.
   *
   * @param starting whether it runs, but its startup probe has not succeeded yet
   * @param image empty while it is ready
   */
  public record Container(
      String name,
      boolean ready,
      boolean starting,
      int restarts,
      Optional<Waiting> waiting,
      Optional<Terminated> terminated,
      Optional<Terminated> lastTerminated,
      String image) {}

  public record Waiting(String reason, String message) {}

  /**
   * The end of a run of a container.
   *
   * @param unreachable the server that its last message says it could not reach, and the error;
   *     empty if it says no such thing
   */
  public record Terminated(
      int exitCode,
      String reason,
      String unreachable,
      Optional<Instant> startedAt,
      Optional<Instant> finishedAt) {}

  public boolean isReady() {
    return condition("Ready", Condition.Status.True).isPresent();
  }

  /** Returns since when the pod is not ready, or has no Node. For a pod that is not ready. */
  public Instant unreadySince() {
    return notTrue("Ready", "PodScheduled")
        .flatMap(c -> c.since().stream())
        .findFirst()
        .orElse(created);
  }

  /**
   * Returns whether it has a Node, and all its containers wait to start there for such a reason.
   */
  public boolean isWaitingFor(Set<String> reasons) {
    return phase.equals("Pending")
        && !node.isEmpty()
        && !deleting
        && !containers.isEmpty()
        && containers.stream()
            .allMatch(c -> c.waiting().filter(w -> reasons.contains(w.reason())).isPresent());
  }

  public boolean finished() {
    return phase.equals("Succeeded") || phase.equals("Failed");
  }

  /**
   * Returns when the last container ended. An evicted pod has no container status left, so its
   * conditions are used.
   */
  public Instant endedAt() {
    return containers.stream()
        .flatMap(c -> c.terminated().stream())
        .flatMap(e -> e.finishedAt().stream())
        .max(Comparator.naturalOrder())
        .or(
            () ->
                Stream.of("DisruptionTarget", "ContainersReady", "Ready")
                    .flatMap(t -> condition(t).stream())
                    .flatMap(c -> c.since().stream())
                    .findFirst())
        .orElse(created);
  }

  /** Returns the condition that the scheduler sets when no Node fits. */
  public Optional<Condition> unschedulable() {
    return condition("PodScheduled", Condition.Status.False).filter(c -> node.isEmpty());
  }
}
