package io.nephio.recovery.execute;

import static io.fabric8.kubernetes.client.utils.KubernetesResourceUtil.getOrCreateAnnotations;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.clusters.ApiGroupDiscovery;
import io.nephio.recovery.facts.BareMetalHost;
import io.nephio.recovery.observe.BareMetalHostReader;
import io.nephio.recovery.observe.live.UnstructuredObjects;
import io.nephio.recovery.yaml.Unstructured;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The BareMetalHost of a Machine, read just now. */
record CurrentHost(GenericKubernetesResource object, BareMetalHost host) {
  static final ResourceDefinitionContext HOSTS =
      new ResourceDefinitionContext.Builder()
          .withGroup(WellKnownNames.METAL3_GROUP)
          .withVersion("v1alpha1")
          .withKind("BareMetalHost")
          .withPlural("baremetalhosts")
          .withNamespaced(true)
          .build();

  static CurrentHost of(KubernetesClient management, GenericKubernetesResource object) {
    return new CurrentHost(
        object, BareMetalHostReader.host(UnstructuredObjects.of(management, object)));
  }

  /** Finds the host with the label of this remediation, in any namespace. */
  static Optional<CurrentHost> find(KubernetesClient management, String remediation) {
    return management
        .genericKubernetesResources(HOSTS)
        .inAnyNamespace()
        .withLabel(WellKnownNames.APPROVED_LABEL, remediation)
        .list()
        .getItems()
        .stream()
        .findFirst()
        .map(h -> of(management, h));
  }

  /** Finds the host that the Metal3Machine of a Machine names. */
  static Optional<CurrentHost> find(KubernetesClient management, CurrentMachine machine) {
    Unstructured infrastructure =
        UnstructuredObjects.of(management, machine.object()).tree("spec", "infrastructureRef");
    String metal3Machine = infrastructure.text("name");
    if (!infrastructure.kind().equals(BareMetalHostReader.METAL3_MACHINE)) {
      return Optional.empty();
    }
    return ApiGroupDiscovery.discover(management, BareMetalHostReader.INFRASTRUCTURE_GROUP)
        .flatMap(group -> group.kind(BareMetalHostReader.METAL3_MACHINE))
        .map(management::genericKubernetesResources)
        .map(all -> all.inNamespace(machine.namespace()).withName(metal3Machine).get())
        .map(found -> BareMetalHostReader.hostName(UnstructuredObjects.of(management, found)))
        .flatMap(name -> read(management, name))
        .filter(h -> BareMetalHostReader.isUsedBy(h.host(), metal3Machine));
  }

  /**
   * Reads a host.
   *
   * @param name its namespace and name, with a slash between them
   */
  private static Optional<CurrentHost> read(KubernetesClient management, String name) {
    int slash = name.indexOf('/');
    return slash <= 0
        ? Optional.empty()
        : Optional.ofNullable(
                management
                    .genericKubernetesResources(HOSTS)
                    .inNamespace(name.substring(0, slash))
                    .withName(name.substring(slash + 1))
                    .get())
            .map(found -> of(management, found));
  }

  /** Returns whether Metal3 still has to switch it off, after which it removes the annotation. */
  boolean isAsked() {
    return host.holds().contains(WellKnownNames.REBOOT);
  }

  /**
   * Asks Metal3 to switch the host off without a shutdown, which a hung one ignores, and on again.
   * Marks the host in the same patch.
   */
  void reboot(KubernetesClient management, String remediation, String bootId) {
    String annotations =
        """
        "%s": "{\\"mode\\":\\"hard\\"}", "%s": "%s"
        """
            .formatted(WellKnownNames.REBOOT, WellKnownNames.BOOT_ID, bootId);
    patch(management, "\"" + remediation + "\"", annotations);
  }

  /** Returns when the operator has withdrawn its request, if it has. */
  Optional<Instant> withdrawn() {
    return Optional.ofNullable(getOrCreateAnnotations(object).get(WellKnownNames.REBOOT_WITHDRAWN))
        .flatMap(Unstructured::time);
  }

  /** Withdraws the request, and marks the host with the time. */
  void withdraw(KubernetesClient management, String remediation, Instant now) {
    String annotations =
        """
        "%s": null, "%s": "%s"
        """
            .formatted(
                WellKnownNames.REBOOT,
                WellKnownNames.REBOOT_WITHDRAWN,
                now.truncatedTo(ChronoUnit.SECONDS));
    patch(management, "\"" + remediation + "\"", annotations);
  }

  /**
   * Removes the marks.
   *
   * @param request whether to withdraw the request, too
   */
  void clear(KubernetesClient management, boolean request) {
    String marks =
        "\"%s\": null, \"%s\": null"
            .formatted(WellKnownNames.BOOT_ID, WellKnownNames.REBOOT_WITHDRAWN);
    patch(
        management, "null", request ? marks + ", \"" + WellKnownNames.REBOOT + "\": null" : marks);
  }

  /** Changes only the version of the host that was read. */
  private void patch(KubernetesClient management, String label, String annotations) {
    String change =
        """
        {"metadata": {"uid": "%s", "resourceVersion": "%s",
         "labels": {"%s": %s}, "annotations": {%s}}}
        """
            .formatted(
                object.getMetadata().getUid(),
                object.getMetadata().getResourceVersion(),
                WellKnownNames.APPROVED_LABEL,
                label,
                annotations);
    management
        .genericKubernetesResources(HOSTS)
        .inNamespace(object.getMetadata().getNamespace())
        .withName(object.getMetadata().getName())
        .patch(PatchContext.of(PatchType.JSON_MERGE), change);
  }
}
