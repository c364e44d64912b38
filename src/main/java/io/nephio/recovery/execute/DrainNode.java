package io.nephio.recovery.execute;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import java.util.List;
import java.util.Optional;

/**
 * Cordons a Node, then evicts its pods as their PodDisruptionBudgets allow. Implements section C3
 * of the recovery flow. Takes several passes. Each reads the Node and its pods again, so that
 * repeating one is harmless. A person stops the drain by uncordoning the Node.
 */
record DrainNode(TargetClusters clusters) implements TargetAction {

  @Override
  public ExecutionProgress progress(KubernetesClient client, LedgerEntry entry) {
    Optional<Node> node = node(client, entry);
    if (node.isEmpty()) {
      return new ExecutionProgress.Happened();
    }
    if (!Cordon.isMarked(node.get(), entry.name())) {
      return new ExecutionProgress.NotStarted();
    }
    if (Cordon.isUncordoned(node.get(), entry.name())) {
      return new ExecutionProgress.Stopped(Cordon.UNCORDONED);
    }
    List<Pod> left = nodePods(client, entry).movable();
    return left.isEmpty()
        ? new ExecutionProgress.Happened()
        : new ExecutionProgress.Partly(Eviction.remainingText(left));
  }

  private static Optional<Node> node(KubernetesClient client, LedgerEntry entry) {
    return Optional.ofNullable(client.nodes().withName(entry.spec().target().name()).get())
        .filter(n -> n.getMetadata().getUid().equals(entry.spec().target().uid()));
  }

  private static NodePods nodePods(KubernetesClient client, LedgerEntry entry) {
    return new NodePods(client, entry.spec().target().name());
  }

  @Override
  public ActionOutcome act(KubernetesClient client, LedgerEntry entry, Fence fence) {
    Optional<Node> node = node(client, entry);
    if (node.isEmpty()) {
      return new ActionOutcome.Safe("the Node is gone");
    }
    if (Cordon.isCordoned(node.get()) && !Cordon.isMarked(node.get(), entry.name())) {
      return new ActionOutcome.Safe("the Node is cordoned already: someone is working on it");
    }
    Optional<Pod> lost = NodePods.lost(nodePods(client, entry).movable());
    if (lost.isPresent()) {
      return new ActionOutcome.Safe(
          "pod " + Eviction.name(lost.get()) + " has no controller and would be lost");
    }
    Optional<String> problem =
        fence.broken().or(() -> new Cordon(client, entry.spec().target().name()).set(entry.name()));
    if (problem.isPresent()) {
      return new ActionOutcome.Safe(problem.get());
    }
    NodePods pods = nodePods(client, entry);
    return new Eviction(client).evict(pods.evictableNow(pods.movable()), pods::movable, fence);
  }

  /** Lets pods return to a Node whose drain was stopped half-way. */
  @Override
  public Optional<String> undo(LedgerEntry entry) {
    return Cordon.uncordon(clusters.of(entry), entry);
  }

  /** Keeps a Node that is still unhealthy cordoned. */
  @Override
  public Optional<String> cleanUp(LedgerEntry entry, boolean healed) {
    return healed ? undo(entry) : Optional.empty();
  }
}
