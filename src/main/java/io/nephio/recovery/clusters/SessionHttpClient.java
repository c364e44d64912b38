package io.nephio.recovery.clusters;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import io.fabric8.kubernetes.client.utils.AsyncUtils;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.MessageHeaders;
import org.apache.hc.core5.http.RequestNotExecutedException;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.nio.entity.BasicAsyncEntityProducer;

/** Lets the Kubernetes client talk to one API server over a {@link SharedSession}. */
final class SessionHttpClient
    extends StandardHttpClient<SessionHttpClient, ApiServerClients, ApiServerClients.Builder> {
  private final SharedSession session;

  SessionHttpClient(ApiServerClients.Builder builder, AtomicBoolean closed, SharedSession session) {
    super(builder, closed);
    this.session = session;
  }

  SharedSession session() {
    return session;
  }

  private record Response(int code, MessageHeaders head, AsyncBody body, HttpRequest request)
      implements HttpResponse<AsyncBody> {
    @Override
    public List<String> headers(String name) {
      return Stream.of(head.getHeaders(name)).map(Header::getValue).toList();
    }

    @Override
    public Map<String, List<String>> headers() {
      return Stream.of(head.getHeaders())
          .collect(Collectors.toMap(Header::getName, one -> headers(one.getName()), (a, b) -> a));
    }

    @Override
    public Optional<HttpResponse<?>> previousResponse() {
      return Optional.empty();
    }
  }

  /**
   * Repeats only a request that was never sent, because its session had ended. A client that may
   * retry others does so after an IOException.
   */
  @Override
  public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
      StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    if (isClosed()) {
      return CompletableFuture.failedFuture(new IllegalStateException("the client is closed"));
    }
    return send(request, consumer)
        .exceptionallyCompose(
            error ->
                error.getCause() instanceof RequestNotExecutedException && !isClosed()
                    ? send(request, consumer)
                    : CompletableFuture.failedFuture(new IOException(error.getCause())));
  }

  private CompletableFuture<HttpResponse<AsyncBody>> send(
      StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    BasicHttpRequest head = new BasicHttpRequest(request.method(), request.uri());
    request.headers().forEach((name, values) -> values.forEach(v -> head.addHeader(name, v)));
    BasicAsyncEntityProducer body =
        request.body() == null
            ? null
            : new BasicAsyncEntityProducer(
                request.bodyString().getBytes(StandardCharsets.UTF_8),
                ContentType.parse(request.getContentType()));
    Exchange exchange = new Exchange(head, body, consumer);
    var unused = AsyncUtils.withTimeout(exchange.response(), request.getTimeout());
    return session.send(exchange).thenApply(r -> new Response(r.getCode(), r, exchange, request));
  }

  @Override
  public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
      StandardWebSocketBuilder request, WebSocket.Listener listener) {
    return CompletableFuture.failedFuture(new ProtocolException("a session has no WebSockets"));
  }

  @Override
  protected void doClose() {
    session.close();
  }
}
