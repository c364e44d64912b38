package io.nephio.recovery.plan;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus.Execution;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.ledger.PlannedAction;
import io.nephio.recovery.repair.Approvals;
import io.nephio.recovery.repair.Incident;
import io.nephio.recovery.repair.Objection;
import io.nephio.recovery.repair.Repairs;
import io.nephio.recovery.repair.TargetObject;
import io.nephio.recovery.repair.Verdict;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The open remediations that a policy has in one cluster: which incident each belongs to, and what
 * the state of its target alone says about it.
 */
record OpenRemediations(
    Policy policy,
    ClusterContext context,
    Collection<Finding> findings,
    List<LedgerEntry> entries) {

  OpenRemediations(
      Policy policy, Ledger ledger, ClusterContext context, Collection<Finding> findings) {
    this(
        policy,
        context,
        findings,
        ledger.entries().stream()
            .filter(e -> e.status().phase().open() && e.isRecognized())
            .filter(e -> Ledger.cluster(e.spec()).equals(context.cluster().ref()))
            .filter(e -> e.isOf(policy))
            .toList());
  }

  /** Returns the remediation that is open for this failure or for a symptom of the same object. */
  Optional<LedgerEntry> of(Incident incident) {
    RemediationIds ids = new RemediationIds(policy, context);
    return Stream.concat(
            Stream.of(ids.fingerprint(incident)),
            incident.symptoms().stream()
                .filter(f -> f.reason().failureClass().isPresent() && !f.reason().gates())
                .filter(f -> isAboutSameObject(incident, f))
                .map(ids::fingerprint))
        .distinct()
        .flatMap(f -> entries.stream().filter(e -> e.spec().fingerprint().equals(f)))
        .findFirst();
  }

  /**
   * Returns whether a symptom is about the same object or workload as the root. Other symptoms may
   * have remediations of their own.
   */
  private boolean isAboutSameObject(Incident incident, Finding finding) {
    Finding root = incident.root();
    return IncidentGrouping.identity(context, finding)
            .equals(IncidentGrouping.identity(context, root))
        || (root.owner().isPresent()
            && root.owner().equals(finding.owner())
            && (root.reason().isPodFailure() || finding.reason().isPodFailure()));
  }

  /**
   * Returns whether an action for this incident is the one of the remediation: for the same kind of
   * failure, on the same object, and of the same revision. Two actions that replace the same
   * Machine are the same; one that reboots it is another. People have approved the eviction of the
   * pods in the record only.
   */
  static boolean isSame(RemediationSpec spec, Incident incident, PlannedAction act) {
    Finding root = incident.root();
    if (spec.action() == Action.RevertManifest) {
      // What its pods or the workload itself report is one failure here, whichever is due first.
      return act.action() == spec.action() && isSameObject(act.target(), Ledger.target(spec));
    }
    if (!root.reason().failureClass().equals(Optional.of(spec.failureClass()))) {
      return false;
    }
    RemediationSpec.MachineRef replaced = spec.machine();
    if (replaced != null || act.machine().isPresent()) {
      return replaced != null
          && act.action().replacesMachine() == spec.action().replacesMachine()
          && act.machine()
              .filter(m -> m.ref().uid().equals(replaced.uid()))
              .filter(m -> m.ref().name().equals(replaced.name()))
              .isPresent();
    }
    String revision = spec.owner() == null ? "" : spec.owner().revision();
    return act.action() == spec.action()
        && isSameObject(act.target(), Ledger.target(spec))
        && (revision.isEmpty() || revision.equals(root.revision()))
        && Ledger.pods(spec).containsAll(act.pods());
  }

  /** A missing CRD has no uid, and gets one when it is there but not Established. */
  private static boolean isSameObject(ObjectRef one, ObjectRef other) {
    return one.toString().equals(other.toString())
        && (one.uid().isEmpty() || other.uid().isEmpty() || one.uid().equals(other.uid()));
  }

  /** Returns the verdict that no decision can change: after the action, or without a target. */
  Optional<Verdict> settled(LedgerEntry entry) {
    Optional<Verdict> elsewhere = wrongCluster(entry.spec());
    if (elsewhere.isPresent()) {
      return elsewhere;
    }
    TargetObject target = Repairs.of(entry.spec()).target(entry.spec(), context);
    Optional<String> unknown = target.unknownReason();
    if (unknown.isPresent()) {
      return unknown.map(Verdict.Unseen::new);
    }
    if (entry.status().phase() == Phase.WaitingForSync) {
      return Optional.of(Verdict.deferred("a GitOps engine applies the merge"));
    }
    Execution execution = entry.status().execution();
    return entry.status().phase() == Phase.Verifying && execution != null
        ? Optional.of(target.healthAfter(execution.startedAt(), finding(entry).isPresent()))
        : target.goneReason().map(Verdict.Gone::new);
  }

  private Optional<Verdict> wrongCluster(RemediationSpec spec) {
    Cluster cluster = context.cluster();
    String uid = spec.cluster().uid();
    if (differ(uid, cluster.object().uid())) {
      return Optional.of(
          new Verdict.WrongCluster(
              "Cluster " + cluster.ref() + " has been re-created; its uid was " + uid));
    }
    return differ(spec.cluster().kubeSystemUid(), cluster.kubeSystemUid())
        ? Optional.of(
            new Verdict.WrongCluster(
                "the kubeconfig of " + cluster.ref() + " now leads to another cluster"))
        : Optional.empty();
  }

  private static boolean differ(String one, String other) {
    return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
  }

  /** Returns the verdict on a remediation whose failure is no incident of its own. */
  Verdict withoutIncident(LedgerEntry entry, List<Decision> decisions) {
    Optional<Finding> finding = finding(entry);
    Verdict health = Repairs.of(entry.spec()).target(entry.spec(), context).health();
    if (finding.isEmpty() && health instanceof Verdict.Healthy) {
      return health;
    }
    return suspended(entry)
        .<Verdict>map(objection -> objection)
        .or(() -> finding.map(f -> symptom(f, decisions)))
        .orElse(health);
  }

  /** Returns what people have suspended or paused. That holds for what cannot be seen, too. */
  private Optional<Objection> suspended(LedgerEntry entry) {
    Cluster cluster = context.cluster();
    if (cluster.isLeftAlone()) {
      String state = cluster.paused() ? " is paused" : " is being deleted";
      return Objection.suspended("Cluster " + cluster.ref() + state);
    }
    if (policy.spec().suspend()) {
      return Objection.suspended("policy " + policy + " is suspended");
    }
    RemediationSpec spec = entry.spec();
    Optional<Machine> machine =
        Optional.ofNullable(spec.machine()).flatMap(m -> cluster.machine(m.uid()));
    return new Approvals(cluster, Ledger.action(spec, machine), machine).observed(policy.spec());
  }

  private Verdict symptom(Finding finding, List<Decision> decisions) {
    if (!finding.isDue(context.now())) {
      return new Verdict.Deferred(
          Verdict.Cause.NotYet,
          "%s since %s; its threshold is crossed at %s"
              .formatted(finding.reason(), finding.since(), finding.due()),
          Optional.of(finding.due()));
    }
    return Verdict.deferred(
        decisions.stream()
            .filter(d -> d.incident().symptoms().contains(finding))
            .map(Decision::why)
            .findFirst()
            .orElse(finding.message()));
  }

  /** Returns the finding about the failure that the remediation is for. Prefers one that is due. */
  private Optional<Finding> finding(LedgerEntry entry) {
    RemediationIds ids = new RemediationIds(policy, context);
    return findings.stream()
        .filter(f -> f.reason().failureClass().equals(Optional.of(entry.spec().failureClass())))
        .filter(f -> ids.fingerprint(f).equals(entry.spec().fingerprint()))
        .min(Comparator.comparing((Finding f) -> !f.isDue(context.now())));
  }
}
