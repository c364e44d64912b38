package io.nephio.recovery.observe.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.ManagementScope;
import io.nephio.recovery.servers.ClusterApi;
import io.nephio.recovery.servers.FaultProxy;
import io.nephio.recovery.servers.KubeApiServer;
import io.nephio.recovery.servers.TestNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Changes credentials and addresses while the clusters are watched. */
@Tag("ci")
class FleetWatcherIT {
  private static final ClusterRef EDGE = new ClusterRef("default", "edge01");
  private static final Duration PACE = Duration.ofMillis(500);

  private static final String ACCOUNT =
      """
      apiVersion: v1
      kind: ServiceAccount
      metadata: {namespace: default, name: %1$s}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {namespace: default, name: %1$s}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: %1$s}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, namespace: default, name: %1$s}]
      """;

  @AutoClose private static KubeApiServer management;
  @AutoClose private static KubeApiServer workload;
  private static ClusterApi capi;
  private static GenericKubernetesResource cluster;

  @BeforeAll
  static void start() {
    management = KubeApiServer.start("management");
    workload = KubeApiServer.start("workload");
    capi = ClusterApi.install(management);
    cluster = capi.createCluster(EDGE.namespace(), EDGE.name());
  }

  /** What a kubeconfig loses its worth by. */
  @SuppressWarnings("ImmutableEnumChecker") // One test uses each once.
  enum End {
    token {
      @Override
      String kubeconfig() {
        return workload
            .kubeconfig()
            .replaceFirst("user: \\{[^}]*}", "user: {token: " + token(workload, "old") + "}");
      }

      @Override
      void end() {
        revoke(workload, "old");
      }
    },
    certificate {
      @Override
      String kubeconfig() {
        return workload.kubeconfig(Duration.ofSeconds(10), "old", "system:masters");
      }
    },
    address {
      private FaultProxy proxy;

      @Override
      String kubeconfig() {
        proxy = FaultProxy.to(workload, workload.kubeconfig(), new FaultProxy.Interceptor() {});
        return proxy.kubeconfig();
      }

      @Override
      void end() {
        proxy.close();
      }
    };

    abstract String kubeconfig();

    void end() {}
  }

  /** Cluster API writes the new kubeconfig long before the old one ends. */
  @ParameterizedTest
  @EnumSource
  void aNewKubeconfigIsUsedAsSoonAsTheOldOneIsRefused(End old) {
    capi.applyKubeconfig(cluster, old.kubeconfig());
    TestNodes.put(workload.client(), old.name(), "True", Instant.now());
    try (Connections connections = new Connections(management.client());
        FleetWatcher fleet = watch(connections)) {
      waiting().until(() -> isReady(fleet, old.name()));

      String user = "new-" + old.name();
      capi.applyKubeconfig(cluster, workload.kubeconfig(user, "system:masters"));
      old.end();

      waiting()
          .until(
              () -> {
                assertThat(read(fleet).connectivity()).isEqualTo(new Connectivity.Reached());
                return workload.audit().stream().anyMatch(e -> e.user().equals(user));
              });
      TestNodes.put(workload.client(), old.name(), "False", Instant.now());
      waiting().until(() -> !isReady(fleet, old.name()));
    }
  }

  @Test
  void aClusterThatHasNotAnsweredYetIsNotTakenForHealthy() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Connections connections = new Connections(management.client());
        FleetWatcher fleet = watch(connections)) {
      String address = "https://127.0.0.1:" + silent.getLocalPort();
      capi.applyKubeconfig(cluster, workload.kubeconfig().replace(workload.url(), address));
      waiting().until(() -> find(fleet).isPresent());
      assertThat(read(fleet).connectivity()).isEqualTo(new Connectivity.NotTried());
      assertThat(read(fleet).nodes()).isEqualTo(new Listing.NotRead<>(FleetReader.NOT_ASKED));
      assertThat(fleet.isComplete()).isFalse();
      assertThat(fleet.isListing()).isTrue();
      // The others do not wait for it any longer.
      waiting().until(() -> fleet.isComplete() && !fleet.isListing());
    }
  }

  /** The kubelet renews the token of a pod in its file. */
  @Test
  void theOwnTokenIsReadAgain(@TempDir Path folder) throws IOException {
    capi.applyKubeconfig(cluster, workload.kubeconfig());
    Path file = Files.writeString(folder.resolve("token"), token(management, "old"));
    Config config = inCluster(file);
    try (KubernetesClient client = KubeApiServer.connect(config);
        Connections connections = new Connections(client);
        FleetWatcher fleet = watch(connections)) {
      waiting().until(() -> find(fleet).isPresent());

      Files.writeString(file, token(management, "new"));
      revoke(management, "old");
      management.restart();

      capi.createCluster("default", "edge02");
      waiting()
          .until(
              () ->
                  fleet.readCached(new ClusterRef("default", "edge02"), Instant.now())
                      instanceof ClusterReadResult.Found);
    } finally {
      System.clearProperty(Config.KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN_FILE_SYSTEM_PROPERTY);
      System.clearProperty(Config.KUBERNETES_AUTH_TRYKUBECONFIG_SYSTEM_PROPERTY);
    }
  }

  /** Connects as a pod does, with its token in a file. */
  private static Config inCluster(Path token) {
    System.setProperty(
        Config.KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN_FILE_SYSTEM_PROPERTY, token.toString());
    System.setProperty(Config.KUBERNETES_AUTH_TRYKUBECONFIG_SYSTEM_PROPERTY, "false");
    Config config = Config.autoConfigure(null);
    config.setMasterUrl(management.url());
    config.setCaCertData(management.config().getCaCertData());
    config.setHttp2Disable(true);
    return config;
  }

  private static ConditionFactory waiting() {
    return await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(50));
  }

  private static FleetWatcher watch(Connections connections) {
    return new FleetWatcher(connections, () -> {}, InstantSource.system());
  }

  private static Optional<Cluster> find(FleetWatcher fleet) {
    return fleet.snapshot(Instant.now(), ManagementScope.NONE, PACE, c -> true)
            instanceof FleetSnapshot.Seen seen
        ? seen.fleet().clusters().stream().filter(c -> c.ref().equals(EDGE)).findFirst()
        : Optional.empty();
  }

  private static Cluster read(FleetWatcher fleet) {
    return find(fleet).orElseThrow();
  }

  private static boolean isReady(FleetWatcher fleet, String node) {
    return find(fleet).stream()
        .flatMap(c -> c.nodes().items().stream())
        .anyMatch(n -> n.ref().name().equals(node) && n.isReady());
  }

  /** Returns a token that is valid as long as the Secret of this name exists. */
  private static String token(KubeApiServer server, String name) {
    server.apply(ACCOUNT.formatted(name));
    String uid =
        server
            .client()
            .secrets()
            .inNamespace("default")
            .withName(name)
            .get()
            .getMetadata()
            .getUid();
    return server
        .client()
        .serviceAccounts()
        .inNamespace("default")
        .withName(name)
        .tokenRequest(
            new TokenRequestBuilder()
                .withNewSpec()
                .withNewBoundObjectRef("v1", "Secret", name, uid)
                .endSpec()
                .build())
        .getStatus()
        .getToken();
  }

  private static void revoke(KubeApiServer server, String name) {
    server.client().secrets().inNamespace("default").withName(name).delete();
  }
}
