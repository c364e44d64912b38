package io.nephio.recovery.execute;

import static io.fabric8.kubernetes.client.utils.KubernetesResourceUtil.getOrCreateAnnotations;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Gives a workload the pod template of its merged manifest, or another object its whole content.
 * Used where no GitOps engine applies the package.
 *
 * <p>One JSON patch replaces all of it, so that nothing of the change that is taken back stays, and
 * adds the annotation that proves it.
 *
 * @param manifests returns what the package holds at the merge commit; empty while it cannot be
 *     read
 */
record RevertManifest(TargetClusters clusters, Function<LedgerEntry, Optional<String>> manifests)
    implements TargetAction {
  private static final String REVERTED_BY = "recovery.nephio.io/reverted-by";
  private static final MarkingPatch PATCH =
      new MarkingPatch(
          new PatchContext.Builder()
              .withPatchType(PatchType.JSON)
              .withFieldManager("recovery-operator-revert")
              .build(),
          REVERTED_BY);

  @Override
  public ExecutionProgress progress(KubernetesClient client, LedgerEntry entry) {
    return PATCH.progress(client, entry);
  }

  @Override
  public ActionOutcome act(KubernetesClient client, LedgerEntry entry, Fence fence) {
    Optional<GenericKubernetesResource> merged = merged(client, entry);
    return merged.isPresent()
        ? PATCH.apply(client, entry, fence, read -> patch(read, merged.get(), entry.name()))
        : new ActionOutcome.Safe("the merged manifest cannot be read");
  }

  private Optional<GenericKubernetesResource> merged(KubernetesClient client, LedgerEntry entry) {
    return manifests
        .apply(entry)
        .map(
            json ->
                client
                    .getKubernetesSerialization()
                    .unmarshal(json, GenericKubernetesResource.class));
  }

  /** Changes only the version of the object that was read. */
  private static List<Map<String, Object>> patch(
      GenericKubernetesResource read, GenericKubernetesResource merged, String remediation) {
    Map<String, String> annotations = new HashMap<>(getOrCreateAnnotations(read));
    annotations.put(REVERTED_BY, remediation);
    List<Map<String, Object>> patch =
        new ArrayList<>(
            List.of(
                operation("test", "/metadata/uid", read.getMetadata().getUid()),
                operation(
                    "test", "/metadata/resourceVersion", read.getMetadata().getResourceVersion()),
                operation("add", "/metadata/annotations", annotations)));
    Object template = merged.get("spec", "template");
    if (template != null) {
      patch.add(operation("replace", "/spec/template", template));
    } else {
      read.getAdditionalProperties().keySet().stream()
          .filter(field -> !field.equals("status") && merged.get(field) == null)
          .forEach(field -> patch.add(Map.of("op", "remove", "path", "/" + field)));
      merged
          .getAdditionalProperties()
          .forEach((field, v) -> patch.add(operation("add", "/" + field, v)));
    }
    return patch;
  }

  private static Map<String, Object> operation(String name, String path, Object value) {
    return Map.of("op", name, "path", path, "value", value);
  }
}
