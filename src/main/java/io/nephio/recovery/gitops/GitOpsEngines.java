package io.nephio.recovery.gitops;

import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus.Approval;
import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.clusters.ApiErrors;
import io.nephio.recovery.execute.TargetCluster;
import io.nephio.recovery.execute.TargetClusters;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.SyncState;
import io.nephio.recovery.packages.EditState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Finds the GitOps engine that applies a remediation's package to its cluster, and tells whether it
 * has applied the merge. The engine runs in that cluster or in the management cluster.
 *
 * <p>The merge is applied if the cluster shows it, or if the commit that the engine has applied
 * holds record and edit. That may be a later commit than the merge.
 *
 * @param editState tells what a commit, by its id, holds of an entry
 */
public record GitOpsEngines(
    TargetClusters clusters, BiFunction<LedgerEntry, String, EditState> editState) {
  private static final List<Product> ALL =
      List.of(
          new Product("Config Sync", ConfigSync.GROUP, new ConfigSync()),
          new Product("Flux", Flux.GROUP, new Flux()),
          new Product("Argo CD", ArgoCd.GROUP, new ArgoCd()));

  /**
   * An engine under the name by which people know it.
   *
   * @param group API group that is served where it is installed
   */
  private record Product(String name, String group, GitOpsEngine engine) {}

  /** Returns the names of the engines that are installed in a cluster. */
  public static List<String> installed(KubernetesClient client) {
    Set<String> served =
        client.getApiGroups().getGroups().stream()
            .map(APIGroup::getName)
            .collect(Collectors.toSet());
    return ALL.stream()
        .filter(product -> served.contains(product.group()))
        .map(Product::name)
        .toList();
  }

  /** Returns NoEngine for a remediation that edits no package. */
  public SyncState sync(LedgerEntry entry) {
    RemediationSpec.Edit edit = entry.spec().edit();
    Proposal proposal = entry.status().proposal();
    if (edit == null || proposal == null) {
      return new SyncState.NoEngine();
    }
    SyncQuery query =
        new SyncQuery(
            new PackageSource(proposal.repository(), proposal.base(), edit.path()),
            Ledger.manifest(entry.spec()),
            SyncDestination.HERE,
            clusters.clock().instant());
    return clusters.of(entry).map(client -> sync(client, query, entry), SyncState.Unreadable::new);
  }

  private SyncState sync(KubernetesClient client, SyncQuery query, LedgerEntry entry) {
    try {
      List<SyncObject> appliers = new ArrayList<>(syncObjects(client, query));
      if (!TargetCluster.isManagement(entry.spec())) {
        appliers.addAll(fromManagement(client, query, entry));
      }
      if (appliers.isEmpty()) {
        return new SyncState.NoEngine();
      }
      SyncState applied = new SyncState.Applied(appliers.get(0).name());
      if (entry.status().approval() != null && showsChange(client, entry.spec())) {
        return applied;
      }
      for (SyncObject applier : appliers) {
        SyncState state = sync(applier, entry);
        if (!(state instanceof SyncState.Applied)) {
          return state;
        }
      }
      return applied;
    } catch (KubernetesClientException e) {
      return new SyncState.Unreadable(ApiErrors.text(e));
    }
  }

  /**
   * Returns the objects in the management cluster that reach the target cluster by its kubeconfig.
   */
  private List<SyncObject> fromManagement(
      KubernetesClient client, SyncQuery query, LedgerEntry entry) {
    SyncDestination to =
        SyncDestination.of(Ledger.cluster(entry.spec()), client.getConfiguration());
    return syncObjects(
        clusters.connections().management(),
        new SyncQuery(query.source(), query.object(), to, query.at()));
  }

  private static List<SyncObject> syncObjects(KubernetesClient client, SyncQuery query) {
    GitOpsEngine.Kinds served = new ServedObjects(client);
    return ALL.stream().flatMap(p -> p.engine().syncObjects(served, query).stream()).toList();
  }

  /**
   * Returns whether the merged change shows in the cluster. An engine reports an error as long as
   * any of its objects has one, even if it has applied the change.
   */
  private static boolean showsChange(KubernetesClient client, RemediationSpec spec) {
    RemediationSpec.Target target = spec.target();
    var kind = client.genericKubernetesResources(target.apiVersion(), target.kind());
    GenericKubernetesResource object =
        target.namespace() == null
            ? kind.withName(target.name()).get()
            : kind.inNamespace(target.namespace()).withName(target.name()).get();
    return object != null
        && (spec.action() == Action.ReapplyCrd
            || spec.proposedAt().toString().equals(restartedAt(object)));
  }

  private static String restartedAt(GenericKubernetesResource workload) {
    return GitOpsEngine.text(
        workload, "spec", "template", "metadata", "annotations", WellKnownNames.RESTARTED_AT);
  }

  /** Needs no Git server for the merge commit itself. */
  private EditState editState(LedgerEntry entry, String commit) {
    Approval approval = entry.status().approval();
    if (approval == null) {
      return EditState.NOT_MERGED;
    }
    return commit.equals(approval.mergeCommit())
        ? EditState.IN_PLACE
        : editState.apply(entry, commit);
  }

  private SyncState sync(SyncObject applier, LedgerEntry entry) {
    EditState state = editState(entry, applier.appliedCommit());
    if (state == EditState.IN_PLACE) {
      return new SyncState.Applied(applier.name());
    }
    if (state == EditState.TAKEN_BACK) {
      return new SyncState.TakenBack(applier.name(), applier.appliedCommit());
    }
    if (!applier.problem().isEmpty()) {
      return new SyncState.Failing(applier.name(), applier.problem());
    }
    String at =
        applier.appliedCommit().isEmpty()
            ? "reports no applied commit yet"
            : "is at " + applier.appliedCommit();
    return new SyncState.Pending(applier.name(), at, applier.busy());
  }
}
