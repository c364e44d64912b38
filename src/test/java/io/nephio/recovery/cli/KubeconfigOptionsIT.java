package io.nephio.recovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.servers.KubeApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client reads its kubeconfig again and again, unless it has a token that never changes. */
class KubeconfigOptionsIT {
  @AutoClose private static KubeApiServer server;
  @TempDir Path folder;

  @BeforeAll
  static void start() {
    server = KubeApiServer.start("management");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"a certificate alone, '', ''", "a token that may be renewed, 'token: first, ',"})
  void onlyATokenIsReadAgain(String name, String token, @Nullable String fixed) throws IOException {
    String text = server.kubeconfig().replace("user: {client", "user: {" + token + "client");
    KubeconfigOptions options = new KubeconfigOptions();
    options.file = Files.writeString(folder.resolve("config"), text).toString();

    try (KubernetesClient client = options.connectOperator()) {
      assertThat(client.namespaces().withName("kube-system").get()).isNotNull();
      assertThat(client.getConfiguration().getOauthToken()).isEqualTo(fixed);
    }
  }
}
