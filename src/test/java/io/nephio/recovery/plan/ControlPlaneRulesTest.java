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
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.MachineSample;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.observe.ClusterObjects;
import io.nephio.recovery.observe.ClusterObjects.Contract;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests control planes of every size, in a cluster large enough to keep its breaker closed. */
class ControlPlaneRulesTest {
  private static final int WORKERS = 20;

  private static ClusterSample members(int all, int down) {
    List<MachineSample> machines = new ArrayList<>();
    List<Node> nodes = new ArrayList<>();
    for (int i = 0; i < all; i++) {
      MachineSample machine = controlPlaneMachine("cp" + i);
      machines.add(machine.conditions(healthyMember()));
      if (i < down) {
        machine.conditions(member(Status.Unknown, Status.Unknown));
        nodes.add(silent("cp" + i, ago("PT" + (9 - i) + "H")));
      }
    }
    for (int i = 0; i < WORKERS; i++) {
      machines.add(worker("w" + i));
    }
    return cluster("c")
        .machines(machines.toArray(MachineSample[]::new))
        .nodes(nodes)
        .clusterApi(kubeadmControlPlane().ready(all - down, all).clusterApi());
  }

  @ParameterizedTest(name = "{1} of {0} down")
  @CsvSource({
    "1, 1, 0, 'the only member'",
    "2, 1, 0, '1 other runs, and 2 must'",
    "2, 2, 0, 'etcd 1 members, 0 healthy after removal, 1 needed'",
    "3, 1, 1, 'etcd 2 members, 2 healthy after removal, 2 needed'",
    "3, 2, 0, 'etcd 2 members, 1 healthy after removal, 2 needed'",
    "4, 1, 1, 'etcd 3 members, 3 healthy after removal, 2 needed'",
    "4, 2, 1, 'etcd 3 members, 2 healthy after removal, 2 needed'",
    "4, 3, 0, 'etcd 3 members, 1 healthy after removal, 2 needed'",
    "5, 2, 1, 'etcd 4 members, 3 healthy after removal, 3 needed'",
    "5, 3, 0, 'etcd 4 members, 2 healthy after removal, 3 needed'",
    "7, 3, 1, 'etcd 6 members, 4 healthy after removal, 4 needed'",
    "7, 4, 0, 'etcd 6 members, 3 healthy after removal, 4 needed'"
  })
  void oneMemberIsReplacedWhereTheOthersKeepQuorum(int all, int down, int proposed, String why) {
    Plan plan = ClusterPlans.plan("", members(all, down));

    assertThat(plan.proposals()).hasSize(proposed);
    assertThat(plan.decisions()).hasSize(proposed == 0 ? 1 : down);
    assertThat(plan.decisions().get(0).why()).contains(why);
    assertThat(plan.decisions().subList(1, plan.decisions().size()))
        .allSatisfy(d -> assertThat(d.why()).contains("one member at a time"));
  }

  /** Both could go. The one that failed first still votes. */
  @Test
  void theDeadMemberGoesFirst() {
    ClusterSample cluster =
        cluster("c")
            .machines(
                controlPlaneMachine("cp0")
                    .failed(
                        Stream.concat(
                                Stream.of(condition("Ready", Status.False, ago("PT9H"))),
                                Stream.of(healthyMember()))
                            .toArray(Condition[]::new)),
                controlPlaneMachine("cp1").conditions(healthyMember()),
                controlPlaneMachine("cp2").conditions(healthyMember()),
                controlPlaneMachine("cp3").conditions(healthyMember()),
                controlPlaneMachine("cp4").conditions(healthyMember()))
            .nodes(silent("cp1", ago("PT6M")))
            .clusterApi(kubeadmControlPlane().ready(5, 5).clusterApi());

    assertThat(ClusterPlans.describe(ClusterPlans.plan("maxUnhealthy: 5", cluster)))
        .containsExactlyInAnyOrder(
            "Propose ReplaceMachine Machine default/cp1",
            "Defer ReplaceMachine Machine default/cp0");
  }

  /** Nothing but the members tells whether the control plane was ever initialized. */
  @ParameterizedTest
  @CsvSource({"true, Propose", "false, Manual"})
  void aControlPlaneWithANodeWasInitialized(boolean others, String decided) {
    MachineSample second = controlPlaneMachine("cp1").conditions(healthyMember());
    MachineSample third = controlPlaneMachine("cp2").conditions(healthyMember());
    ClusterSample cluster =
        cluster("c")
            .machines(
                controlPlaneMachine("cp0")
                    .withoutNode()
                    .failing("UpdateError")
                    .conditions(healthyMember()),
                others ? second : second.withoutNode().created(ago("PT1M")),
                others ? third : third.withoutNode().created(ago("PT1M")));

    assertThat(ClusterPlans.describe(ClusterPlans.plan("maxUnhealthy: 3", cluster)).get(0))
        .startsWith(decided);
  }

  /** Its place is not taken yet, though nothing fails there any more. */
  @Test
  void anOpenRepairOfAnotherMemberComesFirst() {
    LedgerEntry open =
        LedgerEntries.entry(
            ClusterPlans.plan("", members(5, 1)).decisions().get(0), Phase.Verifying);
    ClusterSample other =
        cluster("c")
            .machines(
                Stream.of("cp0", "cp1", "cp2", "cp3", "cp4")
                    .map(name -> controlPlaneMachine(name).conditions(healthyMember()))
                    .toArray(MachineSample[]::new))
            .nodes(silent("cp1", ago("PT9H")))
            .clusterApi(kubeadmControlPlane().ready(4, 5).clusterApi());

    assertThat(ClusterPlans.explain("", other, open))
        .isEqualTo(
            "Defer ReplaceMachine Machine default/cp1: one member at a time: %s first"
                .formatted(open.name()));
  }

  @ParameterizedTest
  @CsvSource({"True, Defer", "False, Propose"})
  void aRolloutOfWellMembersReplacesTheFailedOneToo(Status components, String decided) {
    ClusterSample cluster =
        cluster("c")
            .machines(
                controlPlaneMachine("cp0").failed(member(Status.True, components)),
                controlPlaneMachine("cp1").conditions(healthyMember()),
                controlPlaneMachine("cp2").conditions(healthyMember()))
            .clusterApi(kubeadmControlPlane().rollingOut().clusterApi());

    assertThat(ClusterPlans.describe(ClusterPlans.plan("", cluster)))
        .containsExactly(decided + " ReplaceMachine Machine default/cp0");
  }

  @Test
  void whileOneIsOpenNoOtherIsProposed() {
    Decision first = ClusterPlans.plan("", members(5, 1)).decisions().get(0);
    Plan plan = ClusterPlans.plan("", members(5, 2), LedgerEntries.entry(first, Phase.Verifying));

    assertThat(ClusterPlans.describe(plan))
        .containsExactly(
            "Propose ReplaceMachine Machine default/cp0",
            "Defer ReplaceMachine Machine default/cp1");
  }

  /** A drain takes no vote away. But what runs beside an API server must stay. */
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "worker, Propose DrainNode Node w1",
    "etcd worker, Propose DrainNode Node w1",
    "etcd, Manual None Node w1",
    "control-plane etcd worker, Manual None Node w1"
  })
  void aNodeOfRancherIsDrainedWhereItIsAWorker(String roles, String decided) {
    String of =
        Stream.of(roles.split(" ", -1)).map("; node w1 role:%s"::formatted).collect(joining());
    for (Contract contract : Contract.values()) {
      Cluster cluster =
          ClusterObjects.of(
              contract,
              "kcp gone; cp1 gone; cp2 gone; cp3 gone; node w1 DiskPressure=True@1h" + of);
      Plan plan =
          TestPlans.plan(
              TestPolicies.policy(""),
              new Fleet(
                  List.of(cluster.withResources(cluster.clusterApi(), contents().contents()))),
              Ledger.empty(),
              NOW);
      assertThat(ClusterPlans.describe(plan)).as(contract.name()).containsExactly(decided);
    }
  }

  /** Two of three members are down while all workers run. That is one decision, not two. */
  @Test
  void membersThatFailTogetherAreOneThing() {
    Plan plan = ClusterPlans.plan("", members(3, 2));

    assertThat(ClusterPlans.describe(plan))
        .containsExactly("Manual None KubeadmControlPlane default/kcp");
    assertThat(plan.decisions().get(0).why())
        .isEqualTo(
            "2 of 3 members of the control plane fail, but the API server answers, so etcd lives on"
                + " at least 1 of them, and quorum may be lost without it: so many at once have a"
                + " common cause; nothing is proposed; without cp0: etcd 2 members, 1 healthy after"
                + " removal, 2 needed; all components healthy on 1, 1 needed");
  }
}
