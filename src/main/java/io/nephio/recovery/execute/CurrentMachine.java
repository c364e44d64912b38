package io.nephio.recovery.execute;

import static io.fabric8.kubernetes.client.utils.KubernetesResourceUtil.getOrCreateAnnotations;
import static io.fabric8.kubernetes.client.utils.KubernetesResourceUtil.getOrCreateLabels;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.clusters.ClusterApiVersion;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.repair.RemediationRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Machine that a record names, read just now. A Machine of the same name with another uid
 * counts as missing.
 */
record CurrentMachine(GenericKubernetesResource object) {

  static Optional<CurrentMachine> read(
      KubernetesClient management, ClusterApiVersion version, RemediationSpec spec) {
    RemediationSpec.MachineRef named =
        Objects.requireNonNull(spec.machine(), "spec.machine is required by the schema");
    GenericKubernetesResource found =
        management
            .genericKubernetesResources(version.machines())
            .inNamespace(named.namespace())
            .withName(named.name())
            .get();
    return Optional.ofNullable(found)
        .filter(m -> m.getMetadata().getUid().equals(named.uid()))
        .map(CurrentMachine::new);
  }

  String namespace() {
    return object.getMetadata().getNamespace();
  }

  String name() {
    return object.getMetadata().getName();
  }

  /** Returns whether the Machine carries the label of this remediation. */
  boolean isApproved(String remediation) {
    return label(WellKnownNames.APPROVED_LABEL).filter(remediation::equals).isPresent();
  }

  /**
   * Sets or removes the label and the annotation of a request. Changes only the version of the
   * Machine that was read.
   *
   * @param label JSON value; {@code null} removes it
   * @param annotation JSON value; {@code null} removes it
   */
  void patch(
      KubernetesClient management, ClusterApiVersion version, String label, String annotation) {
    String change =
        """
        {"metadata": {"uid": "%s", "resourceVersion": "%s",
         "labels": {"%s": %s}, "annotations": {"%s": %s}}}
        """
            .formatted(
                object.getMetadata().getUid(),
                object.getMetadata().getResourceVersion(),
                WellKnownNames.APPROVED_LABEL,
                label,
                RemediationRequest.ANNOTATION,
                annotation);
    management
        .genericKubernetesResources(version.machines())
        .inNamespace(namespace())
        .withName(name())
        .patch(PatchContext.of(PatchType.JSON_MERGE), change);
  }

  boolean isDeleting() {
    return object.getMetadata().getDeletionTimestamp() != null;
  }

  /** Returns the boot ID of its Node, as Cluster API last saw it; empty if unknown. */
  String bootId() {
    String bootId = object.get("status", "nodeInfo", "bootID");
    return Objects.requireNonNullElse(bootId, "");
  }

  Optional<String> label(String key) {
    return Optional.ofNullable(getOrCreateLabels(object).get(key));
  }

  Optional<String> annotation(String key) {
    return Optional.ofNullable(getOrCreateAnnotations(object).get(key));
  }

  /**
   * Returns why people want the Machine left alone, if they do. Checked last before the change,
   * which is bound to the version read here.
   */
  Optional<String> skipReason() {
    return Stream.of(Machine.PAUSED, Machine.SKIP_REMEDIATION)
        .filter(a -> annotation(a).isPresent())
        .findFirst()
        .map(a -> "the Machine is annotated " + a);
  }

  /** Prefers the conditions of the v1beta2 contract, which tell more, where a server has both. */
  Optional<Map<String, Object>> condition(String type) {
    List<Map<String, Object>> own = object.get("status", "conditions");
    List<Map<String, Object>> newer = object.get("status", "v1beta2", "conditions");
    return Stream.of(newer, own)
        .filter(Objects::nonNull)
        .flatMap(List::stream)
        .filter(c -> type.equals(c.get("type")))
        .findFirst();
  }
}
