package io.nephio.recovery.lifecycle;

import static io.nephio.recovery.facts.FleetSample.NOW;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.MaintenanceWindow;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Approval;
import io.nephio.recovery.api.RemediationStatus.Execution;
import io.nephio.recovery.api.RemediationStatus.Outcome;
import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.facts.MaintenanceWindows;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.plan.LedgerEntries;
import io.nephio.recovery.record.RecordReview;
import io.nephio.recovery.repair.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Builds ledger entries and observations from keywords. Every time is an offset from the proposal:
 * merged at 1h, to be started until 1h30m, started at 1h1m, carried out at 1h2m, valid until 24h.
 */
final class LifecycleScenario {
  static final Duration POLL = Duration.ofSeconds(30);
  static final Duration SNOOZE = Duration.ofHours(12);
  static final Duration VERIFY = Duration.ofMinutes(20);
  static final RemediationObservation.Pace PACE =
      new RemediationObservation.Pace(POLL, SNOOZE, VERIFY, new MaintenanceWindows(List.of()));

  /** Opens every day from 5h to 6h after the proposal. */
  private static final RemediationObservation.Pace PACE_WITH_WINDOW =
      new RemediationObservation.Pace(
          POLL,
          SNOOZE,
          VERIFY,
          new MaintenanceWindows(
              List.of(new MaintenanceWindow(List.of(), "17:00", "18:00", "UTC"))));

  static final Map<String, PullRequestState> PULLS = new LinkedHashMap<>();
  static final Map<String, Verdict> VERDICTS = new LinkedHashMap<>();
  static final Map<String, ExecutionProgress> PROGRESSES = new LinkedHashMap<>();
  static final Map<String, Receipt> RECEIPTS = new LinkedHashMap<>();
  static final Map<String, SyncState> SYNCS = new LinkedHashMap<>();
  static final Map<String, RemediationStatus> LEDGERS = new LinkedHashMap<>();

  private static final LedgerEntry WORKER = LedgerEntries.worker(RemediationStatus.empty());
  private static final RemediationSpec REBOOT =
      LedgerEntries.spec(
          Action.RebootMachine,
          WORKER.spec().cluster(),
          WORKER.spec().target(),
          WORKER.spec().machine(),
          WORKER.spec().owner());

  static {
    PULLS.put("pull-not-looked", new PullRequestState.NotRead());
    PULLS.put("absent", new PullRequestState.Absent());
    PULLS.put("open", new PullRequestState.Open(7, "http://gitea/7", "c0ffee", false));
    PULLS.put("held", new PullRequestState.Open(7, "http://gitea/7", "c0ffee", true));
    PULLS.put("renumbered", new PullRequestState.Open(8, "http://gitea/8", "c0ffee", false));
    PULLS.put("merged", merged("1h", new RecordReview.Confirmed(at("24h"))));
    PULLS.put("merged-in-the-last-second", merged("24h", new RecordReview.Confirmed(at("24h"))));
    PULLS.put("merged-a-second-late", merged("24h1s", new RecordReview.Confirmed(at("24h"))));
    PULLS.put("merged-past-a-shorter-time", merged("1h", new RecordReview.Confirmed(at("50m"))));
    PULLS.put("merged-with-a-shorter-time", merged("1h", new RecordReview.Confirmed(at("1h40m"))));
    PULLS.put("merged-none", merged("1h", new RecordReview.NothingToDo()));
    PULLS.put(
        "merged-edited", merged("1h", new RecordReview.Edited("spec.target.name", "m1", "m2")));
    RecordReview confirmed = new RecordReview.Confirmed(at("24h"));
    PULLS.put("merged-and-held", merged("1h", confirmed, PullRequestState.Standing.HELD));
    PULLS.put("merged-and-reverted", merged("1h", confirmed, PullRequestState.Standing.REVERTED));
    PULLS.put(
        "merged-again",
        new PullRequestState.Merged(
            "alice", at("1h"), "another", confirmed, PullRequestState.Standing.STANDS, List.of()));
    PULLS.put("unrecorded", new PullRequestState.Unrecorded("85204ab", true));
    PULLS.put("unrecorded-and-closed", new PullRequestState.Unrecorded("85204ab", false));
    PULLS.put("closed", new PullRequestState.Closed("alice"));
    PULLS.put("closed-by-nobody-known", new PullRequestState.Closed(""));
    PULLS.put("closed-by-us", new PullRequestState.Withdrawn(Phase.Healed));
    PULLS.put("moved", new PullRequestState.Moved("nephio/renamed"));
    PULLS.put("git-down", new PullRequestState.Unreadable("connection refused"));

    VERDICTS.put("failing", new Verdict.StillProposed("1 of 6 Machines unhealthy"));
    VERDICTS.put(
        "slot", new Verdict.StillProposed("1 of 6 Machines unhealthy", Optional.of("one runs")));
    VERDICTS.put("not-yet", deferred(Verdict.Cause.NotYet, "a rollout goes on"));
    VERDICTS.put("suspended", deferred(Verdict.Cause.Suspended, "the policy is suspended"));
    VERDICTS.put("forbidden", new Verdict.Forbidden("quorum would be lost"));
    VERDICTS.put("healthy", new Verdict.Healthy());
    VERDICTS.put("gone", new Verdict.Gone("the object with this uid no longer exists"));
    VERDICTS.put("unseen", new Verdict.Unseen("the cluster does not answer"));
    VERDICTS.put("wrong-cluster", new Verdict.WrongCluster("another kube-system"));

    PROGRESSES.put("act-not-looked", new ExecutionProgress.NotRead());
    PROGRESSES.put("not-started", new ExecutionProgress.NotStarted());
    PROGRESSES.put("happened", new ExecutionProgress.Happened());
    PROGRESSES.put("partly", new ExecutionProgress.Partly("3 pods are still there"));
    PROGRESSES.put("asked", new ExecutionProgress.Asked("CannotBeRemediated: quorum"));
    PROGRESSES.put("withdrawn", new ExecutionProgress.Withdrawn(at("1h2m")));
    PROGRESSES.put("withdrawn-too-late", new ExecutionProgress.WithdrawnTooLate());
    PROGRESSES.put("stopped", new ExecutionProgress.Stopped("someone has uncordoned the Node"));
    PROGRESSES.put(
        "act-unreadable", new ExecutionProgress.Unreadable("the server does not answer"));

    RECEIPTS.put("receipt-not-looked", new Receipt.NotRead());
    RECEIPTS.put("no-receipt", new Receipt.None());
    RECEIPTS.put("our-receipt", new Receipt.Ours());
    RECEIPTS.put("taken", new Receipt.Taken("mallory"));
    RECEIPTS.put("receipt-unreadable", new Receipt.Unreadable("connection refused"));

    SYNCS.put("sync-not-looked", new SyncState.NotRead());
    SYNCS.put("no-engine", new SyncState.NoEngine());
    SYNCS.put("synced", new SyncState.Applied("RootSync"));
    SYNCS.put("unsynced", new SyncState.Pending("RootSync", "is at 1f2e", ""));
    SYNCS.put("sync-fails", new SyncState.Failing("RootSync", "KNV1021: no such kind"));
    SYNCS.put("taken-back", new SyncState.TakenBack("RootSync", "1f2e"));
    SYNCS.put("sync-unreadable", new SyncState.Unreadable("the cluster does not answer"));

    RemediationStatus fresh = RemediationStatus.empty();
    RemediationStatus prepared = fresh.withProposal(proposal(null, ""));
    RemediationStatus proposed =
        fresh.with(Phase.Proposed, "", "").withProposal(proposal(7L, "http://gitea/7"));
    RemediationStatus approved =
        proposed
            .with(Phase.Approved, "", "")
            .withApproval(new Approval("alice", at("1h"), "merge", at("1h30m"), List.of()));
    RemediationStatus executing =
        approved
            .with(Phase.Executing, "", "")
            .withExecution(new Execution(at("1h1m"), null, null, true, null));
    RemediationStatus verifying =
        executing
            .with(Phase.Verifying, "", "")
            .withExecution(new Execution(at("1h1m"), at("1h2m"), Outcome.Done, true, null));
    LEDGERS.put("Detected", fresh);
    LEDGERS.put("Detected-prepared", prepared);
    LEDGERS.put("Proposed", proposed);
    LEDGERS.put("Proposed-without-proposal", fresh.with(Phase.Proposed, "", ""));
    LEDGERS.put("Approved", approved);
    LEDGERS.put("Approved-without-approval", approved.withApproval(null));
    LEDGERS.put("Executing", executing);
    LEDGERS.put(
        "Executing-ending",
        executing
            .with(Phase.Executing, "RejectedSafe", PhaseContext.HELD)
            .withExecution(
                new Execution(at("1h1m"), at("1h2m"), Outcome.RejectedSafe, true, null)));
    LEDGERS.put("Executing-without-approval", executing.withApproval(null));
    LEDGERS.put("Executing-without-execution", executing.withExecution(null));
    RemediationStatus syncing =
        approved
            .with(Phase.WaitingForSync, "", "")
            .withExecution(new Execution(at("1h"), null, null, false, null));
    LEDGERS.put("WaitingForSync", syncing);
    LEDGERS.put("WaitingForSync-without-execution", syncing.withExecution(null));
    LEDGERS.put("Verifying", verifying);
    LEDGERS.put("Verifying-without-execution", verifying.withExecution(null));
    LEDGERS.put(
        "Rejected",
        proposed.with(Phase.Rejected, "Closed", "").withSnoozedUntil(at("1h").plus(SNOOZE)));
    LEDGERS.put(
        "Rejected-reverted",
        proposed.with(Phase.Rejected, "Reverted", "").withSnoozedUntil(at("1h").plus(SNOOZE)));
    LEDGERS.put(
        "Rejected-none",
        proposed.with(Phase.Rejected, "ActionNone", "").withSnoozedUntil(at("1h").plus(SNOOZE)));
    for (Phase end :
        List.of(
            Phase.Succeeded,
            Phase.Failed,
            Phase.Unknown,
            Phase.Healed,
            Phase.Superseded,
            Phase.Expired,
            Phase.Refused)) {
      LEDGERS.put(end.name(), verifying.with(end, "", ""));
    }
  }

  private LifecycleScenario() {}

  private static Verdict deferred(Verdict.Cause cause, String why) {
    return new Verdict.Deferred(cause, why, Optional.empty());
  }

  static Instant at(String offset) {
    return NOW.plus(Duration.parse("PT" + offset));
  }

  /**
   * Builds a ledger entry from its name and further values, like {@code healthy=1h
   * BreakerOpen=1h5m}. It is for the replacement of a Machine, or for its {@code reboot}.
   */
  static LedgerEntry ledger(String words) {
    if (words.endsWith(" reboot")) {
      LedgerEntry replaced = ledger(words.substring(0, words.lastIndexOf(' ')));
      return new LedgerEntry(WORKER.name(), REBOOT, replaced.status());
    }
    String[] word = words.split(" ", -1);
    RemediationStatus status = known(LEDGERS, word[0]);
    for (int i = 1; i < word.length; i++) {
      status = with(status, word[i]);
    }
    return entry(status);
  }

  static LedgerEntry entry(RemediationStatus status) {
    return new LedgerEntry(WORKER.name(), WORKER.spec(), status);
  }

  /**
   * Builds an observation. Without keywords the plan would propose the action again, the action has
   * not started, there is no receipt, and the pull request was not read.
   */
  static RemediationObservation observation(String words) {
    List<String> said = List.of(words.split(" ", -1));
    return new RemediationObservation(
        find(said, PULLS, "pull-not-looked"),
        find(said, VERDICTS, "failing"),
        find(said, PROGRESSES, "not-started"),
        find(said, RECEIPTS, "no-receipt"),
        find(said, SYNCS, "no-engine"),
        said.contains("policy-gone"),
        said.contains("window") ? PACE_WITH_WINDOW : PACE);
  }

  private static RemediationStatus with(RemediationStatus status, String word) {
    String[] pair = word.split("=", 2);
    Instant time = at(pair[1]);
    return switch (pair[0]) {
      case "healthy" -> status.withHealthySince(time);
      case "start-until" ->
          status.withApproval(new Approval("alice", at("1h"), "merge", time, List.of()));
      case "deadline" ->
          status.withExecution(Objects.requireNonNull(status.execution()).withDeadline(time));
      case "PolicyGone" -> blocked(status, pair[0], PhaseContext.NO_POLICY, time);
      case "MergeNotRecorded" -> blocked(status, pair[0], "as before", time);
      case "GitUnreachable" -> blocked(status, pair[0], "connection refused", time);
      case "NotSynced" -> blocked(status, pair[0], "RootSync is at 1f2e", time);
      case "NotYet" -> blocked(status, pair[0], "a rollout goes on", time);
      case "WaitsForOthers" -> blocked(status, pair[0], "one runs", time);
      case "Held" -> blocked(status, pair[0], "the pull request has the label recovery/hold", time);
      case "TargetUnseen" -> blocked(status, pair[0], "the cluster does not answer", time);
      default -> throw new IllegalArgumentException(word);
    };
  }

  private static RemediationStatus blocked(
      RemediationStatus status, String reason, String message, Instant retryAt) {
    return new StatusTransitions(status, NOW).blocked(reason, message, retryAt).orElseThrow();
  }

  private static <T> T find(List<String> words, Map<String, T> among, String otherwise) {
    return known(among, words.stream().filter(among::containsKey).findFirst().orElse(otherwise));
  }

  private static <T> T known(Map<String, T> among, String word) {
    T value = among.get(word);
    if (value == null) {
      throw new IllegalArgumentException(word);
    }
    return value;
  }

  private static PullRequestState merged(String offset, RecordReview review) {
    return merged(offset, review, PullRequestState.Standing.STANDS);
  }

  private static PullRequestState merged(
      String offset, RecordReview review, PullRequestState.Standing standing) {
    return new PullRequestState.Merged("alice", at(offset), "merge", review, standing, List.of());
  }

  private static Proposal proposal(Long number, String url) {
    return new Proposal("nephio/mgmt", "main", "recovery/c/machine-m1", "commit", number, url);
  }
}
