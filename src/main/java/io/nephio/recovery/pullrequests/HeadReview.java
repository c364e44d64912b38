package io.nephio.recovery.pullrequests;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.git.RemoteRepository;
import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.gitea.PullRequest;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.PackageEditor;
import io.nephio.recovery.pullrequests.ProposedChange.Content;
import io.nephio.recovery.record.RecordReview;
import io.nephio.recovery.repair.Verdict;
import java.time.Instant;
import java.util.Optional;

/**
 * Review of an open pull request as it will be reviewed after a merge.
 *
 * @param head commit that was reviewed, with the base branch and the merge base at that time
 * @param isUntouched whether people have added nothing to our change
 * @param status what the preflight status must say whatever the plan says; empty if nothing
 * @param expiresAt end of the proposal, which a reviewer may have brought forward
 */
record HeadReview(
    String head,
    String base,
    String mergeBase,
    boolean isUntouched,
    Optional<PreflightStatus> status,
    Instant expiresAt) {
  static final HeadReview NOTHING =
      new HeadReview("", "", "", false, Optional.empty(), Instant.EPOCH);

  static HeadReview of(GitSession session, LedgerEntry entry, PullRequest pr) {
    Proposal proposal = entry.proposal();
    ApiResult<Content> content = new ProposedChange(session, proposal).content(pr);
    HeadReview review =
        new HeadReview(
            pr.headSha(),
            pr.baseBranch(),
            pr.mergeBase(),
            content.equals(new ApiResult.Ok<>(Content.UNTOUCHED)),
            Optional.empty(),
            entry.spec().expiresAt());
    if (pr.headSha().equals(proposal.commit()) && pr.baseBranch().equals(proposal.base())) {
      return review;
    }
    RemoteRepository repository = session.repository(proposal.repository());
    return new ProposalReview(session, entry, pr)
        .of(content, pr.headSha())
        .then(record -> review.with(record, entry.spec(), repository))
        .orElse(unread -> review.with(PreflightStatus.NOT_REVIEWED));
  }

  private ApiResult<HeadReview> with(
      RecordReview record, RemediationSpec spec, RemoteRepository repository) {
    if (record instanceof RecordReview.Confirmed confirmed) {
      return new ApiResult.Ok<>(
          new HeadReview(
              head, base, mergeBase, isUntouched, Optional.empty(), confirmed.expiresAt()));
    }
    if (record instanceof RecordReview.Edited edited) {
      return new ApiResult.Ok<>(with(PreflightStatus.refused(edited.field())));
    }
    return GitSession.read(
        repository.fetchCommit(head), fetched -> with(withoutAction(spec, repository)));
  }

  /** The action None takes back only the record. What is changed in a package is still deployed. */
  private PreflightStatus withoutAction(RemediationSpec spec, RemoteRepository repository) {
    RemediationSpec.Edit edit = spec.edit();
    return edit != null
            && spec.action().changesManifest()
            && PackageEditor.digest(spec, file -> repository.read(head, file))
                .equals(Optional.of(edit.sha256()))
        ? new PreflightStatus(
            "failure", "the action is None, and a merge would still change " + edit.path())
        : PreflightStatus.NOTHING_TO_DO;
  }

  private HeadReview with(PreflightStatus found) {
    return new HeadReview(head, base, mergeBase, isUntouched, Optional.of(found), expiresAt);
  }

  /** Returns whether the review of this state is known. One that failed is repeated. */
  boolean covers(PullRequest pr) {
    return head.equals(pr.headSha())
        && base.equals(pr.baseBranch())
        && mergeBase.equals(pr.mergeBase())
        && !status.equals(Optional.of(PreflightStatus.NOT_REVIEWED));
  }

  /** Returns the status for this head, from the review or else from the plan. */
  PreflightStatus preflight(String current, LedgerEntry entry, Verdict verdict, Instant now) {
    if (!head.equals(current)) {
      return PreflightStatus.of(verdict, entry.spec().expiresAt());
    }
    return status.orElseGet(
        () ->
            now.isBefore(expiresAt)
                ? PreflightStatus.of(verdict, expiresAt)
                : PreflightStatus.EXPIRED);
  }
}
