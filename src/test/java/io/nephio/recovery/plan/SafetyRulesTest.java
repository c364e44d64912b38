package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.condition;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.controlPlaneMachine;
import static io.nephio.recovery.facts.FleetSample.healthyMember;
import static io.nephio.recovery.facts.FleetSample.kubeadmControlPlane;
import static io.nephio.recovery.facts.FleetSample.member;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static io.nephio.recovery.facts.FleetSample.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.facts.ClusterResourcesSample;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.LabelMatcher;
import io.nephio.recovery.facts.MachineCreation;
import io.nephio.recovery.facts.MachineHealthCheck;
import io.nephio.recovery.facts.MachineOwner;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.ledger.Ledger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests each rule that forbids or defers an action, and the same situation without the obstacle.
 */
class SafetyRulesTest {
  private static final Instant HOUR = ago("PT1H");

  private static ClusterResourcesSample web() {
    return contents()
        .replicaSet("web-1", "Deployment", "web")
        .workloads(workload("Deployment", "web").ready(2, 3));
  }

  /** Returns a Deployment of which this many pods have the newest template. */
  private static ClusterResourcesSample web(int updated) {
    return contents()
        .replicaSet("web-1", "Deployment", "web")
        .workloads(workload("Deployment", "web").ready(2, 3).updated(updated));
  }

  static ClusterSample with(ClusterResourcesSample inside) {
    return cluster("c")
        .machines(worker("n1"), worker("n2"), worker("n3"))
        .contents(inside.contents());
  }

  static Stream<Arguments> pods() {
    var sick = pod("p").crashing(HOUR);
    return Stream.of(
        arguments(web().pods(sick), "Propose DeletePod", "2 of 3 pods"),
        arguments(web().pods(sick, pod("q").on("n2").crashing(HOUR)), "Manual None", "2 Nodes"),
        arguments(web().pods(sick, pod("q").crashing(HOUR)), "Propose DeletePod", ""),
        arguments(
            web().pods(sick).budget("web", 0),
            "Defer DeletePod",
            "PodDisruptionBudget shop/keep-web allows no eviction of pod shop/p, which is not"
                + " ready"),
        arguments(web().pods(sick).budget("enough", "web", 0, true), "Propose DeletePod", ""),
        arguments(web(1).pods(sick), "Manual None", "the only pod of its revision"),
        arguments(
            web(0).pods(sick, pod("q").unready(ago("PT1M"))),
            "Manual None",
            "no pod of its revision is ready"),
        arguments(web(1).pods(sick, pod("q").revision("0")), "Manual None", "the only pod"),
        arguments(web(1).pods(sick, pod("q")), "Propose DeletePod", ""),
        arguments(
            web()
                .workloads(workload("StatefulSet", "db").ready(0, 1).paused())
                .pods(
                    pod("p").crashing(HOUR).unreachable("db.shop.svc:5432: connection refused"),
                    pod("q")),
            "Defer DeletePod",
            "cannot reach StatefulSet shop/db, which has no ready pod"),
        arguments(
            contents().replicaSet("web-1", "Rollout", "web").pods(sick, pod("q")),
            "Manual None",
            "Rollout web is unknown to the operator"),
        arguments(contents().pods(sick, pod("q")), "Propose DeletePod", ""),
        arguments(
            web().pods(pod("p").waiting("ErrImagePull", HOUR)), "Manual None", "ErrImagePull"),
        arguments(
            contents().pods(pod("p").withoutController().crashing(HOUR)),
            "Manual None",
            "no controller"),
        arguments(contents().pods(pod("p").mirror().crashing(HOUR)), "Manual None", "mirror"),
        arguments(
            contents().pods(pod("p").ownedBy("Foo", "f").crashing(HOUR)), "Manual None", "unknown"),
        arguments(
            contents().pods(pod("p").ownedBy("Job", "j").crashing(HOUR)), "Manual None", "Job"),
        arguments(contents().pods(pod("p").ownedBy("DaemonSet", "d").crashing(HOUR)), "", ""),
        arguments(
            contents()
                .pods(
                    pod("p").namespace("kube-system").crashing(HOUR),
                    pod("q").namespace("kube-system")),
            "Manual None",
            "protected"),
        arguments(
            contents()
                .pods(
                    pod("p").namespace("porch-fn-system").crashing(HOUR),
                    pod("q").namespace("porch-fn-system")),
            "Manual None",
            "protected"),
        arguments(web().pods(pod("p").failed(HOUR)), "Propose DeletePod", ""),
        arguments(
            web().pods(pod("p").failed(HOUR), pod("q").failed(HOUR)), "Manual None", "2 pods"),
        arguments(
            contents()
                .replicaSet("web-1", "Deployment", "web")
                .workloads(workload("Deployment", "web"))
                .pods(pod("p").failed(HOUR)),
            "Manual None",
            "it has been replaced"),
        arguments(
            contents()
                .workloads(workload("StatefulSet", "db").ready(2, 3).revision("db-2"))
                .pods(
                    pod("p")
                        .ownedBy("StatefulSet", "db")
                        .revision("db-1")
                        .waiting("ErrImagePull", HOUR)),
            "Propose DeletePod",
            ""),
        arguments(
            contents()
                .workloads(workload("StatefulSet", "db").ready(2, 3).revision("db-2"))
                .pods(
                    pod("p")
                        .ownedBy("StatefulSet", "db")
                        .revision("db-2")
                        .waiting("ErrImagePull", HOUR)),
            "Manual None",
            "ErrImagePull"));
  }

  @ParameterizedTest
  @MethodSource("pods")
  void podsAreDeletedWhenANewOneMayHeal(ClusterResourcesSample inside, String decided, String why) {
    assertDecided(with(inside), decided, why);
  }

  static Stream<Arguments> workloads() {
    var slow = pod("p").unready(HOUR);
    return Stream.of(
        arguments(web().pods(slow), "Propose RestartRollout", "2 of 3"),
        arguments(web().pods(pod("p").unschedulable(HOUR, "no Node")), "Manual None", "no Node"),
        arguments(
            web().pods(pod("p").waiting("ContainerCreating", HOUR)),
            "Manual None",
            "does not start"),
        arguments(
            contents()
                .workloads(workload("StatefulSet", "db").ready(2, 3).ownedBy("Etcd", "e"))
                .pods(pod("p").ownedBy("StatefulSet", "db").unready(HOUR)),
            "Propose RestartPods",
            "Etcd e would undo"),
        arguments(
            contents()
                .workloads(workload("StatefulSet", "db").ready(2, 3).onDelete())
                .pods(pod("p").ownedBy("StatefulSet", "db").unready(HOUR)),
            "Manual None",
            "OnDelete"),
        arguments(
            contents()
                .workloads(workload("DaemonSet", "ds").namespace("kube-system").ready(2, 3))
                .pods(pod("p").namespace("kube-system").ownedBy("DaemonSet", "ds").unready(HOUR)),
            "Manual None",
            "protected"),
        arguments(
            contents()
                .workloads(
                    workload("Deployment", "web")
                        .ready(0, 3)
                        .conditions(
                            condition("Available", Status.False, HOUR),
                            condition("ReplicaFailure", Status.True, HOUR))),
            "Manual None",
            "refused"));
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void rolloutsAreRestartedWhenThatMayHelp(
      ClusterResourcesSample inside, String decided, String why) {
    assertDecided(with(inside), decided, why);
  }

  private static ClusterSample plane3(Condition[] second, Condition[] third) {
    return cluster("c")
        .machines(
            controlPlaneMachine("cp1").conditions(member(Status.Unknown, Status.Unknown)),
            controlPlaneMachine("cp2").conditions(second),
            controlPlaneMachine("cp3").conditions(third),
            worker("w1"),
            worker("w2"))
        .nodes(silent("cp1", HOUR))
        .clusterApi(kubeadmControlPlane().ready(2, 3).clusterApi());
  }

  static Stream<Arguments> planes() {
    Condition[] well = healthyMember();
    Condition[] ill = member(Status.False, Status.True);
    return Stream.of(
        arguments(plane3(well, well), "Propose ReplaceMachine", "etcd 2 members, 2 healthy"),
        arguments(plane3(well, ill), "Manual None", "quorum would be lost"),
        arguments(
            plane3(well, well)
                .clusterApi(kubeadmControlPlane().kind("K0sControlPlane").ready(2, 3).clusterApi()),
            "Manual None",
            "reports no health"),
        arguments(
            plane3(well, well)
                .clusterApi(kubeadmControlPlane().neverInitialized().ready(2, 3).clusterApi()),
            "Manual None",
            "never initialized"),
        arguments(plane3(new Condition[0], new Condition[0]), "Manual None", "quorum"));
  }

  @ParameterizedTest
  @MethodSource("planes")
  void aMemberIsReplacedOnlyIfTheOthersKeepQuorum(
      ClusterSample cluster, String decided, String why) {
    assertDecided(cluster, decided, why);
  }

  @ParameterizedTest
  @CsvSource({"x509: certificate has expired, Defer ReplaceNode", "'', Propose ReplaceNode"})
  void withoutItsCertificateNoNodeCouldJoin(String why, String decided) {
    Condition member =
        new Condition("EtcdMemberHealthy", Status.Unknown, "Failed", why, Optional.of(HOUR));
    assertDecided(
        cluster("c")
            .machines(
                controlPlaneMachine("cp1").conditions(why.isEmpty() ? healthyMember()[0] : member),
                worker("w1"),
                worker("w2"),
                worker("w3"))
            .nodes(silent("w1", HOUR)),
        decided,
        why);
  }

  private static MachineHealthCheck check(Status allowed, String status) {
    return new MachineHealthCheck(
        new ObjectRef("cluster.x-k8s.io/v1beta1", "MachineHealthCheck", "default", "mhc", ""),
        new LabelMatcher(Map.of("pool", "a"), List.of()),
        Optional.empty(),
        List.of(new MachineHealthCheck.Check(true, "Ready", status, Duration.ofMinutes(58))),
        Optional.of(condition("RemediationAllowed", allowed, HOUR)),
        Optional.empty());
  }

  private static MachineOwner pool(boolean paused, boolean rolling) {
    return new MachineOwner(
        new ObjectRef("cluster.x-k8s.io/v1beta1", "MachineDeployment", "default", "md-0", ""),
        paused,
        rolling,
        List.of(),
        new MachineCreation(false, "", "", false, List.of()));
  }

  static Stream<Arguments> hands() {
    var rolling = kubeadmControlPlane().owners(pool(false, true));
    return Stream.of(
        arguments(kubeadmControlPlane(), "Propose ReplaceNode", ""),
        arguments(
            kubeadmControlPlane().healthChecks(check(Status.True, "Unknown")),
            "Defer ReplaceNode",
            "mhc"),
        arguments(
            kubeadmControlPlane().healthChecks(check(Status.True, "False")),
            "Propose ReplaceNode",
            ""),
        arguments(
            kubeadmControlPlane().healthChecks(check(Status.False, "Unknown")),
            "Propose ReplaceNode",
            ""),
        arguments(rolling, "Defer ReplaceNode", "rolling out"),
        arguments(kubeadmControlPlane().owners(pool(true, false)), "Defer ReplaceNode", "paused"));
  }

  @ParameterizedTest
  @MethodSource("hands")
  void whoIsAtItAlreadyGoesFirst(
      io.nephio.recovery.facts.ControlPlaneSample around, String decided, String why) {
    assertDecided(
        cluster("c")
            .machines(worker("w1").labels("pool", "a"), worker("w2"), worker("w3"))
            .nodes(silent("w1", HOUR))
            .clusterApi(around.ready(0, 0).clusterApi()),
        decided,
        why);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster.x-k8s.io/delete-machine",
        "host.metal3.io/external-remediation",
        "remediation.medik8s.io/nhc-timed-out",
        "cluster.x-k8s.io/skip-remediation",
        "cluster.x-k8s.io/paused"
      })
  void marksOfOthersAreHeeded(String annotation) {
    assertDecided(
        cluster("c")
            .machines(worker("w1").annotations(annotation, ""), worker("w2"), worker("w3"))
            .nodes(silent("w1", HOUR)),
        "Defer ReplaceNode",
        annotation);
  }

  @Test
  void aFailureDomainTripsByItself() {
    ClusterSample cluster =
        cluster("c")
            .machines(
                worker("a1").failureDomain("a").ownedByDeployment("md-1"),
                worker("a2").failureDomain("a").ownedByDeployment("md-2"),
                worker("a3").failureDomain("a").ownedByDeployment("md-3"),
                worker("b1").failureDomain("b").ownedByDeployment("md-1"),
                worker("b2").failureDomain("b").ownedByDeployment("md-2"),
                worker("b3").failureDomain("b").ownedByDeployment("md-3"))
            .nodes(silent("a1", ago("PT9H")), silent("a2", HOUR));
    assertDecided(cluster, "Manual None", "failure domain a");
  }

  @Test
  void afterAStormNothingIsProposedUntilItHasBeenQuiet() {
    List<Node> dead = new ArrayList<>();
    for (int i = 1; i <= 2; i++) {
      dead.add(silent("w" + i, ago("PT" + i + "H")));
    }
    ClusterSample stormy = cluster("c").machines(worker("w1"), worker("w2"), worker("w3"));
    Plan storm = plan(stormy.nodes(dead), FailureHistory.EMPTY, NOW);
    ClusterSample calm =
        cluster("c").machines(worker("w1"), worker("w2"), worker("w3")).nodes(silent("w1", HOUR));

    assertThat(storm.proposals()).isEmpty();
    assertThat(plan(calm, storm.history(), NOW.plusSeconds(599)).proposals()).isEmpty();
    assertThat(plan(calm, storm.history(), NOW.plusSeconds(600)).proposals()).hasSize(1);
  }

  static void assertDecided(ClusterSample cluster, String decided, String why) {
    List<Decision> decisions = plan(cluster, FailureHistory.EMPTY, NOW).decisions();
    if (decided.isEmpty()) {
      assertThat(decisions).isEmpty();
      return;
    }
    assertThat(decisions)
        .singleElement()
        .satisfies(
            d ->
                assertThat(d.getClass().getSimpleName() + " " + d.plannedAction().action())
                    .as(d.why())
                    .isEqualTo(decided))
        .satisfies(d -> assertThat(d.why()).contains(why));
  }

  private static Plan plan(ClusterSample cluster, FailureHistory history, Instant now) {
    return TestPlans.plan(
        TestPolicies.policy(""),
        new Fleet(List.of(cluster.cluster())),
        Ledger.empty(),
        history,
        now);
  }
}
