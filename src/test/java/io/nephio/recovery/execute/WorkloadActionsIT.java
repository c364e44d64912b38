package io.nephio.recovery.execute;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationSpec.ClusterIdentity;
import io.nephio.recovery.api.RemediationSpec.PodRef;
import io.nephio.recovery.api.RemediationSpec.Target;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Execution;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import io.nephio.recovery.plan.LedgerEntries;
import io.nephio.recovery.servers.AuditEntry;
import io.nephio.recovery.servers.ClusterApi;
import io.nephio.recovery.servers.KubeApiServer;
import io.nephio.recovery.servers.TestNodes;
import io.nephio.recovery.servers.TestPods;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * One server is both management and workload cluster, without controllers: the test does what a
 * kubelet would do. Every test has its own namespace and Nodes.
 */
class WorkloadActionsIT {
  private static final String USER = "recovery-operator";
  private static final String REMEDIATION = "one-1f2e3d4c";
  private static final String MARK = "recovery.nephio.io/cordoned-by";
  private static final Fence INTACT = Optional::empty;
  private static final Fence BROKEN = () -> Optional.of("another process leads");

  @AutoClose private static KubeApiServer server;
  private static KubernetesClient operator;
  private static int count;

  private Connections connections;
  private String name;
  private TestPods pods;

  @BeforeAll
  static void start() {
    server = KubeApiServer.start("both");
    ClusterApi capi = ClusterApi.install(server);
    capi.applyKubeconfig(
        capi.createCluster("edge", "one"), server.kubeconfig(USER, "system:masters"));
    operator = server.client(USER, "system:masters");
  }

  @BeforeEach
  void namespace() {
    name = "t" + count++;
    server
        .client()
        .resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
    pods = new TestPods(server.client(), name);
    connections = new Connections(operator);
  }

  @AfterEach
  void disconnect() {
    connections.close();
  }

  @Test
  void aPodIsEvictedOnceAndAnEventOnItSaysSo() {
    LedgerEntry entry =
        entry(
            Action.DeletePod,
            pods.createPod(pods.createReplicaSet("web", 1), "p", "n", "Crashing"));
    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.NotStarted());

    assertThat(action(entry).act(entry, INTACT)).isEqualTo(new ActionOutcome.Done());

    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.Happened());
    assertThat(action(entry).act(entry, INTACT))
        .isEqualTo(new ActionOutcome.Safe("the pod is gone"));
    assertThat(evictions(false)).extracting(AuditEntry::code).containsExactly(201);
    assertThat(server.client().events().v1().events().inNamespace(name).list().getItems())
        .singleElement()
        .satisfies(
            e -> {
              assertThat(e.getReason()).isEqualTo("PersistentCrashLoop");
              assertThat(e.getNote()).isEqualTo("Deleting pod to force recreate");
              assertThat(e.getRegarding().getName()).isEqualTo("p");
            });
  }

  /** Ends half-way once, because another process leads, and goes on from what is left. */
  @Test
  void aCleanUpDeletesTheFailedPodsOfItsListAndNoOthers() {
    HasMetadata web = pods.createReplicaSet("web", 1);
    Pod first = pods.createPod(web, "first", "n", "Failed");
    Pod second = pods.createPod(web, "second", "n", "Failed");
    Pod replaced = pods.createPod(web, "replaced", "n", "Failed");
    replaced.getMetadata().setUid("another");
    pods.createPod(web, "unlisted", "n", "Failed");
    LedgerEntry entry =
        cleanUp(first, second, replaced, pods.createPod(web, "running", "n", "Ready"));
    AtomicInteger changes = new AtomicInteger();
    Fence breaking = () -> changes.getAndIncrement() == 0 ? INTACT.broken() : BROKEN.broken();

    assertThat(action(entry).act(entry, breaking))
        .isEqualTo(new ActionOutcome.Safe("another process leads"));
    assertThat(evictions(false)).extracting(AuditEntry::name).containsExactly("first");
    assertThat(action(entry).progress(entry))
        .isEqualTo(new ExecutionProgress.Partly("pod " + name + "/second is still there"));
    assertThat(action(entry).act(entry, INTACT)).isEqualTo(new ActionOutcome.Done());

    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.Happened());
    assertThat(action(entry).act(entry, INTACT)).isEqualTo(new ActionOutcome.Done());
    assertThat(evictions(false)).extracting(AuditEntry::name).containsExactly("first", "second");
  }

  private static LedgerEntry cleanUp(Pod... pods) {
    LedgerEntry entry = entry(Action.DeletePod, pods[0]);
    List<PodRef> listed =
        Stream.of(pods)
            .map(Pod::getMetadata)
            .map(m -> new PodRef(m.getNamespace(), m.getName(), m.getUid()))
            .toList();
    return new LedgerEntry(
        entry.name(), LedgerEntries.withPods(entry.spec(), listed), entry.status());
  }

  @Test
  void anotherPodOfTheNameIsLeftAlone() {
    Pod pod = pods.createPod(pods.createReplicaSet("web", 1), "p", "n", "Crashing");
    pod.getMetadata().setUid("another");
    LedgerEntry entry = entry(Action.DeletePod, pod);

    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.Happened());
    assertThat(action(entry).act(entry, INTACT))
        .isEqualTo(new ActionOutcome.Safe("the pod is gone"));
    nothingIsChanged();
  }

  @Test
  void behindABrokenFenceAPodStaysAndNothingIsSaid() {
    LedgerEntry entry =
        entry(
            Action.DeletePod,
            pods.createPod(pods.createReplicaSet("web", 1), "p", "n", "Crashing"));

    assertThat(action(entry).act(entry, BROKEN))
        .isEqualTo(new ActionOutcome.Safe("another process leads"));
    nothingIsChanged();
  }

  @Test
  void aBudgetThatRefusesIsShownAndAskedOnlyOnce() {
    LedgerEntry entry =
        entry(Action.DeletePod, pods.createPod(pods.createReplicaSet("web", 1), "p", "n", "Ready"));
    budget();

    assertThat(action(entry).act(entry, INTACT))
        .isInstanceOfSatisfying(
            ActionOutcome.Safe.class,
            safe ->
                assertThat(safe.why())
                    .startsWith("pod " + name + "/p is refused by its PodDisruptionBudget: "));
    assertThat(evictions(true)).extracting(AuditEntry::code).containsExactly(429);
    nothingIsChanged();
  }

  @Test
  void aRolloutIsRestartedOnceByAMarkThatOnlyWeCanSet() {
    HasMetadata deployment = pods.createDeployment("web", 2);
    LedgerEntry entry = entry(Action.RestartRollout, deployment);
    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.NotStarted());

    assertThat(action(entry).act(entry, INTACT)).isEqualTo(new ActionOutcome.Done());

    Deployment after = deployment("web");
    assertThat(after.getMetadata().getAnnotations())
        .containsEntry("recovery.nephio.io/restarted", "true");
    assertThat(after.getSpec().getTemplate().getMetadata().getAnnotations())
        .isEqualTo(Map.of("kubectl.kubernetes.io/restartedAt", NOW.toString()));
    assertThat(after.getMetadata().getGeneration()).isEqualTo(2);
    assertThat(after.getSpec().getReplicas()).isEqualTo(2);
    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.Happened());
  }

  @Test
  void anAnnotationThatSomebodyCopiedIsNoEvidence() {
    HasMetadata deployment = pods.createDeployment("web", 2);
    LedgerEntry entry = entry(Action.RestartRollout, deployment);
    server
        .client()
        .apps()
        .deployments()
        .inNamespace(name)
        .withName("web")
        .edit(
            d -> {
              d.getMetadata()
                  .setAnnotations(Map.of("recovery.nephio.io/restarted-by", REMEDIATION));
              return d;
            });

    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.NotStarted());
  }

  @Test
  void aWorkloadThatChangesBetweenReadAndApplyIsLeftAlone() {
    LedgerEntry entry = entry(Action.RestartRollout, pods.createDeployment("web", 2));
    Fence touching =
        () -> {
          server.client().apps().deployments().inNamespace(name).withName("web").scale(3);
          return Optional.empty();
        };

    assertThat(action(entry).act(entry, touching))
        .isEqualTo(new ActionOutcome.Safe("the object has just changed"));
    assertThat(deployment("web").getSpec().getTemplate().getMetadata().getAnnotations())
        .isNullOrEmpty();
  }

  @Test
  void anotherWorkloadOfTheNameIsLeftAlone() {
    HasMetadata deployment = pods.createDeployment("web", 2);
    deployment.getMetadata().setUid("another");
    LedgerEntry entry = entry(Action.RestartRollout, deployment);

    assertThat(action(entry).act(entry, INTACT))
        .isEqualTo(new ActionOutcome.Safe("the object is gone"));
    nothingIsChanged();
  }

  @Test
  void podsAreEvictedInTurnEachWhenTheLastOneIsReplaced() {
    HasMetadata web = pods.createReplicaSet("web", 2);
    LedgerEntry entry =
        evicting(
            pods.createPod(web, "a", "n", "Crashing"), pods.createPod(web, "b", "n", "Crashing"));
    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.NotStarted());

    assertThat(action(entry).act(entry, INTACT)).isEqualTo(new ActionOutcome.Done());

    assertThat(evictions(false)).extracting(AuditEntry::name).containsExactly("a");
    assertThat(action(entry).progress(entry))
        .isEqualTo(new ExecutionProgress.Partly("pod " + name + "/b is still there"));
    ActionOutcome waits = new ActionOutcome.Safe("the next pod waits: 0 of 1 others are ready");
    assertThat(action(entry).act(entry, INTACT)).isEqualTo(waits);
    pods.createPod(web, "c", "n", "Crashing");
    assertThat(action(entry).act(entry, INTACT)).isEqualTo(waits);

    pods.createPod(web, "d", "n", "Ready");
    assertThat(action(entry).act(entry, INTACT)).isEqualTo(new ActionOutcome.Done());

    assertThat(evictions(false)).extracting(AuditEntry::name).containsExactly("a", "b");
    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.Happened());
    assertThat(action(entry).act(entry, INTACT))
        .isEqualTo(new ActionOutcome.Safe("the pods are gone or ready"));
  }

  @Test
  void aBudgetThatRefusesTheFirstPodKeepsTheRestartFromBeginning() {
    HasMetadata web = pods.createReplicaSet("web", 2);
    LedgerEntry entry =
        evicting(
            pods.createPod(web, "a", "n", "Crashing"), pods.createPod(web, "b", "n", "Crashing"));
    budget();

    assertThat(action(entry).act(entry, INTACT))
        .isInstanceOfSatisfying(
            ActionOutcome.Safe.class,
            safe ->
                assertThat(safe.why())
                    .startsWith("pod " + name + "/a is refused by its PodDisruptionBudget: "));
    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.NotStarted());
    nothingIsChanged();
  }

  @Test
  void ofARestartNeitherAnotherPodOfTheNameGoesNorAnyBehindABrokenFence() {
    HasMetadata web = pods.createReplicaSet("web", 2);
    Pod first = pods.createPod(web, "a", "n", "Crashing");
    Pod second = pods.createPod(web, "b", "n", "Crashing");
    assertThat(action(evicting(first, second)).act(evicting(first, second), BROKEN))
        .isEqualTo(new ActionOutcome.Safe("another process leads"));

    first.getMetadata().setUid("another");
    LedgerEntry entry = evicting(first);
    assertThat(action(entry).act(entry, INTACT))
        .isEqualTo(new ActionOutcome.Safe("the pods are gone or ready"));
    nothingIsChanged();
  }

  /** It gets ready between the last look and the eviction. */
  @Test
  void aPodThatRecoversInTheLastMomentStays() {
    HasMetadata web = pods.createReplicaSet("web", 1);
    LedgerEntry entry = evicting(pods.createPod(web, "a", "n", "Crashing"));
    Fence late =
        () -> {
          pods.setState("a", "Ready");
          return Optional.empty();
        };

    assertThat(action(entry).act(entry, late))
        .isEqualTo(new ActionOutcome.Safe("pod " + name + "/a has just changed"));
    assertThat(evictions(false)).extracting(AuditEntry::code).containsExactly(409);
    assertThat(action(entry).act(entry, INTACT))
        .isEqualTo(new ActionOutcome.Safe("the pods are gone or ready"));
  }

  /** Two of its three members are on the Node. */
  @Test
  void ofAStatefulSetAMemberLeavesOnlyWhileTheOthersAreReady() {
    LedgerEntry entry = entry(Action.DrainNode, node());
    HasMetadata db = pods.createStatefulSet("db", 3);
    pods.createPod(db, "db-0", name, "Ready");
    pods.createPod(db, "db-1", name, "Ready");
    pods.createPod(db, "db-2", "other", "Crashing");

    action(entry).act(entry, INTACT);
    assertThat(evictions(false)).isEmpty();
    pods.setState("db-2", "Ready");
    action(entry).act(entry, INTACT);
    action(entry).act(entry, INTACT);
    assertThat(evictions(false)).extracting(AuditEntry::name).containsExactly("db-0");

    server.client().pods().inNamespace(name).withName("db-0").withGracePeriod(0).delete();
    action(entry).act(entry, INTACT);
    assertThat(evictions(false)).hasSize(1);
    pods.createPod(db, "db-0", "other", "Ready");
    action(entry).act(entry, INTACT);
    assertThat(evictions(false)).extracting(AuditEntry::name).containsExactly("db-0", "db-1");
  }

  @Test
  void aNodeIsDrainedAsKubectlWouldAndUncordonedWhenItIsWell() {
    LedgerEntry entry = entry(Action.DrainNode, node());
    HasMetadata web = pods.createReplicaSet("web", 2);
    pods.createPod(web, "here", name, "Ready");
    pods.createPod(web, "elsewhere", "other", "Ready");
    pods.createPod(pods.createReplicaSet("batch", 1), "finished", name, "Succeeded");
    pods.createPod(pods.createDaemonSet("agent"), "agent", name, "Ready");
    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.NotStarted());

    assertThat(action(entry).act(entry, INTACT)).isInstanceOf(ActionOutcome.Safe.class);

    assertThat(evictions(false))
        .extracting(AuditEntry::name)
        .containsExactlyInAnyOrder("here", "finished");
    assertThat(action(entry).progress(entry)).isInstanceOf(ExecutionProgress.Partly.class);
    assertThat(Cordon.isMarked(theNode(), REMEDIATION)).isTrue();
    List.of("here", "finished")
        .forEach(
            p -> server.client().pods().inNamespace(name).withName(p).withGracePeriod(0).delete());
    assertThat(action(entry).progress(entry)).isEqualTo(new ExecutionProgress.Happened());

    assertThat(action(entry).cleanUp(entry, false)).isEmpty();
    assertThat(Cordon.isCordoned(theNode())).as("still sick").isTrue();
    assertThat(action(entry).cleanUp(entry, true)).isEmpty();
    assertThat(Cordon.isCordoned(theNode())).isFalse();
    assertThat(theNode().getMetadata().getAnnotations()).doesNotContainKey(MARK);
  }

  @Test
  void ofOneOwnerOnePodAtATimeGoesAndTheLastReadyOneStays() {
    LedgerEntry entry = entry(Action.DrainNode, node());
    HasMetadata web = pods.createReplicaSet("web", 2);
    pods.createPod(web, "a", name, "Ready");
    pods.createPod(web, "b", name, "Ready");

    action(entry).act(entry, INTACT);
    action(entry).act(entry, INTACT);

    assertThat(evictions(false)).hasSize(1);
    assertThat(action(entry).progress(entry)).isInstanceOf(ExecutionProgress.Partly.class);
  }

  @Test
  void aBudgetHoldsUpADrainAndIsNamed() {
    LedgerEntry entry = entry(Action.DrainNode, node());
    HasMetadata web = pods.createReplicaSet("web", 2);
    pods.createPod(web, "here", name, "Ready");
    pods.createPod(web, "elsewhere", "other", "Ready");
    budget();

    assertThat(action(entry).act(entry, INTACT))
        .isInstanceOfSatisfying(
            ActionOutcome.Safe.class,
            safe ->
                assertThat(safe.why())
                    .startsWith("pod " + name + "/here is still there; ")
                    .contains("pod " + name + "/here is refused by its PodDisruptionBudget: "));
    assertThat(evictions(false)).extracting(AuditEntry::code).containsExactly(429);
  }

  @Test
  void aPodThatWouldBeLostForbidsTheDrain() {
    LedgerEntry entry = entry(Action.DrainNode, node());
    pods.createPod(null, "bare", name, "Ready");

    assertThat(action(entry).act(entry, INTACT))
        .isEqualTo(
            new ActionOutcome.Safe("pod " + name + "/bare has no controller and would be lost"));
    nothingIsChanged();
  }

  @Test
  void aPersonWhoUncordonsStopsADrain() {
    LedgerEntry entry = entry(Action.DrainNode, node());
    pods.createPod(pods.createReplicaSet("web", 1), "last", name, "Ready");
    action(entry).act(entry, INTACT);
    assertThat(Cordon.isCordoned(theNode())).isTrue();

    cordon(false);

    assertThat(action(entry).progress(entry))
        .isEqualTo(new ExecutionProgress.Stopped(Cordon.UNCORDONED));
    assertThat(action(entry).act(entry, INTACT))
        .isEqualTo(new ActionOutcome.Safe(Cordon.UNCORDONED));
    assertThat(Cordon.isCordoned(theNode())).isFalse();
    assertThat(action(entry).undo(entry)).isEmpty();
    assertThat(theNode().getMetadata().getAnnotations()).doesNotContainKey(MARK);
  }

  @Test
  void aNodeThatAPersonCordonedIsNotDrained() {
    LedgerEntry entry = entry(Action.DrainNode, node());
    cordon(true);

    assertThat(action(entry).act(entry, INTACT))
        .isEqualTo(
            new ActionOutcome.Safe("the Node is cordoned already: someone is working on it"));
    assertThat(action(entry).undo(entry)).isEmpty();
    assertThat(Cordon.isCordoned(theNode())).isTrue();
  }

  @Test
  void behindABrokenFenceANodeIsNotTouched() {
    LedgerEntry entry = entry(Action.DrainNode, node());
    pods.createPod(pods.createReplicaSet("web", 1), "p", name, "Crashing");

    assertThat(action(entry).act(entry, BROKEN))
        .isEqualTo(new ActionOutcome.Safe("another process leads"));
    nothingIsChanged();
  }

  private void nothingIsChanged() {
    assertThat(
            server.audit().stream()
                .filter(e -> e.user().equals(USER))
                .filter(e -> e.namespace().equals(name) || e.name().equals(name))
                .filter(e -> !e.uri().contains("dryRun=All"))
                .map(AuditEntry::verb))
        .isSubsetOf("get", "list");
  }

  private List<AuditEntry> evictions(boolean dryRun) {
    return server.audit().stream()
        .filter(e -> e.user().equals(USER) && e.subresource().equals("eviction"))
        .filter(e -> e.namespace().equals(name) && e.uri().contains("dryRun=All") == dryRun)
        .toList();
  }

  /** Allows no disruption, because no controller has counted its pods yet. */
  private void budget() {
    server
        .client()
        .resource(
            new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withNamespace(name)
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .withNewMinAvailable(1)
                .withNewSelector()
                .addToMatchLabels("app", "web")
                .endSelector()
                .endSpec()
                .build())
        .create();
  }

  private void cordon(boolean unschedulable) {
    server
        .client()
        .nodes()
        .withName(name)
        .edit(
            n -> {
              n.getSpec().setUnschedulable(unschedulable);
              return n;
            });
  }

  private Node node() {
    return TestNodes.put(server.client(), name, "True", Instant.now());
  }

  private Node theNode() {
    return server.client().nodes().withName(name).get();
  }

  private Deployment deployment(String of) {
    return server.client().apps().deployments().inNamespace(name).withName(of).get();
  }

  private ActionExecutor action(LedgerEntry entry) {
    return new ActionExecutors(connections, () -> NOW, merged -> Optional.empty())
        .of(entry.spec())
        .orElseThrow();
  }

  private static LedgerEntry evicting(Pod... approved) {
    LedgerEntry entry = entry(Action.RestartPods, approved[0]);
    return new LedgerEntry(
        entry.name(),
        LedgerEntries.withPods(
            entry.spec(),
            Stream.of(approved)
                .map(Pod::getMetadata)
                .map(p -> new RemediationSpec.PodRef(p.getNamespace(), p.getName(), p.getUid()))
                .toList()),
        entry.status());
  }

  private static LedgerEntry entry(Action action, HasMetadata target) {
    RemediationSpec spec =
        LedgerEntries.spec(
            action,
            new ClusterIdentity("edge", "one", "", ""),
            new Target(
                target.getApiVersion(),
                target.getKind(),
                target.getMetadata().getNamespace(),
                target.getMetadata().getName(),
                target.getMetadata().getUid()),
            null,
            null);
    return new LedgerEntry(
        REMEDIATION,
        spec,
        RemediationStatus.empty().withExecution(new Execution(NOW, null, null, false, null)));
  }
}
