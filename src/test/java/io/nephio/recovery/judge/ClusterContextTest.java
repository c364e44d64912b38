package io.nephio.recovery.judge;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.node;
import static io.nephio.recovery.facts.FleetSample.on;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.ready;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static io.nephio.recovery.facts.FleetSample.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.MachineSample;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.PodSample;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how Machines and Nodes find each other, and what a crashing pod misses. */
class ClusterContextTest {
  private static final Instant HOUR = ago("PT1H");

  private static ClusterContext context(ClusterSample sample) {
    return new ClusterContext(
        sample.cluster(), ClusterPolicySpec.defaults(), FailureHistory.EMPTY, NOW);
  }

  /** Returns a Node whose annotation names a Machine. */
  private static Node named(Node node, String machine) {
    return new Node(
        node.ref(),
        false,
        false,
        Map.of(),
        Map.of(WellKnownNames.MACHINE_ANNOTATION, machine),
        List.of(),
        node.host(),
        "",
        node.conditions());
  }

  static Stream<Arguments> links() {
    MachineSample unlinked = worker("m").withoutNode().host("aws:///1", "");
    return Stream.of(
        arguments("nothing in common", worker("m").withoutNode(), ready("n"), false, false),
        arguments("its annotation", unlinked, named(ready("n"), "m"), true, true),
        arguments("an annotation for another", unlinked, named(ready("n"), "x"), false, false),
        arguments("its host", unlinked, on(ready("n"), "aws:///1", ""), true, true),
        arguments("another host", unlinked, on(ready("n"), "aws:///2", ""), false, false),
        arguments("not Ready", unlinked, named(silent("n", HOUR), "m"), true, false),
        arguments(
            "an annotation, though linked", worker("m"), named(ready("n"), "m"), false, false),
        arguments(
            "its host, under another name than before",
            worker("m").host("aws:///1", ""),
            on(ready("n"), "aws:///1", ""),
            false,
            true));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("links")
  void aMachineAndItsNodeFindEachOther(
      String by, MachineSample machine, Node node, boolean ofNode, boolean ofMachine) {
    ClusterContext context = context(cluster("c").machines(machine).nodes(node).onlyTheseNodes());

    assertThat(context.machineOfNode("n").isPresent()).as(by).isEqualTo(ofNode);
    assertThat(context.unlinkedNode(machine.machine()).isPresent()).as(by).isEqualTo(ofMachine);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          db.shop.svc:5432 | 0 | 1 | Deployment shop/db, which has no ready pod
          db-0.db          | 0 | 1 | Deployment shop/db, which has no ready pod
          dbx.shop.svc     | 0 | 1 |
          db.shop.svc:5432 | 1 | 2 |
          db.shop.svc:5432 | 0 | 0 |
          """)
  void aWorkloadWithoutReadyPodIsMissed(String server, int ready, int desired, String missing) {
    PodSample crashing = pod("p").ownedBy("StatefulSet", "web").crashing(HOUR).unreachable(server);
    ClusterContext context =
        context(
            cluster("c")
                .contents(
                    contents()
                        .workloads(workload("Deployment", "db").ready(ready, desired))
                        .pods(crashing)
                        .contents()));

    assertThat(context.missingDependency(crashing.pod()).orElse(null)).isEqualTo(missing);
  }

  @ParameterizedTest
  @CsvSource({"n1, web, false", "n2, web, false", "n1, api, false", "n2, api, true"})
  void aServerIsMissedBySeveralOwnersOnSeveralNodes(String node, String owner, boolean missed) {
    Pod one = missing("p").on("n1").ownedBy("StatefulSet", "web").pod();
    ClusterContext context =
        context(
            cluster("c")
                .nodes(node("n1"), node("n2"))
                .contents(
                    contents()
                        .pods(
                            missing("p").on("n1").ownedBy("StatefulSet", "web"),
                            missing("q").on(node).ownedBy("StatefulSet", owner))
                        .contents()));

    assertThat(context.missingDependency(one).filter("10.0.0.9:53"::equals).isPresent())
        .isEqualTo(missed);
  }

  private static PodSample missing(String name) {
    return pod(name).crashing(HOUR).unreachable("10.0.0.9:53");
  }
}
