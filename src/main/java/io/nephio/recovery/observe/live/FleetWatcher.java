package io.nephio.recovery.observe.live;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.clusters.ApiErrors;
import io.nephio.recovery.clusters.ClusterApiVersion;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.clusters.ProbeResult;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.ManagementScope;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.observe.ClusterApiReader;
import io.nephio.recovery.observe.MachineMapper;
import io.nephio.recovery.observe.ObjectsByCluster;
import io.nephio.recovery.yaml.Unstructured;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** Watches all clusters with informers, which all reconcilers share. */
public final class FleetWatcher implements AutoCloseable {
  /** Much longer than the pause between two steps of a repair. */
  private static final Duration MAX_UNUSED = Duration.ofMinutes(5);

  /** Pull requests are looked at this often, so one that waits for it is hardly late. */
  private static final Duration LONGEST_START = Duration.ofSeconds(15);

  private static final String NOT_LISTED =
      "Clusters and Machines are not listed yet, or Cluster API is not installed here";

  private final KubernetesClient management;
  private final Connections connections;
  private final Runnable changed;
  private final InstantSource clock;

  /** Has a thread for each cluster that is being asked, and soon none for the others. */
  private final ExecutorService threads =
      new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>());

  private volatile Duration interval = Duration.ofSeconds(10);

  private final ClusterInformers managementInformers;
  private final ObjectsByCluster objects = new ObjectsByCluster();
  private final Map<ClusterRef, WorkloadWatcher> workloads = new ConcurrentHashMap<>();
  private final long startedAt = System.nanoTime();
  private volatile boolean complete;

  /**
   * Creates a watcher that starts its informers on the first read.
   *
   * @param changed called, on any thread and often, after something that may matter has changed
   */
  public FleetWatcher(Connections connections, Runnable changed, InstantSource clock) {
    this.management = connections.retrying();
    this.connections = connections;
    this.changed = changed;
    this.clock = clock;
    this.managementInformers = new ClusterInformers(management, changed, clock);
  }

  /**
   * Returns the current state of all clusters.
   *
   * @param scope how much of the management cluster to read too
   * @param pace how often to ask each cluster from now on whether it answers
   * @param watched which clusters to watch; of the others only their Cluster is read
   */
  public FleetSnapshot snapshot(
      Instant now, ManagementScope scope, Duration pace, Predicate<Cluster> watched) {
    interval = pace;
    try {
      ClusterApiReader clusterApi = new ClusterApiReader(managementInformers.source(now), objects);
      Listing<Unstructured> known = clusterApi.clusters();
      Listing<Machine> machines = clusterApi.machines();
      // Starts this informer with the first ones, so that repositories are known as soon as
      // anything fails.
      var unused = clusterApi.repositories();
      if (!(known instanceof Listing.Read<Unstructured> clusters)) {
        return new FleetSnapshot.Waiting(NOT_LISTED);
      }
      Set<ClusterRef> existing = new HashSet<>();
      List<Cluster> seen = new ArrayList<>();
      for (Unstructured tree : clusters.items()) {
        Cluster cluster = MachineMapper.unread(tree);
        existing.add(cluster.ref());
        seen.add(
            watched.test(cluster)
                ? cluster(clusterApi, tree, workload(cluster.ref(), now), WorkloadWatcher::answer)
                : cluster);
      }
      forget(existing, now);
      // The clusters are connected while their Machines are still being listed.
      if (!(machines instanceof Listing.Read)) {
        return new FleetSnapshot.Waiting(NOT_LISTED);
      }
      return new FleetSnapshot.Seen(
          new Fleet(
              seen,
              scope == ManagementScope.NONE
                  ? Optional.empty()
                  : Optional.of(managementCluster(scope, now))));
    } catch (KubernetesClientException e) {
      return new FleetSnapshot.Waiting(
          "the management cluster does not answer: " + ApiErrors.text(e));
    }
  }

  /**
   * Returns whether an informer for this cluster has just started, so that missing objects may
   * still appear.
   */
  public boolean isStarting(ClusterRef ref) {
    WorkloadWatcher inside = workloads.get(ref);
    return managementInformers.any(KindInformer::isStarting)
        || (inside != null && inside.isStarting());
  }

  /**
   * Returns whether every cluster has been read once, or has had the time to. Stays true, because
   * of many clusters one may always be read anew.
   */
  public boolean isComplete() {
    complete =
        complete
            || System.nanoTime() - startedAt > LONGEST_START.toNanos()
            || (!workloads.isEmpty()
                && workloads.values().stream().noneMatch(WorkloadWatcher::isStarting));
    return complete;
  }

  /** Returns whether this process has just started, and waits for a list of a workload cluster. */
  public boolean isListing() {
    return System.nanoTime() - startedAt < LONGEST_START.toNanos()
        && workloads.values().stream().anyMatch(one -> one.isNewOr(KindInformer::isListing));
  }

  /** Returns one cluster from the informers. */
  public ClusterReadResult readCached(ClusterRef ref, Instant now) {
    return readCached(ref, WorkloadWatcher::answer, now);
  }

  private ClusterReadResult readCached(
      ClusterRef ref, Function<WorkloadWatcher, ProbeResult> probe, Instant now) {
    try {
      ClusterApiReader clusterApi = new ClusterApiReader(managementInformers.source(now), objects);
      if (!(clusterApi.clusters() instanceof Listing.Read<Unstructured> clusters)
          || !(clusterApi.machines() instanceof Listing.Read)) {
        return new ClusterReadResult.Unreadable("Clusters and Machines are not listed yet");
      }
      return clusters.items().stream()
          .filter(tree -> MachineMapper.clusterRef(tree).equals(ref))
          .findFirst()
          .<ClusterReadResult>map(
              tree ->
                  new ClusterReadResult.Found(cluster(clusterApi, tree, workload(ref, now), probe)))
          .orElseGet(
              () ->
                  ref.equals(ClusterRef.MANAGEMENT)
                      ? new ClusterReadResult.Found(managementCluster(ManagementScope.CRDS, now))
                      : new ClusterReadResult.Gone());
    } catch (KubernetesClientException e) {
      return new ClusterReadResult.Unreadable(ApiErrors.text(e));
    }
  }

  private WorkloadWatcher workload(ClusterRef cluster, Instant now) {
    WorkloadWatcher watcher =
        workloads.computeIfAbsent(
            cluster,
            ref -> new WorkloadWatcher(ref, connections, changed, () -> interval, clock, threads));
    watcher.usedAt(now);
    return watcher;
  }

  private static Cluster cluster(
      ClusterApiReader clusterApi,
      Unstructured tree,
      WorkloadWatcher watcher,
      Function<WorkloadWatcher, ProbeResult> latest) {
    ProbeResult probe = latest.apply(watcher);
    return FleetReader.cluster(clusterApi, tree, probe, probe.client().map(watcher::objects));
  }

  private Cluster managementCluster(ManagementScope scope, Instant now) {
    return FleetReader.management(
        scope, connections.management(now), managementInformers.source(now));
  }

  /**
   * Reads one cluster before an action. The Cluster, its Machines, its Nodes and the surroundings
   * of one object come from the API servers, the rest from the informers.
   *
   * @param inside object in the cluster whose surroundings are read; empty for none
   */
  public ClusterReadResult readUncached(ClusterRef ref, Optional<ObjectRef> inside, Instant now) {
    try {
      if (ref.equals(ClusterRef.MANAGEMENT)
          && readCached(ref, now) instanceof ClusterReadResult.Found found
          && found.cluster().isManagement()) {
        return new ClusterReadResult.Found(
            withUncachedTarget(found.cluster(), found.cluster(), Optional.of(management), inside));
      }
      Optional<ClusterApiVersion> version = ClusterApiVersion.discover(management);
      if (version.isEmpty()) {
        return new ClusterReadResult.Unreadable("Cluster API is not served");
      }
      connections.expire(ref);
      ProbeResult probe = workload(ref, now).ask();
      ClusterReadResult read =
          new UncachedClusterReader(management, version.get()).read(ref, probe);
      if (!(read instanceof ClusterReadResult.Found fresh)) {
        return read;
      }
      // A rule has no objection to what was not read. So everything must have been read.
      return readCached(ref, watcher -> probe, now) instanceof ClusterReadResult.Found watched
              && hasOwners(watched.cluster())
          ? new ClusterReadResult.Found(
              withUncachedTarget(fresh.cluster(), watched.cluster(), probe.client(), inside))
          : new ClusterReadResult.Unreadable("what belongs to the Cluster is not listed yet");
    } catch (KubernetesClientException e) {
      return new ClusterReadResult.Unreadable(ApiErrors.text(e));
    }
  }

  /** Returns whether the owners of Machines are listed, if the API server has them at all. */
  private boolean hasOwners(Cluster watched) {
    return watched.clusterApi().owners() instanceof Listing.Read
        || !managementInformers
            .source(Instant.EPOCH)
            .serves(WellKnownNames.CLUSTER_API_GROUP, "MachineDeployment");
  }

  private static Cluster withUncachedTarget(
      Cluster read,
      Cluster watched,
      Optional<KubernetesClient> client,
      Optional<ObjectRef> inside) {
    return read.withResources(
        watched.clusterApi(),
        client
            .flatMap(c -> inside.map(object -> new UncachedTargetReader(c, object)))
            .map(target -> target.replaceIn(watched.contents()))
            .orElse(watched.contents()));
  }

  /** Stops to watch the clusters that are gone, and those that only an old repair has asked for. */
  private void forget(Set<ClusterRef> existing, Instant now) {
    Instant unused = now.minus(MAX_UNUSED);
    workloads.forEach(
        (cluster, watcher) -> {
          if (!existing.contains(cluster) || watcher.usedAt().isBefore(unused)) {
            existing.remove(cluster);
            workloads.remove(cluster);
            watcher.close();
          }
        });
    connections.retain(existing);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    workloads.values().forEach(WorkloadWatcher::close);
    managementInformers.close();
  }
}
