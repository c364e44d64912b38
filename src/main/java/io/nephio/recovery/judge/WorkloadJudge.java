package io.nephio.recovery.judge;

import io.nephio.recovery.api.PolicyDuration;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Implements section E of the recovery flow: finds Deployments, StatefulSets and DaemonSets with
 * fewer ready pods than wanted for longer than {@code workloadRolloutTimeout}.
 *
 * <p>Pods of an old template are no stall: {@code OnDelete} and partitions keep them on purpose.
 * Pods in their termination grace period, on a Node whose Machine is being deleted, or whose
 * startup probe has not succeeded yet, do not count either. Kubernetes stores no time of the last
 * update. For a Deployment the last progress is used, for the others the time when the first of the
 * unready pods became unready.
 */
record WorkloadJudge(ClusterContext context) {

  List<Finding> judge() {
    return context.cluster().contents().workloads().items().stream()
        .filter(w -> !w.deleting() && !w.paused() && w.desired() > 0)
        .filter(w -> w.observedGeneration() >= w.generation())
        .flatMap(w -> stalled(w).stream())
        .toList();
  }

  private Optional<Finding> stalled(Workload workload) {
    Optional<Condition> deadline = workload.condition("Progressing", Status.False);
    if (workload.ready() >= workload.desired() && deadline.isEmpty()) {
      return Optional.empty();
    }
    List<Pod> unready =
        context.podsOf(workload.owner()).stream()
            .filter(p -> !p.isReady() && !p.finished())
            .toList();
    List<Pod> pods = unready.stream().filter(p -> !isTerminating(p) && !isStarting(p)).toList();
    int awaited = unready.size() - pods.size();
    boolean starting = unready.stream().anyMatch(this::isStarting);
    if ((deadline.isEmpty() || starting)
        && awaited > 0
        && workload.desired() - workload.ready() <= awaited) {
      return Optional.empty();
    }
    Instant since = context.notAfterNow(since(workload, deadline, pods));
    return Optional.of(finding(workload, deadline, since, pods));
  }

  private Finding finding(
      Workload workload, Optional<Condition> deadline, Instant since, List<Pod> pods) {
    PolicyDuration timeout = context.policy().workloadRolloutTimeout();
    Optional<Duration> own =
        deadline.isEmpty() ? longerDeadline(workload, timeout.duration()) : Optional.empty();
    List<Evidence> evidence = new ArrayList<>();
    String object = workload.ref().toString();
    evidence.add(
        new Evidence(
            object,
            workload.ready() + " of " + workload.desired() + " ready",
            "",
            Optional.of(since)));
    Stream.of("Progressing", "Available", "ReplicaFailure")
        .flatMap(t -> workload.condition(t).stream())
        .filter(c -> c.type().equals("ReplicaFailure") == (c.status() == Status.True))
        .forEach(c -> evidence.add(Evidence.of(workload.ref(), c)));
    pods.stream()
        .flatMap(p -> context.warning(p.ref()).stream().map(w -> Evidence.of(p.ref(), w)))
        .findFirst()
        .ifPresent(evidence::add);
    return context
        .finding(
            workload.ref(),
            Reason.WorkloadStalled,
            since,
            since.plus(own.orElse(timeout.duration())),
            evidence,
            workload.ready()
                + " of "
                + workload.desired()
                + " pods ready"
                + deadline.map(c -> ", " + c.reason()).orElse(""))
        .withOwner(
            Optional.of(workload.owner()),
            workload.revision(),
            pods.stream().map(Pod::node).distinct().sorted().toList());
  }

  /** Returns the time that a Deployment asks for its rollout, if that is more than the policy's. */
  private static Optional<Duration> longerDeadline(Workload workload, Duration timeout) {
    return workload
        .progressDeadline()
        .filter(own -> workload.isRolling() && own.compareTo(timeout) > 0);
  }

  /** A startup probe gives a container all the time that it needs, unless it crashes meanwhile. */
  private boolean isStarting(Pod pod) {
    return pod.containers().stream().anyMatch(Pod.Container::starting)
        && ContainerFailure.of(context, pod).isEmpty();
  }

  private boolean isTerminating(Pod pod) {
    return pod.deletionDeadline().filter(end -> !context.hasPassed(end)).isPresent()
        || context.isOnDeletingMachine(pod);
  }

  private Instant since(Workload workload, Optional<Condition> deadline, List<Pod> pods) {
    if ((deadline.isPresent() || workload.isRolling()) && workload.lastProgress().isPresent()) {
      return workload.lastProgress().get();
    }
    Stream<Instant> unavailable =
        workload.condition("Available", Status.False).stream().flatMap(c -> c.since().stream());
    Stream<Instant> ending =
        context.podsOf(workload.owner()).stream()
            .filter(p -> workload.isStatefulSet())
            .flatMap(p -> p.deletionDeadline().filter(context::hasPassed).stream());
    return Stream.of(unavailable, pods.stream().map(Pod::unreadySince), ending)
        .flatMap(times -> times)
        .min(Comparator.naturalOrder())
        .orElseGet(context::uncachedNow);
  }
}
