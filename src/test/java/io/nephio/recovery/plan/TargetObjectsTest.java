package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.condition;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.controlPlaneMachine;
import static io.nephio.recovery.facts.FleetSample.host;
import static io.nephio.recovery.facts.FleetSample.node;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.ready;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static io.nephio.recovery.facts.FleetSample.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.FailureClass;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationSpec.Owner;
import io.nephio.recovery.api.RemediationSpec.Target;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterResourcesSample;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.MachineSample;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.WorkloadSample;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.repair.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the verdict on Nodes, pods, workloads and CRDs after the action. */
class TargetObjectsTest {
  private static final Instant STARTED = ago("PT5M");
  private static final Instant LONG = ago("PT2H");
  private static final String CRD = "fruits.example.com";

  private static final RemediationSpec REPLACE =
      LedgerEntries.worker(RemediationStatus.empty()).spec();
  private static final RemediationSpec DRAIN =
      LedgerEntries.entry(
              TestPlans.plan(
                      TestPolicies.policy(""),
                      new Fleet(List.of(nodes(pressed("n1", LONG), ready("n2")))),
                      Ledger.empty(),
                      NOW)
                  .proposals()
                  .get(0),
              Phase.Proposed)
          .spec();
  private static final RemediationSpec DELETE =
      spec(
          Action.DeletePod,
          FailureClass.Crash,
          new Target("v1", "Pod", "shop", "p1", "pod-uid-p1"),
          new Owner("apps/v1", "Deployment", "shop", "web", "1"));
  private static final RemediationSpec RESTART =
      spec(
          Action.RestartRollout,
          FailureClass.Rollout,
          new Target("apps/v1", "Deployment", "shop", "web", "workload-uid-web"),
          new Owner("apps/v1", "Deployment", "shop", "web", "2"));
  private static final RemediationSpec REAPPLY =
      spec(
          Action.ReapplyCrd,
          FailureClass.Crd,
          new Target("apiextensions.k8s.io/v1", "CustomResourceDefinition", null, CRD, ""),
          null);

  static Stream<Arguments> after() {
    return Stream.of(
        arguments("well", DRAIN, nodes(ready("n1")), "Healthy"),
        arguments("still pressed", DRAIN, nodes(pressed("n1", LONG)), "Deferred/NotYet"),
        arguments("pressed anew", DRAIN, nodes(pressed("n1", NOW)), "Deferred/NotYet"),
        arguments("gone", DRAIN, nodes(ready("n2")), "Deferred/NotYet"),
        arguments(
            "still there", DELETE, in(shop().pods(pod("p1").namespace("shop"))), "Deferred/NotYet"),
        arguments(
            "its place is taken",
            DELETE,
            in(shop().pods(pod("p2").namespace("shop")).workloads(web())),
            "Healthy"),
        arguments(
            "one is missing",
            DELETE,
            in(shop().pods(pod("p2").namespace("shop")).workloads(web().ready(2, 3))),
            "Deferred/NotYet"),
        arguments(
            "replaced before, still there",
            LedgerEntries.withPods(DELETE, "p1", "p2"),
            in(shop().pods(pod("p2").namespace("shop")).workloads(web())),
            "Deferred/NotYet"),
        arguments(
            "replaced before, gone",
            LedgerEntries.withPods(DELETE, "p1", "p2"),
            in(shop().pods(pod("p3").namespace("shop"))),
            "Healthy"),
        arguments("nobody knows", DELETE, in(shop().podsNotRead()), "Unseen"),
        arguments("all ready", RESTART, in(shop().workloads(web())), "Healthy"),
        arguments("not all", RESTART, in(shop().workloads(web().ready(2, 3))), "Deferred/NotYet"),
        arguments(
            "not begun", RESTART, in(shop().workloads(web().notObserved())), "Deferred/NotYet"),
        arguments(
            "not all of the newest template",
            RESTART,
            in(shop().workloads(web().updated(2))),
            "Deferred/NotYet"),
        arguments(
            "a StatefulSet that keeps some on purpose",
            RESTART,
            in(shop().workloads(workload("StatefulSet", "web").namespace("shop").updated(2))),
            "Healthy"),
        arguments("established", REAPPLY, in(established(Status.True)), "Healthy"),
        arguments("not established", REAPPLY, in(established(Status.False)), "Deferred/NotYet"),
        arguments(
            "being deleted",
            REAPPLY,
            in(shop().crd(CRD, Optional.of(NOW), condition("Established", Status.True, LONG))),
            "Deferred/NotYet"),
        arguments("missing", REAPPLY, in(shop()), "Deferred/NotYet"));
  }

  static Stream<Arguments> machines() {
    return Stream.of(
        arguments("a new one", next(), ready("m2"), "Healthy"),
        arguments("a new one that starts", next().withoutNode(), ready("m1"), "Deferred/NotYet"),
        arguments("its Node is silent", next(), silent("m2", NOW), "Deferred/NotYet"),
        arguments("older than the action", next().created(LONG), ready("m2"), "Deferred/NotYet"),
        arguments("as old as the action", next().created(STARTED), ready("m2"), "Healthy"),
        arguments("on its way out", next().deleting(), ready("m2"), "Deferred/NotYet"),
        arguments(
            "of another owner", next().ownedByDeployment("md-9"), ready("m2"), "Deferred/NotYet"),
        arguments("of no owner", next().withoutController(), ready("m2"), "Deferred/NotYet"));
  }

  @ParameterizedTest(name = "{0}: {3}")
  @MethodSource("machines")
  void aMachineIsReplacedByOneOfItsOwner(
      String what, MachineSample machine, Node node, String health) {
    Cluster cluster = cluster("c").machines(machine).nodes(node).cluster();

    assertThat(VerdictText.kind(after(REPLACE, cluster))).isEqualTo(health);
  }

  private static Cluster rebooted(Node node) {
    return cluster("c")
        .machines(worker("m1"))
        .nodes(node)
        .hosts(host("m1").rebootedFrom("boot-1"))
        .cluster();
  }

  private static Node booted(String bootId) {
    Node ready = ready("m1");
    return new Node(
        ready.ref(),
        false,
        false,
        Map.of(),
        Map.of(),
        List.of(),
        ready.host(),
        bootId,
        ready.conditions());
  }

  static Stream<Arguments> reboots() {
    Connectivity lost = new Connectivity.Unreachable(LONG, "timeout");
    return Stream.of(
        arguments("back after another boot", rebooted(booted("boot-2")), "Healthy"),
        arguments("not switched off yet", rebooted(booted("boot-1")), "Deferred/NotYet"),
        arguments("still booting", rebooted(silent("m1", LONG)), "Deferred/NotYet"),
        arguments(
            "its boot ID before is unknown",
            cluster("c").machines(worker("m1")).nodes(booted("boot-1")).cluster(),
            "Healthy"),
        arguments(
            "replaced meanwhile",
            cluster("c").machines(next()).nodes(ready("m2")).cluster(),
            "Deferred/NotYet"),
        arguments(
            "its cluster is unreachable",
            cluster("c")
                .machines(worker("m1"), controlPlaneMachine("cp"))
                .connectivity(lost)
                .nodesNotRead()
                .cluster(),
            "Unseen"),
        arguments(
            "its cluster is unreachable without it",
            cluster("c")
                .machines(controlPlaneMachine("m1"))
                .connectivity(lost)
                .nodesNotRead()
                .cluster(),
            "Deferred/NotYet"));
  }

  @ParameterizedTest(name = "{0}: {2}")
  @MethodSource("reboots")
  void aRebootedMachineComesBackItself(String what, Cluster cluster, String health) {
    RemediationSpec spec =
        LedgerEntries.spec(
            Action.RebootMachine,
            REPLACE.cluster(),
            REPLACE.target(),
            REPLACE.machine(),
            REPLACE.owner());

    assertThat(VerdictText.kind(after(spec, cluster))).isEqualTo(health);
  }

  private static MachineSample next() {
    return worker("m2").created(NOW);
  }

  static Stream<Arguments> clusters() {
    return Stream.of(
        arguments("cluster-uid-c", "kube-system-uid-c", "Deferred/NotYet"),
        arguments("", "", "Deferred/NotYet"),
        arguments("another", "kube-system-uid-c", "WrongCluster"),
        arguments("cluster-uid-c", "another", "WrongCluster"));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void itIsTheClusterThatWasApproved(String uid, String kubeSystemUid, String verdict) {
    RemediationSpec.ClusterIdentity approved =
        new RemediationSpec.ClusterIdentity("default", "c", uid, kubeSystemUid);
    RemediationSpec spec =
        LedgerEntries.spec(
            REPLACE.action(), approved, REPLACE.target(), REPLACE.machine(), REPLACE.owner());

    assertThat(VerdictText.kind(after(spec, cluster("c").cluster()))).isEqualTo(verdict);
  }

  @ParameterizedTest(name = "{0}: {3}")
  @MethodSource("after")
  void afterTheAct(String what, RemediationSpec spec, Cluster cluster, String health) {
    assertThat(VerdictText.kind(after(spec, cluster))).isEqualTo(health);
  }

  static Stream<Arguments> gone() {
    return Stream.of(
        arguments(DRAIN, nodes(ready("n2"))),
        arguments(RESTART, in(shop())),
        arguments(REPLACE, cluster("c").machines(next()).cluster()));
  }

  @ParameterizedTest
  @MethodSource("gone")
  void whatIsGoneNeedsNoRepair(RemediationSpec spec, Cluster cluster) {
    assertThat(VerdictText.kind(verdict(spec, Phase.Proposed, cluster))).isEqualTo("Gone");
  }

  /** Returns the verdict in phase Verifying. */
  static Verdict after(RemediationSpec spec, Cluster cluster) {
    return verdict(spec, Phase.Verifying, cluster);
  }

  private static Verdict verdict(RemediationSpec spec, Phase phase, Cluster cluster) {
    RemediationStatus status =
        RemediationStatus.empty()
            .with(phase, "", "")
            .withExecution(new RemediationStatus.Execution(STARTED, NOW, null, false, null));
    return Planner.verdict(
        TestPolicies.policy(""),
        cluster,
        new LedgerEntry("mine", spec, status),
        Ledger.empty(),
        FailureHistory.EMPTY,
        TestPlans.NO_CONTEXT,
        new FindingsCache(),
        NOW);
  }

  private static ClusterResourcesSample shop() {
    return contents().replicaSet("web-1", "Deployment", "web");
  }

  private static WorkloadSample web() {
    return workload("Deployment", "web").namespace("shop");
  }

  private static ClusterResourcesSample established(Status status) {
    return shop().crd(CRD, Optional.empty(), condition("Established", status, LONG));
  }

  private static Cluster in(ClusterResourcesSample contents) {
    return cluster("c").nodes(ready("n1")).contents(contents.contents()).cluster();
  }

  private static Cluster nodes(Node... nodes) {
    return cluster("c").nodes(nodes).contents(contents().contents()).cluster();
  }

  private static Node pressed(String name, Instant since) {
    Condition pressure = condition("MemoryPressure", Status.True, since);
    return node(name, condition("Ready", Status.True, LONG), pressure);
  }

  static RemediationSpec spec(
      Action action, FailureClass failure, Target target, @Nullable Owner owner) {
    RemediationSpec original = LedgerEntries.worker(RemediationStatus.empty()).spec();
    return LedgerEntries.spec(action, failure, original.cluster(), target, null, owner);
  }
}
