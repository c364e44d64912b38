package io.nephio.recovery.repair;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.facts.ControlPlane;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.ControlPlaneMember;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.judge.SilentControlPlane;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks whether a control-plane member can be replaced or rebooted safely, above all whether
 * quorum survives. A drain takes no member away.
 */
public final class ControlPlaneRules implements SafetyRule {
  private static final int MIN_RUNNING = 2;

  /** Replacing a dead member takes no vote from the others. */
  static final Comparator<ControlPlaneMember> DEAD_FIRST =
      Comparator.comparing(ControlPlaneMember::nodeReady).thenComparing(ControlPlaneMember::votes);

  @Override
  public Optional<Objection> objection(
      ClusterContext context, Incident incident, PlannedAction act) {
    Optional<Machine> machine = incident.machine().filter(Machine::controlPlane);
    if (machine.isEmpty()) {
      return incident.root().reason() == Reason.ControlPlaneUnhealthy
          ? Objection.never(
              incident.root().message()
                  + "; the operator cannot tell which member to replace, so a person has to decide")
          : Optional.empty();
    }
    if (act.action() == Action.DrainNode) {
      return Optional.empty();
    }
    List<ControlPlaneMember> members = ControlPlaneMember.all(context.cluster());
    if (act.action() == Action.RebootMachine) {
      return rebootDanger(context, machine.get())
          .flatMap(why -> Objection.never("a control-plane Machine: " + why))
          .or(() -> deletion(members, machine.get()).flatMap(Objection::later));
    }
    return danger(context, members, machine.get())
        .flatMap(why -> Objection.never("a control-plane Machine: " + why))
        .or(() -> unsettled(members, machine.get()).flatMap(Objection::later))
        .or(() -> upgradePending(context, act));
  }

  /**
   * Returns why the cluster might not survive a power cycle. Its API server answers only while a
   * majority of etcd lives. So silent members live where the others are no majority.
   */
  static Optional<String> rebootDanger(ClusterContext context, Machine machine) {
    if (SilentControlPlane.isProven(context)) {
      return Optional.empty();
    }
    if (isOnlyEtcd(context, machine)) {
      return Optional.of(
          "it is the only member with etcd, which is alive as long as the API server answers; check"
              + " its kubelet and network");
    }
    Quorum quorum = Quorum.whileRestarting(machine, context.cluster());
    return quorum.safe() || hasLostEtcd(context, machine)
        ? Optional.empty()
        : Optional.of(
            (quorum.etcdSafe()
                    ? "it may run the only API server: "
                    : "its etcd may be alive, and quorum may be lost without it: ")
                + quorum.text()
                + "; check its kubelet and network");
  }

  /** Returns whether the etcd of a member has ended, while the others can still be a majority. */
  static boolean hasLostEtcd(ClusterContext context, Machine machine) {
    List<ControlPlaneMember> etcd = ControlPlaneMember.withEtcd(context.cluster());
    List<Machine> lost =
        etcd.stream()
            .filter(ControlPlaneMember::hasLostEtcd)
            .map(ControlPlaneMember::machine)
            .toList();
    return lost.contains(machine) && 2 * lost.size() < etcd.size();
  }

  /** Returns why the control plane might not survive the replacement. */
  private static Optional<String> danger(
      ClusterContext context, List<ControlPlaneMember> members, Machine machine) {
    if (!initialized(context, members)) {
      return Optional.of(
          "the control plane was never initialized, so there is nothing to fall back to; check the"
              + " first machine's boot, image and network");
    }
    if (isOnlyEtcd(context, machine)) {
      return Optional.of(
          "it is the only member, and replacing it would lose etcd; restore or scale up");
    }
    Optional<ControlPlane> plane = context.cluster().clusterApi().findControlPlane();
    if (plane.filter(p -> !p.isKubeadm()).isPresent()
        || !machine.owner().map(Owner::kind).equals(Optional.of(ControlPlane.KUBEADM))
        || !ControlPlaneMember.isHealthReported(members)) {
      return Optional.of(
          "its provider reports no health of members, so quorum without it cannot be projected");
    }
    Quorum quorum = quorum(context, machine);
    return quorum.safe()
        ? Optional.empty()
        : Optional.of("quorum would be lost without it: " + quorum.text());
  }

  /** The votes of a member that goes are needed until etcd has removed it. */
  private static Optional<String> deletion(List<ControlPlaneMember> members, Machine machine) {
    return others(members, machine)
        .filter(m -> m.machine().deleting())
        .findFirst()
        .map(m -> "another member is being deleted: " + m.machine().ref().name());
  }

  private static Stream<ControlPlaneMember> others(
      List<ControlPlaneMember> members, Machine machine) {
    return members.stream().filter(m -> !m.machine().ref().equals(machine.ref()));
  }

  /**
   * Returns why the other members must be waited for. Two of them must run, because one more
   * failure would end a control plane that runs on one, whatever quorum of etcd allows.
   */
  private static Optional<String> unsettled(List<ControlPlaneMember> members, Machine machine) {
    Optional<String> changing =
        deletion(members, machine)
            .or(
                () ->
                    others(members, machine)
                        .filter(m -> m.machine().node().isEmpty())
                        .findFirst()
                        .map(m -> "another member is starting: " + m.machine().ref().name()));
    long running = others(members, machine).filter(ControlPlaneMember::nodeReady).count();
    return changing.isPresent() || running >= MIN_RUNNING
        ? changing
        : Optional.of(
            "a control-plane Machine: %d other runs, and %d must; repair it in place, or bring another back first"
                .formatted(running, MIN_RUNNING));
  }

  /** A control plane replaces no member until it has the version that the topology wants. */
  private static Optional<Objection> upgradePending(ClusterContext context, PlannedAction act) {
    return act.action().replacesMachine() && context.cluster().clusterApi().isUpgradePending()
        ? Objection.later(
            "the control plane still has to get the version of the Cluster's topology, and replaces"
                + " no member until then")
        : Optional.empty();
  }

  private static boolean isOnlyEtcd(ClusterContext context, Machine machine) {
    List<ControlPlaneMember> etcd = ControlPlaneMember.withEtcd(context.cluster());
    return etcd.size() == 1 && etcd.get(0).machine().equals(machine);
  }

  public static Quorum quorum(ClusterContext context, Machine removed) {
    return Quorum.without(removed, ControlPlaneMember.all(context.cluster()));
  }

  /**
   * Returns the unhealthy member when no other finding names one. Prefers a dead one to one that
   * still votes, because its removal is more likely to keep quorum.
   */
  public static Optional<Machine> suspect(ClusterContext context) {
    List<ControlPlaneMember> members = ControlPlaneMember.all(context.cluster());
    if (!ControlPlaneMember.isHealthReported(members)) {
      return members.size() == 1 ? Optional.of(members.get(0).machine()) : Optional.empty();
    }
    return members.stream()
        .filter(m -> !m.machine().deleting() && !m.reportsHealth())
        .min(DEAD_FIRST)
        .map(ControlPlaneMember::machine);
  }

  private static boolean initialized(ClusterContext context, List<ControlPlaneMember> members) {
    return context
        .cluster()
        .clusterApi()
        .initialized()
        .orElseGet(() -> members.stream().anyMatch(m -> m.machine().node().isPresent()));
  }
}
