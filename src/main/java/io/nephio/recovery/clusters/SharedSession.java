package io.nephio.recovery.clusters;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.nio.command.ShutdownCommand;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.Command;
import org.apache.hc.core5.reactor.ProtocolIOSession;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Sends all requests to one API server over one session in HTTP/2. Each would else need a session
 * of its own, with a TLS handshake and buffers, as it does if the server knows only HTTP/1.1.
 */
final class SharedSession implements AutoCloseable {
  /** API servers send a bookmark to each watch every minute. */
  private static final Timeout LAST_ANSWERS = Timeout.ofMinutes(3);

  private final Supplier<CompletableFuture<ProtocolIOSession>> connect;
  private final Set<ProtocolIOSession> all = ConcurrentHashMap.newKeySet();
  private @Nullable CompletableFuture<ProtocolIOSession> shared;
  private volatile boolean closed;

  SharedSession(Supplier<CompletableFuture<ProtocolIOSession>> connect) {
    this.connect = () -> connect.get().thenApply(this::opened);
  }

  /** Returns the head of the answer. Without one, later requests get a new session. */
  CompletableFuture<HttpResponse> send(Exchange exchange) {
    CompletableFuture<ProtocolIOSession> used;
    boolean isFirst;
    synchronized (this) {
      isFirst = shared == null;
      shared = shared == null ? connect.get() : shared;
      used = shared;
    }
    var unused =
        used.thenCompose(one -> isFirst || Sessions.isHttp2(one) ? used : connect.get())
            .thenAccept(session -> send(exchange, session, Sessions.isHttp2(used.join())))
            .exceptionally(exchange::fail);
    return exchange.response().whenComplete((head, error) -> retireIf(error != null, used));
  }

  private static void send(Exchange exchange, ProtocolIOSession session, boolean isShared) {
    if (!isShared) {
      var unused = exchange.done().whenComplete((nothing, error) -> session.close());
    }
    exchange.send(session);
  }

  private ProtocolIOSession opened(ProtocolIOSession session) {
    session.setSocketTimeout(Timeout.DISABLED);
    all.removeIf(one -> !one.isOpen());
    all.add(session);
    if (closed) {
      close();
    }
    return session;
  }

  /** Lets the session end with its last watch: it may be dead, or its server only slow. */
  private void retireIf(boolean hasFailed, CompletableFuture<ProtocolIOSession> used) {
    synchronized (this) {
      if (!hasFailed || used != shared) {
        return;
      }
      shared = null;
    }
    var unused =
        used.thenAccept(
            session -> {
              session.setSocketTimeout(LAST_ANSWERS);
              session.enqueue(ShutdownCommand.GRACEFUL, Command.Priority.NORMAL);
            });
  }

  @Override
  public void close() {
    closed = true;
    all.forEach(session -> session.close(CloseMode.IMMEDIATE));
  }
}
