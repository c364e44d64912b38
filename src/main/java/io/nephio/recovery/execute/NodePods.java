package io.nephio.recovery.execute;

import static io.fabric8.kubernetes.client.utils.KubernetesResourceUtil.getOrCreateAnnotations;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.api.WellKnownNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The pods on a Node that is drained, selected as by {@code kubectl drain}: those of DaemonSets and
 * mirror pods stay, finished ones are evicted. A pod without a controller would be lost, because
 * nothing recreates it.
 */
record NodePods(KubernetesClient workload, String node) {
  /** Returns the pods that must leave or are leaving. */
  List<Pod> movable() {
    return workload
        .pods()
        .inAnyNamespace()
        .withField("spec.nodeName", node)
        .list()
        .getItems()
        .stream()
        .filter(p -> !getOrCreateAnnotations(p).containsKey(WellKnownNames.MIRROR_POD))
        .filter(p -> controller(p).filter(c -> c.getKind().equals("DaemonSet")).isEmpty())
        .toList();
  }

  static Optional<Pod> lost(List<Pod> pods) {
    return pods.stream()
        .filter(p -> controller(p).isEmpty() && !isFinished(p) && !p.isMarkedForDeletion())
        .findFirst();
  }

  /**
   * Returns the pods that may be evicted now. Of a controller's ready pods these are one at a time,
   * and never the last. Those of a StatefulSet go only while all its other members are ready.
   */
  List<Pod> evictableNow(List<Pod> pods) {
    Set<String> asked = new HashSet<>();
    List<Pod> next = new ArrayList<>();
    for (Pod pod : pods) {
      if (pod.isMarkedForDeletion()) {
        continue;
      }
      String controller = controller(pod).map(OwnerReference::getUid).orElse("");
      if (isFinished(pod) || !isReady(pod) || (asked.add(controller) && hasReadySiblings(pod))) {
        next.add(pod);
      }
    }
    return next;
  }

  private boolean hasReadySiblings(Pod pod) {
    return workload.pods().inNamespace(pod.getMetadata().getNamespace()).list().getItems().stream()
            .filter(
                other ->
                    !other.getMetadata().getUid().equals(pod.getMetadata().getUid())
                        && controller(other).equals(controller(pod))
                        && isReady(other)
                        && !other.isMarkedForDeletion())
            .count()
        >= Math.max(1, members(pod) - 1);
  }

  /** Returns how many members the pod's StatefulSet wants; 0 if it has none. */
  private int members(Pod pod) {
    return controller(pod)
        .filter(c -> c.getKind().equals("StatefulSet"))
        .flatMap(c -> replicas(workload, pod))
        .orElse(0);
  }

  /** Returns how many pods the pod's controller wants now. A DaemonSet does not say. */
  static Optional<Integer> replicas(KubernetesClient workload, Pod pod) {
    return controller(pod)
        .map(
            c ->
                workload
                    .genericKubernetesResources(c.getApiVersion(), c.getKind())
                    .inNamespace(pod.getMetadata().getNamespace())
                    .withName(c.getName())
                    .get())
        .map(owner -> owner.get("spec", "replicas"));
  }

  static Optional<OwnerReference> controller(Pod pod) {
    return pod.getMetadata().getOwnerReferences().stream()
        .filter(o -> Boolean.TRUE.equals(o.getController()))
        .findFirst();
  }

  private static boolean isFinished(Pod pod) {
    String phase = pod.getStatus().getPhase();
    return "Succeeded".equals(phase) || "Failed".equals(phase);
  }

  static boolean isReady(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True"));
  }
}
