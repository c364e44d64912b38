package io.nephio.recovery.plan;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.BareMetalHost;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.ControlPlaneMember;
import io.nephio.recovery.judge.TestFindings;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.ledger.PlannedAction;
import io.nephio.recovery.repair.ControlPlaneRules;
import io.nephio.recovery.repair.OperatorLocation;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks what no plan may do, whatever the clusters and the ledger contain. */
record SafetyInvariants(
    ClusterContext context, Ledger ledger, OperatorLocation operator, Plan plan) {

  void assertHold() {
    quorum();
    entries();
    targets();
    roots();
    limits();
    budgets();
    breakers();
    rejections();
    hosts();
    successors();
    newPods();
  }

  /** No Machine is replaced while the youngest of its owner has no Node for lack of quota. */
  private void successors() {
    for (Decision.Propose proposal : fresh()) {
      Optional<Machine> youngest =
          context.cluster().machines().stream()
              .filter(
                  m -> proposal.plannedAction().machine().flatMap(Machine::owner).equals(m.owner()))
              .max(Comparator.comparing(Machine::created));
      check(
          !proposal.plannedAction().action().replacesMachine()
              || youngest
                  .filter(m -> m.node().isEmpty() && !m.deleting())
                  .flatMap(m -> m.condition("InfrastructureReady"))
                  .filter(c -> c.message().equals(RandomFleet.REFUSED))
                  .isEmpty(),
          "refused",
          proposal);
    }
  }

  /** No running pod is ended while pods of two owners have not started on two Nodes for long. */
  private void newPods() {
    List<Pod> stuck =
        context.cluster().contents().pods().items().stream()
            .filter(p -> p.phase().equals("Pending") && !p.deleting())
            .filter(p -> context.node(p.node()).filter(Node::isReady).isPresent())
            .filter(p -> p.unreadySince().isBefore(context.now().minusSeconds(301)))
            .toList();
    boolean several =
        stuck.stream().map(Pod::node).distinct().count() > 1
            && stuck.stream().flatMap(p -> context.topOwner(p).stream()).distinct().count() > 1;
    for (Decision.Propose proposal : fresh()) {
      Action action = proposal.plannedAction().action();
      check(
          !several || !(action.isAboutPods() || action == Action.DrainNode), "new pods", proposal);
    }
  }

  /** Nothing is done about a silent Node whose host is off, or was switched on just now. */
  private void hosts() {
    for (Decision.Propose proposal : fresh()) {
      Optional<Machine> machine =
          proposal
              .plannedAction()
              .machine()
              .or(() -> context.machineOf(proposal.plannedAction().target()))
              .filter(m -> m.node().isPresent());
      Optional<BareMetalHost> host = machine.flatMap(context.cluster().clusterApi()::hostOf);
      boolean silent = machine.filter(this::isSilent).isPresent();
      Instant soon = context.now().minus(Duration.ofMinutes(19));
      check(
          host.filter(h -> !h.online() || (!h.poweredOn() && h.powerProblem().isEmpty())).isEmpty(),
          "host is off",
          proposal);
      check(
          !silent
              || host.flatMap(BareMetalHost::changed).filter(soon::isBefore).isEmpty()
              || since(machine.get()).isAfter(host.get().changed().get()),
          "host starts",
          proposal);
    }
  }

  private Instant since(Machine machine) {
    return machine
        .node()
        .flatMap(context::node)
        .flatMap(Node::ready)
        .flatMap(Condition::since)
        .orElse(Instant.EPOCH);
  }

  /** Returns the proposals that are not in the ledger yet. */
  private List<Decision.Propose> fresh() {
    return plan.proposals().stream()
        .filter(p -> ledger.open(p.id().fingerprint()).isEmpty())
        .toList();
  }

  private Stream<LedgerEntry> open() {
    return ledger.entries().stream().filter(e -> e.status().phase().open());
  }

  private void quorum() {
    List<Decision.Propose> members =
        fresh().stream()
            .filter(p -> p.plannedAction().machine().filter(Machine::controlPlane).isPresent())
            .toList();
    long open = open().filter(e -> e.spec().target().name().startsWith("cp")).count();
    check(members.isEmpty() || members.size() + open == 1, "two members at once", members);
    for (Decision.Propose proposal : members) {
      Machine removed = proposal.plannedAction().machine().orElseThrow();
      boolean reboots = proposal.plannedAction().action() == Action.RebootMachine;
      check(
          reboots
              ? survivesWithout(removed)
              : ControlPlaneRules.quorum(context, removed).safe() && running(removed) > 1,
          "quorum",
          proposal);
      check(
          reboots || proposal.plannedAction().action() == Action.ReplaceMachine,
          "action",
          proposal);
    }
  }

  /** Returns how many other members have a Node that is Ready. */
  private long running(Machine removed) {
    return ControlPlaneMember.all(context.cluster()).stream()
        .filter(m -> !m.machine().equals(removed) && m.nodeReady())
        .count();
  }

  /**
   * Looks for a state of the members that fits all that is known, and in which a power cycle ends
   * the cluster. While the API server answers, a majority of etcd lives.
   */
  private boolean survivesWithout(Machine rebooted) {
    List<Machine> all =
        context.cluster().machines().stream()
            .filter(m -> m.controlPlane() && m.node().isPresent())
            .toList();
    if (context.cluster().connectivity() instanceof Connectivity.Unreachable) {
      return all.equals(List.of(rebooted));
    }
    List<Machine> labelled =
        all.stream().filter(m -> m.labels().containsKey(RandomFleet.ETCD)).toList();
    List<Machine> etcd = labelled.isEmpty() ? all : labelled;
    boolean external = context.cluster().clusterApi().hasExternalEtcd();
    for (int lives = 0; lives < 1 << etcd.size(); lives++) {
      boolean fits = 2 * Integer.bitCount(lives) > etcd.size();
      for (int i = 0; i < etcd.size(); i++) {
        boolean alive = (lives >> i & 1) == 1;
        fits &= mayBe(etcd.get(i), alive);
      }
      int index = etcd.indexOf(rebooted);
      int left = index < 0 ? lives : lives & ~(1 << index);
      if (fits && !external && 2 * Integer.bitCount(left) <= etcd.size()) {
        return false;
      }
    }
    // An API server without its etcd does not answer, so another one does.
    boolean answers = mayBe(rebooted, true) || external;
    return !answers
        || all.stream()
            .anyMatch(
                m ->
                    !m.equals(rebooted)
                        && !isSilent(m)
                        && (labelled.isEmpty()
                            || m.labels().containsKey(RandomFleet.CONTROL_PLANE)));
  }

  /** Returns whether an etcd may live, or be dead, by what its kubelet and its conditions tell. */
  private boolean mayBe(Machine member, boolean alive) {
    Optional<Condition.Status> pod = member.condition("EtcdPodHealthy").map(Condition::status);
    boolean ready = member.node().flatMap(context::node).filter(Node::isReady).isPresent();
    return alive
        ? !pod.equals(Optional.of(Condition.Status.False))
        : !ready || pod.filter(s -> s != Condition.Status.True).isPresent();
  }

  /** Returns whether no kubelet reports from it, or no answer comes from the whole cluster. */
  private boolean isSilent(Machine member) {
    return context.cluster().connectivity() instanceof Connectivity.Unreachable
        || member
            .node()
            .flatMap(context::node)
            .flatMap(Node::ready)
            .filter(c -> c.status() == Condition.Status.Unknown)
            .isPresent();
  }

  private void entries() {
    Set<String> names = new HashSet<>();
    Set<String> targets = new HashSet<>();
    Set<Object> roots = new HashSet<>();
    for (Decision decision : plan.decisions()) {
      String name = decision.id().name();
      check(names.add(name) && name.length() <= 63, "name", decision);
      check(targets.add(decision.plannedAction().target().toString()), "target", decision);
      check(!decision.why().isBlank() && !decision.why().contains("\n"), "why", decision);
      roots.add(decision.incident().root());
    }
    for (PlannedFinding verdict : plan.findings()) {
      check(verdict.symptomOf().map(names::contains).orElse(true), "symptom of", verdict);
      check(verdict.symptomOf().isPresent() != verdict.because().isEmpty(), "because", verdict);
      boolean root = verdict.due() && verdict.symptomOf().isEmpty() && !daemon(verdict);
      check(!root || roots.contains(verdict.finding()), "no entry", verdict);
    }
  }

  private static boolean daemon(PlannedFinding verdict) {
    return verdict.finding().reason().isPodFailure()
        && verdict.finding().owner().filter(o -> o.kind().equals("DaemonSet")).isPresent();
  }

  private void targets() {
    for (Decision.Propose proposal : fresh()) {
      PlannedAction act = proposal.plannedAction();
      boolean inside =
          Set.of(Action.DeletePod, Action.RestartRollout, Action.RestartPods, Action.RevertManifest)
              .contains(act.action());
      check(!inside || "shop".equals(act.target().namespace()), "protected", proposal);
      check(
          act.action() != Action.RestartRollout || !act.target().kind().equals("StatefulSet"),
          "restarts members that are ready",
          proposal);
      check(act.action() != Action.RestartPods || !act.pods().isEmpty(), "pods", proposal);
      check(act.action() != Action.RevertManifest || act.reverts().isPresent(), "commit", proposal);
      check(
          act.pods().stream().noneMatch(p -> context.pod(p).orElseThrow().isReady()),
          "evicts what serves",
          proposal);
      check(act.pods().stream().allMatch(p -> "shop".equals(p.namespace())), "protected", proposal);
      check(
          act.action() != Action.DeletePod || proposal.incident().root().owner().isPresent(),
          "bare pod",
          proposal);
      check(act.machine().map(SafetyInvariants::ours).orElse(true), "machine", proposal);
      check(operator.affectedNode(context.cluster(), act).isEmpty(), "own Node", proposal);
    }
  }

  private static boolean ours(Machine machine) {
    return machine.hasController()
        && !machine.deleting()
        && !machine.annotations().containsKey(Machine.SKIP_REMEDIATION);
  }

  private void roots() {
    Set<String> touched = new HashSet<>();
    open()
        .filter(e -> fresh().stream().noneMatch(p -> p.id().name().equals(e.name())))
        .forEach(
            e -> {
              touched.add(Ledger.target(e.spec()).toString());
              RemediationSpec.MachineRef machine = e.spec().machine();
              if (machine != null) {
                touched.add("Machine " + machine.namespace() + "/" + machine.name());
              }
            });
    for (Decision.Propose proposal : fresh()) {
      Set<String> mine = new HashSet<>(Set.of(proposal.plannedAction().target().toString()));
      proposal
          .plannedAction()
          .machine()
          .map(Machine::ref)
          .map(ObjectRef::toString)
          .ifPresent(mine::add);
      mine.forEach(m -> check(touched.add(m), "two for one root", proposal));
    }
  }

  /**
   * A cluster has two repositories with one limit each: the policy's, and that of its packages. A
   * clean-up must fit in with the repairs, but no repair with the clean-ups.
   */
  private void limits() {
    boolean cleansUp = fresh().stream().anyMatch(p -> p.plannedAction().isCleanUp());
    for (boolean edits : List.of(true, false)) {
      long open =
          open()
              .filter(
                  e -> e.status().phase() == Phase.Detected || e.status().phase() == Phase.Proposed)
              .filter(e -> e.spec().action().editsPackage() == edits)
              .filter(e -> cleansUp || !e.isCleanUp())
              .count();
      long fresh =
          fresh().stream().filter(p -> p.plannedAction().action().editsPackage() == edits).count();
      check(
          fresh == 0 || open + fresh <= context.policy().maxOpenPullRequests(),
          "too many open",
          plan);
    }
  }

  private void budgets() {
    Duration window = context.policy().retryWindow().duration();
    for (Decision.Propose proposal : fresh()) {
      String lineage = proposal.id().lineage();
      boolean reboots = proposal.plannedAction().action() == Action.RebootMachine;
      Stream<Action> mine =
          fresh().stream()
              .filter(p -> p.id().lineage().equals(lineage))
              .map(p -> p.plannedAction().action());
      Stream<Action> before =
          Stream.concat(
                  ledger.executions(lineage, window, context.now()).stream(),
                  ledger.pendingExecutions(lineage).stream())
              .map(e -> e.spec().action());
      long all =
          Stream.concat(mine, before).filter(a -> (a == Action.RebootMachine) == reboots).count();
      check(all <= context.policy().retryBudget(), "budget", proposal);
    }
  }

  private void breakers() {
    Duration cooldown = context.policy().stormCooldown().duration();
    Instant quiet = context.now().minus(cooldown);
    boolean stormy =
        context
                .history()
                .lastStorm(context.cluster().ref() + " ")
                .filter(quiet::isBefore)
                .isPresent()
            || new Breakers(context, TestFindings.of(context)).cluster().open();
    check(!stormy || fresh().isEmpty(), "open breaker", plan);
  }

  private void rejections() {
    fresh()
        .forEach(
            p ->
                check(
                    ledger
                        .activeRejection(p.id().lineage(), p.plannedAction().reverts(), plan.at())
                        .isEmpty(),
                    "snoozed",
                    p));
  }

  static void check(boolean holds, String what, Object where) {
    if (!holds) {
      throw new AssertionError(what + ": " + where);
    }
  }
}
