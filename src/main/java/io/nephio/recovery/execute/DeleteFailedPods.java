package io.nephio.recovery.execute;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import java.util.List;

/**
 * Deletes the pods that a clean-up lists, as far as they are still there and still Failed. Each
 * pass reads them again by uid, so that repeating one is harmless.
 */
record DeleteFailedPods(TargetClusters clusters) implements TargetAction {

  @Override
  public ExecutionProgress progress(KubernetesClient client, LedgerEntry entry) {
    List<Pod> left = left(client, entry);
    if (left.isEmpty()) {
      return new ExecutionProgress.Happened();
    }
    return left.size() == entry.spec().pods().size()
        ? new ExecutionProgress.NotStarted()
        : new ExecutionProgress.Partly(Eviction.remainingText(left));
  }

  private static List<Pod> left(KubernetesClient client, LedgerEntry entry) {
    return Ledger.pods(entry.spec()).stream()
        .flatMap(named -> DeletePod.find(client, named).stream())
        .filter(pod -> "Failed".equals(pod.getStatus().getPhase()))
        .toList();
  }

  @Override
  public ActionOutcome act(KubernetesClient client, LedgerEntry entry, Fence fence) {
    return new Eviction(client).evict(left(client, entry), () -> left(client, entry), fence);
  }
}
