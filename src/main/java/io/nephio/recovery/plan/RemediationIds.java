package io.nephio.recovery.plan;

import io.nephio.recovery.api.FailureClass;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.judge.ReplacedPods;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.PlannedAction;
import io.nephio.recovery.ledger.RemediationId;
import io.nephio.recovery.repair.Incident;
import io.nephio.recovery.repair.OrphanNodeRule;
import java.util.Optional;

/** Derives the IDs of remediations from the failing object, its owner and the kind of failure. */
record RemediationIds(Policy policy, ClusterContext context) {
  private static final String LEFT_OVERS = "LeftOvers";

  RemediationId of(Ledger ledger, Incident incident, PlannedAction act) {
    String fingerprint = fingerprint(incident);
    boolean leftOvers = OrphanNodeRule.isOrphan(context, incident.root());
    return RemediationId.of(
        fingerprint,
        lineage(context, incident),
        ledger.nextAttempt(fingerprint),
        context.cluster().ref(),
        leftOvers ? context.cluster().object() : act.target());
  }

  RemediationId mass(ObjectRef object) {
    return RemediationId.of(
        RemediationId.fingerprint(
            policy, context.cluster(), IncidentGrouping.identity(object), "Mass"),
        RemediationId.lineage(context.cluster(), object.toString(), "Mass"),
        1,
        context.cluster().ref(),
        object);
  }

  String fingerprint(Incident incident) {
    Finding root = incident.root();
    if (OrphanNodeRule.isOrphan(context, root)) {
      return RemediationId.fingerprint(policy, context.cluster(), "", LEFT_OVERS);
    }
    return incident
        .machine()
        .filter(m -> root.reason().gates())
        .map(m -> IncidentGrouping.identity(m.ref()))
        .map(id -> RemediationId.fingerprint(policy, context.cluster(), id, kind(root)))
        .orElseGet(() -> fingerprint(root));
  }

  String fingerprint(Finding finding) {
    return RemediationId.fingerprint(
        policy, context.cluster(), IncidentGrouping.identity(context, finding), kind(finding));
  }

  static String lineage(ClusterContext context, Incident incident) {
    if (OrphanNodeRule.isOrphan(context, incident.root())) {
      return RemediationId.lineage(context.cluster(), "", LEFT_OVERS);
    }
    if (ReplacedPods.areFoundBy(context, incident.root())) {
      return RemediationId.lineage(context.cluster(), "", IncidentGrouping.CLEAN_UP);
    }
    Optional<Owner> owner =
        incident.machine().flatMap(Machine::owner).or(() -> incident.root().owner());
    return RemediationId.lineage(
        context.cluster(),
        owner
            .map(o -> o.kind() + "/" + o.namespace() + "/" + o.name())
            .orElse(incident.root().object().toString()),
        kind(incident.root()));
  }

  private static String kind(Finding finding) {
    return finding.reason().failureClass().map(FailureClass::name).orElse(finding.reason().name());
  }
}
