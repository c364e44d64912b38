package io.nephio.recovery.servers;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Answers CONNECT as in RFC 9110, and leads every tunnel to one server, whatever its name. */
public final class TunnelProxy implements AutoCloseable {
  private final ServerSocket listener;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final AtomicInteger open = new AtomicInteger();

  /** Starts a proxy that answers with this status line. */
  public TunnelProxy(String server, String status) throws IOException {
    listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    var unused =
        threads.submit(
            () -> {
              while (true) {
                Socket client = listener.accept();
                var unusedTunnel = threads.submit(() -> tunnel(client, URI.create(server), status));
              }
            });
  }

  private long tunnel(Socket client, URI to, String status) throws IOException {
    open.incrementAndGet();
    try (client;
        Socket server = new Socket(to.getHost(), to.getPort())) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      requests.add(head(client.getInputStream()));
      client.getOutputStream().write((status + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
      var unused =
          threads.submit(
              () -> {
                try (client) {
                  return server.getInputStream().transferTo(client.getOutputStream());
                }
              });
      return client.getInputStream().transferTo(server.getOutputStream());
    } finally {
      open.decrementAndGet();
    }
  }

  private static String head(InputStream client) throws IOException {
    StringBuilder head = new StringBuilder();
    for (int next = 0; next >= 0 && head.indexOf("\r\n\r\n") < 0; head.append((char) next)) {
      next = client.read();
    }
    return head.toString();
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Returns the request that began each connection. */
  public List<String> requests() {
    return requests;
  }

  public int openConnections() {
    return open.get();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
  }
}
