package io.nephio.recovery.judge;

import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterResources;
import io.nephio.recovery.facts.Host;
import io.nephio.recovery.facts.Job;
import io.nephio.recovery.facts.Lease;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.MachineOwner;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.ReplicaSet;
import io.nephio.recovery.facts.Warning;
import io.nephio.recovery.facts.Workload;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Input of the judges: one cluster, its policy, its failure history and the time. Indexes the links
 * between Machines, Nodes, pods and workloads.
 */
public final class ClusterContext {
  private static final Set<String> BUILT_IN =
      Set.of("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job");

  private final Cluster cluster;
  private final ClusterPolicySpec policy;
  private final FailureHistory history;
  private final Instant now;
  private final Index<String, Machine> machinesByNode;
  private final Index<ObjectRef, Machine> machines;
  private final Index<String, Node> nodes;
  private final Index<String, ReplicaSet> replicaSets;
  private final Index<Owner, ReplicaSet> revisions;
  private final Index<String, Job> jobs;
  private final Index<Owner, Workload> workloads;
  private final Index<ObjectRef, Pod> pods;
  private final Index<Owner, Pod> podsByOwner;
  private final Index<String, Pod> podsByUnreachable;
  private final Index<String, Lease> leases;
  private final Index<String, Warning> warnings;
  private Instant validUntil = Instant.MAX;

  public ClusterContext(
      Cluster cluster, ClusterPolicySpec policy, FailureHistory history, Instant now) {
    this.cluster = cluster;
    this.policy = policy;
    this.history = history;
    this.now = now;
    ClusterResources contents = cluster.contents();
    this.machines = index(cluster.machines(), Machine::ref);
    this.machinesByNode = new Index<>(cluster.machines(), Machine::node);
    this.nodes = index(cluster.nodes().items(), n -> n.ref().name());
    this.replicaSets = index(contents.replicaSets().items(), r -> key(r.ref()));
    this.revisions = new Index<>(contents.replicaSets().items(), ReplicaSet::controller);
    this.jobs = index(contents.jobs().items(), j -> key(j.ref()));
    this.workloads = index(contents.workloads().items(), Workload::owner);
    this.pods = index(contents.pods().items(), Pod::ref);
    this.podsByOwner = new Index<>(contents.pods().items(), this::topOwner);
    this.podsByUnreachable = new Index<>(contents.pods().items(), ClusterContext::unreachable);
    this.leases = index(contents.leases().items(), Lease::node);
    this.warnings = index(contents.warnings().items(), Warning::object);
  }

  private static <K, V> Index<K, V> index(Collection<V> values, Function<V, K> key) {
    return new Index<>(values, value -> Optional.of(key.apply(value)));
  }

  private static String key(ObjectRef ref) {
    return ref.namespace() + "/" + ref.name();
  }

  /** Creates a finding without owner and Nodes. */
  Finding finding(
      ObjectRef object,
      Reason reason,
      Instant since,
      Instant due,
      List<Evidence> evidence,
      String message) {
    return new Finding(
        cluster.ref(),
        object,
        reason,
        since,
        due,
        Optional.empty(),
        "",
        List.of(),
        evidence,
        message);
  }

  public Cluster cluster() {
    return cluster;
  }

  public ClusterPolicySpec policy() {
    return policy;
  }

  public FailureHistory history() {
    return history;
  }

  /** Returns the time. A judge whose answer depends on it asks {@link #hasPassed} instead. */
  public Instant now() {
    return now;
  }

  /** Returns the time for a finding that holds it. Such a finding is not cached. */
  Instant uncachedNow() {
    validUntil = now;
    return now;
  }

  /**
   * Returns the time, or now if it is in the future: a clock that runs ahead must not delay a
   * failure.
   */
  Instant notAfterNow(Instant since) {
    return since.isAfter(now) ? uncachedNow() : since;
  }

  /** Returns since when something fails; now, if that is not told or lies in the future. */
  Instant since(Optional<Instant> told) {
    return notAfterNow(told.orElseGet(this::uncachedNow));
  }

  /** Returns whether this instant is over. */
  public boolean hasPassed(Instant instant) {
    boolean passed = !now.isBefore(instant);
    if (!passed && instant.isBefore(validUntil)) {
      validUntil = instant;
    }
    return passed;
  }

  /**
   * Returns until when all answers stay the same if nothing changes in the cluster. That is now if
   * anybody has asked for the time itself.
   */
  Instant validUntil() {
    return validUntil;
  }

  /** Returns the Machine itself, or the Machine that became this Node. */
  public Optional<Machine> machineOf(ObjectRef object) {
    return switch (object.kind()) {
      case "Machine" -> machines.find(object);
      case "Node" -> machineOfNode(object.name());
      default -> Optional.empty();
    };
  }

  /**
   * Finds the Machine by its {@code nodeRef}, else by the Node's annotation or host. These count
   * only for a Machine without a {@code nodeRef}.
   */
  public Optional<Machine> machineOfNode(String name) {
    Optional<Machine> machine = machinesByNode.find(name);
    if (machine.isPresent()) {
      return machine;
    }
    return node(name)
        .flatMap(
            n ->
                cluster.machines().stream()
                    .filter(m -> m.node().isEmpty())
                    .filter(m -> isNamed(n, m) || n.host().isSame(m.host()))
                    .findFirst());
  }

  /**
   * Returns the Node that is Ready on the host of this Machine although the Machine does not name
   * it. The host has registered under a new name, or Cluster API has not linked the two.
   */
  public Optional<Node> unlinkedNode(Machine machine) {
    Host former = machine.node().flatMap(this::node).map(Node::host).orElse(Host.UNKNOWN);
    return cluster.nodes().items().stream()
        .filter(n -> n.isReady() && !n.deleting() && !machinesByNode.contains(n.ref().name()))
        .filter(
            n ->
                n.host().isSame(machine.host())
                    || n.host().isSame(former)
                    || (machine.node().isEmpty() && isNamed(n, machine)))
        .findFirst();
  }

  private static boolean isNamed(Node node, Machine machine) {
    return machine.ref().name().equals(node.annotations().get(WellKnownNames.MACHINE_ANNOTATION));
  }

  public Optional<Node> node(String name) {
    return nodes.find(name);
  }

  Optional<Lease> lease(String node) {
    return leases.find(node);
  }

  /** Returns whether the Lease had run out when it was read. It may have been renewed since. */
  boolean hasExpired(Lease lease) {
    Optional<Instant> listedAt =
        cluster.contents().leases() instanceof Listing.Read<Lease> read
            ? read.listedAt()
            : Optional.empty();
    return listedAt
        .map(lease.expires()::isBefore)
        .orElseGet(() -> hasPassed(lease.expires().plusNanos(1)));
  }

  /** Returns the warning to quote about an object; empty if events were not read. */
  public Optional<Warning> warning(ObjectRef about) {
    String key = Warning.key(about.kind(), String.valueOf(about.namespace()), about.name());
    return Warning.worthQuoting(warnings.all(key)).findFirst();
  }

  public Optional<Pod> pod(ObjectRef ref) {
    return pods.find(ref);
  }

  /**
   * Returns what a crashing pod needs and nobody reaches, as its last message tells: a workload
   * without a ready pod, by the name of its Service, or a server that pods of several owners on
   * several Nodes miss.
   */
  public Optional<String> missingDependency(Pod pod) {
    Optional<String> server = unreachable(pod);
    Optional<String> workload =
        server.flatMap(
            name ->
                cluster.contents().workloads().items().stream()
                    .filter(w -> w.ready() == 0 && w.desired() > 0 && isNamed(name, w))
                    .findFirst()
                    .map(w -> w.ref() + ", which has no ready pod"));
    return workload.or(() -> server.filter(name -> isMissedBySeveral(podsByUnreachable.all(name))));
  }

  private static Optional<String> unreachable(Pod pod) {
    return pod.containers().stream()
        .flatMap(c -> Stream.concat(c.terminated().stream(), c.lastTerminated().stream()))
        .map(Pod.Terminated::unreachable)
        .filter(text -> !text.isEmpty())
        .findFirst();
  }

  private boolean isMissedBySeveral(List<Pod> missing) {
    return missing.stream().map(Pod::node).distinct().count() > 1
        && missing.stream().map(this::topOwner).distinct().count() > 1;
  }

  private static boolean isNamed(String server, Workload workload) {
    String name = workload.ref().name();
    return server.startsWith(name) && server.substring(name.length()).matches("[-.:].*");
  }

  /** Returns whether the pod's Node belongs to a Machine that is being deleted. */
  boolean isOnDeletingMachine(Pod pod) {
    return machineOfNode(pod.node()).filter(Machine::deleting).isPresent();
  }

  public Optional<Workload> workload(Owner owner) {
    return workloads.find(owner);
  }

  public List<Pod> podsOf(Owner top) {
    return podsByOwner.all(top);
  }

  public Optional<ReplicaSet> replicaSet(Owner owner) {
    return owner.kind().equals("ReplicaSet")
        ? replicaSets.find(key(owner.ref()))
        : Optional.empty();
  }

  /** Returns the revisions of a workload, in no order. */
  List<ReplicaSet> revisionsOf(Owner workload) {
    return revisions.all(workload);
  }

  public Optional<Job> job(Owner owner) {
    return owner.kind().equals("Job") ? jobs.find(key(owner.ref())) : Optional.empty();
  }

  /** Follows the controllers of a pod up to the topmost one that was read. */
  public Optional<Owner> topOwner(Pod pod) {
    return pod.controller().map(c -> deployment(pod, c).orElseGet(() -> topOwner(c)));
  }

  /** Derives the Deployment from the name of a ReplicaSet that was not read. */
  private Optional<Owner> deployment(Pod pod, Owner controller) {
    String hash = "-" + pod.labels().get("pod-template-hash");
    if (!controller.kind().equals("ReplicaSet")
        || !controller.name().endsWith(hash)
        || replicaSets.contains(key(controller.ref()))) {
      return Optional.empty();
    }
    String name = controller.name().substring(0, controller.name().length() - hash.length());
    Owner owner = new Owner(controller.apiVersion(), "Deployment", controller.namespace(), name);
    return Optional.of(owner).filter(workloads::contains);
  }

  private Owner topOwner(Owner owner) {
    return replicaSet(owner)
        .flatMap(ReplicaSet::controller)
        .or(() -> job(owner).flatMap(Job::controller))
        .or(() -> workload(owner).flatMap(Workload::controller))
        .filter(above -> !above.equals(owner) && givesWay(owner, above))
        .map(this::topOwner)
        .orElse(owner);
  }

  /**
   * Pods are counted against their workload, not against an unknown kind of controller above it.
   * Only a ReplicaSet or Job gives way to that controller.
   */
  private static boolean givesWay(Owner below, Owner above) {
    return BUILT_IN.contains(above.kind())
        || below.kind().equals("ReplicaSet")
        || below.kind().equals("Job");
  }

  /** Returns the MachineDeployment, MachineSet or MachinePool that the owner refers to. */
  public Optional<MachineOwner> machineOwner(Owner owner) {
    return cluster.clusterApi().owners().items().stream().filter(o -> o.matches(owner)).findFirst();
  }
}
