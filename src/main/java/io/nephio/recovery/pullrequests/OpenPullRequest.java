package io.nephio.recovery.pullrequests;

import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.git.RemoteRepository;
import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.gitea.CommitStatuses;
import io.nephio.recovery.gitea.PullRequest;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.PackageEditor;
import io.nephio.recovery.record.BodyChecksum;
import io.nephio.recovery.record.ProposalWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Updates one open pull request of ours. Every operation can be repeated. */
record OpenPullRequest(GitSession session, LedgerEntry entry, PullRequest pr) {
  private static final String REMINDER = "<!-- recovery:Reminder -->";

  /**
   * Current state of the package that is edited.
   *
   * @param editFits whether the edit still fits the file
   * @param references full names of the repository's branches and tags
   */
  record PackageState(boolean editFits, Set<String> references) {}

  private String repository() {
    return entry.proposal().repository();
  }

  /**
   * Posts the status unless the newest one on this head is the same, whoever posted that. Returns
   * whether it is there now.
   */
  boolean updatePreflight(PreflightStatus preflight) {
    if (!(session.gitea().statuses().list(repository(), pr.headSha())
        instanceof ApiResult.Ok<List<CommitStatuses.Status>> all)) {
      return false;
    }
    Optional<CommitStatuses.Status> last =
        all.value().stream()
            .filter(s -> s.context().equals(WellKnownNames.PREFLIGHT_STATUS))
            .reduce((first, second) -> second);
    boolean said =
        last.filter(s -> s.state().equals(preflight.state()))
            .filter(s -> s.description().equals(preflight.sentence()))
            .isPresent();
    return said || postPreflight(preflight);
  }

  /** Posts the status without reading earlier ones. Returns whether that succeeded. */
  boolean postPreflight(PreflightStatus preflight) {
    return session
            .gitea()
            .statuses()
            .post(
                repository(),
                pr.headSha(),
                WellKnownNames.PREFLIGHT_STATUS,
                preflight.state(),
                preflight.sentence())
        instanceof ApiResult.Ok<CommitStatuses.Status>;
  }

  /** Replaces the body unless a person has edited it, also since it was read. */
  void updateBody(String body) {
    if (!pr.body().equals(body)
        && BodyChecksum.isUntouched(pr.body())
        && session.pulls().get(repository(), pr.number()) instanceof ApiResult.Ok<PullRequest> now
        && now.value().body().equals(pr.body())) {
      var unused = session.pulls().updateBody(repository(), pr.number(), body);
    }
  }

  /**
   * Checks whether the edit still fits.
   *
   * @param stuck whether the pull request cannot be merged; then the rest of the file must be
   *     unchanged as well
   */
  ApiResult<PackageState> packageState(Policy policy, boolean stuck) {
    if (entry.spec().edit() == null) {
      return new ApiResult.Ok<>(new PackageState(true, Set.of()));
    }
    RemoteRepository repository = session.repository(repository());
    return GitSession.read(
        repository.fetch(entry.proposal().base()),
        base ->
            new PackageState(
                PackageEditor.repeat(
                        entry.spec(),
                        ProposalWriter.location(entry.spec(), policy),
                        Optional.of(session.packages(repository, base.commit())))
                    .filter(edited -> !stuck || containsFiles(repository, edited))
                    .isPresent(),
                base.references()));
  }

  private boolean containsFiles(RemoteRepository repository, Map<String, String> files) {
    return files.entrySet().stream()
        .allMatch(
            file ->
                repository.read(pr.headSha(), file.getKey()).equals(Optional.of(file.getValue())));
  }

  /** Requests the reviews. Returns which labels and reviewers could not be set, if any. */
  Optional<String> setupProblems(ClusterPolicySpec.Review review) {
    List<String> problems = new ArrayList<>();
    PullRequestLabels.missing(entry.spec().failureClass(), pr).ifPresent(problems::add);
    if (!review.users().isEmpty() || !review.teams().isEmpty()) {
      ApiResult<List<String>> asked = session.pulls().reviewers(repository(), pr.number());
      if (asked instanceof ApiResult.Ok<List<String>> ok) {
        requestReviews("reviewers", review.users(), ok.value(), problems);
        requestReviews("team_reviewers", review.teams(), ok.value(), problems);
      } else {
        problems.add(asked.errorText());
      }
    }
    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
  }

  /** Leaves out those who have reviewed or were asked already. */
  private void requestReviews(
      String field, List<String> names, List<String> asked, List<String> problems) {
    for (String name : names) {
      if (asked.stream().noneMatch(name::equalsIgnoreCase)) {
        ApiResult<?> answer = session.pulls().requestReview(repository(), pr.number(), field, name);
        if (!(answer instanceof ApiResult.Ok<?>)) {
          problems.add(name + ": " + answer.errorText());
        }
      }
    }
  }

  /** Posts one reminder once the pull request has waited for {@code remindAfter}. */
  void remind(ClusterPolicySpec.Review review, Instant now) {
    Instant since =
        entry.status().history().stream()
            .filter(t -> t.phase() == Phase.Proposed)
            .map(RemediationStatus.Transition::at)
            .reduce((first, second) -> second)
            .orElse(entry.spec().proposedAt());
    boolean due = review.reminder().filter(after -> !now.isBefore(since.plus(after))).isPresent();
    if (due && !review.users().isEmpty()) {
      String text = reminder(review.users(), since, entry.spec().expiresAt());
      var unused = session.pulls().commentOnce(repository(), pr.number(), text, REMINDER);
    }
  }

  static String reminder(List<String> users, Instant since, Instant expiresAt) {
    String whom =
        users.stream().map(u -> u.contains("@") ? u : "@" + u).collect(Collectors.joining(" "));
    return "%s This has been waiting for a decision since %s and is valid until %s.\n\n%s"
        .formatted(whom, since, expiresAt, REMINDER);
  }

  /**
   * Closes duplicates of this pull request, if some of ours are not in the ledger. Gitea has no
   * lock between the search and the creation, so two processes can open one each.
   */
  void closeDuplicates(Ledger ledger) {
    if (isAllInLedger(ledger)) {
      return;
    }
    for (PullRequest twin : new PullRequestFinder(session).listOurs(entry).orElse(e -> List.of())) {
      if (twin.open()
          && twin.number() != pr.number()
          && twin.headSha().equals(pr.headSha())
          && twin.baseBranch().equals(pr.baseBranch())
          && session.pulls().comment(repository(), twin.number(), duplicateText(pr.number()))
              instanceof ApiResult.Ok<Long>) {
        var unused = session.pulls().close(repository(), twin);
      }
    }
  }

  private boolean isAllInLedger(Ledger ledger) {
    Set<Long> known =
        ledger.proposedIn(repository()).stream()
            .flatMap(e -> e.pullRequest().stream())
            .collect(Collectors.toSet());
    return session
        .login()
        .map(own -> session.pullRequestCache(repository()).hasNoOthers(own, known))
        .orElse(unread -> false);
  }

  static String duplicateText(long number) {
    return "Closed: the same as #" + number;
  }
}
