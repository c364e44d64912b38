package io.nephio.recovery.repair;

import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.List;
import java.util.Optional;

/** Forbids draining or replacing Nodes when several have no network. */
public final class NetworkRule implements SafetyRule {
  @Override
  public Optional<Objection> objection(
      ClusterContext context, Incident incident, PlannedAction act) {
    return isNetworkDown(context, incident)
        ? brokenRevision(context).or(() -> failure(context, incident)).flatMap(Objection::never)
        : Optional.empty();
  }

  private static Optional<String> brokenRevision(ClusterContext context) {
    return CniPlugins.withBrokenRevision(context)
        .map(
            o ->
                "the newest revision of its agent, %s, is ready on no Node, and a new Node would get it too: take that back"
                    .formatted(o.ref()));
  }

  /**
   * Describes a network failure of several Nodes. It comes from the CNI plugin, so new Nodes would
   * fail too.
   */
  private static Optional<String> failure(ClusterContext context, Incident incident) {
    long nodes =
        Math.max(
            incident.findings().stream()
                .filter(f -> f.reason() == Reason.NodeNetworkUnavailable)
                .count(),
            context.cluster().nodes().items().stream().filter(Node::networkNotReady).count());
    List<Pod> agents = CniPlugins.failing(context);
    String agent =
        agents.stream()
            .findFirst()
            .flatMap(context::topOwner)
            .map(o -> ": its agent, " + o.ref() + ", fails")
            .orElse("");
    if (nodes > 1 || agents.size() > 1) {
      return Optional.of(
          Math.max(nodes, agents.size())
              + " Nodes have no network"
              + agent
              + "; draining or replacing Nodes would make new ones with the same fault");
    }
    return Optional.empty();
  }

  /**
   * Returns whether a Node reports that its network is unavailable, or its kubelet names the
   * network as the reason why the Node is not Ready.
   */
  private static boolean isNetworkDown(ClusterContext context, Incident incident) {
    return incident.findings().stream()
        .anyMatch(
            f ->
                f.reason() == Reason.NodeNetworkUnavailable
                    || context.node(f.object().name()).filter(Node::networkNotReady).isPresent());
  }
}
