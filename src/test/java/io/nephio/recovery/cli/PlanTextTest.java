package io.nephio.recovery.cli;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.condition;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.controlPlaneMachine;
import static io.nephio.recovery.facts.FleetSample.healthyMember;
import static io.nephio.recovery.facts.FleetSample.kubeadmControlPlane;
import static io.nephio.recovery.facts.FleetSample.member;
import static io.nephio.recovery.facts.FleetSample.node;
import static io.nephio.recovery.facts.FleetSample.notReady;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static io.nephio.recovery.facts.FleetSample.workload;
import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterResourcesSample;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.MachineSample;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.plan.TestPlans;
import io.nephio.recovery.plan.TestPolicies;
import io.nephio.recovery.record.GoldenFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that a person on call can read ten incidents of a fleet on one screen. */
class PlanTextTest {
  private static final Instant HOUR = ago("PT1H");

  private static MachineSample[] workers(int many) {
    return IntStream.range(0, many).mapToObj(i -> worker("n" + i)).toArray(MachineSample[]::new);
  }

  /** A dead Node with its workloads, crashing Pods, a missing image, and a full disk. */
  private static ClusterSample shop() {
    ClusterResourcesSample inside =
        contents()
            .replicaSet("web-1", "Deployment", "web")
            .replicaSet("pay-1", "Deployment", "pay")
            .workloads(workload("Deployment", "web").ready(2, 3))
            .workloads(workload("Deployment", "pay").ready(0, 1))
            .pods(
                pod("web-1-a").on("n0").unready(ago("PT50M")),
                pod("db-0").on("n0").ownedBy("StatefulSet", "db").crashing(ago("PT40M")),
                pod("pay-1-x")
                    .ownedBy("ReplicaSet", "pay-1")
                    .on("n2")
                    .waiting("ErrImagePull", HOUR),
                pod("amf-0")
                    .labels("app", "amf")
                    .ownedBy("StatefulSet", "amf")
                    .on("n3")
                    .crashing(HOUR),
                pod("dns-0")
                    .namespace("kube-system")
                    .ownedBy("StatefulSet", "dns")
                    .on("n3")
                    .crashing(HOUR),
                pod("amf-1").labels("app", "amf").ownedBy("StatefulSet", "amf").on("n2"),
                pod("dns-1").namespace("kube-system").ownedBy("StatefulSet", "dns").on("n2"),
                pod("web-1-b").on("n1"))
            .budget("web", 0);
    return cluster("shop")
        .machines(workers(9))
        .nodes(
            silent("n0", HOUR),
            node(
                "n1",
                condition("Ready", Status.True, ago("PT9H")),
                condition("DiskPressure", Status.True, HOUR)),
            notReady("n5", ago("PT2M")))
        .contents(inside.contents());
  }

  private static ClusterSample members() {
    return cluster("core")
        .machines(
            controlPlaneMachine("cp1").conditions(member(Status.Unknown, Status.Unknown)),
            controlPlaneMachine("cp2").conditions(healthyMember()),
            controlPlaneMachine("cp3").conditions(healthyMember()),
            worker("w1").failed(condition("Ready", Status.False, HOUR)),
            worker("w2"))
        .nodes(silent("cp1", ago("PT30M")))
        .clusterApi(kubeadmControlPlane().ready(2, 3).clusterApi());
  }

  private static List<Cluster> fleet() {
    List<Cluster> fleet = new ArrayList<>();
    fleet.add(shop().cluster());
    fleet.add(members().cluster());
    fleet.add(
        cluster("storm")
            .machines(workers(6))
            .nodes(silent("n0", ago("PT9H")), silent("n1", ago("PT5H")), silent("n2", HOUR))
            .cluster());
    fleet.add(
        cluster("dark")
            .connectivity(new Connectivity.Unreachable(HOUR, "connect timed out"))
            .cluster());
    fleet.add(
        cluster("old")
            .machines(workers(2))
            .nodes(silent("gone-1", ago("PT90H")), silent("gone-2", ago("PT80H")))
            .cluster());
    fleet.add(
        cluster("bare")
            .infrastructure(condition("InfrastructureReady", Status.False, HOUR))
            .machines(workers(2))
            .cluster());
    for (int i = 0; i < 12; i++) {
      fleet.add(cluster("well-" + i).machines(workers(2)).cluster());
    }
    return fleet;
  }

  @Test
  void tenIncidentsFitOnOneScreen() {
    Policy policy = TestPolicies.policy("maxOpenPullRequests: 3");
    PolicyPlan planned =
        PolicyPlan.of(
            policy,
            TestPlans.plan(policy, new Fleet(fleet()), Ledger.empty(), NOW),
            Ledger.empty(),
            LocalRepositories.open(Map.of()));
    String text = PlanText.text(NOW, List.of(planned), List.of(), 100);

    assertThat(planned.plan().decisions()).hasSize(10);
    assertThat(text.lines()).hasSizeLessThanOrEqualTo(50).allMatch(l -> l.length() <= 100);
    GoldenFile.assertSame(Path.of("plan", "ten-incidents.txt"), text);
    String narrow = PlanText.text(NOW, List.of(planned), List.of(), 60);
    assertThat(narrow.lines())
        .allMatch(l -> l.length() <= 60 || l.contains(" branch ") || l.strip().indexOf(' ') < 0);
    assertThat(narrow.replaceAll("\\s+", " ")).isEqualTo(text.replaceAll("\\s+", " "));
  }
}
