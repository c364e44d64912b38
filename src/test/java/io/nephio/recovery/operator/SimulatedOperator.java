package io.nephio.recovery.operator;

import static io.nephio.recovery.facts.FleetSample.NOW;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.api.ClusterPolicyStatus;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.execute.ActionOutcome;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.MaintenanceWindows;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import io.nephio.recovery.lifecycle.Lifecycle;
import io.nephio.recovery.lifecycle.PullRequestState;
import io.nephio.recovery.lifecycle.PullRequestState.Standing;
import io.nephio.recovery.lifecycle.Receipt;
import io.nephio.recovery.lifecycle.RemediationObservation;
import io.nephio.recovery.lifecycle.StatusTransitions;
import io.nephio.recovery.lifecycle.Step;
import io.nephio.recovery.lifecycle.SyncState;
import io.nephio.recovery.packages.PackageEdit;
import io.nephio.recovery.plan.Decision;
import io.nephio.recovery.plan.Plan;
import io.nephio.recovery.plan.Planner;
import io.nephio.recovery.plan.TestPlans;
import io.nephio.recovery.record.ProposalWriter;
import io.nephio.recovery.record.RecordReview;
import io.nephio.recovery.repair.Repairs;
import io.nephio.recovery.repair.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs the passes of the operator on a {@link SimulatedCluster}: plans, and performs the steps of
 * each remediation as {@link PolicyReconciliation} and {@link RemediationReconciliation} do. Its
 * ledger and its Git server are maps.
 */
final class SimulatedOperator {
  /** A pull request as people see it. */
  static final class PullRequest {
    boolean closed;
    Optional<Phase> withdrawn = Optional.empty();
    Optional<Instant> merged = Optional.empty();
    boolean held;
    boolean reverted;
    Optional<Instant> receipt = Optional.empty();

    boolean isOpen() {
      return !closed && merged.isEmpty();
    }
  }

  /** Ends a pass as if somebody had killed the process. */
  private static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private static final Duration POLL = Duration.ofSeconds(15);
  private static final int MAX_ROUNDS = 20;

  final SimulatedCluster cluster;
  final Map<String, PullRequest> pulls = new TreeMap<>();
  final Map<String, LedgerEntry> entries = new TreeMap<>();
  Instant now = NOW;
  boolean gitAnswers = true;

  /** After so many more requests, the Git server answers no more. */
  int gitLasts = Integer.MAX_VALUE;

  /** After so many more writes to the ledger, the operator is killed. */
  int livesFor = Integer.MAX_VALUE;

  Optional<Policy> policy;

  /** What the last pass found and told. */
  Plan plan;

  ClusterPolicyStatus status = ClusterPolicyStatus.empty();

  private final Policy former;
  private final FindingsCache findings = new FindingsCache();
  private FailureHistory history = FailureHistory.EMPTY;
  private final Set<String> drained = new HashSet<>();
  private int writes;
  private Cluster seen;
  private @Nullable Plan current;

  SimulatedOperator(SimulatedCluster cluster, Policy policy) {
    this.cluster = cluster;
    this.policy = Optional.of(policy);
    former =
        new Policy(
            policy.namespace(),
            policy.name(),
            policy.uid(),
            0,
            Instant.EPOCH,
            ClusterPolicySpec.defaults());
  }

  /**
   * Runs passes of everything until nothing is left to do at this instant. Returns whether the
   * operator has lived that long.
   */
  boolean pass() {
    try {
      passes();
      return true;
    } catch (Killed e) {
      return false;
    }
  }

  private void passes() {
    seen = cluster.cluster();
    current = null;
    drained.clear();
    writes = 0;
    int rounds = 0;
    boolean written = true;
    while (written) {
      written = planned();
      for (String name : List.copyOf(entries.keySet())) {
        written |= remediation(name);
      }
      if (rounds++ > MAX_ROUNDS) {
        throw new AssertionError("comes to no rest: " + entries.values());
      }
    }
    history = plan.history();
  }

  private Plan plan() {
    if (current == null) {
      current =
          Planner.plan(
              policy.orElse(former),
              new Fleet(List.of(seen)),
              ledger(),
              history,
              TestPlans.NO_CONTEXT,
              findings,
              now);
    }
    return current;
  }

  private Ledger ledger() {
    return new Ledger(List.copyOf(entries.values()));
  }

  /** Plans, and adds the proposals to the ledger. Returns whether there were any. */
  private boolean planned() {
    plan = plan();
    if (policy.isEmpty()) {
      return false;
    }
    Ledger before = ledger();
    Map<String, String> notRecorded = new HashMap<>();
    boolean written = false;
    for (Decision.Propose proposal : plan.proposals()) {
      String name = proposal.id().name();
      if (!gitAnswers) {
        notRecorded.put(name, "connection refused");
      } else if (!entries.containsKey(name)
          && Repairs.of(proposal.plannedAction()).isPossible(proposal.plannedAction(), seen)) {
        PackageEdit none = new PackageEdit.None("");
        write(
            new LedgerEntry(
                name,
                ProposalWriter.spec(proposal, policy.get(), none, now),
                RemediationStatus.empty()));
        written = true;
      }
    }
    status =
        new PolicyStatus(policy.get(), status, before, new Shard(""), now)
            .of(plan, new Fleet(List.of(seen)), List.of(), notRecorded);
    return written;
  }

  private void write(LedgerEntry entry) {
    if (writes++ > livesFor) {
      throw new Killed();
    }
    entries.put(entry.name(), entry);
    current = null;
  }

  private boolean write(LedgerEntry entry, RemediationStatus status) {
    write(new LedgerEntry(entry.name(), entry.spec(), status));
    return true;
  }

  /** Performs the steps of a remediation until it waits. Returns whether the ledger was written. */
  private boolean remediation(String name) {
    boolean written = false;
    for (int steps = 0; steps < MAX_ROUNDS; steps++) {
      LedgerEntry entry = entries.get(name);
      Step step = Lifecycle.next(entry, observe(entry), now);
      // Evicted pods need time to go.
      boolean evicts = step instanceof Step.Act && entry.spec().action() == Action.DrainNode;
      boolean over = step instanceof Step.Wait || (evicts && !drained.add(name));
      int before = writes;
      boolean goesOn = !over && perform(entry, step);
      written |= writes > before;
      if (!goesOn) {
        return written;
      }
    }
    throw new AssertionError("comes to no rest: " + entries.get(name));
  }

  /** Returns whether another step may follow at once. */
  private boolean perform(LedgerEntry entry, Step step) {
    if (step instanceof Step.Write write) {
      return write(entry, write.status());
    }
    if (step instanceof Step.Conclude conclude) {
      return conclude(entry, conclude);
    }
    if (step instanceof Step.Act) {
      return act(entry);
    }
    boolean claims = step instanceof Step.Claim;
    if (!claims && policy.filter(p -> p.spec().suspend()).isPresent()) {
      return blocked(entry, "Suspended", "the policy is suspended");
    }
    gitAnswers &= gitLasts-- > 0;
    if (!gitAnswers) {
      return blocked(entry, "GitUnreachable", "connection refused");
    }
    if (claims) {
      pulls.get(entry.name()).receipt = Optional.of(entry.status().execution().startedAt());
      return true;
    }
    if (step instanceof Step.Prepare) {
      Proposal proposal = new Proposal("nephio/mgmt", "main", entry.name(), "commit", null, "");
      return write(entry, entry.status().withProposal(proposal));
    }
    pulls.putIfAbsent(entry.name(), new PullRequest());
    return write(entry, new StatusTransitions(entry.status(), now).published(1, "http://gitea/1"));
  }

  private boolean blocked(LedgerEntry entry, String reason, String text) {
    Instant retryAt = BackOff.retryAt(entry.status(), Duration.ZERO, now);
    new StatusTransitions(entry.status(), now)
        .blocked(reason, text, retryAt)
        .ifPresent(status -> write(entry, status));
    return false;
  }

  private boolean conclude(LedgerEntry entry, Step.Conclude conclude) {
    Phase phase = entry.status().phase();
    if (phase == Phase.Executing) {
      Optional<String> left = undo(entry);
      if (left.isPresent()) {
        return blocked(entry, RemediationStatus.NOT_CLEARED, left.get());
      }
    } else if (phase == Phase.Verifying) {
      cluster.cleanUp(entry, conclude.status().phase() == Phase.Succeeded);
    }
    if (conclude.close() && !gitAnswers && now.isBefore(entry.lastStart())) {
      return blocked(entry, "NotClosed", "connection refused");
    }
    PullRequest pull = pulls.get(entry.name());
    if (conclude.close() && gitAnswers && pull != null) {
      pull.closed = true;
      pull.withdrawn = Optional.of(conclude.status().phase());
    }
    return write(entry, conclude.status());
  }

  private Optional<String> undo(LedgerEntry entry) {
    return isOfThisCluster(entry) ? cluster.undo(entry, now) : Optional.empty();
  }

  private boolean isOfThisCluster(LedgerEntry entry) {
    return entry.spec().cluster().uid().equals(seen.object().uid());
  }

  private boolean act(LedgerEntry entry) {
    ActionOutcome outcome = cluster.act(entry, now);
    seen = cluster.cluster();
    current = null;
    if (outcome instanceof ActionOutcome.Safe safe) {
      return blocked(entry, "ActNotTaken", safe.why());
    }
    return outcome instanceof ActionOutcome.Asked
        || write(
            entry,
            new StatusTransitions(entry.status(), now).actionAccepted(entry.spec().action()));
  }

  private RemediationObservation observe(LedgerEntry entry) {
    Phase phase = entry.status().phase();
    boolean unapproved = phase != Phase.Approved && phase != Phase.Executing;
    return new RemediationObservation(
        pullRequest(entry),
        phase.open() ? plan().verdicts().get(entry.name()) : new Verdict.Unseen("not asked"),
        phase == Phase.Executing ? progress(entry) : new ExecutionProgress.NotRead(),
        unapproved ? new Receipt.NotRead() : receipt(entry),
        phase == Phase.Approved ? new SyncState.NoEngine() : new SyncState.NotRead(),
        policy.isEmpty(),
        pace());
  }

  private ExecutionProgress progress(LedgerEntry entry) {
    return isOfThisCluster(entry)
        ? cluster.progress(entry)
        : new ExecutionProgress.Unreadable("the kubeconfig leads to another cluster");
  }

  private Receipt receipt(LedgerEntry entry) {
    if (!gitAnswers) {
      return new Receipt.Unreadable("connection refused");
    }
    Optional<Instant> receipt = pulls.get(entry.name()).receipt;
    if (receipt.isEmpty()) {
      return new Receipt.None();
    }
    return entry.status().execution() != null
            && receipt.get().equals(entry.status().execution().startedAt())
        ? new Receipt.Ours()
        : new Receipt.Taken("another execution");
  }

  private PullRequestState pullRequest(LedgerEntry entry) {
    if (entry.status().proposal() == null) {
      return new PullRequestState.NotRead();
    }
    if (!gitAnswers) {
      return new PullRequestState.Unreadable("connection refused");
    }
    PullRequest pull = pulls.get(entry.name());
    if (pull == null) {
      return new PullRequestState.Absent();
    }
    if (pull.merged.isPresent()) {
      Standing standing = pull.held ? Standing.HELD : Standing.STANDS;
      return new PullRequestState.Merged(
          "alice",
          pull.merged.get(),
          "merge",
          new RecordReview.Confirmed(entry.spec().expiresAt()),
          pull.reverted ? Standing.REVERTED : standing,
          List.of());
    }
    if (pull.withdrawn.isPresent()) {
      return new PullRequestState.Withdrawn(pull.withdrawn.get());
    }
    return pull.closed
        ? new PullRequestState.Closed("alice")
        : new PullRequestState.Open(1, "http://gitea/1", "commit", pull.held);
  }

  private RemediationObservation.Pace pace() {
    ClusterPolicySpec rules = policy.map(Policy::spec).orElseGet(ClusterPolicySpec::defaults);
    return new RemediationObservation.Pace(
        POLL,
        rules.rejectionSnooze().duration(),
        rules.machineStartupTimeout().duration().plus(rules.stabilization().duration()),
        new MaintenanceWindows(rules.maintenanceWindows()));
  }
}
