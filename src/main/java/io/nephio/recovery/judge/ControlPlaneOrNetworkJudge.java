package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Lease;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Detects a failure of the control plane or the network: most Nodes stop reporting together.
 *
 * <p>Kubelets that cannot reach the API server look exactly like dead machines. In the field, whole
 * clusters were deleted for that reason. There are two signs: more than half of the Nodes, at least
 * three, stopped being Ready within five minutes of each other; or three fifths of the Node Leases,
 * at least three, have expired. Nodes that are down and have no Machine are left-overs and count on
 * neither side.
 */
record ControlPlaneOrNetworkJudge(ClusterContext context) {
  private static final Duration WINDOW = Duration.ofMinutes(5);
  private static final int MIN_NODES = 3;

  List<Finding> judge() {
    List<Node> nodes =
        context.cluster().nodes().items().stream()
            .filter(n -> !n.deleting())
            .filter(n -> n.isReady() || !isLeftOver(n))
            .toList();
    return notReadyTogether(nodes).or(() -> expiredLeases(nodes)).stream().toList();
  }

  /**
   * A cluster without any Machine creates its Nodes by other means, so none is a left-over. A host
   * that runs as another Node has left this one behind.
   */
  private boolean isLeftOver(Node node) {
    Optional<Machine> machine = context.machineOfNode(node.ref().name());
    return !context.cluster().machines().isEmpty()
        && (machine.isEmpty() || context.unlinkedNode(machine.get()).isPresent());
  }

  private Optional<Finding> notReadyTogether(List<Node> nodes) {
    List<Instant> times =
        nodes.stream()
            .flatMap(n -> n.notTrue("Ready"))
            .flatMap(c -> c.since().stream())
            .map(context::notAfterNow)
            .sorted()
            .toList();
    int most = 0;
    int start = 0;
    for (int i = 0, j = 0; i < times.size(); i++) {
      while (j < times.size() && !times.get(j).isAfter(times.get(i).plus(WINDOW))) {
        j++;
      }
      if (j - i > most) {
        most = j - i;
        start = i;
      }
    }
    if (most < MIN_NODES || most * 2 <= nodes.size()) {
      return Optional.empty();
    }
    Instant since = times.get(start);
    String text = most + " of " + nodes.size() + " Nodes stopped being Ready within 5m";
    return Optional.of(finding(since, text));
  }

  private Optional<Finding> expiredLeases(List<Node> nodes) {
    List<Lease> all = nodes.stream().flatMap(n -> context.lease(n.ref().name()).stream()).toList();
    List<Instant> out =
        all.stream().filter(context::hasExpired).map(Lease::expires).sorted().toList();
    int enough = (all.size() * 3 + 4) / 5;
    if (out.size() < MIN_NODES || out.size() < enough) {
      return Optional.empty();
    }
    String text = out.size() + " of " + all.size() + " Node Leases have expired";
    return Optional.of(finding(out.get(enough - 1), text));
  }

  private Finding finding(Instant since, String text) {
    return context.finding(
        context.cluster().object(),
        Reason.ControlPlaneOrNetwork,
        since,
        since.plus(context.policy().nodeNotReadyThreshold().duration()),
        List.of(new Evidence(context.cluster().object().toString(), text, "", Optional.of(since))),
        text + ": the control plane or the network, not the Nodes");
  }
}
