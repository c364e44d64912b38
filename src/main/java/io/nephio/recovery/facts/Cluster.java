package io.nephio.recovery.facts;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A workload cluster, as the management cluster and its own API server describe it. The Machines
 * and Nodes are in a fixed order.
 *
 * @param infrastructureReady condition InfrastructureReady of the Cluster; empty if it has none
 * @param kubeSystemUid identity of the cluster behind the kubeconfig; empty if it was not read
 * @param clusterApi other objects of the management cluster that belong to it
 * @param contents objects in the cluster besides its Nodes
 */
public record Cluster(
    ClusterRef ref,
    ObjectRef object,
    Map<String, String> labels,
    boolean paused,
    boolean deleting,
    Optional<Condition> infrastructureReady,
    List<Machine> machines,
    Connectivity connectivity,
    Listing<Node> nodes,
    String kubeSystemUid,
    ClusterApiResources clusterApi,
    ClusterResources contents) {

  /** The name under which the management cluster is reported. */
  public static final String MANAGEMENT = "management";

  public Cluster {
    machines = machines.stream().sorted(Comparator.comparing(m -> m.ref().name())).toList();
    if (nodes instanceof Listing.Read<Node> seen) {
      nodes =
          new Listing.Read<>(
              seen.items().stream().sorted(Comparator.comparing(n -> n.ref().name())).toList());
    }
  }

  /** Returns whether this is the management cluster, reported without a Cluster of its own. */
  public boolean isManagement() {
    return ref.equals(ClusterRef.MANAGEMENT) && object.uid().isEmpty() && machines.isEmpty();
  }

  /** Returns a copy with the other objects that were read. */
  public Cluster withResources(ClusterApiResources clusterApi, ClusterResources contents) {
    return new Cluster(
        ref,
        object,
        labels,
        paused,
        deleting,
        infrastructureReady,
        machines,
        connectivity,
        nodes,
        kubeSystemUid,
        clusterApi,
        contents);
  }

  /** Returns whether nobody may repair anything there now. */
  public boolean isLeftAlone() {
    return paused || deleting;
  }

  /** Returns whether its API server has answered and listed its Nodes. */
  public boolean hasReadNodes() {
    return connectivity instanceof Connectivity.Reached && nodes instanceof Listing.Read;
  }

  public Optional<Condition> failedInfrastructure() {
    return infrastructureReady.filter(c -> c.status() == Condition.Status.False);
  }

  /** Finds a Machine by uid, because a later one may have the same name. */
  public Optional<Machine> machine(String uid) {
    return machines.stream().filter(m -> m.ref().uid().equals(uid)).findFirst();
  }

  public Optional<Node> nodeOf(Machine machine) {
    String name = machine.node().orElse(null);
    return nodes.items().stream().filter(n -> n.ref().name().equals(name)).findFirst();
  }
}
