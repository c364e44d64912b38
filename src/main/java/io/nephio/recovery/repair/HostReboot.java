package io.nephio.recovery.repair;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.RebootFirst;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.BareMetalHost;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.judge.SilentControlPlane;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Prefers a power cycle of the bare-metal host to the replacement of its Machine. It takes minutes
 * and keeps the disk. Only a Machine that has become a Node can come back that way.
 */
public final class HostReboot implements Repair {
  private static final Set<Reason> CURABLE =
      Set.of(Reason.NodeNotReady, Reason.NodeUnhealthy, Reason.ControlPlaneUnhealthy);

  /** Returns the reboot that comes before this action, or the action itself. */
  public static NextAction before(
      ClusterContext context, Incident incident, PlannedAction replacement) {
    Optional<BareMetalHost> host = hostOf(context, replacement);
    if (host.isEmpty()
        || !replacement.action().replacesMachine()
        || !CURABLE.contains(incident.root().reason())
        || context.policy().rebootFirst() == RebootFirst.Never) {
      return new NextAction(replacement, "");
    }
    return host.get()
        .powerProblem()
        .map(why -> new NextAction(replacement, host.get().ref() + " stays as it is: " + why))
        .orElseGet(
            () ->
                new NextAction(
                    new PlannedAction(
                        Action.RebootMachine, replacement.target(), replacement.machine()),
                    ""));
  }

  /** Returns the host of the Machine that an action is about, if the Machine became a Node. */
  public static Optional<BareMetalHost> hostOf(ClusterContext context, PlannedAction act) {
    return act.machine().flatMap(m -> hostOf(context, m));
  }

  public static Optional<BareMetalHost> hostOf(ClusterContext context, Machine machine) {
    return Optional.of(machine)
        .filter(m -> m.node().isPresent())
        .flatMap(context.cluster().clusterApi()::hostOf);
  }

  /** Returns whether a power cycle may bring back a member of a control plane. */
  public static boolean mayRevive(ClusterContext context, Machine member) {
    return context.policy().rebootFirst() != RebootFirst.Never
        && ControlPlaneRules.rebootDanger(context, member).isEmpty()
        && context
            .cluster()
            .clusterApi()
            .hostOf(member)
            .filter(h -> h.powerProblem().isEmpty())
            .isPresent();
  }

  @Override
  public boolean isPossible(PlannedAction act, Cluster cluster) {
    return true;
  }

  @Override
  public List<SafetyRule> rules() {
    return List.of(NodeDrain::movableIfReady, new EvictionRule(false));
  }

  @Override
  public List<Pod> evictedPods(ClusterContext context, PlannedAction act) {
    return NodeDrain.podsIfReady(context, act);
  }

  @Override
  public String why(ClusterContext context, Incident incident, PlannedAction act, Breaker breaker) {
    if (SilentControlPlane.isProven(context)) {
      return incident.root().message() + "; try its console first";
    }
    String quorum =
        act.machine()
            .filter(Machine::controlPlane)
            .map(
                m ->
                    ControlPlaneRules.hasLostEtcd(context, m)
                        ? "; its etcd has already stopped, so quorum loses nothing"
                        : "; " + Quorum.whileRestarting(m, context.cluster()).text())
            .orElse("");
    String host = hostOf(context, act).map(h -> h.ref().toString()).orElse("its host");
    return breaker.text() + quorum + "; a power cycle of " + host + " keeps its disk";
  }

  @Override
  public TargetObject target(RemediationSpec spec, ClusterContext context) {
    return new RebootTarget(new MachineTarget(spec, context.cluster()), context);
  }

  @Override
  public RepairText text(RemediationSpec spec) {
    // The target is the Node of a worker, and the Machine of a member.
    boolean member = spec.target().kind().equals("Machine");
    return new RepairText(
        "reboot",
        RepairText.target(spec),
        "ask Metal3 to switch the host of "
            + (member ? "control-plane " : "")
            + RepairText.namedTarget(spec)
            + " off, without a shutdown, and on again; its disk stays",
        "Try its console first: a power cycle clears what a hung host shows there, and stops at"
            + " once whatever still runs on it.",
        RepairText.UNTOUCHED_MACHINE
            + "its host is not off, just switched on, detached, serviced or being provisioned; "
            + (member
                ? "quorum is kept without it, or already lost"
                : "it is a worker, so quorum is not affected"),
        "its Node has been Ready again");
  }

  @Override
  public boolean isSeenLater(RemediationSpec spec) {
    return true;
  }

  @Override
  public String request(RemediationSpec spec) {
    return "Metal3 is asked to reboot the host of " + spec.target().name();
  }

  @Override
  public List<KubectlCommand> byHand(RemediationSpec spec, Cluster cluster) {
    Map<String, ?> request =
        Map.of("annotations", Map.of(WellKnownNames.REBOOT, "{\"mode\":\"hard\"}"));
    Optional<Machine> machine = new MachineTarget(spec, cluster).machine();
    return machine
        .flatMap(cluster.clusterApi()::hostOf)
        .map(h -> KubectlCommand.patch(h.ref(), request, Map.of()).inManagement())
        .stream()
        .toList();
  }

  @Override
  public ActionEvent event(RemediationSpec spec) {
    return new ActionEvent(
        "MachineRebooted",
        "the host of " + ActionEvent.object(spec) + " switched off and on by Metal3");
  }
}
