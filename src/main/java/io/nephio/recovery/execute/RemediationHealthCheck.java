package io.nephio.recovery.execute;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.clusters.ClusterApiVersion;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.repair.RemediationRequest;
import java.util.Map;

/**
 * A MachineHealthCheck without conditions of its own that selects only the Machine with this
 * remediation's label. Cluster API ignores {@code cluster.x-k8s.io/remediate-machine} on a Machine
 * that no MachineHealthCheck selects.
 */
record RemediationHealthCheck(
    KubernetesClient management,
    ClusterApiVersion version,
    String namespace,
    String cluster,
    String remediation) {

  static RemediationHealthCheck of(
      KubernetesClient management, ClusterApiVersion version, LedgerEntry entry) {
    RemediationSpec.ClusterIdentity cluster = entry.spec().cluster();
    return new RemediationHealthCheck(
        management, version, cluster.namespace(), cluster.name(), entry.name());
  }

  /** Does nothing if it exists already. */
  void create() {
    GenericKubernetesResource check = object();
    Map<String, String> label = Map.of(WellKnownNames.APPROVED_LABEL, remediation);
    check.setAdditionalProperty(
        "spec",
        RemediationRequest.healthCheck(version.healthChecks().getVersion(), cluster, label));
    try {
      resource(check).create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != ApiErrorOutcome.CONFLICT) {
        throw e;
      }
    }
  }

  boolean exists() {
    return !management
        .genericKubernetesResources(version.healthChecks())
        .inNamespace(namespace)
        .withLabel(WellKnownNames.APPROVED_LABEL, remediation)
        .list()
        .getItems()
        .isEmpty();
  }

  void delete() {
    resource(object()).delete();
  }

  private Resource<GenericKubernetesResource> resource(GenericKubernetesResource object) {
    return management
        .genericKubernetesResources(version.healthChecks())
        .inNamespace(namespace)
        .resource(object);
  }

  private GenericKubernetesResource object() {
    return new GenericKubernetesResourceBuilder()
        .withApiVersion(
            WellKnownNames.CLUSTER_API_GROUP + "/" + version.healthChecks().getVersion())
        .withKind("MachineHealthCheck")
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(remediation)
        .addToLabels(WellKnownNames.CLUSTER_NAME_LABEL, cluster)
        .addToLabels(WellKnownNames.APPROVED_LABEL, remediation)
        .endMetadata()
        .build();
  }
}
