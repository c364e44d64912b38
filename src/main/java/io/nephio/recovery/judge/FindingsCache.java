package io.nephio.recovery.judge;

import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.ClusterResources;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Node;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Keeps what is found in each cluster until something changes there, or in the policy, or a
 * threshold is crossed. In a large fleet the judges are nearly all the work of a pass.
 */
public final class FindingsCache {
  private final Map<Key, Entry> entries = new ConcurrentHashMap<>();

  /** Names the judges whose findings are kept together. */
  enum Part {
    MACHINES,
    /** Also those Machines that only matter for when to look again. */
    MACHINES_NOT_DUE,
    PODS
  }

  private record Key(ClusterRef cluster, Part part) {}

  /**
   * Findings, and what they follow from.
   *
   * @param from when they were found
   * @param until when they may change although nothing else does
   */
  private record Entry(
      Cluster cluster,
      ClusterPolicySpec policy,
      Instant from,
      Instant until,
      List<Finding> findings) {

    boolean holdsFor(Cluster other, ClusterPolicySpec rules, Instant now) {
      return !now.isBefore(from)
          && now.isBefore(until)
          && rules.equals(policy)
          && other.equals(cluster);
    }
  }

  /**
   * Returns what the judges find, from the last time if nothing has changed since.
   *
   * @param judges must not depend on the failure history, and must ask the context for the time
   */
  List<Finding> findings(
      Part part, ClusterContext context, Function<ClusterContext, List<Finding>> judges) {
    Cluster cluster =
        part == Part.MACHINES && needsLeases(context)
            ? context.cluster()
            : withoutLeases(context.cluster());
    Key key = new Key(cluster.ref(), part);
    Entry entry = entries.get(key);
    if (entry == null || !entry.holdsFor(cluster, context.policy(), context.now())) {
      ClusterContext own =
          new ClusterContext(cluster, context.policy(), FailureHistory.EMPTY, context.now());
      List<Finding> findings = judges.apply(own);
      entry = new Entry(cluster, context.policy(), context.now(), own.validUntil(), findings);
      entries.put(key, entry);
    }
    return entry.findings();
  }

  /** Kubelets renew their Leases all the time. That tells nothing new of Nodes that are Ready. */
  private static boolean needsLeases(ClusterContext context) {
    return !context.cluster().nodes().items().stream().allMatch(Node::isReady)
        || context.cluster().contents().leases().items().stream().anyMatch(context::hasExpired);
  }

  private static Cluster withoutLeases(Cluster cluster) {
    ClusterResources all = cluster.contents();
    return cluster.withResources(
        cluster.clusterApi(),
        new ClusterResources(
            all.pods(),
            all.workloads(),
            all.replicaSets(),
            all.jobs(),
            all.budgets(),
            new Listing.NotRead<>(),
            all.crds(),
            all.volumes(),
            all.warnings()));
  }

  /** Forgets all other clusters. */
  public void retain(Set<ClusterRef> clusters) {
    entries.keySet().removeIf(key -> !clusters.contains(key.cluster()));
  }
}
