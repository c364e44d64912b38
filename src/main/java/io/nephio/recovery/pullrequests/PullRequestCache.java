package io.nephio.recovery.pullrequests;

import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.gitea.Commit;
import io.nephio.recovery.gitea.Gitea;
import io.nephio.recovery.gitea.Login;
import io.nephio.recovery.gitea.PullRequest;
import io.nephio.recovery.gitea.PullRequestSummary;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Caches the open pull requests of a repository, because Gitea runs git for each one that is read.
 * A hundred that wait for a decision would keep it busy. Two requests show whether anything has
 * changed: one for the branches, one for the pull requests.
 */
final class PullRequestCache {
  private static final Duration READ_MAX_AGE = Duration.ofMinutes(10);

  /** Gitea looks for conflicts after each change, and no list tells what it has found. */
  private static final Duration CONFLICT_MAX_AGE = Duration.ofSeconds(30);

  /** A change may be stored this long after the time that it is given. */
  private static final Duration STORING_TIME = Duration.ofSeconds(3);

  /** Lists all pull requests now and then in any case: nothing tells of one that is deleted. */
  private static final int MAX_SHORT_LOOKS = 7;

  private final String repository;
  private final Gitea gitea;
  private final Duration maxAge;
  private final Map<Long, PullRequestSummary> summaries = new HashMap<>();
  private final Map<Long, LastRead> lastReads = new HashMap<>();
  private final Set<String> bases = new HashSet<>();
  private Map<String, String> branches = new HashMap<>();
  private int rewrites;
  private int toldRewrites;
  private long lastListed;
  private long listBegan;
  private int shortLooks;

  /**
   * Creates an empty cache.
   *
   * @param maxAge how long an answer from Gitea counts as current
   */
  PullRequestCache(String repository, Gitea gitea, Duration maxAge) {
    this.repository = repository;
    this.gitea = gitea;
    this.maxAge = maxAge;
    forget();
  }

  /**
   * Last read of a pull request.
   *
   * @param summary its entry in the list at that time; null before it was in a list
   * @param isSettled whether the lists had shown no change since the read before
   */
  private record LastRead(
      @Nullable String summary, @Nullable PullRequest pullRequest, long time, boolean isSettled) {
    boolean isYoungerThan(Duration age) {
      return System.nanoTime() - time < age.toNanos();
    }

    boolean isCurrent() {
      return pullRequest != null
          && isYoungerThan(isSettled && pullRequest.mergeable() ? READ_MAX_AGE : CONFLICT_MAX_AGE);
    }

    boolean isUnchanged(PullRequestSummary now, Map<String, String> branches) {
      return pullRequest != null
          && pullRequest.headSha().equals(branches.get(pullRequest.headBranch()))
          && pullRequest.baseSha().equals(branches.get(pullRequest.baseBranch()))
          && (summary == null
              ? !now.labels().contains(WellKnownNames.HOLD_LABEL)
              : summary.equals(now.text()));
    }
  }

  /** Makes the next question reach Gitea. */
  synchronized void forget() {
    lastReads.values().removeIf(last -> last.summary() == null);
    lastListed = System.nanoTime() - READ_MAX_AGE.toNanos();
    shortLooks = MAX_SHORT_LOOKS;
  }

  /**
   * Returns how often a base branch was seen to be rewritten, so that it no longer held the commit
   * that had been its newest.
   */
  synchronized int rewrites() {
    return rewrites;
  }

  /** Returns whether a base branch was seen to be rewritten since the last call. */
  synchronized boolean hasRewrittenBase() {
    int before = toldRewrites;
    toldRewrites = refreshList() ? rewrites : before;
    return toldRewrites != before;
  }

  /** Returns the pull request as the lists show it now. Reads it only if they show a change. */
  ApiResult<PullRequest> current(long number) {
    return unchanged(number)
        .<ApiResult<PullRequest>>map(ApiResult.Ok::new)
        .orElseGet(() -> gitea.pullRequests().get(repository, number).map(this::store));
  }

  /**
   * Returns the last answer of Gitea if it is less than ten minutes old and the lists show no
   * change since.
   */
  synchronized Optional<PullRequest> unchanged(long number) {
    LastRead last = lastReads.get(number);
    if (last != null && last.summary() == null && last.isYoungerThan(maxAge)) {
      return Optional.ofNullable(last.pullRequest());
    }
    PullRequestSummary now = refreshList() ? summaries.get(number) : null;
    if (now == null) {
      lastReads.remove(number);
      return Optional.empty();
    }
    boolean isUnchanged = last != null && last.isUnchanged(now, branches);
    if (last != null && isUnchanged && last.isCurrent()) {
      lastReads.put(
          number, new LastRead(now.text(), last.pullRequest(), last.time(), last.isSettled()));
      return Optional.ofNullable(last.pullRequest());
    }
    lastReads.put(number, new LastRead(now.text(), null, System.nanoTime(), isUnchanged));
    return Optional.empty();
  }

  /** Stores and returns a pull request that was read because {@link #unchanged} returned empty. */
  synchronized PullRequest store(PullRequest found) {
    bases.add(found.baseBranch());
    lastReads.computeIfPresent(
        found.number(),
        (number, last) -> new LastRead(last.summary(), found, last.time(), last.isSettled()));
    return found;
  }

  /** Stores a pull request that this process has just opened, as Gitea returned it. */
  synchronized void storeOpened(PullRequest found) {
    bases.add(found.baseBranch());
    // The list may be older than the commit that this one stands on, and miss that it is lost.
    branches.put(found.baseBranch(), found.mergeBase());
    lastReads.put(found.number(), new LastRead(null, found, System.nanoTime(), false));
  }

  /** Returns whether this user has no open pull requests other than these. */
  synchronized boolean hasNoOthers(Login user, Set<Long> numbers) {
    return refreshList()
        && summaries.values().stream()
            .filter(one -> user.is(one.user()))
            .allMatch(one -> numbers.contains(one.number()));
  }

  /** Reads the lists again if they are too old. Returns false if that failed. */
  private boolean refreshList() {
    long began = System.nanoTime();
    if (began - lastListed < maxAge.toNanos()) {
      return true;
    }
    if (!(gitea.repositories().branches(repository)
        instanceof ApiResult.Ok<Map<String, String>> tips)) {
      return false;
    }
    Duration age = STORING_TIME.plusNanos(System.nanoTime() - listBegan);
    if (shortLooks++ < MAX_SHORT_LOOKS
        && tips.value().equals(branches)
        && gitea.pullRequests().areUnchangedFor(repository, age)) {
      lastListed = System.nanoTime();
      return true;
    }
    if (!(gitea.pullRequests().listOpen(repository)
        instanceof ApiResult.Ok<List<PullRequestSummary>> all)) {
      return false;
    }
    shortLooks = 0;
    listBegan = began;
    if (bases.stream().anyMatch(base -> isRewritten(branches.get(base), tips.value().get(base)))) {
      rewrites++;
    }
    branches = new HashMap<>(tips.value());
    summaries.clear();
    all.value().forEach(one -> summaries.put(one.number(), one));
    lastReads.keySet().retainAll(summaries.keySet());
    lastListed = System.nanoTime();
    return true;
  }

  /** A branch that has got more than 50 commits at once may look rewritten too. */
  private boolean isRewritten(@Nullable String before, @Nullable String now) {
    return before != null
        && now != null
        && !before.equals(now)
        && !(gitea.pullRequests().history(repository, now) instanceof ApiResult.Ok<List<Commit>> ok
            && ok.value().stream().anyMatch(commit -> commit.id().equals(before)));
  }
}
