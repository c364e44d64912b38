package io.nephio.recovery.gitea;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nephio.recovery.git.Author;
import io.nephio.recovery.git.CommitMetadata;
import io.nephio.recovery.git.FetchOutcome;
import io.nephio.recovery.git.GitFailure;
import io.nephio.recovery.git.GitServer;
import io.nephio.recovery.git.PushOutcome;
import io.nephio.recovery.git.RefusedReason;
import io.nephio.recovery.git.RemoteRepository;
import io.nephio.recovery.git.RepositoryState;
import io.nephio.recovery.git.TrustedCertificates;
import io.nephio.recovery.servers.GiteaServer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a Gitea whose certificate comes from an authority that this machine does not trust. */
class CertificateIT {
  private static final String NAME = "nephio/mgmt";

  @AutoClose private static GiteaServer server;
  @TempDir private Path folder;

  @BeforeAll
  static void start() {
    server = GiteaServer.startWithTls();
    server.createRepository(NAME, true);
  }

  @Test
  void whoTrustsItsAuthoritySpeaksToBothOfItsSides() {
    GitServer trusted = server(TrustedCertificates.with(server.authority()));
    assertThat(state(trusted)).isInstanceOf(RepositoryState.Known.class);
    try (RemoteRepository repository = open(trusted)) {
      FetchOutcome.Fetched fetched = (FetchOutcome.Fetched) repository.fetch("main");
      CommitMetadata metadata =
          new CommitMetadata(
              "Add a file", Author.of(Map.of()), Instant.parse("2026-01-02T03:04:05Z"));
      String commit = repository.commit(fetched.base(), Map.of("new.yaml", "a: b\n"), metadata);

      assertThat(repository.push("recovery/x/y", commit)).isEqualTo(new PushOutcome.Created());
    }
  }

  @Test
  void whoDoesNotTrustItSendsNothing() {
    GitServer untrusting = server(TrustedCertificates.SYSTEM);
    assertThat(state(untrusting))
        .isInstanceOfSatisfying(
            RepositoryState.Unusable.class,
            u -> assertThat(u.text()).contains("PKIX path building failed"));
    try (RemoteRepository repository = open(untrusting)) {
      assertThat(repository.fetch("main"))
          .isInstanceOfSatisfying(
              GitFailure.Refused.class, r -> assertThat(r.reason()).isEqualTo(RefusedReason.Tls));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", " ", "-----BEGIN CERTIFICATE-----"})
  void whatIsNoCertificateIsSaidToBeNone(String text) {
    assertThatThrownBy(() -> TrustedCertificates.with(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("it is not a certificate in PEM form");
  }

  private static GitServer server(TrustedCertificates trust) {
    var credential = new GitServer.Credential(GiteaServer.ADMIN, GiteaServer.PASSWORD);
    return GitServer.of(server.url(), credential).withTrust(trust);
  }

  private static RepositoryState state(GitServer server) {
    return Gitea.of(server).repositories().state(NAME);
  }

  private RemoteRepository open(GitServer server) {
    return RemoteRepository.open(server, NAME, folder, Gitea.of(server).repositories()::state);
  }
}
