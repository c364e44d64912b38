package io.nephio.recovery.execute;

import static io.fabric8.kubernetes.client.utils.KubernetesResourceUtil.getOrCreateAnnotations;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.clusters.ApiErrors;
import io.nephio.recovery.ledger.LedgerEntry;
import java.util.Optional;
import java.util.function.Function;

/**
 * Cordons a Node and marks the cordon with the remediation's name. Never undoes a cordon that a
 * person set or whose mark a person removed. Never repeats a cordon that a person undid.
 */
record Cordon(KubernetesClient workload, String node) {
  static final String UNCORDONED = "someone has uncordoned the Node";

  /** Cordons the Node. Returns why it failed, if so. A Node that is gone needs no cordon. */
  Optional<String> set(String remediation) {
    return with(
        found -> {
          if (isUncordoned(found, remediation)) {
            return Optional.of(UNCORDONED);
          }
          if (!isCordoned(found)) {
            patch(found, "\"" + remediation + "\"", "true");
          }
          return Optional.empty();
        });
  }

  /** Uncordons the Node if this remediation cordoned it. Returns why it failed, if so. */
  Optional<String> undo(String remediation) {
    return with(
        found -> {
          if (isMarked(found, remediation)) {
            patch(found, "null", "null");
          }
          return Optional.empty();
        });
  }

  /**
   * Does the same in a cluster that may be unreachable. If the kubeconfig leads to another cluster,
   * there is no cordon to undo.
   */
  static Optional<String> uncordon(TargetCluster cluster, LedgerEntry entry) {
    if (cluster instanceof TargetCluster.Shut shut && shut.wrongCluster()) {
      return Optional.empty();
    }
    return cluster
        .map(
            client -> new Cordon(client, entry.spec().target().name()).undo(entry.name()),
            Optional::of)
        .map(text -> "the Node cannot be uncordoned: " + text);
  }

  private Optional<String> with(Function<Node, Optional<String>> change) {
    try {
      return Optional.ofNullable(workload.nodes().withName(node).get()).flatMap(change);
    } catch (KubernetesClientException e) {
      return e.getCode() == ApiErrorOutcome.NOT_FOUND
          ? Optional.empty()
          : Optional.of(ApiErrors.text(e));
    }
  }

  static boolean isCordoned(Node node) {
    return Boolean.TRUE.equals(node.getSpec().getUnschedulable());
  }

  static boolean isMarked(Node node, String remediation) {
    return remediation.equals(getOrCreateAnnotations(node).get(WellKnownNames.CORDONED_BY));
  }

  /** Detects a manual uncordon: {@code kubectl uncordon} keeps the annotations. */
  static boolean isUncordoned(Node node, String remediation) {
    return isMarked(node, remediation) && !isCordoned(node);
  }

  /** Fails if the Node was changed since it was read. */
  private void patch(Node read, String mark, String unschedulable) {
    String change =
        """
        {"metadata": {"resourceVersion": "%s", "annotations": {"%s": %s}},
         "spec": {"unschedulable": %s}}
        """
            .formatted(
                read.getMetadata().getResourceVersion(),
                WellKnownNames.CORDONED_BY,
                mark,
                unschedulable);
    workload.nodes().withName(node).patch(PatchContext.of(PatchType.JSON_MERGE), change);
  }
}
