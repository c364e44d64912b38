package io.nephio.recovery.execute;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus.Execution;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/**
 * Restarts a workload by annotations, so that its pods are replaced as its strategy says.
 * Implements section E of the recovery flow.
 *
 * <p>One server-side apply sets the annotations of workload and pod template together. Its own
 * field manager owns nothing else, so no GitOps engine sees a drift. The annotation that proves the
 * restart cannot exist without the restart.
 */
record RestartRollout(TargetClusters clusters) implements TargetAction {
  static final String RESTARTED_BY = "recovery.nephio.io/restarted-by";
  private static final MarkingPatch PATCH =
      MarkingPatch.applying("recovery-operator-restart", RESTARTED_BY);

  @Override
  public ExecutionProgress progress(KubernetesClient client, LedgerEntry entry) {
    return PATCH.progress(client, entry);
  }

  @Override
  public ActionOutcome act(KubernetesClient client, LedgerEntry entry, Fence fence) {
    return PATCH.apply(client, entry, fence, read -> restartPatch(read, entry));
  }

  /** Changes only the version of the workload that was read. */
  private static GenericKubernetesResource restartPatch(
      GenericKubernetesResource read, LedgerEntry entry) {
    Execution execution =
        Objects.requireNonNull(entry.status().execution(), "an execution was begun");
    String at = restartedAt(entry.spec(), execution.startedAt()).toString();
    Map<String, ?> metadata = Map.of("annotations", Map.of(WellKnownNames.RESTARTED_AT, at));
    return new GenericKubernetesResourceBuilder()
        .withApiVersion(read.getApiVersion())
        .withKind(read.getKind())
        .withNewMetadata()
        .withNamespace(read.getMetadata().getNamespace())
        .withName(read.getMetadata().getName())
        .withUid(read.getMetadata().getUid())
        .withResourceVersion(read.getMetadata().getResourceVersion())
        .withAnnotations(Map.of(WellKnownNames.RESTARTED, "true", RESTARTED_BY, entry.name()))
        .endMetadata()
        .addToAdditionalProperties("spec", Map.of("template", Map.of("metadata", metadata)))
        .build();
  }

  /**
   * Returns the time that the package edit holds, if there is one. Applying the package as well
   * then restarts nothing again.
   */
  static Instant restartedAt(RemediationSpec spec, Instant startedAt) {
    return spec.edit() == null ? startedAt : spec.proposedAt();
  }
}
