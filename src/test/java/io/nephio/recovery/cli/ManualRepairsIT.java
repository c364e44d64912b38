package io.nephio.recovery.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationSpec.ClusterIdentity;
import io.nephio.recovery.api.RemediationSpec.MachineRef;
import io.nephio.recovery.api.RemediationSpec.Owner;
import io.nephio.recovery.api.RemediationSpec.PodRef;
import io.nephio.recovery.api.RemediationSpec.Target;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ManagementScope;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.observe.live.FleetReader;
import io.nephio.recovery.observe.live.FleetSnapshot;
import io.nephio.recovery.plan.LedgerEntries;
import io.nephio.recovery.record.PullRequestSpecs;
import io.nephio.recovery.servers.ClusterApi;
import io.nephio.recovery.servers.KubeApiServer;
import io.nephio.recovery.servers.Metal3;
import io.nephio.recovery.servers.ServerBinaries;
import io.nephio.recovery.servers.TestNodes;
import io.nephio.recovery.servers.TestPods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs in a shell, with the real kubectl, what the plan prints for each repair. One server is both
 * management and workload cluster; the test plays the controllers.
 */
class ManualRepairsIT {
  private static final String ANOTHER = "7b3c1f0e-0000-4000-8000-000000000000";
  private static final ClusterIdentity ONE = new ClusterIdentity("edge", "one", "", "");

  @AutoClose private static KubeApiServer server;
  private static ClusterApi capi;
  private static GenericKubernetesResource cluster;
  private static int count;

  @TempDir Path folder;
  private String name;
  private TestPods pods;

  @BeforeAll
  static void start() {
    server = KubeApiServer.start("both");
    capi = ClusterApi.install(server);
    cluster = capi.createCluster("edge", "one");
    capi.applyKubeconfig(cluster, server.kubeconfig());
  }

  @BeforeEach
  void namespace() throws IOException {
    name = "t" + count++;
    server
        .client()
        .resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
    pods = new TestPods(server.client(), name);
    Files.writeString(folder.resolve("management's config"), server.kubeconfig());
  }

  @Test
  void aPodIsEvicted() throws Exception {
    Pod pod = pods.createPod(pods.createReplicaSet("web", 1), "p", "n", "Crashing");

    assertRefusedUntilTheUidIsRight(script(spec(Action.DeletePod, pod)), pod);

    assertThat(isDeleted(pod)).isTrue();
  }

  @Test
  void failedPodsAreEvicted() throws Exception {
    HasMetadata web = pods.createReplicaSet("web", 1);
    Pod first = pods.createPod(web, "first", "n", "Failed");
    Pod second = pods.createPod(web, "second", "n", "Failed");

    assertRefusedUntilTheUidIsRight(
        script(withPods(spec(Action.DeletePod, first), first, second)), first);

    assertThat(isDeleted(first) && isDeleted(second)).isTrue();
  }

  @Test
  void aRolloutIsRestarted() throws Exception {
    HasMetadata deployment = pods.createDeployment("web", 2);

    assertRefusedUntilTheUidIsRight(script(spec(Action.RestartRollout, deployment)), deployment);

    var template = server.client().apps().deployments().inNamespace(name).withName("web").get();
    assertThat(template.getSpec().getTemplate().getMetadata().getAnnotations())
        .containsOnlyKeys("kubectl.kubernetes.io/restartedAt");
  }

  @Test
  void theNextStalledPodGoesOnlyWhenOneMoreIsReady() throws Exception {
    HasMetadata db = pods.createStatefulSet("db", 2);
    Pod first = pods.createPod(db, "db-0", "n", "Crashing");
    Pod second = pods.createPod(db, "db-1", "n", "Crashing");
    String script = script(withPods(spec(Action.RestartPods, db), first, second));

    Process shell = start(script);
    await().atMost(Duration.ofSeconds(30)).until(() -> isDeleted(first));
    assertThat(isDeleted(second)).isFalse();
    server
        .client()
        .apps()
        .statefulSets()
        .inNamespace(name)
        .withName("db")
        .editStatus(
            s -> {
              s.getStatus().setReplicas(2);
              s.getStatus().setReadyReplicas(1);
              return s;
            });

    assertThat(shell.waitFor()).isZero();
    assertThat(isDeleted(second)).isTrue();
  }

  @Test
  void aNodeIsDrained() throws Exception {
    HasMetadata node = TestNodes.put(server.client(), name, "True", Instant.now());
    Pod pod = pods.createPod(pods.createReplicaSet("batch", 1), "finished", name, "Succeeded");

    assertRefusedUntilTheUidIsRight(script(spec(Action.DrainNode, node)), node);

    assertThat(isCordoned()).isTrue();
    assertThat(isDeleted(pod)).isTrue();
  }

  @Test
  void aWorkerIsCordonedAndItsMachineDeleted() throws Exception {
    HasMetadata node = TestNodes.put(server.client(), name, "Unknown", Instant.now());
    GenericKubernetesResource machine = createWorker();
    String script = script(spec(Action.ReplaceNode, node, machine, "MachineSet"));

    assertThat(run(script.replace(uid(node), ANOTHER))).isNotZero();
    assertThat(isCordoned() || isDeleted(machine)).isFalse();
    assertRefusedUntilTheUidIsRight(script, machine);

    assertThat(isCordoned() && isDeleted(machine)).isTrue();
  }

  /** The health check must be there until the control plane has deleted the Machine. */
  @Test
  void aControlPlaneIsAskedToReplaceItsMember() throws Exception {
    GenericKubernetesResource machine =
        capi.createControlPlaneMachine(capi.createControlPlane(cluster), name);
    String script = script(spec(Action.ReplaceMachine, machine, machine, "KubeadmControlPlane"));

    assertThat(run(script.replace(uid(machine), ANOTHER))).isNotZero();
    assertThat(healthChecks()).isEmpty();
    Process shell = start(script);
    await().atMost(Duration.ofSeconds(30)).until(() -> !healthChecks().isEmpty());
    assertThat(current(machine).getMetadata().getAnnotations())
        .containsEntry("cluster.x-k8s.io/remediate-machine", "");
    server.client().resource(machine).delete();
    capi.removeFinalizers(machine);

    assertThat(shell.waitFor()).isZero();
    assertThat(healthChecks()).isEmpty();
  }

  @Test
  void aHostIsRebooted() throws Exception {
    HasMetadata node = TestNodes.put(server.client(), name, "Unknown", Instant.now());
    GenericKubernetesResource machine = createWorker();
    GenericKubernetesResource host = new Metal3(server).createHost(machine, "boot-1");

    assertRefusedUntilTheUidIsRight(
        script(spec(Action.RebootMachine, node, machine, "MachineSet")), host);

    assertThat(Metal3.isAsked((GenericKubernetesResource) current(host))).isTrue();
  }

  @Test
  void aMissingDefinitionIsCreatedAndOneThatIsThereIsApplied() throws Exception {
    Files.createDirectories(folder.resolve("crds"));
    Files.writeString(
        folder.resolve("crds/upf.yaml"),
        """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: upfs.core.example}
        spec:
          group: core.example
          scope: Namespaced
          names: {kind: Upf, plural: upfs}
          versions:
            - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
        """);
    String missing = script(PullRequestSpecs.crd());
    assertThat(run(missing)).isZero();
    assertThat(run(missing)).as("it is there now").isNotZero();

    HasMetadata crd =
        server
            .client()
            .apiextensions()
            .v1()
            .customResourceDefinitions()
            .withName("upfs.core.example")
            .get();
    assertRefusedUntilTheUidIsRight(script(PullRequestSpecs.crd(uid(crd))), crd);
  }

  /** Runs the script with another uid of this object first. */
  private void assertRefusedUntilTheUidIsRight(String script, HasMetadata object) throws Exception {
    String before = current(object).getMetadata().getResourceVersion();
    assertThat(script).contains(uid(object));
    assertThat(run(script.replace(uid(object), ANOTHER))).isNotZero();
    assertThat(current(object).getMetadata().getResourceVersion()).isEqualTo(before);
    assertThat(run(script)).isZero();
  }

  private String script(RemediationSpec spec) {
    return new ManualRepairs(
            Ledger.empty(), List.of("--kubeconfig=" + folder.resolve("management's config")))
        .script(spec, seen());
  }

  private static Cluster seen() {
    try (Connections connections = new Connections(server.client())) {
      FleetSnapshot read =
          new FleetReader(connections, (done, all) -> {}).read(ManagementScope.NONE, Instant.now());
      return ((FleetSnapshot.Seen) read).fleet().clusters().get(0);
    }
  }

  private int run(String script) throws Exception {
    return start(script).waitFor();
  }

  private Process start(String script) throws IOException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", script).directory(folder.toFile());
    shell
        .environment()
        .merge("PATH", ServerBinaries.folder("kubectl") + ":", (path, own) -> own + path);
    shell.environment().put("HOME", folder.toString());
    return shell.inheritIO().start();
  }

  private GenericKubernetesResource createWorker() {
    return capi.createWorkerMachine(
        capi.createMachineSet(capi.createMachineDeployment(cluster, "md-" + name, 3)), name);
  }

  private RemediationSpec spec(Action action, HasMetadata target) {
    return LedgerEntries.spec(action, ONE, target(target), null, null);
  }

  private RemediationSpec spec(
      Action action, HasMetadata target, HasMetadata machine, String owner) {
    return LedgerEntries.spec(
        action,
        ONE,
        target(target),
        new MachineRef("edge", name, uid(machine)),
        new Owner("", owner, "edge", "owner", ""));
  }

  private static RemediationSpec withPods(RemediationSpec spec, Pod... pods) {
    return LedgerEntries.withPods(
        spec,
        Stream.of(pods)
            .map(p -> new PodRef(p.getMetadata().getNamespace(), p.getMetadata().getName(), uid(p)))
            .toList());
  }

  private static Target target(HasMetadata object) {
    return new Target(
        object.getApiVersion(),
        object.getKind(),
        object.getMetadata().getNamespace(),
        object.getMetadata().getName(),
        uid(object));
  }

  private static String uid(HasMetadata object) {
    return object.getMetadata().getUid();
  }

  private static @Nullable HasMetadata current(HasMetadata object) {
    return server.client().resource(object).get();
  }

  private static boolean isDeleted(HasMetadata object) {
    HasMetadata now = current(object);
    return now == null || now.getMetadata().getDeletionTimestamp() != null;
  }

  private boolean isCordoned() {
    return Boolean.TRUE.equals(
        server.client().nodes().withName(name).get().getSpec().getUnschedulable());
  }

  private static List<GenericKubernetesResource> healthChecks() {
    return server
        .client()
        .genericKubernetesResources("cluster.x-k8s.io/v1beta1", "MachineHealthCheck")
        .inNamespace("edge")
        .list()
        .getItems();
  }
}
