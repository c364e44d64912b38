package io.nephio.recovery.repair;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.ControlPlane;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.MachineOwner;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.ControlPlaneMember;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.List;
import java.util.Optional;

/**
 * Waits while someone else works on a Machine or its Node: an autoscaler, a rollout, another
 * remediation controller or an administrator.
 */
public final class ExternalActorRule implements SafetyRule {
  private static final List<String> TAINTS =
      List.of(
          "ToBeDeletedByClusterAutoscaler",
          "DeletionCandidateOfClusterAutoscaler",
          "medik8s.io/remediation",
          "node.kubernetes.io/out-of-service");

  private static final List<String> ANNOTATIONS =
      List.of(
          Machine.PAUSED,
          Machine.SKIP_REMEDIATION,
          "cluster.x-k8s.io/delete-machine",
          "host.metal3.io/external-remediation",
          "remediation.medik8s.io/nhc-timed-out");

  private static final String EXCLUDED = "remediation.medik8s.io/exclude-from-remediation";

  @Override
  public Optional<Objection> objection(
      ClusterContext context, Incident incident, PlannedAction act) {
    boolean drains = act.action() == Action.DrainNode;
    Optional<Machine> touched = drains ? context.machineOf(act.target()) : act.machine();
    if (touched.isEmpty()) {
      return drains
          ? context.node(act.target().name()).flatMap(ExternalActorRule::nodeObjection)
          : Optional.empty();
    }
    Machine machine = touched.get();
    if (machine.deleting()) {
      return Objection.later("the Machine is already being deleted");
    }
    Optional<String> marked =
        ANNOTATIONS.stream().filter(machine.annotations()::containsKey).findFirst();
    if (marked.isPresent()) {
      return Objection.suspended("the Machine is annotated " + marked.get());
    }
    if (machine.condition("Updating", Status.True).isPresent()) {
      return Objection.later("the Machine is being updated in place");
    }
    return machine
        .node()
        .flatMap(context::node)
        .flatMap(ExternalActorRule::nodeObjection)
        .or(() -> rolloutObjection(context, machine))
        .or(new MachineHealthCheckRule(context, incident, machine)::objection);
  }

  private static Optional<Objection> nodeObjection(Node node) {
    Optional<Node.Taint> taint =
        node.taints().stream().filter(t -> TAINTS.contains(t.key())).findFirst();
    if (taint.isPresent()) {
      return Objection.later(
          "the Node is tainted " + taint.get().key() + ": someone is working on it");
    }
    if (node.unschedulable() && !node.annotations().containsKey(WellKnownNames.CORDONED_BY)) {
      return Objection.later("the Node is cordoned: someone is working on it");
    }
    return "true".equals(node.labels().get(EXCLUDED))
        ? Objection.later("the Node is labelled " + EXCLUDED)
        : Optional.empty();
  }

  /**
   * A rollout replaces Machines of the old template anyway, in its own order. That of a control
   * plane stands still while a member is sick, and lets a remediation go first.
   */
  private static Optional<Objection> rolloutObjection(ClusterContext context, Machine machine) {
    if (machine.condition("UpToDate").isPresent()
        && machine.condition("UpToDate", Status.False).isEmpty()) {
      return Optional.empty();
    }
    Optional<ObjectRef> owner =
        machine.controlPlane()
            ? context
                .cluster()
                .clusterApi()
                .findControlPlane()
                .filter(ControlPlane::rollingOut)
                .filter(
                    plane ->
                        ControlPlaneMember.all(context.cluster()).stream()
                            .allMatch(ControlPlaneMember::reportsHealth))
                .map(ControlPlane::ref)
            : machine
                .owner()
                .flatMap(context::machineOwner)
                .filter(MachineOwner::rollingOut)
                .map(MachineOwner::ref);
    return owner.flatMap(o -> Objection.later(o + " is rolling out and replaces this Machine"));
  }
}
