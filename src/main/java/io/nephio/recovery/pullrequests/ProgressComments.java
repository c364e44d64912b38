package io.nephio.recovery.pullrequests;

import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Approval;
import io.nephio.recovery.api.RemediationStatus.Transition;
import io.nephio.recovery.git.RecentEntries;
import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.record.ProgressText;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells on each merged pull request how its remediation goes, in one comment that is edited. An
 * edit notifies nobody, so {@link PullRequestCloser} tells the end in a comment of its own.
 */
public final class ProgressComments implements AutoCloseable {
  /** Limits the work of a process that has just started. */
  private static final Duration AFTER_END = Duration.ofHours(1);

  private final CommentQueue queue;

  /** Finds each by its merge commit. */
  private final Map<String, Written> written = RecentEntries.synchronizedMap();

  /**
   * Remembers the last text of a comment.
   *
   * @param id empty if the Git server refused it
   */
  private record Written(Optional<Long> id, String text) {
    static final Written NOTHING = new Written(Optional.empty(), "");
  }

  public ProgressComments(GitSessionProvider git) {
    queue = new CommentQueue("progress-comments", git, this::write);
  }

  /** Updates the comment soon if the remediation was merged. Returns at once. */
  public void update(LedgerEntry entry, Instant now) {
    RemediationStatus status = entry.status();
    if (status.approval() == null || status.proposal() == null || isLongOver(status, now)) {
      return;
    }
    queue.put(status.approval().mergeCommit(), entry);
  }

  private static boolean isLongOver(RemediationStatus status, Instant now) {
    Stream<Instant> takenBack =
        status.takenBack().map(c -> Instant.parse(c.getLastTransitionTime())).stream();
    return status.phase().terminal()
        && Stream.concat(status.history().stream().map(Transition::at), takenBack)
            .noneMatch(at -> at.plus(AFTER_END).isAfter(now));
  }

  /** Returns false if it has to be tried again. */
  private boolean write(GitSession session, LedgerEntry entry) {
    RemediationStatus status = entry.status();
    Approval approval = Objects.requireNonNull(status.approval(), "it was merged");
    String commit = approval.mergeCommit();
    String text = new ProgressText(entry, approval).text();
    Written last = written.getOrDefault(commit, Written.NOTHING);
    if (last.text().equals(text)) {
      return true;
    }
    // At the end it looks once more whether there is only one comment.
    Optional<Long> known = last.id().filter(id -> !status.phase().terminal());
    ApiResult<Long> result = new ProgressComment(session, entry).write(known, text);
    if (result instanceof ApiResult.Unreachable<Long>) {
      written.remove(commit);
      return false;
    }
    written.put(
        commit, new Written(result.map(Optional::of).orElse(refused -> Optional.empty()), text));
    return true;
  }

  @Override
  public void close() {
    queue.close();
  }
}
