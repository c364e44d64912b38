package io.nephio.recovery.clusters;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.reactor.ProtocolIOSession;
import org.apache.hc.core5.util.Args;
import org.apache.hc.core5.util.Timeout;

/** Creates the clients of the API server with this address. */
record ApiServerClients(URI url) implements HttpClient.Factory {
  /**
   * Creates a client. A broken certificate fails only here, and each parser throws another
   * exception.
   *
   * @param parser shared by all clients, because each builds and keeps a reader for every kind
   */
  static KubernetesClient create(Config config, KubernetesSerialization parser) {
    try {
      return new KubernetesClientBuilder()
          .withConfig(config)
          .withKubernetesSerialization(parser)
          .withHttpClientFactory(new ApiServerClients(URI.create(config.getMasterUrl())))
          .withTaskExecutor(Runnable::run)
          .build();
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("a certificate, key or address in it cannot be read");
    }
  }

  @Override
  public Builder newBuilder(Config config) {
    Builder builder = new Builder(this);
    HttpClientUtils.applyCommonConfiguration(config, builder, this);
    return builder.addOrReplaceInterceptor("merge", new MergeUserAgent());
  }

  /** Serves other servers than this one, such as the issuer of a token. */
  @Override
  public HttpClient.Builder newBuilder() {
    return new JdkHttpClientFactory().newBuilder();
  }

  /** Gets the certificates, the proxy and the credential of a kubeconfig. */
  static final class Builder
      extends StandardHttpClientBuilder<SessionHttpClient, ApiServerClients, Builder> {
    Builder(ApiServerClients server) {
      super(server);
    }

    @Override
    protected Builder newInstance(ApiServerClients server) {
      return new Builder(server);
    }

    @Override
    public SessionHttpClient build() {
      if (client != null) {
        return new SessionHttpClient(this, client.getClosed(), client.session());
      }
      Args.check(proxyAddress == null || proxyType == HttpClient.ProxyType.HTTP, "a SOCKS proxy");
      URI url = clientFactory.url();
      int port = url.getPort() >= 0 ? url.getPort() : url.getScheme().equals("http") ? 80 : 443;
      HttpHost server = new HttpHost(url.getScheme(), HttpHost.create(url).getHostName(), port);
      return new SessionHttpClient(
          this, new AtomicBoolean(), new SharedSession(() -> connect(server)));
    }

    private CompletableFuture<ProtocolIOSession> connect(HttpHost server) {
      Timeout timeout = Timeout.defaultsToInfinite(Timeout.of(connectTimeout));
      return proxy()
          .map(proxy -> new HttpHost(proxy.getHostString(), proxy.getPort()))
          .map(proxy -> Sessions.connect(proxy, timeout))
          .map(proxy -> proxy.thenCompose(to -> Sessions.tunnel(to, server, proxyAuthorization)))
          .orElseGet(() -> Sessions.connect(server, timeout))
          .thenCompose(session -> Sessions.encrypt(session, server, sslContext));
    }

    /** Takes the proxy of Java's options if neither kubeconfig nor environment names one. */
    private Optional<InetSocketAddress> proxy() {
      return Optional.ofNullable(
          proxyAddress != null || proxyType == HttpClient.ProxyType.DIRECT
              ? proxyAddress
              : (InetSocketAddress)
                  ProxySelector.getDefault().select(clientFactory.url()).get(0).address());
    }
  }
}
