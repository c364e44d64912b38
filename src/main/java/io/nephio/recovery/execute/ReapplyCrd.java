package io.nephio.recovery.execute;

import static io.fabric8.kubernetes.client.utils.KubernetesResourceUtil.getOrCreateAnnotations;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Applies a CustomResourceDefinition again, as the merged package holds it. Implements section G of
 * the recovery flow. Never applies one that lacks a version in which objects are stored, because
 * these could not be read any more.
 *
 * @param manifests returns what the package holds at the merge commit; empty while it cannot be
 *     read
 */
record ReapplyCrd(TargetClusters clusters, Function<LedgerEntry, Optional<String>> manifests)
    implements TargetAction {
  private static final String REAPPLIED_BY = "recovery.nephio.io/reapplied-by";
  private static final MarkingPatch PATCH =
      MarkingPatch.applying("recovery-operator-crd", REAPPLIED_BY);

  /** Its objects may delay the deletion for long, but nobody can create new ones. */
  private static final String DELETING = "it is being deleted";

  /**
   * Reports a manifest that must not be applied as stopped, because a merged manifest never
   * changes.
   */
  @Override
  public ExecutionProgress progress(KubernetesClient client, LedgerEntry entry) {
    Optional<CustomResourceDefinition> now = read(client, entry);
    if (now.isEmpty()) {
      return new ExecutionProgress.NotStarted();
    }
    if (now.get().isMarkedForDeletion()) {
      return new ExecutionProgress.Stopped(DELETING);
    }
    if (PATCH.isOn(now.get(), entry.name())) {
      return new ExecutionProgress.Happened();
    }
    Optional<String> problem =
        merged(client, entry).flatMap(merged -> forbidden(now.get(), merged, entry));
    return problem.isPresent()
        ? new ExecutionProgress.Stopped(problem.get())
        : new ExecutionProgress.NotStarted();
  }

  private static Optional<CustomResourceDefinition> read(
      KubernetesClient client, LedgerEntry entry) {
    return Optional.ofNullable(
        client
            .apiextensions()
            .v1()
            .customResourceDefinitions()
            .withName(entry.spec().target().name())
            .get());
  }

  @Override
  public ActionOutcome act(KubernetesClient client, LedgerEntry entry, Fence fence) {
    Optional<CustomResourceDefinition> merged = merged(client, entry);
    if (merged.isEmpty()) {
      return new ActionOutcome.Safe("the merged manifest cannot be read or is of something else");
    }
    Optional<CustomResourceDefinition> now = read(client, entry);
    Optional<String> problem =
        now.flatMap(crd -> forbidden(crd, merged.get(), entry)).or(fence::broken);
    return problem.isPresent()
        ? new ActionOutcome.Safe(problem.get())
        : apply(client, marked(merged.get(), now, entry));
  }

  private Optional<CustomResourceDefinition> merged(KubernetesClient client, LedgerEntry entry) {
    try {
      return manifests
          .apply(entry)
          .map(text -> client.getKubernetesSerialization().<Object>unmarshal(text))
          .filter(CustomResourceDefinition.class::isInstance)
          .map(CustomResourceDefinition.class::cast)
          .filter(crd -> entry.spec().target().name().equals(crd.getMetadata().getName()));
    } catch (RuntimeException e) {
      // Each parser throws its own exception for a text that is no manifest.
      return Optional.empty();
    }
  }

  private static Optional<String> forbidden(
      CustomResourceDefinition now, CustomResourceDefinition merged, LedgerEntry entry) {
    String decided = entry.spec().target().uid();
    if (!decided.isEmpty() && !decided.equals(now.getMetadata().getUid())) {
      return Optional.of("another CustomResourceDefinition of this name is there now");
    }
    if (now.isMarkedForDeletion()) {
      return Optional.of(DELETING);
    }
    List<String> kept =
        merged.getSpec().getVersions().stream()
            .map(CustomResourceDefinitionVersion::getName)
            .toList();
    List<String> stored = now.getStatus() == null ? List.of() : now.getStatus().getStoredVersions();
    return stored.stream()
        .filter(version -> !kept.contains(version))
        .findFirst()
        .map(version -> "objects are stored as " + version + ", which the merged manifest drops");
  }

  /** Binds the change to the version that was read, if the definition exists. */
  private static CustomResourceDefinition marked(
      CustomResourceDefinition merged, Optional<CustomResourceDefinition> now, LedgerEntry entry) {
    getOrCreateAnnotations(merged).put(REAPPLIED_BY, entry.name());
    merged.setStatus(null);
    now.ifPresent(
        crd -> {
          merged.getMetadata().setUid(crd.getMetadata().getUid());
          merged.getMetadata().setResourceVersion(crd.getMetadata().getResourceVersion());
        });
    return merged;
  }

  private static ActionOutcome apply(KubernetesClient client, CustomResourceDefinition crd) {
    try {
      client.resource(crd).patch(PATCH.context(), crd);
      return new ActionOutcome.Done();
    } catch (KubernetesClientException e) {
      return ApiErrorOutcome.of(e, "the CustomResourceDefinition", "it");
    }
  }
}
