package io.nephio.recovery.repair;

import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.judge.ClusterContext;
import java.util.List;
import java.util.Optional;

/** Recognizes the DaemonSets of CNI plugins by the names that their projects use. */
public final class CniPlugins {
  private static final List<String> AGENTS =
      List.of(
          "cilium",
          "calico-node",
          "canal",
          "kube-flannel",
          "antrea-agent",
          "weave-net",
          "kube-router",
          "kindnet",
          "ovnkube-node",
          "aws-node",
          "azure-cni",
          "multus");

  private CniPlugins() {}

  public static boolean isCniPlugin(Owner owner) {
    return owner.kind().equals("DaemonSet")
        && AGENTS.stream().anyMatch(a -> owner.name().startsWith(a));
  }

  /**
   * Returns the CNI plugin whose pods fail in a revision that is ready nowhere, while another is. A
   * new Node gets that revision too.
   */
  static Optional<Owner> withBrokenRevision(ClusterContext context) {
    for (Pod failing : failing(context)) {
      List<Pod> pods = failing.controller().map(context::podsOf).orElse(List.of());
      List<String> ready = pods.stream().filter(Pod::isReady).map(Pod::revision).toList();
      if (!ready.isEmpty() && !ready.contains(failing.revision())) {
        return failing.controller();
      }
    }
    return Optional.empty();
  }

  /** Returns the CNI plugin's pods that are not ready, one for each Node. */
  static List<Pod> failing(ClusterContext context) {
    return context.cluster().contents().pods().items().stream()
        .filter(p -> p.controller().filter(CniPlugins::isCniPlugin).isPresent())
        .filter(p -> !p.isReady() && !p.deleting() && !p.finished())
        .toList();
  }
}
