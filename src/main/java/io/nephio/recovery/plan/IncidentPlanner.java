package io.nephio.recovery.plan;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.PolicyDuration;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.DurationText;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.ledger.PlannedAction;
import io.nephio.recovery.ledger.RemediationId;
import io.nephio.recovery.repair.Approvals;
import io.nephio.recovery.repair.BareMetalHostRule;
import io.nephio.recovery.repair.BreakingChange;
import io.nephio.recovery.repair.CleanUp;
import io.nephio.recovery.repair.ControlPlaneRules;
import io.nephio.recovery.repair.ExternalActorRule;
import io.nephio.recovery.repair.HostRule;
import io.nephio.recovery.repair.Incident;
import io.nephio.recovery.repair.MachineRules;
import io.nephio.recovery.repair.ManifestRule;
import io.nephio.recovery.repair.NetworkRule;
import io.nephio.recovery.repair.NextAction;
import io.nephio.recovery.repair.Objection;
import io.nephio.recovery.repair.OrphanNodeRule;
import io.nephio.recovery.repair.PodStartRule;
import io.nephio.recovery.repair.ProtectedTargetRule;
import io.nephio.recovery.repair.RefusedCreationRule;
import io.nephio.recovery.repair.RemoteConnectionRule;
import io.nephio.recovery.repair.Repairs;
import io.nephio.recovery.repair.SafetyRule;
import io.nephio.recovery.repair.SuccessorRule;
import io.nephio.recovery.repair.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides one incident by itself: chooses an action and collects the objections to it.
 *
 * <p>Permanent objections come before temporary ones, so that people do not wait for an action that
 * will never be proposed.
 */
final class IncidentPlanner {
  private static final List<SafetyRule> MACHINE_RULES =
      List.of(
          new OrphanNodeRule(),
          new ControlPlaneRules(),
          new MachineRules(),
          new HostRule(),
          new SuccessorRule(),
          new RefusedCreationRule(),
          new RemoteConnectionRule(),
          new BareMetalHostRule(),
          new NetworkRule());

  private final Policy policy;
  private final Ledger ledger;
  private final ClusterContext context;
  private final Breakers breakers;
  private final Escalation escalation;
  private final RetryBudget budget;
  private final CleanUp cleanUp;
  private final ProtectedTargetRule protectedTarget;
  private final PodStartRule podStart;
  private final ManifestRule manifests;
  private final BreakingChange breakingChange;
  private final RemediationIds ids;

  IncidentPlanner(
      Policy policy,
      Ledger ledger,
      PlanContext planContext,
      ClusterContext context,
      Breakers breakers,
      Collection<Finding> findings) {
    this.manifests = new ManifestRule(planContext.packages());
    this.breakingChange = new BreakingChange(planContext.changes(), context, ledger);
    this.policy = policy;
    this.ledger = ledger;
    this.context = context;
    this.breakers = breakers;
    this.escalation = new Escalation(context, ledger, findings);
    this.budget = new RetryBudget(ledger, context.policy(), context.now());
    this.ids = new RemediationIds(policy, context);
    this.podStart = new PodStartRule(context);
    this.protectedTarget = new ProtectedTargetRule(planContext.operator());
    this.cleanUp = new CleanUp(policy, context, protectedTarget);
  }

  /** Decides an incident that has no open remediation. */
  Decision decide(Incident incident) {
    Assessment assessment = assess(incident, Optional.empty());
    PlannedAction act = assessment.next().plannedAction();
    if (assessment.objection().isEmpty()) {
      return new Decision.Propose(incident, assessment.id(), act, why(assessment, ""));
    }
    PlannedAction none = PlannedAction.none(manualTarget(incident, act));
    Objection objection = assessment.objection().get();
    return objection instanceof Verdict.Deferred deferred
        ? new Decision.Defer(incident, assessment.id(), act, deferred.why(), deferred.retryAt())
        : new Decision.Manual(
            incident, ids.of(ledger, incident, none), none, before(assessment) + objection.why());
  }

  /** Counts a proposal of this pass against the retry budget of those that follow. */
  void reserve(Decision decision) {
    if (decision instanceof Decision.Propose) {
      budget.reserve(decision.id(), decision.plannedAction().action());
    }
  }

  /** The decision about an incident, and what it means for its open remediation. */
  record Review(Decision decision, Verdict verdict) {}

  /**
   * Decides an incident that has an open remediation, by the same rules. Only the limits on opening
   * pull requests do not count.
   */
  Review review(Incident incident, LedgerEntry entry) {
    Assessment assessment = assess(incident, Optional.of(entry));
    PlannedAction act = assessment.next().plannedAction();
    PlannedAction open = openAction(incident, entry);
    RemediationId id = RemediationId.of(entry.spec());
    if (assessment.objection().isPresent()) {
      Objection objection = assessment.objection().get();
      PlannedAction none = PlannedAction.none(manualTarget(incident, act));
      return new Review(
          objection instanceof Verdict.Deferred deferred
              ? new Decision.Defer(incident, id, open, deferred.why(), deferred.retryAt())
              : new Decision.Manual(incident, id, none, objection.why()),
          objection);
    }
    String why = why(assessment, entry.name());
    return OpenRemediations.isSame(entry.spec(), incident, act)
        ? new Review(new Decision.Propose(incident, id, open, why), new Verdict.StillProposed(why))
        : new Review(
            deferBehind(new Decision.Propose(incident, assessment.id(), act, why), entry),
            instead(entry.spec(), act));
  }

  /**
   * Returns the verdict on a remediation if another action is to be proposed. Pods of one owner
   * take turns to crash, so another pod does not take the place of the approved one. While hosts
   * cannot be read, a replacement is proposed only for want of them.
   */
  private Verdict instead(RemediationSpec spec, PlannedAction act) {
    if (spec.action() == Action.RebootMachine
        && context.cluster().clusterApi().hosts() instanceof Listing.NotRead) {
      return new Verdict.Unseen("the BareMetalHosts cannot be read");
    }
    if (spec.action() != Action.DeletePod || act.action() != Action.DeletePod) {
      return replacedBy(act);
    }
    Verdict health = Repairs.of(spec).target(spec, context).health();
    return health instanceof Verdict.Healthy
        ? health
        : Verdict.deferred(act.target() + " of the same owner fails as well");
  }

  /** Returns the verdict on a remediation that is open for an object that needs another action. */
  static Verdict replacedBy(PlannedAction act) {
    int count = act.pods().size();
    String pods = count == 0 ? "" : " with " + count + (count == 1 ? " pod" : " pods");
    return new Verdict.Gone(
        act.action() + " of " + act.target() + pods + " is to be proposed instead");
  }

  static Decision deferBehind(Decision decision, LedgerEntry open) {
    return defer(decision, open.name() + " is open for the same object");
  }

  /** Lets an action that may have begun keep its decision. */
  static Decision resume(Incident incident, LedgerEntry entry) {
    return new Decision.Propose(
        incident, RemediationId.of(entry.spec()), openAction(incident, entry), entry.spec().why());
  }

  private static PlannedAction openAction(Incident incident, LedgerEntry entry) {
    Optional<Machine> machine =
        entry.spec().machine() == null ? Optional.empty() : incident.machine();
    return Ledger.action(entry.spec(), machine);
  }

  /**
   * An incident with the next action for it.
   *
   * @param objection the strongest reason not to do it
   */
  private record Assessment(
      Incident incident, RemediationId id, NextAction next, Optional<Objection> objection) {}

  private Assessment assess(Incident incident, Optional<LedgerEntry> open) {
    String fingerprint = ids.fingerprint(incident);
    NextAction next =
        open.filter(e -> e.isCleanUp() || e.spec().action() == Action.RevertManifest)
            .map(e -> openAction(incident, e))
            .or(() -> cleanUp.action(incident))
            .map(a -> new NextAction(a, ""))
            .or(() -> breakingChange.action(incident, open))
            .orElseGet(() -> approved(incident, escalation.of(incident, fingerprint), open));
    PlannedAction act = next.plannedAction();
    RemediationId id = ids.of(ledger, incident, act);
    List<Objection> objections = new ArrayList<>(objections(incident, act, id, open));
    if (open.isEmpty()) {
      objections.addAll(objectionsToOpening(incident, act, id));
    }
    return new Assessment(incident, id, next, strongest(objections));
  }

  /**
   * Keeps a replacement that people have merged, where a reboot would be proposed first by now: the
   * host was not known then, or a release that does not reboot hosts has proposed it.
   */
  private static NextAction approved(
      Incident incident, NextAction next, Optional<LedgerEntry> open) {
    return open.filter(e -> next.plannedAction().action() == Action.RebootMachine)
        .filter(e -> e.status().phase().isUnderWay() && e.spec().action().replacesMachine())
        .map(e -> new NextAction(openAction(incident, e), ""))
        .orElse(next);
  }

  /** Returns what forbids any repair of a Machine or Node, this one, and any at all. */
  private Stream<SafetyRule> rules(PlannedAction act) {
    return Stream.of(
            MACHINE_RULES,
            Repairs.of(act).rules(),
            List.of(protectedTarget, new ExternalActorRule(), podStart))
        .flatMap(List::stream);
  }

  private List<Objection> objections(
      Incident incident, PlannedAction act, RemediationId id, Optional<LedgerEntry> open) {
    return Stream.of(
            gates(incident).stream(),
            rules(act).flatMap(r -> r.objection(context, incident, act).stream()),
            cleanUp.objection(incident, act).stream(),
            openBreaker(incident, open).stream(),
            budget.objection(id, act.action(), incident.root(), open).stream(),
            noAction(incident, act).stream(),
            deferrals(incident, act))
        .flatMap(s -> s)
        .toList();
  }

  /**
   * These do not count once people have seen the pull request, which holds the manifest as well.
   */
  private List<Objection> objectionsToOpening(
      Incident incident, PlannedAction act, RemediationId id) {
    return Stream.of(manifests.objection(context, incident, act), expired(id), snooze(id, act))
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Permanent objections come first, then what people have suspended, then the first of the others.
   */
  private static Optional<Objection> strongest(List<Objection> objections) {
    return objections.stream()
        .min(
            Comparator.comparing(
                o ->
                    o instanceof Verdict.Deferred deferred
                        ? 1 + (deferred.cause() == Verdict.Cause.Suspended ? 0 : 1)
                        : 0));
  }

  private String why(Assessment assessment, String open) {
    Incident incident = assessment.incident();
    PlannedAction act = assessment.next().plannedAction();
    String used = budget.text(assessment.id(), act.action(), open).map(t -> "; " + t).orElse("");
    String rule =
        new Approvals(context.cluster(), act, machine(incident, act))
            .firstMatch(policy.spec())
            .map(m -> "; " + m.text())
            .orElse("");
    return before(assessment)
        + Repairs.of(act).why(context, incident, act, breakers.cluster())
        + used
        + rule;
  }

  private static String before(Assessment assessment) {
    return assessment.next().why().isEmpty() ? "" : assessment.next().why() + "; ";
  }

  private static Optional<Machine> machine(Incident incident, PlannedAction act) {
    return act.machine().or(incident::machine);
  }

  private static ObjectRef manualTarget(Incident incident, PlannedAction act) {
    return incident.controlPlane() && incident.root().reason().isMachineFailure()
        ? act.target()
        : incident.root().object();
  }

  static Decision defer(Decision decision, String why) {
    return new Decision.Defer(
        decision.incident(), decision.id(), decision.plannedAction(), why, Optional.empty());
  }

  private static Optional<Objection> gates(Incident incident) {
    boolean whole =
        incident.root().reason().gates() && incident.root().reason().failureClass().isEmpty();
    return whole
        ? Objection.never(
            incident.root().message()
                + "; nothing under the cluster is judged until this is solved")
        : Optional.empty();
  }

  /**
   * Checks the breaker for incidents that {@link MassFailures} leaves out: an unhealthy control
   * plane, and those that have an open remediation.
   */
  private Optional<Objection> openBreaker(Incident incident, Optional<LedgerEntry> open) {
    return incident
        .machine()
        .filter(m -> m.controlPlane() || open.isPresent())
        .flatMap(breakers::openPart)
        .flatMap(part -> Objection.never(part.text() + ": so many at once have a common cause"));
  }

  private static Optional<Objection> noAction(Incident incident, PlannedAction act) {
    return act.action() == Action.None
        ? Objection.never(incident.root().message() + ": repair it by hand")
        : Optional.empty();
  }

  private Optional<Objection> expired(RemediationId id) {
    PolicyDuration window = context.policy().retryWindow();
    long unmerged = ledger.countUnmerged(id.fingerprint(), window.duration(), context.now());
    return unmerged < 2
        ? Optional.empty()
        : Objection.never(
            "%d pull requests for this expired unmerged in %s: no more are opened"
                .formatted(unmerged, window));
  }

  private Stream<Objection> deferrals(Incident incident, PlannedAction act) {
    Optional<Objection> suspended =
        policy.spec().suspend()
            ? Objection.suspended("policy " + policy + " is suspended")
            : Optional.empty();
    Optional<Objection> observed =
        new Approvals(context.cluster(), act, machine(incident, act)).observed(policy.spec());
    return Stream.of(unsettled(incident), suspended, observed, cooldown(incident, act))
        .flatMap(Optional::stream);
  }

  private static Optional<Objection> unsettled(Incident incident) {
    if (incident.gate().isEmpty()) {
      return Optional.empty();
    }
    Finding gate = incident.gate().get();
    String object = gate.reason().gates() ? "" : gate.object() + ": ";
    return Objection.later(object + gate.message() + ": decided once that is settled", gate.due());
  }

  private Optional<Objection> cooldown(Incident incident, PlannedAction act) {
    if (breakers.cluster().open()) {
      return Objection.later(breakers.cluster().text() + ": nothing is proposed until that ends");
    }
    Optional<Instant> until = breakers.cooldown(machine(incident, act));
    if (until.isEmpty()) {
      return Optional.empty();
    }
    PolicyDuration cooldown = context.policy().stormCooldown();
    Duration over = cooldown.duration().minus(Duration.between(context.now(), until.get()));
    return Objection.later(
        "too many failed at once until %s ago; stormCooldown %s lasts until %s"
            .formatted(DurationText.text(over), cooldown, until.get()),
        until.get());
  }

  private Optional<Objection> snooze(RemediationId id, PlannedAction act) {
    Optional<LedgerEntry> rejected =
        ledger.activeRejection(id.lineage(), act.reverts(), context.now());
    if (rejected.isEmpty()) {
      return Optional.empty();
    }
    Instant until = Ledger.snoozedUntil(rejected.get());
    return Objection.later(
        "rejected as %s; proposed again in %s if still failing"
            .formatted(
                rejected.get().name(), DurationText.text(Duration.between(context.now(), until))),
        until);
  }
}
