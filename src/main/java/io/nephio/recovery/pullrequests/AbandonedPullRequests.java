package io.nephio.recovery.pullrequests;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.gitea.Login;
import io.nephio.recovery.gitea.PullRequestSummary;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.record.BodyChecksum;
import io.nephio.recovery.record.PullRequestOrigin;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes open pull requests of ours that the ledger no longer stands for. Its entry may have been
 * deleted with its namespace, or left behind in another management cluster, or have ended while the
 * pull request could not be closed. Where a GitOps engine applies the package, a merge would act.
 */
public final class AbandonedPullRequests {
  private static final Logger LOG = LoggerFactory.getLogger(AbandonedPullRequests.class);
  private static final Duration INTERVAL = Duration.ofMinutes(5);

  private static final String OVER =
      "Closed: this remediation has ended, so the operator would not act on a merge.";

  private final Map<String, Instant> checked = new ConcurrentHashMap<>();
  private final UnansweredMerges merges = new UnansweredMerges();
  private final Executor thread;

  /** Works on this thread, so that no failure waits to be judged until Gitea has answered. */
  public AbandonedPullRequests(Executor thread) {
    this.thread = thread;
  }

  /**
   * Identifies what is ours.
   *
   * @param management uid of the management cluster's kube-system namespace
   * @param clusters uids of the workload clusters' kube-system namespaces
   */
  public record Own(String management, Set<String> clusters) {
    boolean includes(PullRequestOrigin origin) {
      return (!management.isEmpty() && management.equals(origin.management()))
          || clusters.contains(origin.cluster());
    }
  }

  /** Checks each repository every five minutes. */
  public void close(
      GitSession session,
      Collection<String> repositories,
      Supplier<Ledger> ledger,
      Own own,
      Instant now) {
    List<String> due = repositories.stream().filter(repository -> claim(repository, now)).toList();
    if (!due.isEmpty()) {
      thread.execute(
          () -> inUse(session, due, now).forEach(one -> check(session, one, ledger, own, now)));
    }
  }

  /** Leaves out repositories without a pull request of ours: a fleet has one for each cluster. */
  private static List<String> inUse(GitSession session, List<String> all, Instant now) {
    return all.size() > 2
            && session.pulls().repositoriesWithOwn(now.minus(UnansweredMerges.RECENT))
                instanceof ApiResult.Ok<Set<String>> used
        ? all.stream().filter(one -> used.value().stream().anyMatch(one::equalsIgnoreCase)).toList()
        : all;
  }

  private void check(
      GitSession session, String repository, Supplier<Ledger> ledger, Own own, Instant now) {
    try {
      close(session, repository, ledger, own);
      merges.answer(session, repository, ledger, own, now);
    } catch (RuntimeException e) {
      LOG.warn("{} is not searched for abandoned pull requests: {}", repository, e.toString());
    }
  }

  /** Returns whether this call is the one that checks the repository. Policies run in parallel. */
  private boolean claim(String repository, Instant now) {
    Instant next = now.plus(INTERVAL);
    Instant due = checked.putIfAbsent(repository, next);
    return due == null || (!now.isBefore(due) && checked.replace(repository, due, next));
  }

  /** Reads the ledger last: an entry is there before its pull request. */
  private static void close(
      GitSession session, String repository, Supplier<Ledger> ledger, Own own) {
    Login user = session.user();
    List<PullRequestSummary> ours =
        session.pulls().listOpen(repository).orElse(unread -> List.of()).stream()
            .filter(one -> user.is(one.user()))
            .filter(one -> !one.labels().contains(WellKnownNames.HOLD_LABEL))
            .filter(one -> BodyChecksum.origin(one.body()).isPresent())
            .toList();
    if (ours.isEmpty()) {
      return;
    }
    Ledger known = ledger.get();
    for (PullRequestSummary one : ours) {
      BodyChecksum.origin(one.body())
          .flatMap(origin -> reason(origin, known, own))
          .ifPresent(
              why -> new OwnBranches(session, repository).closeIfUntouched(one.number(), why));
    }
  }

  /** Returns why a merge would mean nothing any more; empty if it may still count. */
  static Optional<String> reason(PullRequestOrigin origin, Ledger ledger, Own own) {
    Optional<Phase> phase = ledger.find(origin.remediation()).map(e -> e.status().phase());
    if (phase.isPresent()) {
      // A rejected proposal may be reopened.
      return phase.filter(p -> p.terminal() && p != Phase.Rejected).map(p -> OVER);
    }
    return own.includes(origin) ? Optional.of(OwnBranches.NOT_IN_LEDGER) : Optional.empty();
  }
}
