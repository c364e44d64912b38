package io.nephio.recovery.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.SSLContext;

/**
 * Runs the operator until it has judged one cluster, so that Java can archive what a start needs.
 * No API server is there while an image is built, so the answers come from a file.
 */
record TrainingRun(Map<?, ?> answers) {
  private static final String KUBECONFIG =
      """
      clusters: [{name: a, cluster: {server: 'https://127.0.0.1:%d', insecure-skip-tls-verify: true}}]
      contexts: [{name: a, context: {cluster: a}}]
      current-context: a
      """;

  public static void main(String[] arguments) throws IOException, GeneralSecurityException {
    var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    byte[] kubeconfig =
        KUBECONFIG.formatted(server.getAddress().getPort()).getBytes(StandardCharsets.UTF_8);
    String answers =
        new String(
                TrainingRun.class.getResourceAsStream("training-run.yaml").readAllBytes(),
                StandardCharsets.UTF_8)
            .replace("KUBECONFIG", Base64.getEncoder().encodeToString(kubeconfig));
    server.createContext("/", new TrainingRun(Serialization.unmarshal(answers, Map.class))::answer);
    server.setHttpsConfigurator(new HttpsConfigurator(SSLContext.getDefault()));
    server.start();
    Path file = Files.write(Files.createTempFile("recovery", ".kubeconfig"), kubeconfig);
    file.toFile().deleteOnExit();
    String[] operator = {
      "operator", "--http-host=127.0.0.1", "--http-port=0", "--kubeconfig=" + file
    };
    Recovery.main(operator);
  }

  /** Answers a read by the last part of its path, a write with itself, and a watch never. */
  private void answer(HttpExchange call) throws IOException {
    String body = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    if (body.contains("\"Degraded\"")) {
      new Thread(() -> System.exit(0)).start();
    }
    Object known = answers.get(call.getRequestURI().getPath().replaceAll(".*/", ""));
    String query = String.valueOf(call.getRequestURI().getQuery());
    Object read = known == null && query.contains("limit") ? answers.get("others") : known;
    call.sendResponseHeaders(read == null && body.isEmpty() ? 404 : 200, 0);
    if (!query.contains("watch") || call.getRequestHeaders().containsKey("Sec-WebSocket-Key")) {
      String text = body.isEmpty() ? Serialization.asJson(read) : body;
      call.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
      call.close();
    }
  }
}
