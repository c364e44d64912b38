package io.nephio.recovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.servers.KubeApiServer;
import io.nephio.recovery.servers.TunnelProxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts commands where the management cluster lacks something. */
class ManagementClusterIT {
  private static KubeApiServer server;
  @TempDir Path folder;

  enum Missing {
    CRD("operator", "the CRD of ClusterPolicy is not installed") {
      @Override
      String kubeconfig() {
        return server.kubeconfig();
      }
    },
    RIGHTS(
        "operator",
        "403 clusterpolicies.recovery.nephio.io is forbidden: User \"nobody\" cannot list") {
      @Override
      String kubeconfig() {
        return server.kubeconfig("nobody");
      }
    },
    SERVER("plan", "cannot connect") {
      @Override
      String kubeconfig() {
        return server.kubeconfig().replace(server.url(), "https://127.0.0.1:1");
      }
    };

    private final String command;
    private final String text;

    Missing(String command, String text) {
      this.command = command;
      this.text = text;
    }

    abstract String kubeconfig();
  }

  @BeforeAll
  static void start() {
    server = KubeApiServer.start("workload");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @EnumSource
  void saysInOneLineWhatIsMissing(Missing missing) throws Exception {
    String kubeconfig =
        Files.writeString(folder.resolve("kubeconfig"), missing.kubeconfig()).toString();

    assertThat(run(Map.of(), missing.command, "--kubeconfig", kubeconfig))
        .singleElement()
        .asString()
        .startsWith("the management cluster https://127.0.0.1:")
        .contains(missing.text);
  }

  @Test
  void theProxyGetsItsPasswordOnEveryConnection() throws Exception {
    Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
    try (TunnelProxy proxy = new TunnelProxy(server.url(), "HTTP/1.1 200 Connection established")) {
      String url = "http://user:pass@127.0.0.1:" + proxy.port();
      var environment =
          Map.of(
              "KUBECONFIG", kubeconfig.toString(), "HTTPS_PROXY", url, "NO_PROXY", "other.invalid");

      assertThat(run(environment, "check", "--kubeconfig")).anyMatch(line -> line.startsWith("ok"));
      assertThat(proxy.requests())
          .isNotEmpty()
          .allMatch(request -> request.contains("Proxy-Authorization: Basic dXNlcjpwYXNz"));
    }
  }

  private static List<String> run(Map<String, String> environment, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder java =
        new ProcessBuilder(
            "java",
            "-cp",
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
            "io.nephio.recovery.cli.Recovery");
    java.command().addAll(List.of(arguments));
    java.environment().put("GIT_SERVER_URL", "http://127.0.0.1:1");
    java.environment().putAll(environment);
    java.redirectErrorStream(true);
    Process process = java.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isNotZero();
    return output.lines().toList();
  }
}
