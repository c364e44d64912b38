package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Job;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Implements section D of the recovery flow: finds pods that failed, crash repeatedly, or cannot
 * start because of their configuration.
 *
 * <p>Failed pods of one owner accumulate, so they make one finding: the newest pod, with the number
 * of all. Job controllers retry by themselves, so a failed pod of a Job counts only after the Job
 * has failed. A graceful node shutdown leaves failed pods behind. They are no failure, and matter
 * only as {@link ReplacedPods}.
 */
record PodJudge(ClusterContext context) {
  private static final Set<String> SHUT_DOWN = Set.of("Terminated", "NodeShutdown", "Shutdown");

  List<Finding> judge() {
    List<Finding> findings = new ArrayList<>();
    Map<Object, List<Pod>> failedByOwner = new LinkedHashMap<>();
    for (Pod pod : context.cluster().contents().pods().items()) {
      if (isHealthy(pod)
          || pod.deleting()
          || isShutDown(pod)
          || ReplacedPods.contain(context, pod)
          || context.isOnDeletingMachine(pod)) {
        continue;
      }
      if (pod.phase().equals("Failed")) {
        Object owner =
            pod.mirror()
                ? pod.ref()
                : context.topOwner(pod).map(Object.class::cast).orElse(pod.ref());
        failedByOwner.computeIfAbsent(owner, k -> new ArrayList<>()).add(pod);
      } else if (!pod.finished()) {
        ContainerFailure.of(context, pod)
            .ifPresent(f -> findings.add(finding(pod, f.reason(), f.since(), f.text())));
      }
    }
    Stream.concat(failedByOwner.values().stream(), ReplacedPods.byOwner(context).stream())
        .forEach(pods -> failed(pods).ifPresent(findings::add));
    return findings;
  }

  /** Spares nearly all pods the questions about the others. */
  private static boolean isHealthy(Pod pod) {
    for (Pod.Container container : pod.containers()) {
      if (!container.ready() || container.waiting().isPresent()) {
        return false;
      }
    }
    return pod.phase().equals("Running");
  }

  private static boolean isShutDown(Pod pod) {
    return pod.phase().equals("Failed")
        && SHUT_DOWN.contains(pod.reason())
        && pod.controller().isPresent();
  }

  private Optional<Finding> failed(List<Pod> pods) {
    Pod newest =
        pods.stream()
            .max(Comparator.comparing(Pod::endedAt).thenComparing(p -> p.ref().toString()))
            .orElseThrow();
    Optional<Owner> controller = newest.controller();
    if (controller.filter(c -> c.kind().equals("Job")).isPresent()
        && controller.flatMap(context::job).filter(Job::failed).isEmpty()) {
      return Optional.empty();
    }
    String why = newest.reason().isEmpty() ? exit(newest) : newest.reason();
    String text =
        "pod failed"
            + (why.isEmpty() ? "" : " (" + why + ")")
            + (pods.size() > 1 ? "; " + pods.size() + " failed pods of this owner" : "");
    return Optional.of(finding(newest, Reason.PodFailed, newest.endedAt(), text));
  }

  private static String exit(Pod pod) {
    return pod.containers().stream()
        .flatMap(c -> c.terminated().stream())
        .filter(e -> e.exitCode() != 0)
        .map(e -> "exit " + e.exitCode() + (e.reason().isEmpty() ? "" : ", " + e.reason()))
        .findFirst()
        .orElse("");
  }

  private Finding finding(Pod pod, Reason reason, Instant began, String message) {
    Instant since = context.notAfterNow(began);
    Instant due = since.plus(context.policy().podCrashThreshold().duration());
    List<Evidence> evidence =
        Stream.of(
                ended(pod),
                pod.notTrue("Ready").map(c -> Evidence.of(pod.ref(), c)),
                pod.containers().stream().flatMap(c -> evidence(pod, c)),
                context.warning(pod.ref()).stream().map(w -> Evidence.of(pod.ref(), w)))
            .flatMap(seen -> seen)
            .toList();
    return context
        .finding(pod.ref(), reason, since, due, evidence, message)
        .withOwner(
            pod.mirror() ? Optional.empty() : context.topOwner(pod),
            pod.revision(),
            List.of(pod.node()));
  }

  /** Returns why the kubelet ended the pod, if it did. */
  private static Stream<Evidence> ended(Pod pod) {
    return pod.reason().isEmpty()
        ? Stream.empty()
        : Stream.of(
            new Evidence(
                pod.ref().toString(),
                "phase=" + pod.phase(),
                pod.reason(),
                Optional.of(pod.endedAt())));
  }

  private static Stream<Evidence> evidence(Pod pod, Pod.Container container) {
    String object = pod.ref() + " container " + container.name();
    Stream<Evidence> waiting =
        container.waiting().stream()
            .filter(w -> !w.reason().isEmpty() && !w.reason().equals("PodInitializing"))
            .map(w -> new Evidence(object, "waiting", w.reason(), Optional.empty()));
    Stream<Evidence> ended =
        Stream.concat(container.terminated().stream(), container.lastTerminated().stream())
            .filter(e -> e.exitCode() != 0)
            .limit(1)
            .map(
                e ->
                    new Evidence(
                        object,
                        "exit " + e.exitCode() + ", " + container.restarts() + " restarts",
                        e.reason(),
                        e.finishedAt()));
    return Stream.concat(waiting, ended);
  }
}
