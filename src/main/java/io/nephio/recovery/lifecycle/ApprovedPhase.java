package io.nephio.recovery.lifecycle;

import static io.nephio.recovery.facts.Markdown.minute;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Approval;
import io.nephio.recovery.api.RemediationStatus.Execution;
import io.nephio.recovery.record.RecordReview;
import io.nephio.recovery.repair.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides the next step in phase Approved. Repeats all checks, and starts the action only if all of
 * them still pass.
 *
 * <p>Checks the receipt first. In this phase the ledger knows of no started action, so any receipt,
 * even one of this operator, means that the ledger lost data.
 */
record ApprovedPhase(PhaseContext context) {
  Step next() {
    Approval approval = context.status().approval();
    return approval == null
        ? context.concludeCorrupt(Phase.Refused, "approval")
        : withdrawn(context.observation())
            .or(() -> waitForEngine(context.observation(), approval))
            .or(() -> keepForWindow(approval))
            .or(() -> end(context.observation(), approval))
            .or(context::recordHealth)
            .orElseGet(() -> begin(context.observation(), approval));
  }

  /**
   * Waits for the GitOps engine if one applies the package, because the merge has already started
   * the action.
   */
  private Optional<Step> waitForEngine(RemediationObservation observation, Approval approval) {
    if (observation.sync() instanceof SyncState.Unreadable unreadable
        && !context.reached(approval.executeBefore())) {
      return Optional.of(
          context.block(
              "TargetUnseen", unreadable.why(), context.nextPoll(), approval.executeBefore()));
    }
    return SyncingPhase.isBegun(observation.sync())
        ? Optional.of(new SyncingPhase(context).begin(approval))
        : Optional.empty();
  }

  /** Ends the remediation if its approval was used before or no longer counts. */
  private Optional<Step> withdrawn(RemediationObservation observation) {
    if (observation.receipt() instanceof Receipt.Taken taken) {
      return receiptExists("by " + taken.by());
    }
    if (observation.receipt() instanceof Receipt.Ours) {
      return receiptExists("by this operator");
    }
    if (context.reverted()) {
      return reverted();
    }
    if (observation.pullRequest() instanceof PullRequestState.Merged merged
        && merged.review() instanceof RecordReview.Edited edited) {
      return endWithoutAction(
          Phase.Refused, "EditedOutsideEnvelope", edited.field() + " was changed");
    }
    return Optional.empty();
  }

  /** Extends the deadline if the policy got its maintenance windows only after the merge. */
  private Optional<Step> keepForWindow(Approval approval) {
    Approval kept = approval.withExecuteBefore(context.executeBefore(approval.mergedAt()));
    return kept.executeBefore().isAfter(approval.executeBefore())
        ? Optional.of(new Step.Write(context.status().withApproval(kept)))
        : Optional.empty();
  }

  private Optional<Step> end(RemediationObservation observation, Approval approval) {
    if (context.policyGone()) {
      return endWithoutAction(Phase.Superseded, PhaseContext.POLICY_GONE, PhaseContext.NO_POLICY);
    }
    if (observation.verdict() instanceof Verdict.WrongCluster wrong) {
      return endWithoutAction(Phase.Refused, "WrongCluster", wrong.why());
    }
    if (observation.verdict() instanceof Verdict.Gone gone) {
      return endWithoutAction(Phase.Superseded, "TargetGone", gone.why());
    }
    if (context.stable()) {

      return endWithoutAction(Phase.Superseded, "Healed", context.healthyAgain());
    }
    return context.reached(approval.executeBefore())
        ? expired(approval)
        : context.blockIfPolicyGone(approval.executeBefore());
  }

  private Step begin(RemediationObservation observation, Approval approval) {
    Instant deadline = approval.executeBefore();
    if (context.healthy() || observation.verdict() instanceof Verdict.Unseen) {
      return context.blockIfNotProposed(deadline).orElseThrow();
    }
    return context
        .blockIfUnconfirmed(approval)
        .or(() -> context.blockOutsideWindow(deadline))
        .orElseGet(() -> whenProposed(approval));
  }

  private Step whenProposed(Approval approval) {
    if (!context.isComplete()) {
      return context.waitUntil(approval.executeBefore());
    }
    return context
        .waitsFor()
        .map(others -> waitForTurn(approval, others))
        .or(() -> context.blockIfNotProposed(approval.executeBefore()))
        .orElseGet(this::start);
  }

  private Step start() {
    return new Step.Write(
        context
            .to(Phase.Executing, "Started", "acting on " + context.spec().target().name())
            .withExecution(
                new Execution(context.now(), null, null, false, context.completeBefore())));
  }

  /** Waits for other remediations. Extends the deadline meanwhile, up to the proposal's expiry. */
  private Step waitForTurn(Approval approval, String others) {
    RemediationStatus held =
        context
            .transitions()
            .blocked(Verdict.WAITS_FOR_OTHERS, others, context.nextPoll())
            .orElse(context.status());
    RemediationStatus next = held.withApproval(extended(approval));
    // Half of the remaining time, so that the deadline cannot pass between two checks.
    Duration half = Duration.between(context.now(), approval.executeBefore()).dividedBy(2);
    return next.equals(context.status())
        ? context.waitUntil(context.now().plus(half))
        : new Step.Write(next);
  }

  private Approval extended(Approval approval) {
    Duration within = context.spec().executeWithin().duration();
    Duration valid = Duration.between(approval.mergedAt(), validUntil());
    Instant longer =
        earlier(
            context.windows().after(context.now(), within),
            context.windows().after(approval.mergedAt(), valid));
    boolean soon = context.reached(approval.executeBefore().minus(within.dividedBy(2)));
    return soon && longer.isAfter(approval.executeBefore())
        ? approval.withExecuteBefore(longer)
        : approval;
  }

  /** Returns the expiry. A reviewer may have set an earlier one than the ledger has. */
  private Instant validUntil() {
    Instant expiresAt = context.spec().expiresAt();
    return context.observation().pullRequest() instanceof PullRequestState.Merged merged
            && merged.review() instanceof RecordReview.Confirmed confirmed
        ? earlier(confirmed.expiresAt(), expiresAt)
        : expiresAt;
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  private Optional<Step> receiptExists(String whose) {
    return Optional.of(
        context.conclude(
            Phase.Refused,
            "ReceiptExists",
            "the merge commit already has a receipt " + whose,
            "Nothing more is done."));
  }

  /** Treats a reverted merge like a closed pull request, except that it cannot be reopened. */
  private Optional<Step> reverted() {
    return Optional.of(
        context.conclude(
            Phase.Rejected,
            ProposedPhase.REVERTED,
            "the merge was reverted before the start",
            "Nothing was done."));
  }

  private Optional<Step> expired(Approval approval) {
    String last = context.status().blocked().map(c -> " (" + c.getReason() + ")").orElse("");
    return endWithoutAction(
        Phase.Expired,
        "NotStarted",
        "could not be started by " + minute(approval.executeBefore()) + last);
  }

  private Optional<Step> endWithoutAction(Phase phase, String reason, String message) {
    return Optional.of(context.conclude(phase, reason, message, context.noActionText()));
  }
}
