package io.nephio.recovery.plan;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.FailureClass;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.PolicyDuration;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Outcome;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.FleetSample;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.PackageEdit;
import io.nephio.recovery.record.ProposalWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates ledger entries from decisions. */
public final class LedgerEntries {
  private LedgerEntries() {}

  /**
   * Returns an entry for a failed worker Machine m1, proposed at {@link FleetSample#NOW} and valid
   * for 24 hours.
   */
  public static LedgerEntry worker(RemediationStatus status) {
    Cluster cluster =
        FleetSample.cluster("c").machines(FleetSample.worker("m1").failed()).cluster();
    Plan plan =
        TestPlans.plan(
            TestPolicies.policy(""), new Fleet(List.of(cluster)), Ledger.empty(), FleetSample.NOW);
    Decision decision = plan.decisions().get(0);
    return new LedgerEntry(decision.id().name(), spec(decision), status);
  }

  /** Returns the spec of {@link #worker} with these fields replaced. */
  public static RemediationSpec spec(
      Action action,
      RemediationSpec.ClusterIdentity cluster,
      RemediationSpec.Target target,
      RemediationSpec.@Nullable MachineRef machine,
      RemediationSpec.@Nullable Owner owner) {
    FailureClass failure = worker(RemediationStatus.empty()).spec().failureClass();
    return spec(action, failure, cluster, target, machine, owner);
  }

  /** Replaces the failure class as well. */
  public static RemediationSpec spec(
      Action action,
      FailureClass failure,
      RemediationSpec.ClusterIdentity cluster,
      RemediationSpec.Target target,
      RemediationSpec.@Nullable MachineRef machine,
      RemediationSpec.@Nullable Owner owner) {
    RemediationSpec original = worker(RemediationStatus.empty()).spec();
    return new RemediationSpec(
        action,
        original.expiresAt(),
        original.note(),
        original.policy(),
        cluster,
        target,
        machine,
        owner,
        original.edit(),
        original.reason(),
        failure,
        original.fingerprint(),
        original.lineage(),
        original.attempt(),
        original.failingSince(),
        original.proposedAt(),
        original.executeWithin(),
        original.stabilization(),
        original.why(),
        original.evidence(),
        original.pods());
  }

  static LedgerEntry entry(Decision decision, Phase phase) {
    return new LedgerEntry(
        decision.id().name(), spec(decision), RemediationStatus.empty().with(phase, "", ""));
  }

  /** Returns an entry whose pull request nobody merged until this time. */
  static LedgerEntry unmerged(Decision decision, String reason, Instant ended) {
    LedgerEntry entry = entry(decision, Phase.Expired);
    RemediationStatus status = entry.status().with(Phase.Expired, reason, "");
    return new LedgerEntry(
        entry.name(),
        entry.spec(),
        status.withHistory(
            List.of(new RemediationStatus.Transition(ended, Phase.Expired, reason))));
  }

  static LedgerEntry rejected(Decision decision, Instant snoozedUntil) {
    LedgerEntry entry = entry(decision, Phase.Rejected);
    return new LedgerEntry(
        entry.name(), entry.spec(), entry.status().withSnoozedUntil(snoozedUntil));
  }

  static LedgerEntry executed(Decision decision, Instant startedAt) {
    LedgerEntry entry = entry(decision, Phase.Failed);
    return new LedgerEntry(
        entry.name(),
        entry.spec(),
        entry
            .status()
            .withExecution(new RemediationStatus.Execution(startedAt, null, null, false, null)));
  }

  /** Returns an entry that ended at this time, after an action with this outcome. */
  static LedgerEntry over(Decision decision, Phase phase, Outcome outcome, Instant ended) {
    LedgerEntry entry = entry(decision, phase);
    return new LedgerEntry(
        entry.name(),
        entry.spec(),
        entry
            .status()
            .withExecution(
                new RemediationStatus.Execution(
                    ended.minusSeconds(60), ended, outcome, false, null))
            .withHistory(List.of(new RemediationStatus.Transition(ended, phase, ""))));
  }

  /** Returns the entry with another action and target. */
  static LedgerEntry acted(LedgerEntry entry, Action action, ObjectRef target) {
    RemediationSpec.Target named =
        new RemediationSpec.Target(
            target.apiVersion(), target.kind(), target.namespace(), target.name(), target.uid());
    return new LedgerEntry(
        entry.name(),
        like(entry.spec(), action, named, null, entry.spec().failureClass()),
        entry.status());
  }

  /** Returns the spec with crashing pods as the kind of failure. */
  public static RemediationSpec crash(RemediationSpec original) {
    return like(
        original, original.action(), original.target(), original.machine(), FailureClass.Crash);
  }

  /** Returns the spec with these pods of its target's namespace. */
  public static RemediationSpec withPods(RemediationSpec original, String... names) {
    String namespace = String.valueOf(original.target().namespace());
    return withPods(
        original,
        Stream.of(names)
            .map(n -> new RemediationSpec.PodRef(namespace, n, "pod-uid-" + n))
            .toList());
  }

  public static RemediationSpec withPods(
      RemediationSpec original, List<RemediationSpec.PodRef> pods) {
    return like(
        original, original.action(), original.target(), null, original.failureClass(), pods);
  }

  private static RemediationSpec like(
      RemediationSpec original,
      Action action,
      RemediationSpec.Target target,
      RemediationSpec.@Nullable MachineRef machine,
      FailureClass failureClass) {
    return like(original, action, target, machine, failureClass, original.pods());
  }

  private static RemediationSpec like(
      RemediationSpec original,
      Action action,
      RemediationSpec.Target target,
      RemediationSpec.@Nullable MachineRef machine,
      FailureClass failureClass,
      List<RemediationSpec.PodRef> pods) {
    return new RemediationSpec(
        action,
        original.expiresAt(),
        original.note(),
        original.policy(),
        original.cluster(),
        target,
        machine,
        original.owner(),
        original.edit(),
        original.reason(),
        failureClass,
        original.fingerprint(),
        original.lineage(),
        original.attempt(),
        original.failingSince(),
        original.proposedAt(),
        original.executeWithin(),
        original.stabilization(),
        original.why(),
        original.evidence(),
        pods);
  }

  private static RemediationSpec spec(Decision decision) {
    if (decision instanceof Decision.Propose proposal) {
      PackageEdit edit =
          proposal
              .plannedAction()
              .reverts()
              .map(c -> new RemediationSpec.Edit("web.yaml", ".", "ab".repeat(32), null, c))
              .<PackageEdit>map(found -> new PackageEdit.Found(found, Map.of()))
              .orElseGet(() -> new PackageEdit.None(""));
      return ProposalWriter.spec(proposal, TestPolicies.policy(""), edit, FleetSample.NOW);
    }
    ObjectRef cluster = decision.incident().cluster().object();
    ObjectRef target = decision.plannedAction().target();
    return new RemediationSpec(
        decision.plannedAction().action(),
        FleetSample.NOW.plusSeconds(86_400),
        "",
        new RemediationSpec.PolicyRef("default", "edge", "", 1L),
        new RemediationSpec.ClusterIdentity(
            decision.incident().cluster().ref().namespace(), cluster.name(), cluster.uid(), ""),
        new RemediationSpec.Target(
            target.apiVersion(), target.kind(), target.namespace(), target.name(), target.uid()),
        decision
            .plannedAction()
            .machine()
            .map(m -> new RemediationSpec.MachineRef("default", m.ref().name(), m.ref().uid()))
            .orElse(null),
        null,
        null,
        decision.incident().root().reason().name(),
        FailureClass.Machine,
        decision.id().fingerprint(),
        decision.id().lineage(),
        decision.id().attempt(),
        decision.incident().root().since(),
        FleetSample.NOW,
        new PolicyDuration("30m"),
        new PolicyDuration("10m"),
        "as it was",
        List.of(),
        List.of());
  }
}
