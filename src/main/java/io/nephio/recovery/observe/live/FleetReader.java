package io.nephio.recovery.observe.live;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.clusters.ProbeResult;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.ClusterResources;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.ManagementScope;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.observe.ClusterApiReader;
import io.nephio.recovery.observe.ClusterResourcesReader;
import io.nephio.recovery.observe.MachineMapper;
import io.nephio.recovery.observe.ObjectSource;
import io.nephio.recovery.yaml.Unstructured;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Reads all clusters once, with lists only: for a plan where no operator runs. */
public final class FleetReader {
  /** With a reason, nobody takes the cluster for healthy. */
  static final String NOT_ASKED = "the cluster has not answered yet";

  private static final int PARALLEL_READS = 16;

  private final Connections connections;
  private final ObjectSource management;
  private final Progress progress;

  /** Learns how many clusters have been read. */
  @FunctionalInterface
  public interface Progress {
    void read(int clusters, int all);
  }

  /** Gives access to what runs in a cluster, as far as it is to be read. */
  private interface Contents extends Function<KubernetesClient, Optional<ObjectSource>> {}

  public FleetReader(Connections connections, Progress progress) {
    this.connections = connections;
    this.management = new ListedObjects(connections.retrying());
    this.progress = progress;
  }

  /**
   * Reads the clusters.
   *
   * @param scope how much of the management cluster to read too
   */
  public FleetSnapshot read(ManagementScope scope, Instant now) {
    return read(scope, client -> Optional.of(new ListedObjects(client)), now);
  }

  /** Reads the Clusters and whether they answer, without what runs in them. */
  public FleetSnapshot readConnections(Instant now) {
    return read(ManagementScope.NONE, client -> Optional.empty(), now);
  }

  private FleetSnapshot read(ManagementScope scope, Contents contents, Instant now) {
    ClusterApiReader clusterApi = new ClusterApiReader(management);
    if (!(clusterApi.clusters() instanceof Listing.Read<Unstructured> clusters)) {
      return new FleetSnapshot.Waiting(problem(clusterApi.clusters()));
    }
    if (clusterApi.machines() instanceof Listing.NotRead<?> missing) {
      return new FleetSnapshot.Waiting(problem(missing));
    }
    Optional<Cluster> own =
        scope == ManagementScope.NONE
            ? Optional.empty()
            : Optional.of(management(scope, connections.management(now), management));
    return new FleetSnapshot.Seen(
        new Fleet(read(clusterApi, clusters.items(), contents, now), own));
  }

  private static String problem(Listing<?> listing) {
    return listing instanceof Listing.NotRead<?> missing && !missing.problem().isEmpty()
        ? missing.problem()
        : "Cluster API is not installed there";
  }

  private List<Cluster> read(
      ClusterApiReader clusterApi, List<Unstructured> trees, Contents contents, Instant now) {
    ExecutorService executor = Executors.newFixedThreadPool(PARALLEL_READS);
    AtomicInteger done = new AtomicInteger();
    try {
      progress.read(0, trees.size());
      return trees.stream()
          .map(
              tree ->
                  CompletableFuture.supplyAsync(
                      () -> read(clusterApi, tree, contents, now), executor))
          .toList()
          .stream()
          .map(
              read -> {
                Cluster cluster = read.join();
                progress.read(done.incrementAndGet(), trees.size());
                return cluster;
              })
          .toList();
    } finally {
      executor.shutdownNow();
    }
  }

  private Cluster read(
      ClusterApiReader clusterApi, Unstructured tree, Contents contents, Instant now) {
    ClusterRef ref = MachineMapper.clusterRef(tree);
    ProbeResult probe = connections.probe(ref, now);
    return cluster(clusterApi, tree, probe, probe.client().flatMap(contents));
  }

  /**
   * Returns a Cluster with everything around it.
   *
   * @param inside what runs in the cluster; empty if it does not answer
   */
  static Cluster cluster(
      ClusterApiReader clusterApi,
      Unstructured tree,
      ProbeResult probe,
      Optional<? extends ObjectSource> inside) {
    Listing<Node> nodes = new Listing.NotRead<>(NOT_ASKED);
    ClusterResources contents = ClusterResources.NOT_READ;
    if (inside.isPresent()) {
      ClusterResourcesReader resources = new ClusterResourcesReader(inside.get());
      nodes =
          resources.nodes() instanceof Listing.Read<Node> read
              ? read
              : new Listing.NotRead<>("the Nodes are not listed yet, or may not be listed");
      contents = resources.contents();
    }
    return MachineMapper.cluster(
            tree,
            clusterApi.machinesOf(MachineMapper.clusterRef(tree)),
            probe.connectivity(),
            nodes,
            probe.kubeSystemUid())
        .withResources(clusterApi.resourcesAround(tree), contents);
  }

  /** Returns the management cluster, as much of it as the scope says. */
  static Cluster management(ManagementScope scope, ProbeResult probe, ObjectSource objects) {
    if (probe.client().isEmpty()) {
      return MachineMapper.management(
          probe.connectivity(), new Listing.NotRead<>(), "", ClusterResources.NOT_READ);
    }
    ClusterResourcesReader resources = new ClusterResourcesReader(objects);
    return scope == ManagementScope.CRDS
        ? MachineMapper.management(
            probe.connectivity(),
            new Listing.NotRead<>(),
            probe.kubeSystemUid(),
            ClusterResources.onlyCrds(resources.crds()))
        : MachineMapper.management(
            probe.connectivity(), resources.nodes(), probe.kubeSystemUid(), resources.contents());
  }
}
