package io.nephio.recovery.pullrequests;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.Markdown;
import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.gitea.Comment;
import io.nephio.recovery.gitea.Login;
import io.nephio.recovery.gitea.PullRequest;
import io.nephio.recovery.gitea.PullRequestSummary;
import io.nephio.recovery.gitea.PullRequests;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.record.BodyChecksum;
import io.nephio.recovery.record.PullRequestOrigin;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Answers merges from which nothing follows: a pull request was reopened after its end, or its
 * repository had another name when it was merged, or the ledger has forgotten it. Nobody who merges
 * waits for a repair that does not come.
 */
final class UnansweredMerges {
  private static final String MARKER = "<!-- recovery:Unexpected -->";
  private static final String NOTHING =
      "So the operator does nothing. What still fails is proposed again.";

  /** A merge before that was answered while it was recent, or nobody waits for it any more. */
  static final Duration RECENT = Duration.ofDays(1);

  /** Numbers of the recent merges of each repository that need no answer any more. */
  private final Map<String, Set<Long>> answered = new ConcurrentHashMap<>();

  void answer(
      GitSession session,
      String repository,
      Supplier<Ledger> ledger,
      AbandonedPullRequests.Own own,
      Instant now) {
    if (!(session.pulls().listMerged(repository, now.minus(RECENT))
        instanceof ApiResult.Ok<List<PullRequestSummary>> merged)) {
      return;
    }
    Login user = session.user();
    Set<Long> known = answered.getOrDefault(repository, Set.of());
    Set<Long> done = new HashSet<>();
    List<PullRequestSummary> ours =
        merged.value().stream().filter(one -> user.is(one.user())).toList();
    Ledger entries =
        ours.stream().allMatch(one -> known.contains(one.number())) ? Ledger.empty() : ledger.get();
    for (PullRequestSummary one : ours) {
      if (known.contains(one.number())
          || BodyChecksum.origin(one.body())
              .flatMap(origin -> text(origin, entries, own))
              .filter(text -> answer(session, repository, one.number(), text))
              .isPresent()) {
        done.add(one.number());
      }
    }
    answered.put(repository, done);
  }

  /** Returns whether the merge has an answer now. */
  private static boolean answer(GitSession session, String repository, long number, String text) {
    PullRequests pulls = session.pulls();
    if (!(pulls.get(repository, number) instanceof ApiResult.Ok<PullRequest> merged)
        || !(pulls.comments(repository, number) instanceof ApiResult.Ok<List<Comment>> said)) {
      return false;
    }
    Instant since = merged.value().mergedAt();
    boolean isAnswered =
        since != null
            && said.value().stream()
                .filter(c -> session.user().is(c.user()) && !c.created().isBefore(since))
                .anyMatch(c -> PullRequestCloser.isConclusion(c) || c.body().contains(MARKER));
    return isAnswered
        || pulls.comment(repository, number, text + "\n\n" + MARKER) instanceof ApiResult.Ok<Long>;
  }

  /** Returns the answer, if nothing else will answer the merge. */
  static Optional<String> text(
      PullRequestOrigin origin, Ledger ledger, AbandonedPullRequests.Own own) {
    Optional<LedgerEntry> entry = ledger.find(origin.remediation());
    if (entry.isEmpty()) {
      return own.includes(origin)
          ? Optional.of("Merged, but the operator no longer has this in its ledger. " + NOTHING)
          : Optional.empty();
    }
    return entry
        .filter(e -> e.status().phase().terminal() && e.status().approval() == null)
        .map(UnansweredMerges::text);
  }

  private static String text(LedgerEntry entry) {
    RemediationSpec.Edit edit = entry.spec().edit();
    return "Merged after it had ended ("
        + entry.status().phase()
        + ": "
        + Markdown.sentence(entry.status().message())
        + "). "
        + NOTHING
        + (edit == null
            ? ""
            : " The edit of %s is merged, though: revert it if it should not take effect."
                .formatted(Markdown.code(edit.path())));
  }
}
