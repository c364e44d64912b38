package io.nephio.recovery.gitea;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nephio.recovery.git.Author;
import io.nephio.recovery.git.BaseCommit;
import io.nephio.recovery.git.CommitMetadata;
import io.nephio.recovery.git.FetchOutcome;
import io.nephio.recovery.git.GitServer;
import io.nephio.recovery.git.PushOutcome;
import io.nephio.recovery.git.RemoteRepository;
import io.nephio.recovery.servers.ContainerEngine;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/** Uses Gitea as most people run it. All other tests start its binary without a container. */
class GiteaContainerIT {
  private static final String REPOSITORY = "nephio/blueprints";
  private static final Duration LONGEST = Duration.ofSeconds(60);
  private static final String BRANCH = "recovery/container";
  private static final String RECORD = ".recovery/container.yaml";

  /** The page that a new Gitea shows, as its reader fills it in. */
  private static final String INSTALLATION =
      String.join(
          "&",
          "db_type=sqlite3&db_path=/data/gitea/gitea.db&charset=utf8",
          "app_name=Gitea&run_user=git&domain=localhost&http_port=3000",
          "app_url=http://localhost:3000/&log_root_path=/data/gitea/log",
          "repo_root_path=/data/git/repositories",
          "admin_name=nephio&admin_email=nephio@example.invalid",
          "admin_passwd=secret-password&admin_confirm_passwd=secret-password");

  @AutoClose private static GenericContainer<?> container;
  private static GitServer server;
  private static Gitea gitea;
  @TempDir private Path folder;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    container = ContainerEngine.gitea().waitingFor(Wait.forHttp("/"));
    container.start();
    server =
        GitServer.of(
            "http://" + container.getHost() + ":" + container.getFirstMappedPort(),
            new GitServer.Credential("nephio", "secret-password"));
    gitea = Gitea.of(server);
    install();
    Map<String, Object> repository =
        Map.of("name", "blueprints", "auto_init", true, "default_branch", "main");
    value(gitea.post("/user/repos", repository, "id"));
  }

  @Test
  void aPullRequestIsOpenedReadAndMerged() {
    try (RemoteRepository repository =
        RemoteRepository.open(server, REPOSITORY, folder, gitea.repositories()::state)) {
      String pushed = push(repository);
      PullRequests pullRequests = gitea.pullRequests();
      List<Label> labels = List.of(new Label("recovery", "#0e8a16", "what it is"));

      PullRequest opened =
          value(pullRequests.open(REPOSITORY, BRANCH, "main", "t", "b", labels, List.of()));

      assertThat(value(pullRequests.listByBranch(REPOSITORY, BRANCH, Instant.EPOCH, all -> true)))
          .containsExactly(opened);
      assertThat(opened.open()).isTrue();
      assertThat(opened.headSha()).isEqualTo(pushed);
      assertThat(opened.labels()).containsExactly("recovery");

      PullRequest merged = merge(opened.number());

      assertThat(merged.mergedBy()).isEqualTo("nephio");
      assertThat(repository.fetchCommit(merged.mergeCommit()))
          .isInstanceOf(FetchOutcome.Fetched.class);
      assertThat(repository.read(merged.mergeCommit(), RECORD)).contains("record");
    }
  }

  private static void install() throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server.url() + "/"))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(INSTALLATION))
            .build();
    HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding());
    await("installed")
        .atMost(LONGEST)
        .until(() -> gitea.whoami().equals(new ApiResult.Ok<>(new Login("nephio"))));
  }

  private static String push(RemoteRepository repository) {
    BaseCommit base = ((FetchOutcome.Fetched) repository.fetch("")).base();
    CommitMetadata metadata =
        new CommitMetadata("Recover", Author.of(Map.of()), Instant.ofEpochSecond(1_800_000_000));
    String commit = repository.commit(base, Map.of(RECORD, "record"), metadata);
    assertThat(repository.push(BRANCH, commit)).isEqualTo(new PushOutcome.Created());
    return commit;
  }

  /** Repeats the request, because Gitea refuses it until it has checked for conflicts. */
  private static PullRequest merge(long number) {
    String path = "/repos/" + REPOSITORY + "/pulls/" + number + "/merge";
    return await("merged")
        .atMost(LONGEST)
        .until(
            () -> {
              gitea.post(path, Map.of("Do", "merge"), "nothing");
              return value(gitea.pullRequests().get(REPOSITORY, number));
            },
            PullRequest::merged);
  }

  private static <T> T value(ApiResult<T> answer) {
    assertThat(answer).isInstanceOf(ApiResult.Ok.class);
    return ((ApiResult.Ok<T>) answer).value();
  }
}
