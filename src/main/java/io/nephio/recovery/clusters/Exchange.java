package io.nephio.recovery.clusters;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BufferUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.nio.AsyncEntityProducer;
import org.apache.hc.core5.http.nio.AsyncResponseConsumer;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.apache.hc.core5.http.nio.command.RequestExecutionCommand;
import org.apache.hc.core5.http.nio.support.BasicClientExchangeHandler;
import org.apache.hc.core5.http.nio.support.BasicRequestProducer;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.reactor.Command;
import org.apache.hc.core5.reactor.IOSession;
import org.jspecify.annotations.Nullable;

/** Sends one request. Passes on its answer as it arrives, once the caller has asked for it. */
final class Exchange implements AsyncResponseConsumer<Void>, AsyncBody {
  private final BasicRequestProducer request;
  private final Consumer<List<ByteBuffer>> consumer;
  private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();
  private final CompletableFuture<Void> asked = new CompletableFuture<>();
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private CompletableFuture<Void> passedOn = asked;

  Exchange(
      HttpRequest request,
      @Nullable AsyncEntityProducer body,
      Consumer<List<ByteBuffer>> consumer) {
    this.request = new BasicRequestProducer(request, body);
    this.consumer = consumer;
    var unused = response.thenRun(() -> {}).exceptionally(this::fail);
  }

  /** Sends nothing if the caller has given up: it may have looked for the effect already. */
  void send(IOSession session) {
    if (!response.isDone()) {
      var handler = new BasicClientExchangeHandler<>(request, this, null);
      session.enqueue(
          new RequestExecutionCommand(handler, HttpCoreContext.create()), Command.Priority.NORMAL);
    }
  }

  CompletableFuture<HttpResponse> response() {
    return response;
  }

  @Override
  public void consumeResponse(
      HttpResponse head,
      @Nullable EntityDetails body,
      HttpContext context,
      FutureCallback<Void> end) {
    if (body == null) {
      streamEnd(List.of());
    }
    response.complete(head);
  }

  @Override
  public void consume(ByteBuffer bytes) {
    ByteBuffer copy = BufferUtil.copy(bytes);
    bytes.position(bytes.limit());
    passedOn = passedOn.thenRun(() -> passOn(copy));
  }

  @Override
  public void consume() {
    asked.complete(null);
  }

  private void passOn(ByteBuffer bytes) {
    try {
      if (!done.isDone()) {
        consumer.consume(List.of(bytes), this);
      }
    } catch (Exception e) {
      failed(e);
    }
  }

  /** Ends on another thread, because the client parses a whole answer there. */
  @Override
  public void streamEnd(@Nullable List<? extends Header> trailers) {
    passedOn = passedOn.thenRunAsync(() -> done.complete(null));
  }

  @Override
  public void updateCapacity(CapacityChannel server) throws IOException {
    server.update(Integer.MAX_VALUE);
  }

  @Override
  public void failed(Exception cause) {
    fail(cause);
  }

  /** Ends the exchange, and drops what may still come. */
  @Nullable Void fail(Throwable cause) {
    done.completeExceptionally(cause);
    response.completeExceptionally(cause);
    consume();
    return null;
  }

  @Override
  public CompletableFuture<Void> done() {
    return done;
  }

  @Override
  public void cancel() {
    fail(new CancellationException());
  }

  @Override
  public void informationResponse(HttpResponse head, HttpContext context) {}

  @Override
  public void releaseResources() {}
}
