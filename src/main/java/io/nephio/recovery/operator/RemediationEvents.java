package io.nephio.recovery.operator;

import io.fabric8.kubernetes.api.model.Condition;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.Remediation;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.lifecycle.PhaseDuration;
import io.nephio.recovery.repair.ActionEvent;
import io.nephio.recovery.repair.Repairs;
import java.util.Objects;
import java.util.Optional;

/**
 * Reports what happens to a remediation as events and metrics, and triggers the policies when its
 * phase changes.
 */
record RemediationEvents(EventRecorder events, Metrics metrics, ReconcileTrigger<?> policies) {
  /** Reports a new status after it was written to the ledger. */
  void statusWritten(Remediation before, RemediationStatus after) {
    Phase phase = after.phase();
    if (before.status().phase() != phase) {
      metrics.phaseChanged(before.spec(), phase);
      PhaseDuration.ended(before.spec(), before.status(), after)
          .forEach(stretch -> metrics.partEnded(before.spec(), stretch));
      boolean git = before.status().phase() == Phase.WaitingForSync;
      if (phase == Phase.Verifying
          && (git || Repairs.of(before.spec()).isSeenLater(before.spec()))) {
        actionHappened(before);
      }
      events.record(
          before, type(phase), phase.name(), "Move", after.reason() + ": " + after.message());
      // A new pull request changes no plan, and forty may follow each other.
      if (before.status().phase() == Phase.Detected && phase == Phase.Proposed) {
        policies.triggerLater();
      } else {
        policies.trigger();
      }
      return;
    }
    Optional<Condition> blocked = Conditions.find(after.conditions(), "Blocked");
    if (blocked.isEmpty()) {
      return;
    }
    String reason = blocked.get().getReason();
    boolean known =
        Conditions.find(before.status().conditions(), "Blocked")
            .filter(old -> Objects.equals(old.getReason(), reason))
            .isPresent();
    if (!known) {
      events.record(before, EventRecorder.Type.Warning, reason, "Wait", blocked.get().getMessage());
    }
  }

  /** Reports an action after the API server has accepted it. */
  void actionAccepted(Remediation remediation) {
    if (!Repairs.of(remediation.spec()).isSeenLater(remediation.spec())) {
      actionHappened(remediation);
    }
  }

  private void actionHappened(Remediation remediation) {
    ActionEvent event = Repairs.of(remediation.spec()).event(remediation.spec());
    metrics.actionHappened(remediation.spec());
    events.record(
        remediation,
        EventRecorder.Type.Normal,
        event.reason(),
        remediation.spec().action().name(),
        event.text() + ", as merged");
  }

  /** Reports that another controller was asked to carry out the action. */
  void actionRequested(Remediation remediation) {
    RemediationSpec spec = remediation.spec();
    events.record(
        remediation,
        EventRecorder.Type.Normal,
        "RemediationRequested",
        spec.action().name(),
        Repairs.of(spec).request(spec));
  }

  /** Reports that the pull request has no comment. The ledger continues without it. */
  void commentFailed(Remediation remediation, String why) {
    events.record(
        remediation,
        EventRecorder.Type.Warning,
        "NotCommented",
        "Comment",
        "no comment on its pull request: " + why);
  }

  /** Reports a pull request that cannot be closed, though its remediation is over. */
  void pullRequestLeft(Remediation remediation, String why) {
    events.record(
        remediation,
        EventRecorder.Type.Warning,
        "PullRequestLeftOpen",
        "Close",
        "its pull request cannot be closed: " + why);
  }

  /** Reports a branch that a person has to delete. */
  void branchLeft(Remediation remediation, String why) {
    events.record(remediation, EventRecorder.Type.Warning, "BranchLeft", "Delete", why);
  }

  /**
   * Reports labels and reviewers that could not be set. Others may still review the pull request.
   */
  void setupFailed(Remediation remediation, String why) {
    events.record(
        remediation,
        EventRecorder.Type.Warning,
        "PullRequestIncomplete",
        "Publish",
        "what could not be set on the pull request: " + why);
  }

  private static EventRecorder.Type type(Phase phase) {
    return switch (phase) {
      case Failed, Unknown, Refused, Expired -> EventRecorder.Type.Warning;
      default -> EventRecorder.Type.Normal;
    };
  }
}
