package io.nephio.recovery.plan;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.ControlPlaneMember;
import io.nephio.recovery.judge.SilentControlPlane;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.repair.Incident;
import io.nephio.recovery.repair.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides all incidents of one cluster together, and what follows for its open remediations.
 *
 * <p>Open remediations come first, then mass failures. Only one control-plane member is replaced at
 * a time.
 */
record ClusterPlanner(
    Ledger ledger,
    ClusterContext context,
    MassFailures massFailures,
    IncidentPlanner incidentPlanner,
    OpenRemediations open) {

  /**
   * The plan for one cluster.
   *
   * @param verdicts verdict on each open remediation, by name
   */
  record Result(List<Decision> decisions, Map<String, Verdict> verdicts) {
    static final Result NOTHING = new Result(List.of(), Map.of());
  }

  Result plan(List<Incident> incidents) {
    Map<String, Verdict> verdicts = new HashMap<>();
    open.entries().forEach(e -> open.settled(e).ifPresent(v -> verdicts.put(e.name(), v)));
    List<Decision> decided = new ArrayList<>();
    List<Incident> undecided = new ArrayList<>();
    for (Incident incident : incidents) {
      open.of(incident)
          .ifPresentOrElse(
              entry -> decided.add(review(incident, entry, verdicts)),
              () -> undecided.add(incident));
    }
    decided.addAll(massFailures.takeOut(undecided, incidents));
    undecided.sort(Comparator.comparing(this::isLivingMember));
    for (Incident incident : undecided) {
      decided.add(decide(incident, decided, verdicts));
    }
    for (LedgerEntry entry : open.entries()) {
      verdicts.computeIfAbsent(entry.name(), n -> open.withoutIncident(entry, decided));
    }
    ExecutionOrder order =
        new ExecutionOrder(
            context.cluster(), ledger, context.policy().maxInFlight(), stuck(verdicts));
    for (LedgerEntry entry : open.entries()) {
      verdicts.computeIfPresent(entry.name(), (n, verdict) -> order.apply(entry, verdict));
    }
    return new Result(mergeByTarget(decided), verdicts);
  }

  /** Returns the names of what ends only when the dead control plane is back. */
  private Set<String> stuck(Map<String, Verdict> verdicts) {
    return SilentControlPlane.isProven(context)
        ? open.entries().stream()
            .filter(
                e ->
                    e.status().phase() == Phase.Verifying
                        || verdicts.get(e.name()) instanceof Verdict.Unseen)
            .map(LedgerEntry::name)
            .collect(Collectors.toSet())
        : Set.of();
  }

  /** Only one member is replaced at a time, and a dead one goes before one that still votes. */
  private boolean isLivingMember(Incident incident) {
    return incident
        .machine()
        .filter(Machine::controlPlane)
        .filter(m -> ControlPlaneMember.of(context.cluster(), m).nodeReady())
        .isPresent();
  }

  private Decision review(Incident incident, LedgerEntry entry, Map<String, Verdict> verdicts) {
    boolean settled = verdicts.containsKey(entry.name());
    Phase phase = entry.status().phase();
    if (phase.inFlight() && (settled || phase != Phase.Executing)) {
      return IncidentPlanner.resume(incident, entry);
    }
    if (settled) {
      return afterClosing(incident, entry);
    }
    IncidentPlanner.Review review = incidentPlanner.review(incident, entry);
    verdicts.put(entry.name(), review.verdict());
    return review.decision();
  }

  /** Decides an incident whose remediation is about to be closed, because its target is gone. */
  private Decision afterClosing(Incident incident, LedgerEntry entry) {
    Decision decision = incidentPlanner.decide(incident);
    return decision instanceof Decision.Propose
        ? IncidentPlanner.deferBehind(decision, entry)
        : decision;
  }

  private Decision decide(
      Incident incident, List<Decision> decided, Map<String, Verdict> verdicts) {
    Decision decision = incidentPlanner.decide(incident);
    if (!(decision instanceof Decision.Propose)) {
      return decision;
    }
    Optional<LedgerEntry> other =
        ledger.openForTarget(context.cluster().ref(), decision.plannedAction());
    if (other.isPresent()) {
      verdicts.putIfAbsent(
          other.get().name(),
          OpenRemediations.isSame(other.get().spec(), incident, decision.plannedAction())
              ? new Verdict.StillProposed(decision.why())
              : IncidentPlanner.replacedBy(decision.plannedAction()));
      return IncidentPlanner.deferBehind(decision, other.get());
    }
    Decision last = oneMemberAtATime(decision, decided);
    incidentPlanner.reserve(last);
    return last;
  }

  private Decision oneMemberAtATime(Decision decision, List<Decision> decided) {
    return decision.incident().controlPlane()
        ? otherMemberRemediation(decided, decision.incident())
            .map(n -> IncidentPlanner.defer(decision, "one member at a time: " + n + " first"))
            .orElse(decision)
        : decision;
  }

  /** Merges the decisions that have the same target, whatever their causes are. */
  private static List<Decision> mergeByTarget(List<Decision> decided) {
    Map<String, Decision> byTarget = new LinkedHashMap<>();
    decided.forEach(
        d ->
            byTarget.merge(
                d.plannedAction().target().toString(),
                d,
                (a, b) -> a.with(b.incident().findings())));
    return List.copyOf(byTarget.values());
  }

  /** Returns the name of another member's remediation that is open or was just proposed. */
  private Optional<String> otherMemberRemediation(List<Decision> decided, Incident incident) {
    for (Decision other : decided) {
      if (other instanceof Decision.Propose && other.incident().controlPlane()) {
        return Optional.of(other.id().name());
      }
    }
    String lineage = RemediationIds.lineage(context, incident);
    return ledger.withLineage(lineage).stream()
        .filter(e -> e.status().phase().open())
        .filter(e -> e.spec().action() != Action.None)
        .map(LedgerEntry::name)
        .findFirst();
  }
}
