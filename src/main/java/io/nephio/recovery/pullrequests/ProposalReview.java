package io.nephio.recovery.pullrequests;

import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.git.RemoteRepository;
import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.gitea.PullRequest;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.PackageEditor;
import io.nephio.recovery.pullrequests.ProposedChange.Content;
import io.nephio.recovery.record.RecordReview;

/** Compares a commit with the proposal, before the merge and after it. */
record ProposalReview(GitSession session, LedgerEntry entry, PullRequest pr) {

  /**
   * Reviews the base branch, the record and the edited file.
   *
   * @param content what the pull request holds
   * @param commit head of the open pull request, or its merge commit
   */
  ApiResult<RecordReview> of(ApiResult<Content> content, String commit) {
    Proposal proposal = entry.proposal();
    if (!pr.baseBranch().equals(proposal.base())) {
      return new ApiResult.Ok<>(
          new RecordReview.Edited("the base branch", proposal.base(), pr.baseBranch()));
    }
    RemoteRepository repository = session.repository(proposal.repository());
    return content.then(
        found ->
            found == Content.OTHER
                ? new ApiResult.Ok<>(
                    new RecordReview.Edited("the commit", proposal.commit(), pr.headSha()))
                : GitSession.read(
                    repository.fetchCommit(commit), fetched -> of(repository, commit, found)));
  }

  private RecordReview of(RemoteRepository repository, String commit, Content content) {
    RecordReview review = RecordReview.of(entry, file -> repository.read(commit, file));
    return review instanceof RecordReview.Confirmed
            && content != Content.UNTOUCHED
            && !changesNothingElse(repository)
        ? new RecordReview.Edited("the file beside the edit", "as in " + pr.baseBranch(), "another")
        : review;
  }

  /**
   * Returns whether the pull request changes nothing else in the edited file. Compares with the
   * merge base, because later changes on the base branch do not count. That base is the head itself
   * if people marked the merge after Gitea had found it in the base branch.
   */
  private boolean changesNothingElse(RemoteRepository repository) {
    boolean isKnown = !pr.mergeBase().isEmpty() && !pr.mergeBase().equals(pr.headSha());
    String before = isKnown ? pr.mergeBase() : entry.proposal().commit();
    return PackageEditor.keepsOtherDocuments(
        entry.spec(),
        file -> repository.read(before, file),
        file -> repository.read(pr.headSha(), file));
  }
}
