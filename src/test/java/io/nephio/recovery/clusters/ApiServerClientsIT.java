package io.nephio.recovery.clusters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.servers.KubeApiServer;
import io.nephio.recovery.servers.TunnelProxy;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reaches an API server through a proxy, which sees every connection. */
class ApiServerClientsIT {
  private static final String ESTABLISHED = "HTTP/1.1 200 Connection established";

  @AutoClose private static KubeApiServer server;

  @BeforeAll
  static void start() {
    server = KubeApiServer.start("workload");
  }

  @ParameterizedTest
  @CsvSource({
    "--disable-http2-serving=false, 1,  1",
    "--disable-http2-serving=true,  13, 12",
  })
  void watchesShareAConnectionThatEndsWithTheClient(String flag, int opened, int open)
      throws IOException {
    try (KubeApiServer own = KubeApiServer.start("workload", flag);
        TunnelProxy proxy = new TunnelProxy(own.url(), ESTABLISHED)) {
      List<AsyncBody> watches;
      try (KubernetesClient client = client(own, "localhost", proxy)) {
        var asked = IntStream.range(0, 12).mapToObj(i -> watch(client)).toList();
        watches = asked.stream().map(answer -> answer.join().body()).toList();
        client.resource(configMap("one", "a")).create();

        assertThat(proxy.requests()).hasSize(opened);
        await().until(() -> proxy.openConnections() == open);
        assertThat(watches).noneMatch(watch -> watch.done().isDone());
      }
      await().until(() -> proxy.openConnections() == 0);
      await().until(() -> watches.stream().allMatch(watch -> watch.done().isDone()));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          localhost     | HTTP/1.1 200 Connection established        | Reached           | ''
          localhost     | HTTP/1.0 200 Connection established        | Reached           | ''
          localhost     | HTTP/1.1 407 Proxy Authentication Required | Unreachable       | the proxy answers 407
          other.invalid | HTTP/1.1 200 Connection established        | CredentialProblem | other.invalid
          """)
  void aTunnelLeadsOnlyToTheServerThatIsNamed(String host, String status, String found, String text)
      throws IOException {
    try (TunnelProxy proxy = new TunnelProxy(server.url(), status);
        KubernetesClient client = client(server, host, proxy)) {
      Connectivity connectivity = ProbeResult.probe(client, Instant.EPOCH).connectivity();

      assertThat(connectivity.toString()).startsWith(found).contains(text);
      assertThat(proxy.requests())
          .singleElement()
          .asString()
          .startsWith("CONNECT " + host + ":6443 HTTP/1.1")
          .contains("Proxy-Authorization: Basic dXNlcjpwYXNz");
      await().until(() -> proxy.openConnections() == (found.equals("Reached") ? 1 : 0));
    }
  }

  /** The answer is longer than what the server may send without an acknowledgement. */
  @Test
  void longTextsArriveWhole() {
    String text = "v3.4.3 → v3.4.33 ".repeat(40_000);
    try (KubernetesClient client = client(server.kubeconfig())) {
      IntStream.range(0, 8).forEach(i -> client.resource(configMap("long" + i, text)).create());

      assertThat(client.configMaps().inNamespace("default").list().getItems())
          .filteredOn(map -> text.equals(map.getData().get("text")))
          .hasSize(8);
    }
  }

  /** An API server behind a load balancer asks a client now and then to connect anew. */
  @Test
  void eachWriteIsSentOnceWhileTheServerEndsConnections() throws IOException {
    try (KubeApiServer own = KubeApiServer.start("workload", "--goaway-chance=0.02");
        TunnelProxy proxy = new TunnelProxy(own.url(), ESTABLISHED);
        KubernetesClient client = client(own, "localhost", proxy)) {
      AsyncBody watch = watch(client).join().body();
      int written = 0;
      while (proxy.requests().size() < 5 && written < 5_000) {
        // A second copy would be refused, because the name is taken.
        client.resource(configMap("map" + written++, "a")).create();
      }

      assertThat(proxy.requests()).hasSize(5);
      assertThat(own.client().configMaps().inNamespace("default").list().getItems())
          .hasSize(written);
      assertThat(watch.done()).isNotDone();
    }
  }

  @Test
  void aWriteWithoutAnAnswerIsNotSentAgain() throws IOException {
    try (TunnelProxy proxy = new TunnelProxy(server.url(), ESTABLISHED);
        KubernetesClient client = client(server, "localhost", proxy)) {
      assertThat(client.namespaces().withName("default").get()).isNotNull();
      server.pause();
      try {
        assertThatThrownBy(() -> client.resource(configMap("late", "a")).create())
            .isInstanceOfSatisfying(
                KubernetesClientException.class,
                e -> assertThat(ApiErrors.text(e)).isEqualTo("no answer in time"));
        assertThat(proxy.requests()).hasSize(1);
      } finally {
        server.resume();
      }

      assertThat(client.namespaces().withName("default").get()).isNotNull();
      assertThat(proxy.requests()).as("the silent connection is not used again").hasSize(2);
      await().until(() -> proxy.openConnections() == 1);
    }
  }

  private static KubernetesClient client(KubeApiServer to, String host, TunnelProxy proxy) {
    var config = Kubeconfig.config(to.kubeconfig().replace(to.url(), "https://" + host + ":6443"));
    config.setHttpsProxy("http://user:pass@127.0.0.1:" + proxy.port());
    config.setNoProxy(new String[0]);
    return ApiServerClients.create(config, server.client().getKubernetesSerialization());
  }

  private static KubernetesClient client(String kubeconfig) {
    return ApiServerClients.create(
        Kubeconfig.config(kubeconfig), server.client().getKubernetesSerialization());
  }

  private static CompletableFuture<HttpResponse<AsyncBody>> watch(KubernetesClient client) {
    HttpClient http = client.getHttpClient();
    String url = client.getMasterUrl() + "api/v1/pods?watch=true";
    return http.consumeBytes(http.newHttpRequestBuilder().uri(url).build(), (bytes, body) -> {});
  }

  private static ConfigMap configMap(String name, String text) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withNamespace("default")
        .withName(name)
        .endMetadata()
        .addToData("text", text)
        .build();
  }
}
