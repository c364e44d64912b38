package io.nephio.recovery.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.Remediation;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.execute.ActionExecutor;
import io.nephio.recovery.execute.ActionExecutors;
import io.nephio.recovery.execute.ActionOutcome;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.servers.AuditEntry;
import io.nephio.recovery.servers.ClusterApi;
import io.nephio.recovery.servers.ClusterApiControllers;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests replacements with Cluster API's own controllers. A merge brings a new Machine and a new
 * Node, for a worker and for a control plane. A merge that has become unsafe changes nothing.
 */
@Tag("ci")
class ClusterApiControllersIT {
  private static final Duration LONG = Duration.ofMinutes(5);

  @AutoClose private static TestEnvironment env;
  @AutoClose private static ClusterApiControllers controllers;

  @BeforeAll
  static void setUp() {
    env = LiveDemo.environment(System.out);
    controllers = ClusterApiControllers.start(env.management);
  }

  @AfterEach
  void clear() {
    env.clear();
  }

  @Test
  void aMergedWorkerReplacementBringsANewMachineAndNode() {
    String namespace = LiveDemo.NAMESPACE;
    try (RealCluster cluster = new RealCluster(env, namespace, LiveDemo.CLUSTER, 1, 4)) {
      GenericKubernetesResource sick = cluster.machines(false).get(0);
      String name = sick.getMetadata().getName();
      ByteArrayOutputStream output = new ByteArrayOutputStream();

      PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
      assertThat(new LiveDemo(env, false, out).replaceWorker(cluster)).isTrue();

      assertThat(names(cluster.machines(false))).hasSize(4).doesNotContain(name);
      assertThat(cluster.client().nodes().withName(RealCluster.node(sick)).get()).isNull();
      assertThat(deleted(namespace)).containsExactly(name);
      assertThat(output.toString(StandardCharsets.UTF_8))
          .contains("/nephio/mgmt/pulls/", "merging will cordon Node", "Replaced, once");
    }
  }

  /** The operator was installed with kpt. Flux runs in the management cluster. */
  @Test
  void aMergedRestartIsAppliedByFlux() {
    try (FluxCluster cluster = new FluxCluster(env)) {
      List<String> before = cluster.pods();
      ByteArrayOutputStream output = new ByteArrayOutputStream();

      PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
      assertThat(new LiveDemo(env, false, out).restart(cluster)).isTrue();

      assertThat(cluster.pods()).hasSize(2).doesNotContainAnyElementsOf(before);
      assertThat(output.toString(StandardCharsets.UTF_8))
          .contains(
              "Flux's Kustomization default/regional applies it", "changes by the operator: none");
    }
  }

  @Test
  void aMergedControlPlaneReplacementBringsANewMemberAndAnUnsafeOneNothing() {
    try (RealCluster cluster = new RealCluster(env, "plane", "edge72", 3, 0)) {
      env.applyPolicy("plane", "fleet");
      env.start();
      GenericKubernetesResource sick = cluster.machines(true).get(0);
      cluster.nodeDies(sick);
      Remediation proposed = env.await("plane", Phase.Proposed);

      env.approver.merge(proposed);

      await("plane", Phase.Succeeded);
      List<GenericKubernetesResource> now = newestFirst(cluster.machines(true));
      assertThat(names(now)).hasSize(3).doesNotContain(sick.getMetadata().getName());
      assertThat(deleted("plane")).as("by the operator").isEmpty();
      assertThat(env.events("plane", proposed.getMetadata().getName()))
          .anyMatch(e -> "RemediationRequested".equals(e.getReason()));

      assertUnsafeMergeIsRefused(cluster, now);
    }
  }

  @Test
  void aSickMemberGoesBeforeTheRolloutThatWaitsForIt() {
    new SickMember(env, ClusterApi.Line.V1BETA1).goesBeforeTheRolloutThatWaitsForIt();
  }

  @Test
  void aMemberIsReplacedOnceTwoOthersRun() {
    new SickMember(env, ClusterApi.Line.V1BETA1).isReplacedOnceTwoOthersRun();
  }

  /** Fails the other members after the proposal. Then no member may be removed any more. */
  private static void assertUnsafeMergeIsRefused(
      RealCluster cluster, List<GenericKubernetesResource> members) {
    awaitApiServers(members, true);
    cluster.nodeDies(members.get(0));
    TestEnvironment.waiting().atMost(LONG).until(() -> proposals().size() == 1);
    Remediation proposed = proposals().get(0);
    setApiServer(cluster.client(), RealCluster.node(members.get(1)), false);
    setApiServer(cluster.client(), RealCluster.node(members.get(2)), false);
    cluster.touchControlPlane();
    awaitApiServers(members.subList(1, 3), false);
    TestEnvironment.waiting()
        .atMost(LONG)
        .until(
            () ->
                env.approver.statuses(proposed, WellKnownNames.PREFLIGHT_STATUS).stream()
                    .anyMatch(status -> status.contains("quorum would be lost without it")));

    env.approver.merge(proposed);

    TestEnvironment.waiting()
        .atMost(LONG)
        .until(
            () ->
                Conditions.find(read(proposed).status().conditions(), "Blocked")
                    .map(c -> c.getReason())
                    .orElse("")
                    .equals("NoLongerAllowed"));
    assertThat(names(cluster.machines(true))).isEqualTo(names(members));
    assertThat(members)
        .allSatisfy(
            m ->
                assertThat(env.management.client().resource(m).get().getMetadata().getAnnotations())
                    .doesNotContainKey("cluster.x-k8s.io/remediate-machine"));
    env.stop();
    assertApprovalIsWithdrawnWithoutNode(cluster, members, LedgerStore.entry(read(proposed)));
  }

  /**
   * Asks the controller for a member that it refuses to replace now, and withdraws that when the
   * member has lost its Node. Once the others are well again, the controller must not replace it.
   */
  private static void assertApprovalIsWithdrawnWithoutNode(
      RealCluster cluster, List<GenericKubernetesResource> members, LedgerEntry entry) {
    String etcd = "etcd-" + RealCluster.node(members.get(1));
    try (Connections connections = new Connections(env.management.client())) {
      cluster.breakEtcd(etcd);
      ActionExecutor replace =
          new ActionExecutors(connections, InstantSource.system(), merged -> Optional.empty())
              .of(entry.spec())
              .orElseThrow();
      assertThat(replace.act(entry, Optional::empty)).isInstanceOf(ActionOutcome.Asked.class);
      TestEnvironment.waiting()
          .atMost(LONG)
          .until(() -> replace.progress(entry).toString().contains("etcd"));
      cluster.nodeIsDeleted(members.get(0));

      TestEnvironment.waiting()
          .atMost(LONG)
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> replace.undo(entry).isEmpty());

      cluster.mendEtcd(etcd);
      members.subList(1, 3).forEach(m -> setApiServer(cluster.client(), RealCluster.node(m), true));
      cluster.touchControlPlane();
      awaitApiServers(members.subList(1, 3), true);
      TestEnvironment.waiting()
          .during(Duration.ofSeconds(25))
          .pollInterval(Duration.ofSeconds(1))
          .until(
              () -> {
                cluster.touchControlPlane();
                return names(cluster.machines(true)).equals(names(members));
              });
    }
  }

  private static void awaitApiServers(List<GenericKubernetesResource> members, boolean healthy) {
    TestEnvironment.waiting()
        .atMost(LONG)
        .until(
            () ->
                members.stream()
                    .map(m -> env.management.client().resource(m).get())
                    .allMatch(m -> RealCluster.isTrue(m, "APIServerPodHealthy") == healthy));
  }

  private static List<Remediation> proposals() {
    return env.remediations().stream().filter(r -> r.status().phase() == Phase.Proposed).toList();
  }

  private static Remediation read(Remediation one) {
    return env.management.client().resource(one).get();
  }

  private static void await(String namespace, Phase phase) {
    try {
      TestEnvironment.waiting()
          .atMost(LONG)
          .until(() -> env.remediation(namespace).status().phase() == phase);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(env.remediation(namespace).status() + "\n" + controllers.log(), e);
    }
  }

  /**
   * Sorts Machines so that the first does not lead etcd. The controller cannot replace a leader
   * without a Node, approved or not.
   */
  private static List<GenericKubernetesResource> newestFirst(
      List<GenericKubernetesResource> oldestFirst) {
    List<GenericKubernetesResource> machines = new ArrayList<>(oldestFirst);
    Collections.reverse(machines);
    return machines;
  }

  private static List<String> names(List<GenericKubernetesResource> machines) {
    return machines.stream().map(m -> m.getMetadata().getName()).sorted().toList();
  }

  private static void setApiServer(KubernetesClient inside, String node, boolean healthy) {
    Pod pod = inside.pods().inNamespace("kube-system").withName("kube-apiserver-" + node).get();
    pod.getStatus().getConditions().forEach(c -> c.setStatus(healthy ? "True" : "False"));
    String conditions = inside.getKubernetesSerialization().asJson(pod.getStatus().getConditions());
    inside
        .pods()
        .inNamespace("kube-system")
        .withName("kube-apiserver-" + node)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\": {\"phase\": \"%s\", \"conditions\": %s}}"
                .formatted(healthy ? "Running" : "Failed", conditions));
  }

  private static List<String> deleted(String namespace) {
    return env.deletedMachines().stream()
        .filter(e -> e.user().equals(TestEnvironment.OPERATOR) && e.namespace().equals(namespace))
        .map(AuditEntry::name)
        .toList();
  }
}
