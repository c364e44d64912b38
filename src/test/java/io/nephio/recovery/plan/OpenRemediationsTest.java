package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.condition;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.controlPlaneMachine;
import static io.nephio.recovery.facts.FleetSample.kubeadmControlPlane;
import static io.nephio.recovery.facts.FleetSample.member;
import static io.nephio.recovery.facts.FleetSample.node;
import static io.nephio.recovery.facts.FleetSample.notReady;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.ready;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static io.nephio.recovery.facts.FleetSample.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.MachineSample;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.PodSample;
import io.nephio.recovery.facts.WorkloadSample;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.repair.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests what the plan says of a remediation that was proposed when the cluster looked otherwise.
 */
class OpenRemediationsTest {
  private static final Connectivity DOWN =
      new Connectivity.Unreachable(ago("PT20M"), "connection refused");

  static Stream<Arguments> machines() {
    return Stream.of(
        arguments(
            "as before",
            dead(),
            "StillProposed: 1 of 4 Machines unhealthy, limit 1; MachineDeployment md-0"
                + " replaces it"),
        arguments(
            "the API server is away",
            dead().nodesNotRead().connectivity(DOWN),
            "Unseen: the Nodes of default/c cannot be read"),
        arguments(
            "the API server is away, the Machine has failed too",
            cluster("c")
                .machines(worker("m1").failed(), worker("m2"), worker("m3"), worker("m4"))
                .nodesNotRead()
                .connectivity(DOWN),
            "Deferred/NotYet: the API server does not answer: connection refused;"
                + " nothing under the cluster is judged until this is solved"),
        arguments(
            "the infrastructure is not ready",
            dead().infrastructure(condition("InfrastructureReady", Status.False, ago("PT1H"))),
            "Deferred/NotYet: the infrastructure is not ready: Because; nothing under the"
                + " cluster is"),
        arguments("ready again", with(ready("m1")), "Healthy: "),
        arguments(
            "not ready for a moment",
            with(notReady("m1", ago("PT1M"))),
            "Deferred/NotYet: NodeNotReady since 2026-03-01T11:59:00Z; its threshold is"
                + " crossed at"),
        arguments(
            "ready, under pressure for a moment",
            with(pressed("m1", condition("DiskPressure", Status.True, ago("PT1M")))),
            "Healthy: "),
        arguments(
            "ready, and under pressure for long",
            with(pressed("m1", condition("DiskPressure", Status.True, ago("PT2H"))))
                .contents(contents().contents()),
            "Gone: DrainNode of Node m1 is to be proposed instead"),
        arguments(
            "the Machine itself is named as failed now",
            cluster("c")
                .machines(worker("m1").failed(), worker("m2"), worker("m3"), worker("m4"))
                .nodes(silent("m1", ago("PT1H")), ready("m2"), ready("m3"), ready("m4")),
            "StillProposed: 1 of 4 Machines unhealthy"),
        arguments(
            "another one fails as well",
            cluster("c")
                .machines(worker("m1"), worker("m2").failed(), worker("m3"), worker("m4"))
                .nodes(silent("m1", ago("PT1H")), ready("m2"), ready("m3"), ready("m4")),
            "Forbidden: 2 of 4 Machines unhealthy, limit 1: so many at once have a common cause"),
        arguments(
            "the Machine is gone",
            cluster("c").machines(worker("m2")),
            "Gone: the object with this uid no longer exists"),
        arguments(
            "the Machine is being deleted",
            cluster("c").machines(worker("m1").deleting(), worker("m2"), worker("m3")),
            "Gone: the object with this uid no longer exists"),
        arguments(
            "the Machine is paused",
            cluster("c")
                .machines(
                    worker("m1").annotations("cluster.x-k8s.io/paused", ""),
                    worker("m2"),
                    worker("m3"),
                    worker("m4"))
                .nodes(silent("m1", ago("PT1H")), ready("m2"), ready("m3"), ready("m4")),
            "Deferred/Suspended: the Machine is annotated cluster.x-k8s.io/paused"),
        arguments(
            "the cluster is paused", dead().paused(), "Deferred/Suspended: Cluster default/c"),
        arguments(
            "the cluster is being deleted",
            dead().deleting(),
            "Deferred/Suspended: Cluster default/c"),
        arguments(
            "the cluster is paused, and the Machine has failed while its Node is Ready",
            cluster("c")
                .machines(worker("m1").failed(), worker("m2"), worker("m3"), worker("m4"))
                .nodes(ready("m1"), ready("m2"), ready("m3"), ready("m4"))
                .paused(),
            "Deferred/Suspended: Cluster default/c"),
        arguments("paused and ready again", with(ready("m1")).paused(), "Healthy: "));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("machines")
  void aReplacementOfADeadNode(String what, ClusterSample now, String verdict) {
    assertThat(verdict("", dead(), now)).startsWith(verdict);
  }

  static Stream<Arguments> workloads() {
    return Stream.of(
        arguments("as before", stalled(web("7")), "StillProposed: 1 of 3 pods of Deployment"),
        arguments(
            "the next revision stalls as well",
            stalled(web("8")),
            "Gone: revision 8 has taken the place of 7"),
        arguments("all pods ready", stalled(web("7").ready(3, 3)), "Healthy: "),
        arguments(
            "its pod turns out to crash",
            inside(web("7"), stuck().crashing(ago("PT2H"))),
            "Gone: DeletePod of Pod shop/web-1 is to be proposed instead"),
        arguments(
            "its pod turns out to lack an image",
            inside(web("7"), stuck().waiting("ImagePullBackOff", ago("PT2H"))),
            "Forbidden: "),
        arguments(
            "its cluster is not read",
            cluster("c").nodes(ready("n1")),
            "Unseen: the workloads of default/c cannot be read"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("workloads")
  void aRestartOfARevision(String what, ClusterSample now, String verdict) {
    assertThat(verdict("", stalled(web("7")), now)).startsWith(verdict);
  }

  /** While pods are evicted in turn, some of those in their places are still starting. */
  static Stream<Arguments> evictions() {
    return Stream.of(
        arguments("as before", evicted("a", "b"), "StillProposed: 1 of 3 pods of Deployment"),
        arguments(
            "one has made way for a pod that starts",
            evicted(starting("c", ago("PT1M")), "b"),
            "StillProposed: 1 of 3 pods of Deployment"),
        arguments(
            "one has made way for a pod that does not start",
            evicted(starting("c", ago("PT1H")), "b"),
            "Forbidden: its pod c is scheduled and does not start"),
        arguments(
            "both have made way for pods that start",
            evicted(starting("c", ago("PT1M"))),
            "Deferred/NotYet: none of its pods on a ready Node has been unready for 10m"),
        arguments(
            "another pod stalls as well",
            evicted("a", "b", "c"),
            "Gone: RestartPods of Deployment shop/web with 3 pods is to be proposed instead"),
        arguments(
            "nobody owns it any more",
            stalled(web("7")),
            "Gone: RestartRollout of Deployment shop/web is to be proposed instead"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("evictions")
  void anEvictionOfStalledPods(String what, ClusterSample now, String verdict) {
    assertThat(verdict("", evicted("a", "b"), now)).startsWith(verdict);
  }

  /** Earlier releases asked for that. It would restart the members that are ready. */
  @ParameterizedTest
  @EnumSource(names = {"Detected", "Proposed", "Approved", "Executing"})
  void aRestartOfAStatefulSetByItsTemplateIsOver(Phase phase) {
    ClusterSample stalled =
        inside(
            workload("StatefulSet", "db").ready(1, 2),
            pod("db-0").ownedBy("StatefulSet", "db"),
            pod("db-1").ownedBy("StatefulSet", "db").unready(ago("PT2H")));
    LedgerEntry now = proposed("", stalled);
    LedgerEntry stored =
        LedgerEntries.acted(
            new LedgerEntry(
                now.name(),
                LedgerEntries.withPods(now.spec()),
                RemediationStatus.empty().with(phase, "", "")),
            Action.RestartRollout,
            Ledger.target(now.spec()));

    assertThat(VerdictText.text(verdict("", stalled, stored, FailureHistory.EMPTY)))
        .isEqualTo("Gone: RestartPods of StatefulSet shop/db with 1 pod is to be proposed instead");
  }

  private static ClusterSample evicted(String... stalled) {
    return evicted(pod("ready"), stalled);
  }

  /** A custom resource owns the workload, whose other pods stall. */
  private static ClusterSample evicted(PodSample other, String... stalled) {
    return inside(
        web("7")
            .ownedBy("NFDeployment", "upf")
            .conditions(condition("Available", Status.False, ago("PT2H"))),
        Stream.concat(
                Stream.of(other), Stream.of(stalled).map(name -> pod(name).unready(ago("PT2H"))))
            .toArray(PodSample[]::new));
  }

  private static PodSample starting(String name, Instant since) {
    return pod(name).waiting("ContainerCreating", since);
  }

  static Stream<Arguments> pods() {
    return Stream.of(
        arguments("as before", stuck().crashing(ago("PT2H")), "StillProposed: 1 of 3 pods of"),
        arguments("runs again", stuck(), "Healthy: "),
        arguments(
            "runs, not ready yet", stuck().unready(ago("PT1M")), "Unseen: Pod web-1 is not Ready"),
        arguments(
            "goes", stuck().crashing(ago("PT2H")).deleting(), "Gone: the object with this uid"),
        arguments(
            "another has its place",
            pod("web-2").namespace("shop"),
            "Gone: the object with this uid"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("pods")
  void aDeletionOfAPod(String what, PodSample pod, String verdict) {
    ClusterSample before = inside(web("7"), stuck().crashing(ago("PT2H")));

    assertThat(verdict("", before, inside(web("7"), pod))).startsWith(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "default, edge, c, 1",
    "other, edge, c, 0",
    "default, core, c, 0",
    "default, edge, d, 0"
  })
  void eachPolicyReviewsItsOwn(String namespace, String policy, String cluster, int reviewed) {
    LedgerEntry entry = proposed("", dead());
    Plan plan =
        TestPlans.plan(
            TestPolicies.policy(namespace, policy, ago("PT720H"), ""),
            new Fleet(List.of(cluster(cluster).cluster())),
            new Ledger(List.of(entry)),
            NOW);

    assertThat(plan.verdicts()).hasSize(reviewed);
  }

  /** Pods of one owner crash by turns. Otherwise each would take the place of the other. */
  @Test
  void anotherPodOfTheOwnerDoesNotReplaceIt() {
    ClusterSample before = inside(web("7"), stuck().crashing(ago("PT2H")));
    PodSample other = pod("web-2").namespace("shop").crashing(ago("PT1H"));

    assertThat(verdict("", before, inside(web("7"), stuck().unready(ago("PT1M")), other)))
        .isEqualTo("Deferred/NotYet: Pod shop/web-2 of the same owner fails as well");
    assertThat(verdict("", before, inside(web("7"), stuck(), other))).isEqualTo("Healthy: ");
  }

  /** Its Node is Ready. Another member starts, so the control plane as a whole is not judged. */
  @Test
  void aMemberWithoutAHealthyEtcdIsNotHealthy() {
    assertThat(verdict("", sickMember(true), sickMember(true))).startsWith("StillProposed");
    assertThat(verdict("", sickMember(true), sickMember(false)))
        .isEqualTo("Unseen: the etcd member or a component of it is not healthy");
  }

  private static ClusterSample sickMember(boolean complete) {
    MachineSample third = controlPlaneMachine("cp2").conditions(member(Status.True, Status.True));
    return cluster("c")
        .machines(
            controlPlaneMachine("cp0").conditions(member(Status.True, Status.True)),
            controlPlaneMachine("cp1").conditions(member(Status.False, Status.True)),
            complete ? third : third.withoutNode().created(ago("PT1M")))
        .clusterApi(
            kubeadmControlPlane()
                .conditions(condition("Available", Status.False, ago("PT2H")))
                .clusterApi());
  }

  /** Both limits are for new pull requests. People have seen and approved this one. */
  @Test
  void limitsOnOpeningPullRequestsDoNotCount() {
    assertThat(verdict("maxOpenPullRequests: 1, retryBudget: 1", dead(), dead()))
        .startsWith("StillProposed");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  void whatPeopleSuspendHoldsUpWhatTheyApproved(String policy, String verdict) {
    LedgerEntry entry = proposed("", dead());

    for (ClusterSample now : List.of(dead(), dead().nodesNotRead().connectivity(DOWN))) {
      assertThat(VerdictText.text(verdict(policy, now, entry, FailureHistory.EMPTY)))
          .isEqualTo("Deferred/Suspended: " + verdict);
    }
  }

  static Stream<Arguments> whatPeopleSuspendHoldsUpWhatTheyApproved() {
    return Stream.of(
        arguments("suspend: true", "policy default/edge is suspended"),
        arguments("approvals: [{mode: 'Observe'}]", "policy: Observe (approvals[0])"));
  }

  @Test
  void stormCooldownCountsForWhatIsApproved() {
    FailureHistory history =
        new FailureHistory(
            Map.of(),
            Map.of("default/c ", ago("PT5M")),
            Map.of(),
            Map.of(),
            FailureHistory.Pass.NEVER);

    assertThat(VerdictText.text(verdict("", dead(), proposed("", dead()), history)))
        .startsWith("Deferred/NotYet: too many failed at once until 5m ago; stormCooldown");
  }

  /** Otherwise two that are approved would wait for each other for ever. */
  @Test
  void twoApprovalsOfOneControlPlaneTakeTurns() {
    ClusterSample one = plane("cp1");
    LedgerEntry first = proposed("", one);
    LedgerEntry second = proposed("", plane("cp2"));
    Ledger ledger = new Ledger(List.of(first, second));

    assertThat(first.name()).isNotEqualTo(second.name());
    assertThat(VerdictText.text(verdict("", one, first, ledger, FailureHistory.EMPTY)))
        .startsWith("StillProposed");
  }

  @ParameterizedTest
  @EnumSource(names = {"Detected", "Proposed", "Approved", "Executing"})
  void theSameHoldsInEveryPhaseBeforeTheAct(Phase phase) {
    LedgerEntry entry = proposed("", dead());
    LedgerEntry moved =
        new LedgerEntry(entry.name(), entry.spec(), entry.status().with(phase, "", ""));

    assertThat(VerdictText.kind(verdict("", dead(), moved, FailureHistory.EMPTY)))
        .isEqualTo("StillProposed");
    assertThat(VerdictText.kind(verdict("suspend: true", dead(), moved, FailureHistory.EMPTY)))
        .isEqualTo("Deferred/Suspended");
  }

  private static String verdict(String policy, ClusterSample before, ClusterSample now) {
    return VerdictText.text(verdict(policy, now, proposed(policy, before), FailureHistory.EMPTY));
  }

  private static Verdict verdict(
      String policy, ClusterSample now, LedgerEntry entry, FailureHistory history) {
    return verdict(policy, now, entry, Ledger.empty(), history);
  }

  private static Verdict verdict(
      String policy, ClusterSample now, LedgerEntry entry, Ledger ledger, FailureHistory history) {
    return Planner.verdict(
        TestPolicies.policy(policy),
        now.cluster(),
        entry,
        ledger,
        history,
        TestPlans.NO_CONTEXT,
        new FindingsCache(),
        NOW);
  }

  /** Returns the only proposal for this cluster, as an entry of the ledger. */
  private static LedgerEntry proposed(String policy, ClusterSample cluster) {
    List<Decision.Propose> proposals = ClusterPlans.plan(policy, cluster).proposals();
    assertThat(proposals).hasSize(1);
    return LedgerEntries.entry(proposals.get(0), Phase.Proposed);
  }

  private static ClusterSample dead() {
    return with(silent("m1", ago("PT1H")));
  }

  /** A cluster of four workers. Three of them are ready. */
  private static ClusterSample with(Node first) {
    return cluster("c")
        .machines(worker("m1"), worker("m2"), worker("m3"), worker("m4"))
        .nodes(first, ready("m2"), ready("m3"), ready("m4"))
        .contents(contents().contents());
  }

  private static Node pressed(String name, Condition pressure) {
    return node(name, condition("Ready", Status.True, ago("PT2H")), pressure);
  }

  private static ClusterSample plane(String dead) {
    return cluster("c")
        .machines(
            Stream.of("cp0", "cp1", "cp2")
                .<Machine>map(
                    name ->
                        controlPlaneMachine(name)
                            .conditions(
                                member(name.equals(dead) ? Status.False : Status.True, Status.True))
                            .machine())
                .toList())
        .nodes(
            Stream.of("cp0", "cp1", "cp2")
                .map(name -> name.equals(dead) ? silent(name, ago("PT1H")) : ready(name))
                .toList())
        .clusterApi(kubeadmControlPlane().ready(2, 3).clusterApi());
  }

  private static WorkloadSample web(String revision) {
    return workload("Deployment", "web").namespace("shop").ready(1, 3).revision(revision);
  }

  private static PodSample stuck() {
    return pod("web-1").namespace("shop").ownedBy("ReplicaSet", "web-1").on("n1");
  }

  private static ClusterSample stalled(WorkloadSample web) {
    return inside(web, stuck().unready(ago("PT2H")));
  }

  private static ClusterSample inside(WorkloadSample web, PodSample... pods) {
    return cluster("c")
        .nodes(ready("n1"))
        .contents(
            contents()
                .replicaSet("web-1", "Deployment", "web")
                .workloads(web)
                .pods(pods)
                .contents());
  }
}
