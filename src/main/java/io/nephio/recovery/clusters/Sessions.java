package io.nephio.recovery.clusters;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.apache.hc.core5.concurrent.DefaultThreadFactory;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.impl.nio.ClientHttp1IOEventHandler;
import org.apache.hc.core5.http.impl.nio.ClientHttp1StreamDuplexerFactory;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.protocol.DefaultHttpProcessor;
import org.apache.hc.core5.http.protocol.HttpProcessor;
import org.apache.hc.core5.http2.config.H2Config;
import org.apache.hc.core5.http2.impl.nio.ClientH2StreamMultiplexerFactory;
import org.apache.hc.core5.http2.impl.nio.ClientH2UpgradeHandler;
import org.apache.hc.core5.http2.protocol.H2RequestContent;
import org.apache.hc.core5.http2.protocol.H2RequestTargetHost;
import org.apache.hc.core5.net.NamedEndpoint;
import org.apache.hc.core5.reactor.DefaultConnectingIOReactor;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.reactor.IOSession;
import org.apache.hc.core5.reactor.ProtocolIOSession;
import org.apache.hc.core5.reactor.ssl.TlsDetails;
import org.apache.hc.core5.reactor.ssl.TransportSecurityLayer;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Opens sessions with API servers, step by step. A few threads read all of them, so nothing that
 * takes an answer may wait.
 */
final class Sessions {
  private static final int MAX_THREADS = 4;
  private static final HttpProcessor HEADERS =
      new DefaultHttpProcessor(H2RequestTargetHost.INSTANCE, H2RequestContent.INSTANCE);

  /** Closes no session because of an answer: a proxy may begin a tunnel in HTTP/1.0. */
  private static final ClientHttp1StreamDuplexerFactory HTTP_1 =
      new ClientHttp1StreamDuplexerFactory(
          HEADERS, null, null, (request, response, context) -> true, null, null, null);

  /** Lets a distant server send a long list without waiting for acknowledgements. */
  private static final H2Config LARGE_WINDOW =
      H2Config.custom()
          .setPushEnabled(false)
          .setInitialWindowSize(1 << 22)
          .setMaxFrameSize(1 << 14)
          .build();

  private static final ClientH2UpgradeHandler HTTP_2 =
      new ClientH2UpgradeHandler(
          new ClientH2StreamMultiplexerFactory(HEADERS, null, LARGE_WINDOW, null, null), null);
  private static final DefaultConnectingIOReactor REACTOR =
      new DefaultConnectingIOReactor(
          (session, attachment) -> new ClientHttp1IOEventHandler(HTTP_1.create(session)),
          IOReactorConfig.custom()
              .setIoThreadCount(Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()))
              .build(),
          new DefaultThreadFactory("api-servers", true),
          null,
          null,
          null,
          null);

  static {
    REACTOR.start();
  }

  private Sessions() {}

  /** Connects to a server or a proxy. The session ends after so long a silence. */
  static CompletableFuture<ProtocolIOSession> connect(HttpHost host, Timeout timeout) {
    // The name gets a thread of its own, because a name server may hang.
    return CompletableFuture.supplyAsync(
            () -> new InetSocketAddress(host.getHostName(), host.getPort()),
            task -> new Thread(task, "names").start())
        .thenCompose(
            address ->
                Sessions.<IOSession>await(
                    done -> {
                      var unused = REACTOR.connect(host, address, null, timeout, null, done);
                    }))
        .thenApply(
            session -> {
              session.setSocketTimeout(timeout);
              return (ProtocolIOSession) session;
            });
  }

  /** Asks the proxy at the other end for a tunnel to the server. */
  static CompletableFuture<ProtocolIOSession> tunnel(
      ProtocolIOSession proxy, HttpHost server, @Nullable String authorization) {
    HttpRequest request = new BasicHttpRequest("CONNECT", server, server.toHostString());
    if (authorization != null) {
      request.addHeader("Proxy-Authorization", authorization);
    }
    Exchange exchange = new Exchange(request, null, (bytes, body) -> {});
    exchange.send(proxy);
    return exchange
        .response()
        .thenApply(
            answer -> {
              if (answer.getCode() != 200) {
                proxy.close();
                throw new CompletionException(
                    new IOException("the proxy answers " + answer.getCode()));
              }
              return proxy;
            });
  }

  /** Encrypts a session for HTTPS, and switches it to HTTP/2 if the server offers that. */
  static CompletableFuture<ProtocolIOSession> encrypt(
      ProtocolIOSession session, HttpHost server, SSLContext tls) {
    if (server.getSchemeName().equals("http")) {
      return CompletableFuture.completedFuture(session);
    }
    return Sessions.<TransportSecurityLayer>await(
            done -> session.startTls(tls, server, null, Sessions::configure, null, null, done))
        .thenCompose(
            encrypted ->
                isHttp2(session)
                    ? await(done -> HTTP_2.upgrade(session, done))
                    : CompletableFuture.completedFuture(session));
  }

  static boolean isHttp2(ProtocolIOSession session) {
    TlsDetails tls = session.getTlsDetails();
    return tls != null && "h2".equals(tls.getApplicationProtocol());
  }

  /** Puts AES last. Without Java's second compiler, it takes four times as long as ChaCha20. */
  private static void configure(NamedEndpoint server, SSLEngine engine) {
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setCipherSuites(
        Stream.of(parameters.getCipherSuites())
            .sorted(Comparator.comparing(name -> name.contains("AES")))
            .toArray(String[]::new));
    parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
    parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
  }

  private static <T> CompletableFuture<T> await(Consumer<FutureCallback<T>> step) {
    CompletableFuture<T> result = new CompletableFuture<>();
    step.accept(
        new FutureCallback<>() {
          @Override
          public void completed(T value) {
            result.complete(value);
          }

          @Override
          public void failed(Exception cause) {
            result.completeExceptionally(cause);
          }

          @Override
          public void cancelled() {
            result.cancel(false);
          }
        });
    return result;
  }
}
