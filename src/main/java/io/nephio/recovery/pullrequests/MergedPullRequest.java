package io.nephio.recovery.pullrequests;

import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.git.RemoteRepository;
import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.gitea.PullRequest;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.PullRequestState;
import io.nephio.recovery.lifecycle.PullRequestState.Standing;
import io.nephio.recovery.pullrequests.ProposedChange.Content;
import io.nephio.recovery.record.RecordReview;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Determines the state of a merged pull request of ours. Checks the merge commit against the
 * proposal, and the tip of the base branch for a revert.
 */
record MergedPullRequest(GitSession session, LedgerEntry entry, PullRequest pr) {

  ApiResult<PullRequestState> state() {
    Instant at = pr.mergedAt();
    String commit = pr.mergeCommit();
    if (at == null || commit == null) {
      return new ApiResult.Unreachable<>("the Git server does not tell when it was merged");
    }
    ApiResult<Content> content = new ProposedChange(session, entry.proposal()).content(pr);
    return new ProposalReview(session, entry, pr)
        .of(content, commit)
        .then(
            review ->
                standing(review)
                    .map(
                        standing ->
                            new PullRequestState.Merged(
                                by(), at, commit, review, standing, approvers())));
  }

  private ApiResult<Standing> standing(RecordReview review) {
    Standing labelled =
        pr.labels().contains(WellKnownNames.HOLD_LABEL) ? Standing.HELD : Standing.STANDS;
    if (!(review instanceof RecordReview.Confirmed)) {
      return new ApiResult.Ok<>(labelled);
    }
    RemoteRepository repository = session.repository(entry.proposal().repository());
    return GitSession.read(
        repository.fetch(entry.proposal().base()),
        tip ->
            RecordReview.isRevoked(entry, file -> repository.read(tip.commit(), file))
                ? Standing.REVERTED
                : labelled);
  }

  /** After a push, Gitea 1.19 may name the author of the commit, which is the operator. */
  private String by() {
    String by = Objects.requireNonNullElse(pr.mergedBy(), "someone");
    boolean isPushed = entry.proposal().commit().equals(pr.mergeCommit()) && session.user().is(by);
    return isPushed ? "someone who pushed to " + pr.baseBranch() : by;
  }

  /** Reads who approved, once. Nothing depends on it, so an error means nobody. */
  private List<String> approvers() {
    return entry.status().approval() == null
        ? session
            .pulls()
            .approvers(entry.proposal().repository(), pr.number())
            .orElse(unread -> List.of())
        : List.of();
  }
}
