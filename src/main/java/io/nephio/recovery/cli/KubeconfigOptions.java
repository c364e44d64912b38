package io.nephio.recovery.cli;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.nephio.recovery.clusters.MergeUserAgent;
import java.io.File;
import java.security.Security;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that name the management cluster, as kubectl does. */
final class KubeconfigOptions {
  private static final int RETRIES = 3;

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      arity = "0..1",
      fallbackValue = "",
      description =
          "kubeconfig of the management cluster; without FILE, the one that kubectl would use")
  @Nullable String file;

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "context of the kubeconfig (default: the current one)")
  @Nullable String context;

  boolean given() {
    return file != null || context != null;
  }

  /** Returns the flags by which kubectl finds the same cluster. */
  List<String> kubectlFlags() {
    return Stream.of(
            Stream.ofNullable(file).filter(f -> !f.isEmpty()).map(f -> "--kubeconfig=" + f),
            Stream.ofNullable(context).map(c -> "--context=" + c))
        .flatMap(flags -> flags)
        .toList();
  }

  /**
   * Returns the operator's client for the management cluster. Without any option, that is the one
   * that kubectl would talk to. A request waits up to 20 s for a server that restarts.
   *
   * @throws IllegalArgumentException with one line, if the kubeconfig cannot be used
   */
  KubernetesClient connectOperator() {
    return connect(config());
  }

  /**
   * Returns a client for somebody who waits for the answer: a server that is not there is soon an
   * error.
   *
   * @param user acts as this user, if one is given
   */
  KubernetesClient connect(@Nullable String user) {
    Config config = config();
    config.setRequestRetryBackoffLimit(RETRIES);
    config.setImpersonateUsername(user);
    return connect(config);
  }

  private Config config() {
    return file == null || file.isEmpty() ? Config.autoConfigure(context) : read(file);
  }

  private static KubernetesClient connect(Config config) {
    // Each client encrypts its private key with a password that it has just made up, and decrypts
    // it again, all in memory. With 10,000 rounds, that is most of the work of creating one.
    Security.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    // Java would keep the password in HTTPS_PROXY from the proxy.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    // HTTP/2 would turn a 401 into a broken connection on Java 17.
    config.setHttp2Disable(true);
    boolean hasCertificate =
        config.getClientCertData() != null || config.getClientCertFile() != null;
    if (hasCertificate && config.getAutoOAuthToken() == null && config.getAuthProvider() == null) {
      // Without a token, the client would look for one in the kubeconfig before every request.
      config.setOauthToken("");
    }
    config.setUserAgent(MergeUserAgent.NAME);
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  private Config read(String path) {
    File kubeconfig = new File(path);
    if (!kubeconfig.canRead() || kubeconfig.isDirectory()) {
      throw new IllegalArgumentException("--kubeconfig: " + path + " cannot be read");
    }
    Config config;
    try {
      config = Config.fromKubeconfig(context, kubeconfig);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("--kubeconfig: " + path + " is not a kubeconfig", e);
    }
    if (config.getCurrentContext() == null) {
      // Without a context, the client would connect as if there were no kubeconfig.
      String missing = context == null ? "no current context" : "no context " + context;
      throw new IllegalArgumentException("--kubeconfig: " + path + " has " + missing);
    }
    return config;
  }
}
