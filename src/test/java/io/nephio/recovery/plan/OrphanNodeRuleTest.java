package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.kubeadmControlPlane;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Host;
import io.nephio.recovery.facts.MachineCreation;
import io.nephio.recovery.facts.MachineOwner;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.ObjectRef;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that the Nodes left over from deleted Machines make one entry for their cluster and block
 * no other remediation.
 */
class OrphanNodeRuleTest {
  private static Node left(String name, Instant since, String machine) {
    Node node = silent(name, since);
    return new Node(
        node.ref(),
        false,
        false,
        Map.of(),
        machine.isEmpty() ? Map.of() : Map.of("cluster.x-k8s.io/machine", machine),
        List.of(),
        Host.UNKNOWN,
        "",
        node.conditions());
  }

  private static ClusterSample with(Node... nodes) {
    return cluster("c").machines(worker("w1"), worker("w2")).nodes(nodes);
  }

  @Test
  void allOfAClusterAreOneEntry() {
    Plan plan =
        ClusterPlans.plan(
            "",
            with(
                left("a", ago("PT15H"), "m-a"),
                left("b", ago("PT9H"), "m-b"),
                left("d", ago("PT2H"), "m-d"),
                left("e", ago("PT1H"), "")));

    assertThat(plan.decisions())
        .singleElement()
        .isInstanceOf(Decision.Manual.class)
        .extracting(Decision::why)
        .isEqualTo(
            "4 Nodes (a, b, d and 1 more) have no Machine, so nothing would bring them back; not"
                + " Ready for up to 15h: delete them by hand if nothing runs on them;"
                + " 3 had a Machine once, so see why replacing did not help");
    assertThat(plan.findings()).filteredOn(v -> v.symptomOf().isPresent()).hasSize(3);
  }

  @Test
  void oneIsToldByName() {
    assertThat(ClusterPlans.plan("", with(left("a", ago("PT15H"), "m-a"))).decisions().get(0).why())
        .startsWith("Node a has no Machine any more (it was m-a), so nothing would bring it back;");
  }

  @Test
  void whereNoMachineWasReadNobodyKnowsWhoMakesNodes() {
    ClusterSample nodes = cluster("c").nodes(left("a", ago("PT15H"), ""));

    assertThat(ClusterPlans.explain("", nodes))
        .startsWith("Manual None Node a: no Machines were read, so nothing is known");
    assertThat(ClusterPlans.explain("", nodes.clusterApi(kubeadmControlPlane().clusterApi())))
        .startsWith("Manual None Node a: Node a has no Machine, so nothing would bring it back");
  }

  @Test
  void theEntryKeepsItsNameWhenTheOldestIsDeleted() {
    Plan before =
        ClusterPlans.plan("", with(left("a", ago("PT15H"), ""), left("b", ago("PT9H"), "")));
    Plan after =
        ClusterPlans.plan("", with(left("b", ago("PT9H"), ""), left("d", ago("PT2H"), "")));

    assertThat(after.decisions().get(0).id()).isEqualTo(before.decisions().get(0).id());
    assertThat(after.decisions().get(0).id().fingerprint()).hasSize(8);
    assertThat(after.decisions().get(0).id().lineage()).hasSize(8);
  }

  @Test
  void theyHoldNobodyUpAndExplainTheirPods() {
    ClusterSample cluster =
        cluster("c")
            .machines(worker("w1").failed(), worker("w2"), worker("w3"))
            .nodes(left("a", ago("PT15H"), ""), left("b", ago("PT9H"), ""))
            .contents(contents().pods(pod("p").on("a").crashing(ago("PT14H"))).contents());
    Plan plan = ClusterPlans.plan("", cluster);

    assertThat(ClusterPlans.describe(plan))
        .containsExactlyInAnyOrder(
            "Propose ReplaceMachine Machine default/w1", "Manual None Node a");
    assertThat(plan.findings())
        .filteredOn(v -> v.finding().object().name().equals("p"))
        .extracting(PlannedFinding::because)
        .containsExactly("on Node a, began 1h after it");
  }

  @Test
  void aNodeTellsThatAPoolMadeIt() {
    Node node = silent("a", ago("PT15H"));
    Node pooled =
        new Node(
            node.ref(),
            false,
            false,
            Map.of(),
            Map.of("cluster.x-k8s.io/owner-kind", "MachinePool"),
            List.of(),
            Host.UNKNOWN,
            "",
            node.conditions());

    assertThat(ClusterPlans.explain("", with(pooled))).contains("belongs to a MachinePool");
  }

  @Test
  void aNodeOfAPoolIsItsPoolsAffair() {
    MachineOwner pool =
        new MachineOwner(
            new ObjectRef("cluster.x-k8s.io/v1beta1", "MachinePool", "default", "mp", ""),
            false,
            false,
            List.of("a", "b"),
            new MachineCreation(false, "", "", false, List.of()));
    ClusterSample cluster =
        with(left("a", ago("PT15H"), ""), left("b", ago("PT9H"), ""))
            .clusterApi(kubeadmControlPlane().owners(pool).clusterApi());

    assertThat(ClusterPlans.plan("", cluster).decisions())
        .hasSize(2)
        .allSatisfy(d -> assertThat(d.why()).contains("belongs to a MachinePool"));
  }
}
