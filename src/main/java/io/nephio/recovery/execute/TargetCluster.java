package io.nephio.recovery.execute;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.ledger.Ledger;
import java.util.function.Function;

/**
 * Access to the cluster that a remediation targets. Another cluster behind the same kubeconfig is
 * refused, because an object of the same name there is not the target.
 */
public sealed interface TargetCluster {
  record Open(KubernetesClient client) implements TargetCluster {}

  /**
   * The cluster cannot be used now.
   *
   * @param wrongCluster whether the kubeconfig leads to another cluster than the record names
   */
  record Shut(String why, boolean wrongCluster) implements TargetCluster {}

  static boolean isManagement(RemediationSpec spec) {
    return Ledger.cluster(spec).equals(ClusterRef.MANAGEMENT) && spec.cluster().uid().isEmpty();
  }

  default <T> T map(Function<KubernetesClient, T> open, Function<String, T> shut) {
    return this instanceof Open site ? open.apply(site.client()) : shut.apply(((Shut) this).why());
  }
}
