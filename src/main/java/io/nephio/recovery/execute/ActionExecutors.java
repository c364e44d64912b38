package io.nephio.recovery.execute;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.repair.MachineReplacement;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the executor for the action that a record names.
 *
 * @param manifests returns what the package of an entry holds at its merge commit; empty while it
 *     cannot be read
 */
public record ActionExecutors(
    Connections connections,
    InstantSource clock,
    Function<LedgerEntry, Optional<String>> manifests) {

  /** Empty for an action that this release does not carry out. */
  public Optional<ActionExecutor> of(RemediationSpec spec) {
    KubernetesClient management = connections.management();
    TargetClusters clusters = new TargetClusters(connections, clock);
    ActionExecutor executor =
        switch (spec.action()) {
          case ReplaceMachine, ReplaceNode ->
              MachineReplacement.isRequested(spec)
                  ? new ReplaceControlPlaneMachine(management)
                  : new ReplaceMachine(management, clusters);
          case RebootMachine -> new RebootMachine(management, clock);
          case DrainNode -> new DrainNode(clusters);
          case DeletePod ->
              spec.pods().isEmpty() ? new DeletePod(clusters) : new DeleteFailedPods(clusters);
          case RestartRollout -> new RestartRollout(clusters);
          case RestartPods -> new RestartPods(clusters);
          case RevertManifest -> new RevertManifest(clusters, manifests);
          case ReapplyCrd -> new ReapplyCrd(clusters, manifests);
          case None, Unrecognized -> null;
        };
    return Optional.ofNullable(executor).map(MergedAction::new);
  }
}
