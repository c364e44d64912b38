package io.nephio.recovery.repair;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.NodeProblem;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Cordons a Node and evicts its pods, if they may move and other Nodes can take them. */
public final class NodeDrain implements Repair {

  @Override
  public Optional<PlannedAction> cure(ClusterContext context, Incident incident) {
    ObjectRef object = incident.root().object();
    return incident.root().reason().isPressureOrNetwork() && object.kind().equals("Node")
        ? Optional.of(new PlannedAction(Action.DrainNode, object, Optional.empty()))
        : Optional.empty();
  }

  @Override
  public List<SafetyRule> rules() {
    return List.of(
        NodeDrain::movable,
        NodeDrain::goesOnElsewhere,
        new PodConfigurationRule(),
        new EvictionRule(false));
  }

  /** Forbids to move on what has put several Nodes under pressure. Kubelets evict that first. */
  private static Optional<Objection> goesOnElsewhere(
      ClusterContext context, Incident incident, PlannedAction act) {
    return evictedPods(context, act.target().name()).stream()
        .flatMap(p -> context.topOwner(p).stream())
        .distinct()
        .filter(owner -> countEvictions(context, owner, act.target().name()) > 1)
        .findFirst()
        .flatMap(
            owner ->
                Objection.never(
                    "kubelets have evicted pods of %s from several other Nodes, so it may put the next one under pressure: see what it uses, and limit that"
                        .formatted(owner.ref())));
  }

  private static long countEvictions(ClusterContext context, Owner owner, String drained) {
    return context.podsOf(owner).stream()
        .filter(p -> p.finished() && p.reason().equals("Evicted") && !p.node().equals(drained))
        .map(Pod::node)
        .distinct()
        .count();
  }

  /** Forbids emptying a Node whose pods cannot run elsewhere. */
  static Optional<Objection> movable(ClusterContext context, Incident incident, PlannedAction act) {
    String name = act.target().name();
    Optional<Node> node = context.node(name);
    if (controlPlane(context, node)) {
      return Objection.never("a control-plane Node: what runs there must stay; check the Node");
    }
    if (!(context.cluster().contents().pods() instanceof Listing.Read<?>)) {
      return Objection.never("its pods were not read, so the operator cannot tell which may move");
    }
    if (countTargetNodes(context, name) == 0) {
      return Objection.never(
          "no other Node is Ready, schedulable and free of pressure, so its pods have no place");
    }
    return evictedPods(context, name).stream()
        .flatMap(p -> evictionObjection(context, p).stream())
        .findFirst();
  }

  /** Asks what a drain asks if the Node is Ready, because its pods run until it goes. */
  static Optional<Objection> movableIfReady(
      ClusterContext context, Incident incident, PlannedAction act) {
    return isOfReadyNode(context, act) ? movable(context, incident, act) : Optional.empty();
  }

  /** Returns the pods that run until a Ready Node goes. */
  static List<Pod> podsIfReady(ClusterContext context, PlannedAction act) {
    return isOfReadyNode(context, act) ? evictedPods(context, act.target().name()) : List.of();
  }

  private static boolean isOfReadyNode(ClusterContext context, PlannedAction act) {
    return act.target().kind().equals("Node")
        && context.node(act.target().name()).filter(Node::isReady).isPresent();
  }

  /** Returns the pods that a drain evicts. */
  static List<Pod> evictedPods(ClusterContext context, String node) {
    return context.cluster().contents().pods().items().stream()
        .filter(p -> p.node().equals(node) && !p.finished() && !p.deleting() && !p.mirror())
        .filter(p -> p.controller().filter(c -> c.kind().equals("DaemonSet")).isEmpty())
        .toList();
  }

  static long countTargetNodes(ClusterContext context, String drained) {
    return context.cluster().nodes().items().stream()
        .filter(n -> canTakePods(context, n, drained))
        .count();
  }

  /** Rancher may run etcd on workers. A drain leaves it there, because it is a static pod. */
  private static boolean controlPlane(ClusterContext context, Optional<Node> node) {
    return node.filter(
            n ->
                n.labels().containsKey("node-role.kubernetes.io/control-plane")
                    || (context.machineOf(n.ref()).filter(Machine::controlPlane).isPresent()
                        && !n.labels().containsKey("node-role.kubernetes.io/worker")))
        .isPresent();
  }

  private static boolean canTakePods(ClusterContext context, Node node, String drained) {
    return !node.ref().name().equals(drained)
        && node.isReady()
        && !node.unschedulable()
        && !node.deleting()
        && NodeProblem.of(context.policy(), node).isEmpty()
        && !controlPlane(context, Optional.of(node));
  }

  private static Optional<Objection> evictionObjection(ClusterContext context, Pod pod) {
    if (pod.controller().isEmpty()) {
      return Objection.never(
          "pod %s/%s has no controller and would be lost"
              .formatted(pod.ref().namespace(), pod.ref().name()));
    }
    return context
        .topOwner(pod)
        .flatMap(context::workload)
        .filter(w -> pod.isReady() && !readyElsewhere(context, w, pod.node()))
        .flatMap(w -> Objection.never("it holds the last ready pod of " + w.ref()));
  }

  /** Ignores ready pods on the same Node, because a drain evicts them together. */
  private static boolean readyElsewhere(ClusterContext context, Workload workload, String node) {
    List<Pod> ready =
        context.podsOf(workload.owner()).stream()
            .filter(p -> p.isReady() && !p.deleting())
            .toList();
    long here = ready.stream().filter(p -> p.node().equals(node)).count();
    return ready.size() > here || workload.ready() > here;
  }

  @Override
  public List<Pod> evictedPods(ClusterContext context, PlannedAction act) {
    return evictedPods(context, act.target().name());
  }

  @Override
  public String why(ClusterContext context, Incident incident, PlannedAction act, Breaker breaker) {
    return "%s; the pods on it (%d) may move, and %d other Nodes can take them"
        .formatted(
            breaker.text(),
            evictedPods(context, act).size(),
            countTargetNodes(context, act.target().name()));
  }

  @Override
  public TargetObject target(RemediationSpec spec, ClusterContext context) {
    return new NodeTarget(spec, context.cluster());
  }

  @Override
  public RepairText text(RemediationSpec spec) {
    return new RepairText(
        "drain",
        RepairText.target(spec),
        "cordon "
            + RepairText.namedTarget(spec)
            + ", then evict its pods as their PodDisruptionBudgets allow",
        "Its pods do not move back by themselves after an uncordon.",
        "its pods may move, and another Node can take them; they are evicted, never deleted",
        "the Node has been without pressure");
  }

  @Override
  public boolean isSeenLater(RemediationSpec spec) {
    return true;
  }

  @Override
  public List<KubectlCommand> byHand(RemediationSpec spec, Cluster cluster) {
    return List.of(
        cordon(spec),
        KubectlCommand.of(
            "drain", "--ignore-daemonsets", "--delete-emptydir-data", "--", spec.target().name()));
  }

  static KubectlCommand cordon(RemediationSpec spec) {
    return KubectlCommand.patch(Ledger.target(spec), Map.of(), Map.of("unschedulable", true));
  }

  @Override
  public ActionEvent event(RemediationSpec spec) {
    return new ActionEvent("NodeDrained", ActionEvent.object(spec) + " cordoned and drained");
  }
}
