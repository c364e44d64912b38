package io.nephio.recovery.clusters;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Reads a kubeconfig from a Secret. Refuses commands and file paths in it: a person who may write
 * the Secret must not gain a shell or a file of the operator.
 */
final class Kubeconfig {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  private Kubeconfig() {}

  /**
   * Returns settings for a client that reports errors at once: retries would hide a dead server for
   * 20 s.
   *
   * @throws IllegalArgumentException without any of the text, which contains a credential
   */
  static Config config(String text) {
    check(text);
    Config config;
    try {
      config = Config.fromKubeconfig(text);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("it is not a kubeconfig");
    }
    if (config.getCurrentContext() == null) {
      // Without a context, the client would connect as if there were no kubeconfig.
      throw new IllegalArgumentException("it has no current context");
    }
    return new ConfigBuilder(config)
        .withUserAgent(MergeUserAgent.NAME)
        .withRequestRetryBackoffLimit(0)
        .withConnectionTimeout((int) CONNECT_TIMEOUT.toMillis())
        .withRequestTimeout((int) REQUEST_TIMEOUT.toMillis())
        .build();
  }

  private static void check(String text) {
    io.fabric8.kubernetes.api.model.Config parsed;
    try {
      parsed = Serialization.unmarshal(text, io.fabric8.kubernetes.api.model.Config.class);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("it is not YAML");
    }
    if (parsed == null || parsed.getClusters() == null || parsed.getClusters().isEmpty()) {
      throw new IllegalArgumentException("it names no cluster");
    }
    boolean files = parsed.getClusters().stream().anyMatch(Kubeconfig::namesFile);
    if (files || parsed.getUsers().stream().anyMatch(Kubeconfig::namesCommandOrFile)) {
      throw new IllegalArgumentException(
          "it names a command or a file, and only certificates and tokens inside it are used");
    }
  }

  private static boolean namesFile(@Nullable NamedCluster cluster) {
    return cluster != null
        && cluster.getCluster() != null
        && cluster.getCluster().getCertificateAuthority() != null;
  }

  private static boolean namesCommandOrFile(@Nullable NamedAuthInfo user) {
    AuthInfo info = user == null ? null : user.getUser();
    return info != null
        && (info.getExec() != null
            || info.getAuthProvider() != null
            || info.getClientCertificate() != null
            || info.getClientKey() != null
            || info.getTokenFile() != null);
  }
}
