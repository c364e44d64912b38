package io.nephio.recovery.judge;

import io.nephio.recovery.api.PolicyDuration;
import io.nephio.recovery.api.UnhealthyNodeCondition;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Lease;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements section C of the recovery flow: finds Nodes that are not Ready for longer than {@code
 * nodeNotReadyThreshold}, or Ready with one of the {@code unhealthyNodeConditions} of the policy.
 *
 * <p>A missing condition is no evidence. If the Lease was renewed after the Node became {@code
 * Unknown}, the Node was alive, and its time starts with the last renewal. Ignores a Node whose
 * Machine is being deleted. Ignores a Node whose Machine is updated in place, for as long as a new
 * Machine may take to start.
 */
record NodeJudge(ClusterContext context) {
  List<Finding> judge() {
    return context.cluster().nodes().items().stream()
        .filter(n -> !n.deleting())
        .filter(n -> context.machineOf(n.ref()).filter(this::isDeletingOrUpdating).isEmpty())
        .flatMap(this::judge)
        .toList();
  }

  private boolean isDeletingOrUpdating(Machine machine) {
    Duration limit = context.policy().machineStartupTimeout().duration();
    return machine.deleting()
        || machine
            .condition("Updating", Status.True)
            .flatMap(Condition::since)
            .filter(since -> !context.hasPassed(since.plus(limit)))
            .isPresent();
  }

  private Stream<Finding> judge(Node node) {
    Optional<Condition> notReady = node.notTrue("Ready").findFirst();
    if (notReady.isPresent()) {
      return Stream.of(notReady(node, notReady.get()));
    }
    Map<Reason, List<NodeProblem>> problems =
        NodeProblem.of(context.policy(), node).stream()
            .collect(Collectors.groupingBy(NodeProblem::reason, TreeMap::new, Collectors.toList()));
    return problems.entrySet().stream().map(e -> unhealthy(node, e.getKey(), e.getValue()));
  }

  private Finding notReady(Node node, Condition ready) {
    Instant since = context.since(ready.since());
    Optional<Instant> alive =
        ready.status() == Status.Unknown
            ? context
                .lease(node.ref().name())
                .map(Lease::renewed)
                .map(context::notAfterNow)
                .filter(since::isBefore)
            : Optional.empty();
    List<Evidence> evidence = new ArrayList<>(List.of(Evidence.of(node.ref(), ready)));
    context
        .machineOf(node.ref())
        .ifPresent(
            m -> m.notTrue("NodeHealthy").forEach(c -> evidence.add(Evidence.of(m.ref(), c))));
    PolicyDuration usual = context.policy().nodeNotReadyThreshold();
    Duration threshold =
        UnhealthyNodeCondition.timeout(context.policy(), ready.type(), ready.status().name(), usual)
            .orElseGet(usual::duration);
    String text =
        (ready.text().isEmpty() ? ready.summary() : ready.text())
            + alive.map(a -> ", but its Lease was renewed at " + a).orElse("");
    Instant from = alive.orElse(since);
    return finding(node, Reason.NodeNotReady, from, from.plus(threshold), evidence, text);
  }

  private Finding unhealthy(Node node, Reason reason, List<NodeProblem> problems) {
    NodeProblem first =
        Collections.min(
            problems,
            Comparator.comparing(p -> context.since(p.condition().since()).plus(p.threshold())));
    Instant since = context.since(first.condition().since());
    return finding(
        node,
        reason,
        since,
        since.plus(first.threshold()),
        problems.stream().map(p -> Evidence.of(node.ref(), p.condition())).toList(),
        problems.stream()
            .map(p -> p.condition().type() + ": " + p.condition().text())
            .collect(Collectors.joining("; ")));
  }

  /** Creates a finding with every abnormal condition of the Node as evidence. */
  Finding finding(
      Node node,
      Reason reason,
      Instant since,
      Instant due,
      List<Evidence> evidence,
      String message) {
    List<Evidence> all =
        Stream.concat(
                evidence.stream(),
                node.abnormalConditions().stream().map(c -> Evidence.of(node.ref(), c)))
            .distinct()
            .toList();
    return context
        .finding(node.ref(), reason, since, due, all, message)
        .withOwner(
            context.machineOf(node.ref()).flatMap(Machine::owner), "", List.of(node.ref().name()));
  }
}
