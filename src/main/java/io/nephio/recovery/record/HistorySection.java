package io.nephio.recovery.record;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Execution;
import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.facts.DurationText;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Tells how often this was proposed before, and how the last time ended: what a reviewer most wants
 * to know.
 */
final class HistorySection {
  private static final Duration WINDOW = Duration.ofDays(30);
  private static final List<String> ORDINALS =
      List.of("first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth");

  private HistorySection() {}

  static String ordinal(int number) {
    if (number <= ORDINALS.size()) {
      return ORDINALS.get(number - 1);
    }
    int last = number / 10 % 10 == 1 ? 0 : number % 10;
    return number + (last == 1 ? "st" : last == 2 ? "nd" : last == 3 ? "rd" : "th");
  }

  /**
   * Empty if it is the first time.
   *
   * @param repository repository of the pull request that shows the text
   */
  static Optional<String> text(RemediationSpec spec, Ledger ledger, String repository) {
    List<LedgerEntry> before =
        ledger.withLineage(spec.lineage()).stream()
            .filter(e -> e.spec().proposedAt().isBefore(spec.proposedAt()))
            .filter(e -> e.spec().proposedAt().isAfter(spec.proposedAt().minus(WINDOW)))
            .sorted(Comparator.comparing(e -> e.spec().proposedAt()))
            .toList();
    if (before.isEmpty()) {
      return Optional.empty();
    }
    LedgerEntry last = before.get(before.size() - 1);
    return Optional.of(
        "This is the "
            + ordinal(before.size() + 1)
            + " time in 30 days "
            + where(spec)
            + "; last: "
            + pullRequestLink(last, repository).map(number -> number + ", ").orElse("")
            + outcome(last)
            + ".");
  }

  private static String where(RemediationSpec spec) {
    if (spec.owner() == null) {
      return "here";
    }
    return spec.machine() == null ? "in this workload" : "in this pool";
  }

  /**
   * Returns the reference that Gitea turns into a link to the pull request. The pull requests of a
   * lineage may be in the policy's repository and in that of a package.
   */
  static Optional<String> pullRequestLink(LedgerEntry entry, String repository) {
    Proposal proposal = entry.status().proposal();
    return proposal == null || proposal.pullRequest() == null
        ? Optional.empty()
        : Optional.of(
            (proposal.repository().equals(repository) ? "" : proposal.repository())
                + "#"
                + proposal.pullRequest());
  }

  private static String outcome(LedgerEntry entry) {
    RemediationStatus status = entry.status();
    return switch (status.phase()) {
      case Succeeded -> "healed in " + took(status);
      case Failed -> "did not help";
      case Rejected -> "rejected";
      case Healed -> "healed by itself";
      case Expired -> "expired";
      case Superseded -> "superseded (" + status.reason() + ")";
      case Refused -> "refused";
      case Unknown -> "outcome unknown";
      default -> "still in progress";
    };
  }

  private static String took(RemediationStatus status) {
    Execution execution = status.execution();
    if (execution == null) {
      return "an unknown time";
    }
    Instant began = execution.startedAt();
    return status.history().stream()
        .filter(t -> t.phase() == Phase.Succeeded)
        .findFirst()
        .map(t -> DurationText.text(Duration.between(began, t.at())))
        .orElse("an unknown time");
  }
}
