package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Approval;
import io.nephio.recovery.api.RemediationStatus.Execution;
import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.MaintenanceWindows;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import io.nephio.recovery.lifecycle.Lifecycle;
import io.nephio.recovery.lifecycle.PullRequestState;
import io.nephio.recovery.lifecycle.Receipt;
import io.nephio.recovery.lifecycle.RemediationObservation;
import io.nephio.recovery.lifecycle.Step;
import io.nephio.recovery.lifecycle.SyncState;
import io.nephio.recovery.record.RecordReview;
import io.nephio.recovery.repair.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests the law of the approval: the operator acts only if a plan that knows nothing of the
 * approval would propose the same action now.
 *
 * <p>Proposals come from a random state of a cluster. Then each is merged, and the cluster is in
 * another random state when its action may start. The numbers in the error message reproduce a
 * case.
 */
class ApprovalPropertiesTest {
  private static final int PAIRS = Math.max(10_000, Integer.getInteger("recovery.fleets", 0));
  private static final int STATES = 10;
  private static final Policy POLICY = TestPolicies.policy("maxOpenPullRequests: 100");

  @Test
  void whatIsDoneWouldBeProposedNow() {
    Map<String, Integer> steps = new TreeMap<>();
    int pairs = 0;
    for (long size = 0; pairs < PAIRS; size++) {
      List<LedgerEntry> proposed = propose(RandomFleet.of(size).cluster());
      for (long state = 1; state <= STATES && !proposed.isEmpty(); state++, pairs++) {
        check(proposed, size, state, steps);
      }
    }
    assertThat(steps)
        .containsKeys("Approved Write", "Executing Act", "Executing Write")
        .containsKeys("Approved Write CleanUp", "Executing Act CleanUp", "Executing Write CleanUp");
  }

  /** Every other state is the one that the proposals were made for. */
  private static void check(
      List<LedgerEntry> proposed, long size, long state, Map<String, Integer> steps) {
    Cluster now = RandomFleet.of(size, state % 2 == 0 ? size : size * STATES + state).cluster();
    Phase phase = state % 4 < 2 ? Phase.Approved : Phase.Executing;
    FailureHistory history = history(state);
    Plan plan = plan(now, history);
    for (LedgerEntry entry : proposed) {
      Step step = next(merged(entry, phase), now, new Ledger(proposed), history);
      String what = entry.isCleanUp() ? " CleanUp" : "";
      steps.merge(phase + " " + step.getClass().getSimpleName() + what, 1, Integer::sum);
      if (acts(step) && !isProposed(entry.spec(), plan)) {
        throw new AssertionError(
            "size %d, state %d: %s of %s is done, and the plan says %s"
                .formatted(size, state, phase, entry.name(), ClusterPlans.describe(plan)));
      }
    }
  }

  private static Plan plan(Cluster cluster, FailureHistory history) {
    return TestPlans.plan(POLICY, new Fleet(List.of(cluster)), Ledger.empty(), history, NOW);
  }

  /** In some states too many Machines failed a moment ago. */
  private static FailureHistory history(long state) {
    return state % 5 == 0
        ? new FailureHistory(
            Map.of(),
            Map.of("default/c ", ago("PT1M")),
            Map.of(),
            Map.of(),
            FailureHistory.Pass.NEVER)
        : FailureHistory.EMPTY;
  }

  private static List<LedgerEntry> propose(Cluster cluster) {
    return plan(cluster, FailureHistory.EMPTY).proposals().stream()
        .map(p -> LedgerEntries.entry(p, Phase.Proposed))
        .toList();
  }

  /** Returns the entry after its merge, with nothing done yet. */
  private static LedgerEntry merged(LedgerEntry entry, Phase phase) {
    RemediationStatus status =
        entry
            .status()
            .with(phase, "", "")
            .withProposal(new Proposal("nephio/mgmt", "main", "recovery/c/m", "commit", 7L, ""))
            .withApproval(new Approval("alice", NOW, "merge", NOW.plusSeconds(1800), List.of()));
    return new LedgerEntry(
        entry.name(),
        entry.spec(),
        phase == Phase.Executing
            ? status.withExecution(new Execution(NOW, null, null, false, null))
            : status);
  }

  /** Returns the next step if nothing but the plan can prevent the action. */
  private static Step next(
      LedgerEntry entry, Cluster cluster, Ledger ledger, FailureHistory history) {
    Verdict verdict =
        Planner.verdict(
            POLICY,
            cluster,
            entry,
            ledger,
            history,
            TestPlans.NO_CONTEXT,
            new FindingsCache(),
            NOW);
    var merged =
        new PullRequestState.Merged(
            "alice",
            NOW,
            "merge",
            new RecordReview.Confirmed(NOW.plusSeconds(3600)),
            PullRequestState.Standing.STANDS,
            List.of());
    return Lifecycle.next(
        entry,
        new RemediationObservation(
            merged,
            verdict,
            new ExecutionProgress.NotStarted(),
            entry.status().phase() == Phase.Approved ? new Receipt.None() : new Receipt.Ours(),
            new SyncState.NoEngine(),
            false,
            new RemediationObservation.Pace(
                Duration.ofSeconds(15),
                Duration.ofHours(1),
                Duration.ofHours(1),
                new MaintenanceWindows(List.of()))),
        NOW);
  }

  private static boolean acts(Step step) {
    return step instanceof Step.Act
        || (step instanceof Step.Write write
            && write.status().phase() == Phase.Executing
            && write.status().reason().equals("Started"));
  }

  /**
   * Compares with the record alone, not with the code that decides. Of a clean-up each pod that is
   * still there must be proposed, whatever else is. In place of a replacement that people have
   * merged, the reboot that comes before it may be proposed. Of several members of a control plane
   * that fail, a plan that knows nothing of the approval may choose another one first.
   */
  private static boolean isProposed(RemediationSpec spec, Plan plan) {
    return plan.decisions().stream()
        .filter(d -> d instanceof Decision.Propose || d.why().startsWith("one member at a time: "))
        .anyMatch(d -> isSame(spec, d));
  }

  private static boolean isSame(RemediationSpec spec, Decision proposal) {
    Finding root = proposal.incident().root();
    if (root.reason().failureClass().orElseThrow() != spec.failureClass()) {
      return false;
    }
    if (!spec.pods().isEmpty()) {
      List<ObjectRef> left =
          proposal.incident().cluster().contents().pods().items().stream().map(Pod::ref).toList();
      return proposal
          .plannedAction()
          .pods()
          .containsAll(Ledger.pods(spec).stream().filter(left::contains).toList());
    }
    if (spec.machine() != null) {
      boolean isReboot = proposal.plannedAction().action() == Action.RebootMachine;
      return (isReboot || spec.action() != Action.RebootMachine)
          && proposal
              .plannedAction()
              .machine()
              .filter(m -> m.ref().uid().equals(spec.machine().uid()))
              .isPresent();
    }
    return proposal.plannedAction().action() == spec.action()
        && proposal.plannedAction().target().equals(Ledger.target(spec))
        && (spec.owner() == null || spec.owner().revision().equals(root.revision()))
        && Ledger.pods(spec).containsAll(proposal.plannedAction().pods());
  }
}
