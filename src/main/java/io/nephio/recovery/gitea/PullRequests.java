package io.nephio.recovery.gitea;

import static io.nephio.recovery.gitea.Gitea.path;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and changes the pull requests of any repository on the server. */
public record PullRequests(Gitea gitea) {
  private static final String AUTOCLOSED = " - autoclosed";
  private static final String NUMBER = "number";
  private static final int CONFLICT = 409;
  private static final int PRECONDITION_FAILED = 412;

  /** Limits how far the server's clock may be behind ours. */
  private static final Duration CLOCK_DIFFERENCE = Duration.ofDays(1);

  /**
   * Opens a pull request, or returns the one that is already open between the two branches. After
   * {@link ApiResult.Unreachable} it may exist all the same: list before trying again. Labels that
   * cannot be created are left out.
   *
   * @param offered labels for people to set
   */
  public ApiResult<PullRequest> open(
      String repository,
      String head,
      String base,
      String title,
      String body,
      List<Label> labels,
      List<Label> offered) {
    Map<String, Object> request = new HashMap<>();
    request.put("head", head);
    request.put("base", base);
    request.put("title", title);
    request.put("body", body);
    Labels known = gitea.labels(repository);
    request.put("labels", known.ids(labels, offered));
    ApiResult<PullRequest> opened =
        gitea
            .server()
            .write(() -> gitea.post(path(repository, "/pulls"), request, NUMBER))
            .map(PullRequest::of);
    if (opened instanceof ApiResult.Ok<PullRequest> ok) {
      known.forgetIfMissing(labels, ok.value());
    }
    if (opened instanceof ApiResult.Refused<PullRequest> refused && refused.status() == CONFLICT) {
      return gitea
          .listAll(path(repository, "/pulls?state=open"))
          .then(open -> between(head, base, open).orElse(refused));
    }
    return opened;
  }

  private static Optional<ApiResult<PullRequest>> between(
      String head, String base, List<JsonNode> open) {
    return open.stream()
        .map(PullRequest::of)
        .filter(one -> one.open() && one.headBranch().equals(head) && one.baseBranch().equals(base))
        .min(Comparator.comparingLong(PullRequest::number))
        .map(ApiResult.Ok::new);
  }

  /**
   * Lists the pull requests of a branch of the repository itself, open and closed, oldest first.
   * Gitea runs git for each pull request that it returns, so few are read.
   *
   * @param since when the branch was made: leaves out what was over by then
   * @param candidate whether a pull request may be one of the branch
   */
  public ApiResult<List<PullRequest>> listByBranch(
      String repository,
      String headBranch,
      Instant since,
      Predicate<PullRequestSummary> candidate) {
    return gitea
        .listAll(path(repository, "/issues?type=pulls&state=all" + updatedSince(since)))
        .then(
            issues ->
                getAll(
                    repository,
                    summaries(issues).filter(candidate).map(PullRequestSummary::number).sorted()))
        .map(all -> all.stream().filter(one -> one.headBranch().equals(headBranch)).toList());
  }

  private ApiResult<List<PullRequest>> getAll(String repository, Stream<Long> numbers) {
    List<PullRequest> found = new ArrayList<>();
    for (long number : numbers.toList()) {
      ApiResult<PullRequest> one = get(repository, number);
      if (!(one instanceof ApiResult.Ok<PullRequest> ok)) {
        return one.map(unused -> List.of());
      }
      found.add(ok.value());
    }
    return new ApiResult.Ok<>(found);
  }

  /** Lists all open pull requests. Checks each item, because the server may ignore the filter. */
  public ApiResult<List<PullRequestSummary>> listOpen(String repository) {
    return gitea
        .listAll(path(repository, "/issues?type=pulls&state=open"))
        .map(issues -> summaries(issues).filter(PullRequestSummary::open).toList());
  }

  /** Lists the merged pull requests that have changed since then. */
  public ApiResult<List<PullRequestSummary>> listMerged(String repository, Instant since) {
    return gitea
        .listAll(path(repository, "/issues?type=pulls&state=closed" + updatedSince(since)))
        .map(issues -> summaries(issues).filter(PullRequestSummary::merged).toList());
  }

  /** Names the repositories where this user has a pull request that is open or has changed. */
  public ApiResult<Set<String>> repositoriesWithOwn(Instant changedSince) {
    String search = "/repos/issues/search?type=pulls&created=true&state=";
    return gitea
        .listAll(search + "open")
        .then(
            open ->
                gitea
                    .listAll(search + "closed" + updatedSince(changedSince))
                    .map(
                        closed ->
                            Stream.concat(open.stream(), closed.stream())
                                .map(one -> new JsonFields(one).text("/repository/full_name"))
                                .collect(Collectors.toSet())));
  }

  /** Returns whether the server says that no pull request has changed for so long. */
  public boolean areUnchangedFor(String repository, Duration time) {
    Instant since = gitea.now().minus(time).truncatedTo(ChronoUnit.SECONDS);
    return gitea
        .page(path(repository, "/issues?type=pulls&state=all&limit=1&since=" + since))
        .map(List::isEmpty)
        .orElse(unread -> false);
  }

  private static String updatedSince(Instant time) {
    return "&since=" + time.minus(CLOCK_DIFFERENCE).truncatedTo(ChronoUnit.SECONDS);
  }

  private static Stream<PullRequestSummary> summaries(List<JsonNode> issues) {
    return issues.stream()
        .filter(issue -> issue.hasNonNull("pull_request"))
        .map(PullRequestSummary::of);
  }

  public ApiResult<PullRequest> get(String repository, long number) {
    return gitea.get(path(repository, "/pulls/" + number), NUMBER).map(PullRequest::of);
  }

  /**
   * Closes a pull request, then marks it in its title as closed automatically. One request for both
   * may change the title and not close it. Returns false if it is merged.
   */
  public ApiResult<Boolean> close(String repository, PullRequest pr) {
    ApiResult<PullRequest> closed = edit(repository, pr.number(), "state", "closed");
    if (closed instanceof ApiResult.Refused<PullRequest> refused
        && refused.status() == PRECONDITION_FAILED) {
      // It is merged, or has open dependencies.
      return get(repository, pr.number())
          .then(now -> now.merged() ? new ApiResult.Ok<>(false) : closed.map(unused -> true));
    }
    if (closed instanceof ApiResult.Ok<PullRequest> && !pr.title().endsWith(AUTOCLOSED)) {
      var unused = edit(repository, pr.number(), "title", pr.title() + AUTOCLOSED);
    }
    return closed.map(now -> !now.open());
  }

  public ApiResult<PullRequest> updateBody(String repository, long number, String body) {
    return edit(repository, number, "body", body);
  }

  private ApiResult<PullRequest> edit(String repository, long number, String field, String value) {
    return gitea
        .patch(path(repository, "/pulls/" + number), Map.of(field, value), NUMBER)
        .map(PullRequest::of);
  }

  /**
   * Lists the users, by name and address, and teams that reviewed the pull request or were asked
   * to.
   */
  public ApiResult<List<String>> reviewers(String repository, long number) {
    return gitea
        .listAll(path(repository, "/pulls/" + number + "/reviews"))
        .map(PullRequests::reviewerNames);
  }

  /**
   * Lists the users whose last review approves the pull request. Without a protected branch, Gitea
   * 1.19 calls no review official, so that does not count here.
   */
  public ApiResult<List<String>> approvers(String repository, long number) {
    return gitea
        .listAll(path(repository, "/pulls/" + number + "/reviews"))
        .map(PullRequests::approverNames);
  }

  private static List<String> approverNames(List<JsonNode> reviews) {
    Map<String, Boolean> approves = new LinkedHashMap<>();
    for (JsonNode review : reviews) {
      JsonFields json = new JsonFields(review);
      if (List.of("APPROVED", "REQUEST_CHANGES").contains(json.text("/state"))) {
        approves.put(
            json.text("/user/login"),
            json.text("/state").equals("APPROVED") && !review.path("dismissed").asBoolean());
      }
    }
    return approves.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
  }

  private static List<String> reviewerNames(List<JsonNode> reviews) {
    return reviews.stream()
        .map(JsonFields::new)
        .flatMap(json -> Stream.of("/user/login", "/user/email", "/team/name").map(json::text))
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /**
   * Requests a review from one user or team. Gitea refuses a request for several if one is unknown.
   *
   * @param field {@code reviewers} for a user, {@code team_reviewers} for a team
   */
  public ApiResult<Boolean> requestReview(
      String repository, long number, String field, String name) {
    return gitea
        .postForList(
            path(repository, "/pulls/" + number + "/requested_reviewers"),
            Map.of(field, List.of(name)))
        .map(node -> true);
  }

  /**
   * Lists the commits that a merge would bring, up to 50, newest first. Gitea 1.19 answers 500 to a
   * page after the last.
   */
  public ApiResult<List<Commit>> commits(String repository, long number) {
    return commits(path(repository, "/pulls/" + number + "/commits?page=1&limit=50"));
  }

  /** Lists a commit and its ancestors, up to 50, newest first. */
  public ApiResult<List<Commit>> history(String repository, String commit) {
    return commits(
        path(repository, "/commits?sha=" + commit + "&stat=false&files=false&page=1&limit=50"));
  }

  private ApiResult<List<Commit>> commits(String path) {
    return gitea.page(path).map(nodes -> nodes.stream().map(Commit::of).toList());
  }

  /** Lists all comments. */
  public ApiResult<List<Comment>> comments(String repository, long number) {
    return gitea.listAll(path(repository, "/issues/" + number + "/comments"), Comment::of);
  }

  /** Adds a comment and returns its id. */
  public ApiResult<Long> comment(String repository, long number, String text) {
    return gitea
        .post(path(repository, "/issues/" + number + "/comments"), Map.of("body", text), "id")
        .map(node -> node.path("id").asLong());
  }

  /** Adds a comment, unless there is one with the same mark, which is a part of the text. */
  public ApiResult<Long> commentOnce(String repository, long number, String text, String mark) {
    return comments(repository, number)
        .then(
            said ->
                said.stream().anyMatch(c -> c.body().contains(mark))
                    ? new ApiResult.Ok<>(0L)
                    : comment(repository, number, text));
  }

  /** Replaces the text of a comment. */
  public ApiResult<Long> editComment(String repository, long id, String text) {
    return gitea
        .patch(path(repository, "/issues/comments/" + id), Map.of("body", text), "id")
        .map(node -> node.path("id").asLong());
  }

  public ApiResult<Boolean> deleteComment(String repository, long id) {
    return gitea.delete(path(repository, "/issues/comments/" + id));
  }

  /** Returns the login of the user who closed it last; empty if nobody did. */
  public ApiResult<String> closedBy(String repository, long number) {
    return gitea
        .listUntilEmptyPage(path(repository, "/issues/" + number + "/timeline"))
        .map(
            events ->
                events.stream()
                    .filter(event -> new JsonFields(event).text("/type").equals("close"))
                    .max(Comparator.comparingLong(event -> event.path("id").asLong()))
                    .map(event -> new JsonFields(event).text("/user/login"))
                    .orElse(""));
  }
}
