package io.nephio.recovery.repair;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.ledger.RemediationId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How a KubeadmControlPlane is asked to replace one of its Machines: by an annotation, which counts
 * only on a Machine that a MachineHealthCheck selects.
 */
public final class RemediationRequest {
  public static final String ANNOTATION = WellKnownNames.CLUSTER_API_GROUP + "/remediate-machine";

  private RemediationRequest() {}

  /**
   * Returns the {@code spec} of a MachineHealthCheck that finds nothing by itself. By default a
   * Machine without a Node for ten minutes is unhealthy.
   *
   * @param version served version of Cluster API
   * @param label the one label of the Machine that it selects
   */
  public static Map<String, Object> healthCheck(
      String version, String cluster, Map<String, String> label) {
    boolean old = version.equals("v1beta1");
    return Map.of(
        "clusterName",
        cluster,
        "selector",
        Map.of("matchLabels", label),
        old ? "nodeStartupTimeout" : "checks",
        old ? "0s" : Map.of("nodeStartupTimeoutSeconds", 0));
  }

  /**
   * Asks for it without the operator's own label, which the operator would take back. The health
   * check must stay until the Machine is gone.
   */
  static List<KubectlCommand> byHand(RemediationSpec spec, ObjectRef machine) {
    String name = RemediationId.of(spec).name();
    Map<String, String> label = Map.of(WellKnownNames.GROUP + "/by-hand", name);
    ObjectRef check =
        new ObjectRef(machine.apiVersion(), "MachineHealthCheck", machine.namespace(), name, "");
    String version = machine.apiVersion().substring(machine.apiVersion().indexOf('/') + 1);
    return Stream.of(
            KubectlCommand.patch(
                machine, Map.of("labels", label, "annotations", Map.of(ANNOTATION, "")), Map.of()),
            KubectlCommand.apply(
                Map.of(
                    "apiVersion",
                    check.apiVersion(),
                    "kind",
                    check.kind(),
                    "metadata",
                    Map.of("name", check.name(), "namespace", String.valueOf(check.namespace())),
                    "spec",
                    healthCheck(version, spec.cluster().name(), label))),
            KubectlCommand.on(machine, "wait", "--for=delete", "--timeout=30m"),
            KubectlCommand.on(check, "delete"))
        .map(KubectlCommand::inManagement)
        .toList();
  }
}
