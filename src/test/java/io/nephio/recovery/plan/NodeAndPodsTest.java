package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.condition;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.node;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.ready;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static io.nephio.recovery.facts.FleetSample.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.facts.ClusterResourcesSample;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what a failing Node means for its pods, and where they can go. */
class NodeAndPodsTest {
  private static final Instant HOUR = ago("PT1H");

  private static Node pressed(String name) {
    return node(
        name,
        condition("Ready", Status.True, ago("PT24H")),
        condition("DiskPressure", Status.True, HOUR));
  }

  static Stream<Arguments> places() {
    return Stream.of(
        arguments(
            ready("n2"),
            "Propose DrainNode Node n1: 1 of 2 Machines unhealthy, limit 2; the"
                + " pods on it (1) may move, and 1 other Nodes can take them"),
        arguments(
            pressed("n2"),
            "Manual None Node n1: no other Node is Ready, schedulable and free"
                + " of pressure, so its pods have no place"),
        arguments(
            silent("n2", HOUR),
            "Manual None Node n1: no other Node is Ready, schedulable and"
                + " free of pressure, so its pods have no place"));
  }

  @ParameterizedTest
  @MethodSource("places")
  void aNodeIsDrainedOnlyIfOthersTakeItsPods(Node other, String decided) {
    ClusterSample cluster =
        cluster("c")
            .machines(worker("n1"), worker("n2"))
            .nodes(pressed("n1"), other)
            .contents(contents().pods(pod("p")).contents());
    assertThat(ClusterPlans.explain("maxUnhealthy: 2", cluster).lines()).contains(decided);
  }

  private static ClusterSample web(ClusterResourcesSample inside, Node node) {
    return cluster("c")
        .machines(worker("n1"), worker("n2"), worker("n3"))
        .nodes(node)
        .contents(
            inside
                .replicaSet("web-1", "Deployment", "web")
                .workloads(workload("Deployment", "web").ready(2, 3))
                .contents());
  }

  @Test
  void whatOnlySuffersFromItsNodeIsASymptom() {
    var inside =
        contents()
            .pods(
                pod("p").on("n1").crashing(ago("PT50M")), pod("q").on("n1").unready(ago("PT50M")));
    Plan plan = ClusterPlans.plan("", web(inside, silent("n1", HOUR)));
    assertThat(plan.decisions()).singleElement().isInstanceOf(Decision.Propose.class);
    assertThat(plan.findings()).filteredOn(v -> v.symptomOf().isPresent()).hasSize(2);
  }

  /** The scheduler names the taint that keeps the pods from the failed Node. */
  @ParameterizedTest
  @CsvSource({"node.kubernetes.io/unreachable, 1", "example.com/other, 2"})
  void podsThatOnlyTheFailedNodeCouldTakeAreASymptom(String named, int decisions) {
    Node dead = silent("n1", HOUR);
    Node tainted =
        new Node(
            dead.ref(),
            false,
            false,
            Map.of(),
            Map.of(),
            List.of(
                new Node.Taint("node.kubernetes.io/unreachable", "NoSchedule", Optional.empty())),
            dead.host(),
            "",
            dead.conditions());
    var inside =
        contents()
            .pods(pod("p").unschedulable(ago("PT50M"), "1 node(s) had taint {" + named + ": }"));
    assertThat(ClusterPlans.plan("", web(inside, tainted)).decisions()).hasSize(decisions);
  }

  @Test
  void whatBeganBeforeItsNodeFailedIsNot() {
    var inside = contents().pods(pod("p").on("n1").crashing(ago("PT5H")));
    Plan plan = ClusterPlans.plan("", web(inside, silent("n1", HOUR)));
    assertThat(plan.decisions()).hasSize(2);
  }

  /** Puts one pod of each owner on Node n1, where it crashes, and one on n2, where it is ready. */
  private static ClusterResourcesSample crashOnlyOnOne(String... owners) {
    ClusterResourcesSample inside = contents();
    for (String owner : owners) {
      inside.pods(
          pod(owner + "-0").ownedBy("StatefulSet", owner).on("n1").crashing(HOUR),
          pod(owner + "-1").ownedBy("StatefulSet", owner).on("n2"));
    }
    return inside;
  }

  static Stream<Arguments> crashes() {
    List<String> pods = List.of("DeletePod Pod shop/a-0", "DeletePod Pod shop/b-0");
    return Stream.of(
        arguments("three owners", crashOnlyOnOne("a", "b", "c"), List.of("ReplaceNode Node n1")),
        arguments("two owners", crashOnlyOnOne("a", "b"), pods),
        arguments(
            "the third crashes elsewhere too",
            crashOnlyOnOne("a", "b")
                .pods(
                    pod("c-0").ownedBy("StatefulSet", "c").on("n1").crashing(HOUR),
                    pod("c-1").ownedBy("StatefulSet", "c").on("n3").crashing(HOUR),
                    pod("c-2").ownedBy("StatefulSet", "c").on("n2")),
            List.of(pods.get(0), pods.get(1), "None Pod shop/c-0")),
        arguments(
            "another owner is well there, as the agents are",
            crashOnlyOnOne("a", "b", "c")
                .pods(
                    pod("d").ownedBy("StatefulSet", "d"),
                    pod("e").ownedBy("DaemonSet", "e"),
                    pod("f").ownedBy("DaemonSet", "f")),
            List.of("ReplaceNode Node n1")),
        arguments(
            "the third does not start there",
            crashOnlyOnOne("a", "b")
                .pods(
                    pod("c-0").ownedBy("StatefulSet", "c").waiting("ContainerCreating", HOUR),
                    pod("c-1").ownedBy("StatefulSet", "c").on("n2")),
            List.of("ReplaceNode Node n1")),
        arguments(
            "the third cannot reach its database, which is down",
            crashOnlyOnOne("a", "b")
                .workloads(workload("StatefulSet", "db").ready(0, 1).paused())
                .pods(
                    pod("c-0")
                        .ownedBy("StatefulSet", "c")
                        .crashing(HOUR)
                        .unreachable("db.shop.svc:5432: connection refused"),
                    pod("c-1").ownedBy("StatefulSet", "c").on("n2")),
            List.of(pods.get(0), pods.get(1), "DeletePod Pod shop/c-0")),
        arguments(
            "as many owners are well there",
            crashOnlyOnOne("a", "b", "c")
                .pods(
                    pod("d").ownedBy("StatefulSet", "d"),
                    pod("e").ownedBy("StatefulSet", "e"),
                    pod("f").ownedBy("StatefulSet", "f")),
            List.of(pods.get(0), pods.get(1), "DeletePod Pod shop/c-0")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("crashes")
  void aReadyNodeIsTheCauseIfPodsOfSeveralOwnersCrashOnlyThere(
      String what, ClusterResourcesSample inside, List<String> decided) {
    ClusterSample cluster =
        cluster("c")
            .machines(worker("n1"), worker("n2"), worker("n3"))
            .nodes(ready("n1"), ready("n2"), ready("n3"))
            .contents(inside.contents());

    assertThat(ClusterPlans.plan("maxOpenPullRequests: 5", cluster).decisions())
        .extracting(d -> d.plannedAction().action() + " " + d.plannedAction().target())
        .containsExactlyInAnyOrderElementsOf(decided);
  }

  /** Node n1 holds all pods of the database, and web crashes on another Node. */
  @ParameterizedTest
  @CsvSource({
    "it began soon after,       0, PT50M, 1",
    "it began before,           0, PT2H,  2",
    "it began much later,       0, PT20M, 2",
    "the database is ready,     1, PT50M, 2"
  })
  void whatCrashesWithoutItsDatabaseIsASymptom(
      String what, int ready, Duration crashing, int decisions) {
    var inside =
        contents()
            .replicaSet("web-1", "Deployment", "web")
            .workloads(
                workload("Deployment", "web").ready(2, 3),
                workload("StatefulSet", "db").ready(ready, ready + 1))
            .pods(
                pod("db-0").ownedBy("StatefulSet", "db").on("n1").unready(HOUR),
                pod("p").on("n2").crashing(NOW.minus(crashing)),
                pod("q").on("n3"));

    assertThat(ClusterPlans.plan("", web(inside, silent("n1", HOUR))).decisions())
        .hasSize(decisions);
  }
}
