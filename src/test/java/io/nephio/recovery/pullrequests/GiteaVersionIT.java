package io.nephio.recovery.pullrequests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.Meter;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.facts.Markdown;
import io.nephio.recovery.git.Author;
import io.nephio.recovery.git.CommitMetadata;
import io.nephio.recovery.git.FetchOutcome;
import io.nephio.recovery.git.GitFailure;
import io.nephio.recovery.git.GitServer;
import io.nephio.recovery.git.PushOutcome;
import io.nephio.recovery.git.RefusedReason;
import io.nephio.recovery.git.RemoteRepository;
import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.ledger.RemediationId;
import io.nephio.recovery.lifecycle.PullRequestState;
import io.nephio.recovery.lifecycle.Step;
import io.nephio.recovery.record.DashboardText;
import io.nephio.recovery.record.PullRequestSpecs;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests pull requests where Gitea's versions differ: tokens, reviews and rendered texts. */
class GiteaVersionIT extends PullRequestEnvironment {
  /** Gitea 1.26 crashes when its API has to render such a text, but not when it shows the page. */
  @Test
  void nothingIsSentThereToBeRendered() {
    RemediationSpec spec = restartSpec();
    LedgerEntry open = published(spec);
    evidence.put(
        open.name(),
        List.of(new RemediationSpec.Evidence("Pod abcdef0", "at abcdef0123", "abcdef0", NOW)));
    update(updater(), open, FAILING, NOW);
    Step.Conclude closed =
        new Step.Conclude(
            open.status().with(Phase.Expired, "Expired", ""), "Closed: see abcdef0.", true);
    assertThat(new PullRequestCloser(forge, open).conclude(closed).problem()).isEmpty();

    assertThat(pullRequest(open).at("/body").asText()).contains("Pod abcdef0");
    assertThat(comments(open)).singleElement().asString().contains("abcdef0");
    assertThat(server.page("/" + repository + "/pulls/" + number(open))).contains("Pod abcdef0");
    assertThat(meters.getMeters())
        .extracting(Meter::getId)
        .extracting(id -> String.valueOf(id.getTag("operation")))
        .contains("POST pulls", "POST issues/comments")
        .noneMatch(operation -> operation.contains("mark"));
  }

  @Test
  void reviewersAreAskedOnceAndWhoIsUnknownIsSaid() {
    policy = PullRequestSpecs.policy(repository, List.of("Alice", "nobody-here"));
    double asked = calls("POST pulls/requested_reviewers");
    LedgerEntry open = published(restartSpec());
    Optional<String> problem = update(updater(), open, FAILING, NOW).problem();
    assertThat(problem.orElseThrow()).startsWith("nobody-here: 404");
    assertThat(pullRequest(open).at("/labels").findValuesAsText("name"))
        .containsExactlyInAnyOrder("recovery", "recovery/rollout");
    assertThat(reviews(open)).containsExactly("alice REQUEST_REVIEW");
    server.request(
        "alice",
        "POST",
        path(open) + "/reviews",
        Map.of("event", "APPROVED", "body", "fine with me"));

    update(updater(), open, FAILING, NOW);

    assertThat(calls("POST pulls/requested_reviewers") - asked).isEqualTo(1);
    // Since Gitea 1.20 an approval replaces the review request.
    assertThat(reviews(open))
        .contains("alice APPROVED")
        .isSubsetOf("alice REQUEST_REVIEW", "alice APPROVED")
        .doesNotHaveDuplicates();
  }

  /** Without {@code read:user}, the user is found by what it has opened. */
  @Test
  void aTokenNeedsNoMoreThanItsScopes() {
    try (GitSession limited = forge(server.token("bot", sufficientScopes()))) {
      GitSession whole = forge;
      forge = limited;
      try {
        LedgerEntry open = published(restartSpec());
        assertThat(update(updater(), open, FAILING, NOW).problem().orElseThrow())
            .startsWith("nobody-here: 404");
        assertThat(reviews(open)).containsExactly("alice REQUEST_REVIEW");
        assertThat(pullRequest(open).at("/labels").findValuesAsText("name"))
            .containsExactlyInAnyOrder("recovery", "recovery/rollout");
        assertThat(statuses(pullRequest(open).at("/head/sha").asText())).hasSize(1);
        Instant end = open.spec().expiresAt();
        assertThat(advance(open, FAILING, end).status().phase()).isEqualTo(Phase.Expired);
        assertClosed(open, "Closed: not merged by " + Markdown.minute(end) + ".");
      } finally {
        forge = whole;
      }
    }
  }

  /** Gitea takes the user of the token, whatever name the Secret has beside it. */
  @ParameterizedTest
  @CsvSource({"Robot1, Robot1", "Robot2, robot2", "Robot3, whoever"})
  void howeverOftenItStartsThereIsOneOfEach(String user, String username) {
    server.createUser(user, "password");
    server.addCollaborator(repository, user, "write");
    GitServer.Credential credential =
        new GitServer.Credential(username, server.token(user, sufficientScopes()));
    RemediationSpec spec = restartSpec();
    LedgerEntry detected =
        new LedgerEntry(RemediationId.of(spec).name(), spec, RemediationStatus.empty());
    LedgerEntry entry = withResult(detected, publisher(detected).prepare());
    DashboardText text = new DashboardText(List.of(), List.of(DashboardIT.ORPHAN), NOW);
    GitSession usual = forge;
    for (int start = 1; start <= 3; start++) {
      try (GitSession started =
          new GitSession(
              GitServer.of(server.url(), credential), caches.resolve(user), Author.of(Map.of()))) {
        forge = started;
        new Dashboard(repository, MANAGEMENT).update(forge, text, NOW);
        if (state(entry) instanceof PullRequestState.Absent) {
          assertThat(publisher(entry).publish(Optional.empty()))
              .isInstanceOf(ProposalPublisher.Opened.class);
        }
        assertThat(new ProgressComment(forge, entry).write(Optional.empty(), "Start " + start))
            .isInstanceOf(ApiResult.Ok.class);
      } finally {
        forge = usual;
      }
      json("/repos/" + repository + "/pulls?state=open")
          .forEach(
              open -> {
                String path = "/repos/" + repository + "/pulls/" + open.path("number").asLong();
                server.request("alice", "PATCH", path, Map.of("state", "closed"));
              });
    }

    JsonNode pulls = json("/repos/" + repository + "/pulls?state=all");
    assertThat(pulls).hasSize(1);
    String number = pulls.get(0).path("number").asText();
    assertThat(json("/repos/" + repository + "/issues/" + number + "/comments"))
        .singleElement()
        .satisfies(comment -> assertThat(comment.path("body").asText()).startsWith("Start 3"));
    assertThat(json("/repos/" + repository + "/issues?type=issues&state=all")).hasSize(1);
  }

  @Test
  void aTokenThatMayOnlyReadIsNamed() {
    try (GitSession reader = forge(server.token("bot", insufficientScopes()))) {
      RemoteRepository packages = reader.repository(repository);
      FetchOutcome.Fetched base = (FetchOutcome.Fetched) packages.fetch("main");
      String commit =
          packages.commit(
              base.base(),
              Map.of("a.yaml", "a: b"),
              new CommitMetadata("x", Author.of(Map.of()), NOW));
      PushOutcome push = packages.push("recovery/x/y", commit);
      assertThat(push)
          .isInstanceOfSatisfying(
              GitFailure.Refused.class,
              refused ->
                  assertThat(refused.reason())
                      .as(refused.text())
                      .isEqualTo(RefusedReason.ReadOnly));
    }
  }

  String[] sufficientScopes() {
    return new String[] {"repo"};
  }

  String[] insufficientScopes() {
    return new String[0];
  }

  private GitSession forge(String token) {
    return forge(server.url(), token);
  }
}
