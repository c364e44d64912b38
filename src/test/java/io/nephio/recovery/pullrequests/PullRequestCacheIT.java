package io.nephio.recovery.pullrequests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.gitea.PullRequest;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.PullRequestState;
import io.nephio.recovery.servers.GiteaServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which reads of a pull request reach Gitea and which the cache answers. */
class PullRequestCacheIT extends PullRequestEnvironment {

  @Test
  void whatNobodyTouchedIsNotLookedAtAgain() {
    LedgerEntry entry = published(restartSpec());
    comment(entry);
    PullRequestState first = state(entry);
    double looks = calls("GET pulls");

    assertThat(state(entry)).isEqualTo(first);
    assertThat(calls("GET pulls")).isEqualTo(looks);
  }

  @Test
  void whatHasJustBeenOpenedIsKnown() {
    double looks = calls("GET pulls");
    LedgerEntry entry = published(restartSpec());
    PullRequestState.Open known = (PullRequestState.Open) state(entry);

    assertThat(calls("GET pulls")).isEqualTo(looks);
    assertThat(known.number()).isEqualTo(number(entry));
    assertThat(known.head()).isEqualTo(entry.status().proposal().commit());
  }

  @Test
  void whatIsMarkedBeforeTheFirstLookIsSeen() {
    LedgerEntry entry = published(restartSpec());
    hold(entry);

    assertThat(((PullRequestState.Open) state(entry)).held()).isTrue();
  }

  @Test
  void whatIsMarkedOrMergedIsSeenAtOnce() {
    LedgerEntry entry = published(restartSpec());
    PullRequestState.Open calm = (PullRequestState.Open) state(entry);
    hold(entry);
    PullRequestState.Open held = (PullRequestState.Open) state(entry);
    server.merge(repository, number(entry), "alice", "merge");

    assertThat(calm.held()).isFalse();
    assertThat(held.held()).isTrue();
    assertThat(state(entry)).isInstanceOf(PullRequestState.Merged.class);
  }

  @Test
  void onlyWhatHasChangedIsReadAgain() {
    LedgerEntry entry = published(restartSpec());
    comment(entry);
    String before = title(entry);
    double looks = calls("GET pulls");

    assertThat(title(entry)).isEqualTo(before);
    assertThat(calls("GET pulls")).isEqualTo(looks);
    server.request(
        "alice",
        "PATCH",
        "/repos/" + repository + "/pulls/" + number(entry),
        Map.of("title", "Later"));
    assertThat(title(entry)).isEqualTo("Later");
    assertThat(calls("GET pulls")).isEqualTo(looks + 1);
  }

  /** A quiet repository is only asked whether anything has changed. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({"held, 1", "closed, 1", "merged, 1", "deleted, 8"})
  void aChangeAfterAQuietTimeIsSeenWithinSoManyLooks(String change, int looks) {
    LedgerEntry entry = published(restartSpec());
    await().until(() -> forge.pulls().areUnchangedFor(repository, Duration.ofSeconds(4)));
    PullRequestState calm = state(entry);
    String issue = "/repos/" + repository + "/issues/" + number(entry);

    switch (change) {
      case "held" -> hold(entry);
      case "closed" -> server.request("alice", "PATCH", issue, Map.of("state", "closed"));
      case "merged" -> server.merge(repository, number(entry), "alice", "merge");
      default -> server.request(GiteaServer.ADMIN, "DELETE", issue, null);
    }

    for (int look = 1; look < looks; look++) {
      assertThat(state(entry)).isEqualTo(calm);
    }
    assertThat(state(entry)).isNotEqualTo(calm);
  }

  @Test
  void oneSearchTellsWhichRepositoriesOfAFleetHaveAbandonedPullRequests() {
    LedgerEntry entry = published(restartSpec());
    List<String> fleet =
        Stream.concat(
                IntStream.range(0, 100).mapToObj(i -> "nephio/site" + i), Stream.of(repository))
            .toList();
    var own = new AbandonedPullRequests.Own(MANAGEMENT, Set.of());

    new AbandonedPullRequests(Runnable::run).close(forge, fleet, Ledger::empty, own, NOW);

    assertThat(pullRequest(entry).at("/state").asText()).isEqualTo("closed");
    assertThat(
            meters
                .find("git.calls")
                .tags("operation", "GET issues", "outcome", "refused-404")
                .counter())
        .as("the other repositories do not even exist")
        .isNull();
  }

  private String title(LedgerEntry entry) {
    ApiResult<PullRequest> present = forge.pullRequestCache(repository).current(number(entry));
    return ((ApiResult.Ok<PullRequest>) present).value().title();
  }

  private void comment(LedgerEntry entry) {
    String comments = "/repos/" + repository + "/issues/" + number(entry) + "/comments";
    server.request("alice", "POST", comments, Map.of("body", "Why?"));
  }
}
