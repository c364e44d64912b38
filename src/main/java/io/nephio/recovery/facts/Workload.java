package io.nephio.recovery.facts;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A Deployment, StatefulSet or DaemonSet.
 *
 * @param observedGeneration last generation that its controller has seen
 * @param desired number of desired pods
 * @param ready number of ready pods
 * @param updated number of pods of the newest template
 * @param onDelete whether new pods are created only when old ones are deleted
 * @param maxUnavailable how many of its pods an update may end before new ones are ready
 * @param revision revision of the newest template; empty if unknown
 * @param controller its controller, if it has one
 * @param lastProgress last time that a Deployment made progress
 * @param progressDeadline time in which a Deployment must make progress; empty if it has no limit
 */
public record Workload(
    ObjectRef ref,
    boolean deleting,
    long generation,
    long observedGeneration,
    int desired,
    int ready,
    int updated,
    boolean paused,
    boolean onDelete,
    int maxUnavailable,
    String revision,
    Optional<Owner> controller,
    Optional<Instant> lastProgress,
    Optional<Duration> progressDeadline,
    List<Condition> conditions)
    implements HasConditions {

  public Workload {
    conditions = List.copyOf(conditions);
  }

  /** Each of its pods has an identity, and no other pod takes its place meanwhile. */
  public boolean isStatefulSet() {
    return ref.kind().equals("StatefulSet");
  }

  /** The rollout of a Deployment is complete when all pods of the newest revision are available. */
  public boolean isRolling() {
    return condition("Progressing")
        .filter(c -> !c.reason().equals("NewReplicaSetAvailable"))
        .isPresent();
  }

  /** Returns a text like "1 of 2 pods of Deployment shop/web". */
  public String readyPods() {
    return ready + " of " + desired + " pods of " + ref;
  }

  public Owner owner() {
    return Owner.of(ref);
  }
}
