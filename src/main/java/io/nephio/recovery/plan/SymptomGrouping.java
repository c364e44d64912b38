package io.nephio.recovery.plan;

import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.judge.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Finds pods and workloads that fail only because of a Node: all their failing pods are on failing
 * Nodes, and began to fail no earlier than the Node. Others crash because the Node took the last
 * pod of a workload with it, such as their database. What still fails after the Node has recovered
 * is judged by itself.
 */
final class SymptomGrouping {
  /**
   * Tolerance, because conditions are written one after the other and files round to the minute.
   */
  private static final Duration SLACK = Duration.ofMinutes(1);

  /** Crashes that begin later than this after the loss of a workload have another cause. */
  static final Duration CHAIN = Duration.ofMinutes(30);

  private final ClusterContext context;
  private final Map<String, String> causes = new HashMap<>();
  private final Set<String> causeGroups = new HashSet<>();
  private final Map<String, Finding> roots = new HashMap<>();

  private SymptomGrouping(ClusterContext context) {
    this.context = context;
  }

  /**
   * Removes the explained findings from their groups, and returns them by the key of the group that
   * explains them.
   */
  static Map<String, List<Finding>> of(ClusterContext context, Map<String, List<Finding>> groups) {
    SymptomGrouping symptoms = new SymptomGrouping(context);
    groups.forEach((key, group) -> group.forEach(f -> symptoms.cause(key, f)));
    Map<String, List<Finding>> explained = new LinkedHashMap<>();
    for (Map.Entry<String, List<Finding>> group : groups.entrySet()) {
      List<Finding> own = new ArrayList<>();
      for (Finding finding : group.getValue()) {
        Optional<String> cause = symptoms.explains(group.getKey(), finding);
        List<Finding> list =
            cause.isEmpty() ? own : explained.computeIfAbsent(cause.get(), k -> new ArrayList<>());
        list.add(finding);
      }
      group.setValue(own);
    }
    symptoms
        .lost(explained)
        .forEach(
            (lost, cause) -> {
              for (List<Finding> group : groups.values()) {
                if (followFrom(lost, group)) {
                  explained.getOrDefault(cause, new ArrayList<>()).addAll(group);
                  group.clear();
                }
              }
            });
    groups.values().removeIf(List::isEmpty);
    return explained;
  }

  /** Returns the workloads without a ready pod, with the key of the group that explains them. */
  private Map<Finding, String> lost(Map<String, List<Finding>> explained) {
    Map<Finding, String> lost = new LinkedHashMap<>();
    explained.forEach(
        (cause, part) ->
            part.stream()
                .filter(f -> f.reason() == Reason.WorkloadStalled)
                .filter(
                    f ->
                        f.owner()
                            .flatMap(context::workload)
                            .filter(w -> w.ready() == 0)
                            .isPresent())
                .forEach(f -> lost.put(f, cause)));
    return lost;
  }

  /** Returns whether these are crashes in the namespace of a lost workload, soon after its loss. */
  private static boolean followFrom(Finding lost, List<Finding> group) {
    return group.stream().anyMatch(f -> f.reason() == Reason.PodCrashLoop)
        && group.stream()
            .allMatch(
                f ->
                    (f.reason() == Reason.PodCrashLoop || f.reason() == Reason.WorkloadStalled)
                        && Objects.equals(f.object().namespace(), lost.object().namespace())
                        && !f.since().plus(SLACK).isBefore(lost.since())
                        && f.since().isBefore(lost.since().plus(CHAIN)));
  }

  private void cause(String key, Finding finding) {
    if (finding.reason() != Reason.MachineDeletionStuck
        && (finding.reason().isMachineFailure() || finding.reason().isPressureOrNetwork())) {
      for (String node : finding.nodes()) {
        causes.putIfAbsent(node, key);
        causeGroups.add(key);
        roots.merge(node, finding, (a, b) -> b.since().isBefore(a.since()) ? b : a);
      }
    }
  }

  private Optional<String> explains(String group, Finding finding) {
    boolean suffers = finding.reason().isPodOrWorkloadFailure();
    if (!suffers || finding.nodes().isEmpty() || causeGroups.contains(group)) {
      return Optional.empty();
    }
    Optional<String> cause = Optional.empty();
    for (String node : finding.nodes()) {
      Optional<String> by = node.isEmpty() ? unschedulable(finding) : causeOn(node, finding);
      if (by.isEmpty()) {
        return Optional.empty();
      }
      cause = cause.or(() -> by);
    }
    return cause;
  }

  private Optional<String> causeOn(String node, Finding finding) {
    return Optional.ofNullable(roots.get(node))
        .filter(r -> !finding.since().plus(SLACK).isBefore(r.since()))
        .flatMap(r -> Optional.ofNullable(causes.get(node)));
  }

  /** Explains pods that cannot be scheduled because of the taints of failing Nodes. */
  private Optional<String> unschedulable(Finding finding) {
    String message =
        finding
            .owner()
            .flatMap(context::workload)
            .map(Workload::owner)
            .map(context::podsOf)
            .orElse(List.of())
            .stream()
            .flatMap((Pod p) -> p.unschedulable().stream())
            .map(c -> c.message())
            .findFirst()
            .orElse("");
    return roots.keySet().stream()
        .sorted()
        .filter(
            node ->
                context.node(node).map(Node::taints).orElse(List.of()).stream()
                    .anyMatch(t -> message.contains(t.key())))
        .flatMap(node -> causeOn(node, finding).stream())
        .findFirst();
  }
}
