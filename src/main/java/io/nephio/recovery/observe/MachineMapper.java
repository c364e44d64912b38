package io.nephio.recovery.observe;

import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterApiResources;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.ClusterResources;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Host;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.yaml.Unstructured;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps Clusters, Machines and Nodes.
 *
 * <p>An API server may serve either contract of Cluster API. So a field is read from wherever one
 * of them puts it, whatever version the object declares.
 */
public final class MachineMapper {

  private static final String CONTROL_PLANE = WellKnownNames.CLUSTER_API_GROUP + "/control-plane";
  private static final String EXTERNAL_ETCD = WellKnownNames.CLUSTER_API_GROUP + "/etcd-cluster";

  private static final List<String> NODE_ROLES =
      List.of("node-role.kubernetes.io/etcd", "node-role.kubernetes.io/control-plane");

  private static final String DEPLOYMENT = WellKnownNames.CLUSTER_API_GROUP + "/deployment-name";

  private MachineMapper() {}

  public static Machine machine(Unstructured tree) {
    Map<String, String> labels = tree.map("metadata", "labels");
    return new Machine(
        ObjectFields.namespaced(tree),
        tree.text("spec", "clusterName"),
        labels,
        tree.map("metadata", "annotations"),
        ObjectFields.created(tree),
        ObjectFields.deleting(tree),
        tree.instant("metadata", "deletionTimestamp"),
        labels.containsKey(CONTROL_PLANE)
            || Machine.hasRancherRole(labels, "etcd")
            || Machine.hasRancherRole(labels, "control-plane"),
        ObjectFields.controller(tree).isPresent(),
        owner(tree, labels),
        metal3Machine(tree.tree("spec", "infrastructureRef")),
        tree.text("status", "phase"),
        tree.string("status", "nodeRef", "name"),
        failure(tree),
        tree.string("status", "failureDomain").orElseGet(() -> tree.text("spec", "failureDomain")),
        host(tree),
        ObjectFields.conditions(tree));
  }

  private static Optional<String> metal3Machine(Unstructured infrastructure) {
    return infrastructure.kind().equals(BareMetalHostReader.METAL3_MACHINE)
        ? infrastructure.string("name")
        : Optional.empty();
  }

  public static Node node(Unstructured tree) {
    return new Node(
        ObjectFields.clusterScoped(tree),
        ObjectFields.deleting(tree),
        tree.bool("spec", "unschedulable").orElse(false),
        tree.map("metadata", "labels"),
        tree.map("metadata", "annotations"),
        tree.list("spec", "taints").stream().map(MachineMapper::taint).toList(),
        host(tree),
        tree.text("status", "nodeInfo", "bootID"),
        ObjectFields.conditions(tree));
  }

  /** Maps the host of a Machine or a Node. Both have it in the same fields. */
  private static Host host(Unstructured tree) {
    return new Host(tree.text("spec", "providerID"), tree.text("status", "nodeInfo", "systemUUID"));
  }

  private static Node.Taint taint(Unstructured tree) {
    return new Node.Taint(tree.text("key"), tree.text("effect"), tree.instant("timeAdded"));
  }

  /**
   * Maps a Cluster with the objects that belong to it.
   *
   * @param machines Machines of any cluster; only those of this one are used
   * @param kubeSystemUid uid of the namespace kube-system; empty if not read
   */
  public static Cluster cluster(
      Unstructured tree,
      List<Machine> machines,
      Connectivity connectivity,
      Listing<Node> nodes,
      String kubeSystemUid) {
    ClusterRef ref = clusterRef(tree);
    Set<String> members =
        nodes.items().stream()
            .filter(n -> NODE_ROLES.stream().anyMatch(n.labels()::containsKey))
            .map(n -> n.ref().name())
            .collect(Collectors.toSet());
    return new Cluster(
        ref,
        ObjectFields.namespaced(tree),
        tree.map("metadata", "labels"),
        tree.bool("spec", "paused").orElse(false)
            || tree.has("metadata", "annotations", Machine.PAUSED),
        ObjectFields.deleting(tree),
        Condition.find(ObjectFields.conditions(tree), "InfrastructureReady"),
        machines.stream()
            .filter(m -> m.clusterRef().equals(ref) && !isExternalEtcd(m))
            .map(m -> members.contains(m.node().orElse("")) ? m.asControlPlane() : m)
            .toList(),
        connectivity,
        nodes,
        kubeSystemUid,
        ClusterApiResources.NOT_READ,
        ClusterResources.NOT_READ);
  }

  /**
   * Returns the management cluster in the form of a workload cluster, without a Cluster and
   * Machines.
   */
  public static Cluster management(
      Connectivity connectivity,
      Listing<Node> nodes,
      String kubeSystemUid,
      ClusterResources contents) {
    return cluster(
            placeholder(ClusterRef.MANAGEMENT), List.of(), connectivity, nodes, kubeSystemUid)
        .withResources(ClusterApiResources.NOT_READ, contents);
  }

  /** Returns a Cluster of which nothing else is known. */
  public static Cluster unread(Unstructured tree) {
    return cluster(tree, List.of(), new Connectivity.NotTried(), new Listing.NotRead<>(), "");
  }

  /** Returns a placeholder for a Cluster that only other objects refer to. */
  public static Unstructured placeholder(ClusterRef ref) {
    return new Unstructured(
        Map.of(
            "apiVersion",
            WellKnownNames.CLUSTER_API_GROUP + "/v1beta1",
            "kind",
            "Cluster",
            "metadata",
            Map.of("namespace", ref.namespace(), "name", ref.name())));
  }

  public static ClusterRef clusterRef(Unstructured cluster) {
    return new ClusterRef(namespace(cluster), cluster.name());
  }

  /** EKS Anywhere runs etcd on Machines of its own, which never become Nodes of the cluster. */
  private static boolean isExternalEtcd(Machine machine) {
    return machine.labels().containsKey(EXTERNAL_ETCD) && !machine.controlPlane();
  }

  /** Returns the namespace. Files may omit it, and then kubectl uses {@code default}. */
  public static String namespace(Unstructured tree) {
    return tree.namespace().isEmpty() ? "default" : tree.namespace();
  }

  /** Prefers the MachineDeployment, because every rollout replaces the MachineSet below it. */
  private static Optional<Owner> owner(Unstructured tree, Map<String, String> labels) {
    return Optional.ofNullable(labels.get(DEPLOYMENT))
        .map(name -> new Owner(tree.apiVersion(), "MachineDeployment", namespace(tree), name))
        .or(() -> ObjectFields.controller(tree));
  }

  private static Optional<Machine.Failure> failure(Unstructured tree) {
    Unstructured status = tree.tree("status");
    Unstructured deprecated = status.tree("deprecated", "v1beta1");
    return Stream.of(status, deprecated)
        .filter(s -> !s.text("failureReason").isEmpty() || !s.text("failureMessage").isEmpty())
        .map(s -> new Machine.Failure(failureReason(s), s.text("failureMessage")))
        .findFirst()
        .or(
            () ->
                status.text("phase").equals("Failed")
                    ? Optional.of(new Machine.Failure("Failed", ""))
                    : Optional.empty());
  }

  private static String failureReason(Unstructured status) {
    return status.string("failureReason").filter(r -> !r.isEmpty()).orElse("Failed");
  }
}
