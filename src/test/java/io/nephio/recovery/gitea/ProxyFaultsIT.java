package io.nephio.recovery.gitea;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nephio.recovery.git.Author;
import io.nephio.recovery.git.BaseCommit;
import io.nephio.recovery.git.CommitMetadata;
import io.nephio.recovery.git.FetchOutcome;
import io.nephio.recovery.git.GitFailure;
import io.nephio.recovery.git.GitServer;
import io.nephio.recovery.git.PushOutcome;
import io.nephio.recovery.git.RefusedReason;
import io.nephio.recovery.git.RemoteRepository;
import io.nephio.recovery.git.RepositoryState;
import io.nephio.recovery.servers.FaultProxy;
import io.nephio.recovery.servers.GiteaServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a real Gitea behind a proxy or a login page, with connections that break off. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class ProxyFaultsIT {
  private static final String BRANCH = "recovery/edge01/restart";
  private static final String PASSWORD = "bot-password-83af";
  private static final Duration LONG = Duration.ofSeconds(60);

  @AutoClose private GiteaServer gitea;
  @TempDir private Path folder;
  private String name;

  GiteaServer.Version version() {
    return GiteaServer.Version.NEPHIO;
  }

  @BeforeAll
  void start() {
    gitea = GiteaServer.start(version());
    gitea.createUser("bot", PASSWORD);
  }

  @BeforeEach
  void repository(TestInfo test) {
    name = "nephio/" + test.getTestMethod().orElseThrow().getName() + System.nanoTime();
    gitea.createRepository(name, true);
    gitea.addCollaborator(name, "bot", "write");
  }

  /** Records the requests and answers some of them. The rules can change while it runs. */
  private static class Gate implements FaultProxy.Interceptor {
    final List<FaultProxy.Request> seen = new CopyOnWriteArrayList<>();
    volatile Function<FaultProxy.Request, Optional<FaultProxy.Reply>> instead =
        r -> Optional.empty();
    volatile Predicate<FaultProxy.Request> forwardsBody = r -> true;
    volatile Predicate<FaultProxy.Request> forwardsAnswer = r -> true;

    void answerAll(String status, String header, String body) {
      instead = r -> Optional.of(new FaultProxy.Reply(status, List.of(header), body));
    }

    void forwardAll() {
      instead = r -> Optional.empty();
    }

    @Override
    public Optional<FaultProxy.Reply> ownResponse(FaultProxy.Request request) {
      seen.add(request);
      return instead.apply(request);
    }

    @Override
    public boolean forwardsRestOfBody(FaultProxy.Request request) {
      return forwardsBody.test(request);
    }

    @Override
    public boolean forwardsResponse(FaultProxy.Request request) {
      return forwardsAnswer.test(request);
    }
  }

  @ParameterizedTest(name = "{0} to {1}")
  @CsvSource({
    "429 Too Many Requests, the API",
    "503 Service Unavailable, the API",
    "429 Too Many Requests, git",
    "503 Service Unavailable, git"
  })
  void whoeverWantsToBeLeftAloneIsLeftAlone(String status, String by) {
    Gate gate = new Gate();
    try (FaultProxy line = FaultProxy.to(gitea.url(), gate)) {
      GitServer server = server(line.url());
      Gitea api = Gitea.of(server);
      RemoteRepository git = open(server);
      gate.answerAll(status, "Retry-After: 2", "slow down");
      if (by.equals("git")) {
        assertThat(git.fetch("main")).isInstanceOf(GitFailure.Unreachable.class);
      } else {
        assertThat(api.whoami()).isInstanceOf(ApiResult.Unreachable.class);
      }
      assertThat(gate.seen).hasSize(1);

      gate.forwardAll();
      assertThat(api.whoami())
          .isInstanceOfSatisfying(
              ApiResult.Unreachable.class,
              u -> assertThat(u.text()).startsWith(status.substring(0, 3) + ": it wants to be"));
      assertThat(git.fetch("main")).isInstanceOf(GitFailure.Unreachable.class);
      assertThat(gate.seen).as("asked meanwhile").hasSize(1);
      assertThat(server.retryAfter().remaining())
          .isBetween(Duration.ofMillis(1), Duration.ofSeconds(2));

      await().atMost(LONG).until(() -> server.retryAfter().remaining().isZero());
      assertThat(api.whoami()).isEqualTo(new ApiResult.Ok<>(new Login("bot")));
      assertThat(git.fetch("main")).isInstanceOf(FetchOutcome.Fetched.class);
      git.close();
    }
  }

  @Test
  void whoDoesNotSayHowLongIsAskedAgainAtOnce() {
    Gate gate = new Gate();
    try (FaultProxy line = FaultProxy.to(gitea.url(), gate)) {
      Gitea api = Gitea.of(server(line.url()));
      gate.answerAll("503 Service Unavailable", "X-None: 1", "");
      assertThat(api.whoami()).isInstanceOf(ApiResult.Unreachable.class);
      gate.forwardAll();
      assertThat(api.whoami()).isEqualTo(new ApiResult.Ok<>(new Login("bot")));
    }
  }

  @Test
  void aLoginPageIsNotGitea() {
    Gate gate = new Gate();
    gate.answerAll("200 OK", "Content-Type: text/html", "<html>Sign in</html>");
    try (FaultProxy line = FaultProxy.to(gitea.url(), gate);
        RemoteRepository git = open(server(line.url()))) {
      RepositoryState state = Gitea.of(server(line.url())).repositories().state(name);
      assertThat(((RepositoryState.Unusable) state).cause())
          .isEqualTo(RepositoryState.Cause.NotGit);
      assertThat(state.toString()).contains("a page and no JSON", "Sign in");
      assertNotGit(git.fetch("main"));
      gate.forwardAll();
      String commit = change(git);
      gate.answerAll("200 OK", "Content-Type: text/html", "<html>Sign in</html>");
      assertNotGit(git.push(BRANCH, commit));
      gate.forwardAll();
      assertThat(git.push(BRANCH, commit)).isEqualTo(new PushOutcome.Created());
    }
  }

  /** The other host is a working proxy to the same Gitea, and would see the password. */
  @Test
  void nothingFollowsToAnotherHost() {
    Gate gate = new Gate();
    Gate other = new Gate();
    try (FaultProxy line = FaultProxy.to(gitea.url(), gate);
        FaultProxy elsewhere = FaultProxy.to(gitea.url(), other);
        RemoteRepository git = open(server(line.url()))) {
      String commit = change(git);
      gate.instead =
          r ->
              Optional.of(
                  new FaultProxy.Reply(
                      "302 Found",
                      List.of(
                          "Location: "
                              + elsewhere.url()
                              + r.path()
                              + (r.query().isEmpty() ? "" : "?" + r.query())),
                      ""));
      RepositoryState state = Gitea.of(server(line.url())).repositories().state(name);
      assertThat(((RepositoryState.Unusable) state).cause())
          .isEqualTo(RepositoryState.Cause.NotGit);
      assertThat(state.toString()).contains("302", "leads to " + elsewhere.url());
      assertNotGit(git.fetch("main"));
      assertNotGit(git.push(BRANCH, commit));
      assertThat(Gitea.of(server(line.url())).whoami()).isInstanceOf(ApiResult.Refused.class);
      assertThat(other.seen).as("asked of the other host").isEmpty();
      gate.forwardAll();
      assertThat(git.push(BRANCH, commit)).isEqualTo(new PushOutcome.Created());
    }
  }

  @Test
  void aServerThatTricklesIsGivenUp() throws Exception {
    try (SlowServer trickle = new SlowServer();
        RemoteRepository git =
            io.nephio.recovery.git.ShortTimeouts.open(
                server(trickle.url()), name, folder, Duration.ofSeconds(1))) {
      Gitea api = Gitea.of(server(trickle.url()), Duration.ofSeconds(1));
      assertThat(api.whoami()).isEqualTo(new ApiResult.Unreachable<>("no whole answer after 1 s"));
      assertThat(git.fetch("main"))
          .isInstanceOfSatisfying(
              GitFailure.Unreachable.class, u -> assertThat(u.text()).contains("no end after 1 s"));
      assertThat(trickle.sent()).isGreaterThan(2);
    }
  }

  /** Gitea is killed when half of the pack has arrived. */
  @Test
  void aPushThatWasCutInItsMiddleIsDoneAgain() {
    Gate gate = new Gate();
    try (FaultProxy line = FaultProxy.to(gitea.url(), gate);
        RemoteRepository git = open(server(line.url()))) {
      String commit = change(git);
      gate.forwardsBody = r -> !isPush(r) || !kill();
      PushOutcome cut = git.push(BRANCH, commit);
      gate.forwardsBody = r -> true;
      gitea.resume();

      assertThat(cut).isInstanceOf(GitFailure.Unreachable.class);
      assertThat(cut.toString()).doesNotContain(PASSWORD);
      assertThat(base(git).branches()).containsOnlyKeys("main");
      assertThat(git.push(BRANCH, commit)).isEqualTo(new PushOutcome.Created());
    }
  }

  @Test
  void aPushWhoseAnswerIsLostIsNotDoneTwice() {
    Gate gate = new Gate();
    try (FaultProxy line = FaultProxy.to(gitea.url(), gate);
        RemoteRepository git = open(server(line.url()))) {
      String commit = change(git);
      gate.forwardsAnswer = r -> !isPush(r) || !kill();
      PushOutcome lost = git.push(BRANCH, commit);
      gate.forwardsAnswer = r -> true;
      gitea.resume();

      assertThat(lost).isInstanceOf(GitFailure.Unreachable.class);
      assertThat(base(git).branches()).containsEntry(BRANCH, commit);
      assertThat(git.push(BRANCH, commit)).isEqualTo(new PushOutcome.Same());
    }
  }

  @Test
  void aPullRequestWhoseAnswerIsLostIsFound() {
    Gate gate = new Gate();
    try (FaultProxy line = FaultProxy.to(gitea.url(), gate);
        RemoteRepository git = open(server(line.url()))) {
      assertThat(git.push(BRANCH, change(git))).isEqualTo(new PushOutcome.Created());
      PullRequests pulls = Gitea.of(server(line.url())).pullRequests();
      gate.forwardsAnswer =
          r -> !(r.method().equals("POST") && r.path().endsWith("/pulls")) || !kill();
      assertThat(pulls.open(name, BRANCH, "main", "t", "b", List.of(), List.of()))
          .isInstanceOf(ApiResult.Unreachable.class);
      gate.forwardsAnswer = r -> true;
      gitea.resume();

      ApiResult<PullRequest> again =
          pulls.open(name, BRANCH, "main", "t", "b", List.of(), List.of());
      assertThat(pulls.listByBranch(name, BRANCH, Instant.EPOCH, all -> true))
          .isEqualTo(again.map(List::of));
    }
  }

  private static boolean isPush(FaultProxy.Request request) {
    return request.method().equals("POST") && request.path().endsWith("/git-receive-pack");
  }

  private boolean kill() {
    gitea.kill();
    return true;
  }

  private static void assertNotGit(Object outcome) {
    assertThat(outcome)
        .isInstanceOfSatisfying(
            GitFailure.Refused.class,
            refused -> {
              assertThat(refused.reason()).isEqualTo(RefusedReason.NotGit);
              assertThat(refused.text()).doesNotContain(PASSWORD);
            });
  }

  private static GitServer server(String url) {
    return GitServer.of(url, new GitServer.Credential("bot", PASSWORD));
  }

  private RemoteRepository open(GitServer server) {
    return RemoteRepository.open(server, name, folder, Gitea.of(server).repositories()::state);
  }

  private static BaseCommit base(RemoteRepository repository) {
    return ((FetchOutcome.Fetched) repository.fetch("main")).base();
  }

  private static String change(RemoteRepository repository) {
    CommitMetadata metadata =
        new CommitMetadata("Restart", Author.of(Map.of()), Instant.parse("2026-01-02T03:04:05Z"));
    return repository.commit(base(repository), Map.of("packages/a.yaml", "a: b"), metadata);
  }
}
