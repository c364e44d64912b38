package io.nephio.recovery.observe.live;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.nephio.recovery.yaml.Unstructured;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Requests the objects of one kind, and passes them on while they arrive. */
final class ObjectStream implements AutoCloseable {
  private static final int PAGE = 500;
  private static final Duration FIRST_BYTE = Duration.ofMinutes(1);
  private static final Duration WHOLE_PAGE = Duration.ofMinutes(1);
  private static final Duration WATCH = Duration.ofMinutes(5);

  private final KubernetesClient client;
  private final ResourceDefinitionContext kind;
  private final String url;
  private volatile @Nullable AsyncBody body;
  private volatile long heardAt = System.nanoTime();

  ObjectStream(KubernetesClient client, ResourceDefinitionContext kind, String namespace) {
    this.client = client;
    this.kind = kind;
    this.url =
        client.getMasterUrl()
            + (kind.getGroup().isEmpty() ? "api/" : "apis/")
            + apiVersion()
            + (namespace.isEmpty() ? "/" : "/namespaces/" + namespace + "/")
            + kind.getPlural();
  }

  private String apiVersion() {
    return kind.getGroup().isEmpty()
        ? kind.getVersion()
        : kind.getGroup() + "/" + kind.getVersion();
  }

  /**
   * Reads one page of the list. Returns the list without its items.
   *
   * @param next where the last page ended; empty for the first one
   * @param cached whether the objects may come from the API server's cache, which costs it far less
   */
  CompletableFuture<Unstructured> list(String next, boolean cached, Consumer<Unstructured> items) {
    var list = new AtomicReference<>(new Unstructured(Map.of()));
    String query =
        "?limit="
            + PAGE
            + (cached ? "&resourceVersion=0" : "")
            + (next.isEmpty()
                ? ""
                : "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8));
    BytesDecoder json = new ObjectDecoder(apiVersion(), kind.getKind(), items, list::set);
    BytesDecoder decoder =
        ProtobufKinds.find(apiVersion(), kind.getKind())
            .<BytesDecoder>map(
                type ->
                    new ProtobufListDecoder(
                        apiVersion(), kind.getKind(), type, json, items, list::set))
            .orElse(json);
    return read(query, decoder, () -> {}, WHOLE_PAGE).thenApply(nothing -> list.get());
  }

  /**
   * Watches until the server ends it, which is after five to ten minutes.
   *
   * @param began called when the server has accepted the watch
   */
  CompletableFuture<Void> watch(String version, Runnable began, Consumer<Unstructured> events) {
    Duration time = WATCH.plusSeconds(ThreadLocalRandom.current().nextLong(WATCH.toSeconds()));
    String query =
        "?watch=true&allowWatchBookmarks=true&resourceVersion=%s&timeoutSeconds=%d"
            .formatted(version, time.toSeconds());
    return read(
        query,
        new ObjectDecoder(apiVersion(), kind.getKind(), item -> {}, events),
        began,
        time.plus(WHOLE_PAGE));
  }

  /** Fails if the answer has not ended after this time, or if the client is closed. */
  private CompletableFuture<Void> read(
      String query, BytesDecoder decoder, Runnable began, Duration time) {
    HttpClient http = client.getHttpClient();
    GzipDecoder bytes = new GzipDecoder(decoder);
    return http.consumeBytes(
            http.newHttpRequestBuilder()
                .uri(url + query)
                .header("Accept", decoder.mediaTypes())
                .header("Accept-Encoding", "gzip")
                .timeout(FIRST_BYTE.toSeconds(), TimeUnit.SECONDS)
                .forStreaming()
                .build(),
            (buffers, answer) -> {
              heardAt = System.nanoTime();
              for (ByteBuffer buffer : buffers) {
                bytes.decode(buffer);
              }
              answer.consume();
            })
        .thenCompose(response -> consume(response, began, time))
        .whenComplete((nothing, error) -> bytes.close());
  }

  private CompletableFuture<Void> consume(
      HttpResponse<AsyncBody> response, Runnable began, Duration time) {
    AsyncBody answer = response.body();
    body = answer;
    if (!response.isSuccessful()) {
      answer.cancel();
      throw new KubernetesClientException(response.message(), response.code(), null);
    }
    began.run();
    answer.consume();
    return answer.done().orTimeout(time.toSeconds(), TimeUnit.SECONDS);
  }

  /** Returns how long ago the server has sent anything. */
  Duration silence() {
    return Duration.ofNanos(System.nanoTime() - heardAt);
  }

  @Override
  public String toString() {
    return url;
  }

  /** Ends the answer that is being read. */
  @Override
  public void close() {
    AsyncBody reading = body;
    if (reading != null) {
      reading.cancel();
    }
  }
}
