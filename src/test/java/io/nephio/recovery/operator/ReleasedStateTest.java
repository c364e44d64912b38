package io.nephio.recovery.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nephio.recovery.api.Remediation;
import io.nephio.recovery.facts.MaintenanceWindows;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import io.nephio.recovery.lifecycle.Lifecycle;
import io.nephio.recovery.lifecycle.PullRequestState;
import io.nephio.recovery.lifecycle.Receipt;
import io.nephio.recovery.lifecycle.RemediationObservation;
import io.nephio.recovery.lifecycle.Step;
import io.nephio.recovery.lifecycle.SyncState;
import io.nephio.recovery.plan.Planner;
import io.nephio.recovery.plan.TestPlans;
import io.nephio.recovery.record.BodyChecksum;
import io.nephio.recovery.record.RecordReview;
import io.nephio.recovery.repair.Verdict;
import io.nephio.recovery.yaml.JsonValues;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads what an earlier release has stored at seven stages of its repairs, and decides what that
 * release would have done next. Nothing writes these files again.
 */
class ReleasedStateTest {
  private static final KubernetesSerialization JSON = new KubernetesSerialization();
  private static final RemediationObservation.Pace PACE =
      new RemediationObservation.Pace(
          Duration.ofSeconds(1),
          Duration.ofHours(24),
          Duration.ofMinutes(20),
          new MaintenanceWindows(List.of()));

  @TempDir Path folder;

  static List<String> stages() {
    return ReleasedState.stages();
  }

  @ParameterizedTest
  @CsvSource({
    "1-proposed,        4tq8d, open,   not begun, Wait",
    "1-proposed,        4tq8d, merged, not begun, Write Approved",
    "1-proposed,        4tq8d, closed, not begun, Conclude Rejected",
    "2-approved,        4tq8d, merged, not begun, Write Executing",
    "3-executing,       4tq8d, merged, happened,  Write Verifying",
    "4-succeeded,       4tq8d, merged, happened,  Wait",
    "5-rejected,        8xw4t, closed, not begun, Wait",
    "5-rejected,        8xw4t, open,   not begun, Write Proposed",
    "6-restart-by-edit, web,   open,   not begun, Wait",
    "6-restart-by-edit, web,   merged, not begun, Write Approved",
    "7-stopped,         web,   open,   not begun, Wait",
  })
  void theNextStepIsTheSame(
      String stage, String target, String pull, String progress, String expected)
      throws IOException, FailureHistoryJson.Unreadable {
    ReleasedState stored = ReleasedState.of(stage);
    LedgerEntry entry =
        stored.ledger().entries().stream()
            .filter(e -> e.spec().target().name().endsWith(target))
            .findFirst()
            .orElseThrow();
    RemediationObservation observed =
        new RemediationObservation(
            pull(stored, entry, pull),
            entry.status().phase().open() ? verdict(stored, entry) : new Verdict.Unseen(""),
            progress.equals("happened")
                ? new ExecutionProgress.Happened()
                : new ExecutionProgress.NotStarted(),
            new Receipt.None(),
            new SyncState.NoEngine(),
            false,
            PACE);
    assertThat(text(Lifecycle.next(entry, observed, stored.time()))).isEqualTo(expected);
  }

  /** The pods of the workload were not stored, so its verdict is given. */
  private Verdict verdict(ReleasedState stored, LedgerEntry entry)
      throws IOException, FailureHistoryJson.Unreadable {
    return entry.spec().edit() != null
        ? new Verdict.StillProposed(entry.spec().why())
        : Planner.verdict(
            stored.policy(),
            stored.cluster(entry, folder),
            entry,
            stored.ledger(),
            stored.history(),
            TestPlans.NO_CONTEXT,
            new FindingsCache(),
            stored.time());
  }

  private static PullRequestState pull(ReleasedState stored, LedgerEntry entry, String state) {
    return switch (state) {
      case "open" ->
          new PullRequestState.Open(
              entry.pullRequest().orElseThrow(),
              entry.proposal().url(),
              entry.proposal().commit(),
              false);
      case "closed" -> new PullRequestState.Closed("alice");
      default -> merged(entry, RecordReview.of(entry, stored::committed), stored.time());
    };
  }

  private static PullRequestState merged(LedgerEntry entry, RecordReview review, Instant now) {
    var approval = entry.status().approval();
    return new PullRequestState.Merged(
        "alice",
        approval == null ? now : approval.mergedAt(),
        approval == null ? "merge" : approval.mergeCommit(),
        review,
        PullRequestState.Standing.STANDS,
        List.of());
  }

  private static String text(Step step) {
    String kind = step.getClass().getSimpleName();
    if (step instanceof Step.Write write) {
      return kind + " " + write.status().phase();
    }
    return step instanceof Step.Conclude end ? kind + " " + end.status().phase() : kind;
  }

  /** This release would write all that was there, and what it has added. */
  @ParameterizedTest
  @MethodSource("stages")
  void nothingOfARemediationIsLost(String stage) {
    JsonNode stored =
        JSON.unmarshal(ReleasedState.of(stage).text("remediations.json"), JsonNode.class);
    List<Remediation> read = ReleasedState.of(stage).remediations();
    for (int i = 0; i < read.size(); i++) {
      JsonNode written = JSON.unmarshal(JSON.asJson(read.get(i)), JsonNode.class);
      for (String part : List.of("spec", "status")) {
        assertThat(JsonValues.of(written.path(part)))
            .containsAllEntriesOf(JsonValues.of(stored.path(i).path(part)));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1-proposed", "3-executing", "5-rejected", "6-restart-by-edit"})
  void theTextOfThePullRequestIsKnownAsTheOperatorsOwn(String stage) {
    assertThat(BodyChecksum.isUntouched(ReleasedState.of(stage).text("body.md"))).isTrue();
  }
}
