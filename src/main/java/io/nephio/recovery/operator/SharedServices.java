package io.nephio.recovery.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.execute.AbandonedCordons;
import io.nephio.recovery.execute.ActionExecutors;
import io.nephio.recovery.execute.TargetClusters;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.git.RecentEntries;
import io.nephio.recovery.gitops.GitOpsEngines;
import io.nephio.recovery.gitops.PorchDrafts;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.observe.live.FleetWatcher;
import io.nephio.recovery.pullrequests.AbandonedPullRequests;
import io.nephio.recovery.pullrequests.BackgroundThread;
import io.nephio.recovery.pullrequests.GitSessionProvider;
import io.nephio.recovery.pullrequests.LastWordsComments;
import io.nephio.recovery.pullrequests.LastWordsReader;
import io.nephio.recovery.pullrequests.MergedManifestReader;
import io.nephio.recovery.pullrequests.PackageChanges;
import io.nephio.recovery.pullrequests.ProgressComments;
import io.nephio.recovery.pullrequests.PullRequestContextSource;
import io.nephio.recovery.record.LastWords;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The services that both reconcilers use.
 *
 * @param shard the policies that this process acts for
 * @param findings by the uid of the policy
 * @param evidence the latest of each proposed remediation, by its name; written when a policy is
 *     reconciled, read when its pull requests are updated
 */
record SharedServices(
    KubernetesClient management,
    InstantSource clock,
    InstalledCrds crds,
    Shard shard,
    FleetWatcher fleet,
    GitSessionProvider git,
    LedgerStore ledger,
    FailureHistoryStore histories,
    ActionExecutors actions,
    AbandonedCordons cordons,
    ScheduledExecutorService repositoryThread,
    AbandonedPullRequests pullRequests,
    ProgressComments progressComments,
    LastWordsComments lastWords,
    ClusterContexts contexts,
    GitOpsEngines engines,
    OperatorLocationReader operatorLocation,
    SharedRead<ClusterPolicies> policies,
    Map<String, FindingsCache> findings,
    Map<String, List<RemediationSpec.Evidence>> evidence,
    LatestPlans plans)
    implements AutoCloseable {
  static SharedServices of(
      KubernetesClient management,
      Settings settings,
      Connections connections,
      FleetWatcher fleet,
      GitSessionProvider git,
      InstantSource clock) {
    MergedManifestReader merged = new MergedManifestReader(git);
    SharedRead<ClusterPolicies> policies =
        new SharedRead<>(() -> ClusterPolicies.read(management, settings.trustedNamespaces()));
    ClusterContexts contexts = new ClusterContexts(fleet, policies, clock);
    TargetClusters clusters = new TargetClusters(connections, clock);
    ScheduledExecutorService repositoryThread = BackgroundThread.scheduler("repositories");
    return new SharedServices(
        management,
        clock,
        new InstalledCrds(management),
        settings.shard(),
        fleet,
        git,
        new LedgerStore(management, settings.shard()),
        new FailureHistoryStore(management, settings.podNamespace()),
        new ActionExecutors(connections, clock, merged),
        new AbandonedCordons(connections),
        repositoryThread,
        new AbandonedPullRequests(repositoryThread),
        new ProgressComments(git),
        new LastWordsComments(git, entry -> lastWords(entry, contexts, clusters)),
        contexts,
        new GitOpsEngines(clusters, merged::editState),
        new OperatorLocationReader(management, settings),
        policies,
        new ConcurrentHashMap<>(),
        RecentEntries.synchronizedMap(),
        new LatestPlans());
  }

  private static Optional<LastWords> lastWords(
      LedgerEntry entry, ClusterContexts contexts, TargetClusters clusters) {
    return contexts
        .of(entry)
        .flatMap(
            context ->
                clusters
                    .of(entry)
                    .map(
                        client ->
                            Optional.of(new LastWordsReader(client, context, entry.spec()).read()),
                        why -> Optional.empty()));
  }

  /**
   * Returns the policies for the next step of a remediation. While people decide, those of two
   * seconds ago are good enough: many pull requests may wait, and a policy tells of each cluster.
   */
  ClusterPolicies policiesFor(LedgerEntry entry) {
    if (entry.status().phase() == Phase.Proposed) {
      ClusterPolicies recent = policies.recent();
      if (recent.of(entry).isPresent()) {
        return recent;
      }
    }
    return policies.current();
  }

  /** Returns what was found in the clusters of a policy. */
  FindingsCache findings(Policy policy) {
    return findings.computeIfAbsent(policy.uid(), uid -> new FindingsCache());
  }

  PullRequestContextSource pullRequestContext() {
    return new PullRequestContextSource(
        ledger::recent,
        evidence,
        () -> operatorLocation.location().cluster(),
        engines::sync,
        new PorchDrafts(management)::references,
        new PackageChanges(contexts::of, operatorLocation.gitServer()),
        plans::all);
  }

  @Override
  public void close() {
    fleet.close();
    progressComments.close();
    lastWords.close();
    git.close();
  }
}
