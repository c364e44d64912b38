package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static io.nephio.recovery.facts.FleetSample.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.facts.ClusterResourcesSample;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.PodSample;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.repair.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which failed pods are deleted together, and that all repairs come before them. */
class CleanUpTest {
  private static final Instant HOUR = ago("PT1H");
  private static final Instant DAY = ago("PT24H");

  static Stream<Arguments> piles() {
    PodSample other = left("b", HOUR);
    return Stream.of(
        arguments("one", List.of(left("a", HOUR)), "", "Propose a"),
        arguments(
            "of one owner, on several Nodes",
            List.of(left("a", DAY), left("b", HOUR).on("n2")),
            "",
            "Propose b a"),
        arguments(
            "of one reboot",
            List.of(
                left("a", HOUR).reason("Terminated"),
                ofApi("b", HOUR).reason("NodeShutdown"),
                ofApi("c", ago("PT55M")).reason("UnexpectedAdmissionError")),
            "",
            "Propose c a b"),
        arguments("that ended just now", List.of(left("a", ago("PT9M"))), "", ""),
        arguments("that grows", List.of(left("a", ago("PT9M")), other), "", "Propose b"),
        arguments("being deleted", List.of(left("a", HOUR).deleting()), "", ""),
        arguments("that crashed", List.of(left("a", HOUR).failed(HOUR).reason("")), "", "Manual"),
        arguments(
            "beside a crash",
            List.of(left("a", HOUR).failed(HOUR).reason(""), other),
            "",
            "Manual, Propose b"),
        arguments("bare", List.of(left("a", HOUR).withoutController()), "", "Manual"),
        arguments("of a Job", List.of(left("a", HOUR).ownedBy("Job", "j")), "", ""),
        arguments("of a DaemonSet", List.of(left("a", HOUR).ownedBy("DaemonSet", "agent")), "", ""),
        arguments("of an owner that lacks a pod", List.of(ofSick("a")), "", "Defer a"),
        arguments("beside such an owner", List.of(ofSick("a"), other), "", "Propose b"),
        arguments(
            "in a protected namespace",
            List.of(inSystem("a").reason("Terminated"), other),
            "",
            "Propose b"),
        arguments("evicted there", List.of(inSystem("a")), "", "Manual"),
        arguments(
            "where a policy allows it",
            List.of(inSystem("a"), other),
            "allowedNamespaces: ['kube-system']",
            "Propose a b"),
        arguments(
            "that is only reported",
            List.of(left("a", HOUR)),
            "approvals: [{namespaces: ['shop'], mode: 'Observe'}]",
            "Defer a"),
        arguments(
            "beside those",
            List.of(inSystem("a"), other),
            "allowedNamespaces: ['kube-system'], approvals: [{namespaces: ['shop'], mode:"
                + " 'Observe'}]",
            "Propose a"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("piles")
  void whatOthersHaveReplacedIsDeletedTogether(
      String what, List<PodSample> pods, String policy, String decided) {
    Plan plan = ClusterPlans.plan(policy, with(pods));

    assertThat(plan.decisions().stream().map(CleanUpTest::text).sorted())
        .as(ClusterPlans.explain(plan))
        .containsExactlyElementsOf(
            decided.isEmpty() ? List.of() : List.of(decided.split(", ", -1)));
  }

  private static String text(Decision decision) {
    String pods =
        decision.plannedAction().pods().stream()
            .map(p -> " " + p.name())
            .collect(Collectors.joining());
    return decision.getClass().getSimpleName() + pods;
  }

  static Stream<Arguments> later() {
    PodSample a = left("a", HOUR);
    PodSample b = left("b", DAY);
    return Stream.of(
        arguments(
            "as before", List.of(a, b), "StillProposed: failed pods that others have replaced: 2"),
        arguments(
            "one is gone", List.of(b), "StillProposed: failed pods that others have replaced: 1"),
        arguments("one is on its way", List.of(left("a", HOUR).deleting(), b), "StillProposed: "),
        arguments(
            "others have failed since",
            List.of(a, b, left("c", ago("PT20M")), ofApi("d", DAY)),
            "StillProposed: failed pods that others have replaced: 2"),
        arguments("one fails just now", List.of(a, b, left("c", NOW)), "StillProposed: "),
        arguments("an owner of others lacks a pod", List.of(a, b, ofSick("c")), "StillProposed: "),
        arguments("all are gone", List.of(left("c", HOUR)), "Gone: the object with this uid"));
  }

  /** The record stands. What has failed since comes into the next one. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("later")
  void anOpenCleanUpKeepsItsPods(String what, List<PodSample> now, String verdict) {
    LedgerEntry entry = proposed(left("a", HOUR), left("b", DAY));

    assertThat(VerdictText.text(verdict(with(now), entry))).startsWith(verdict);
    assertThat(ClusterPlans.describe(ClusterPlans.plan("", with(now), entry))).hasSize(1);
  }

  @Test
  void itWaitsWhileAnOwnerLacksAPod() {
    LedgerEntry entry = proposed(left("a", HOUR), ofApi("b", HOUR));
    ClusterSample sick =
        cluster("c").contents(owners(2).pods(left("a", HOUR), ofApi("b", HOUR)).contents());

    assertThat(VerdictText.text(verdict(sick, entry)))
        .isEqualTo(
            "Deferred/NotYet: 2 of 3 pods of Deployment shop/web are ready; left-over pods are"
                + " deleted once that is repaired");
  }

  @Test
  void aRecordHoldsFiftyPodsTheLatestFirst() {
    List<PodSample> pile = new ArrayList<>();
    for (int i = 10; i < 90; i++) {
      pile.add(left("p" + i, HOUR.minusSeconds(i)));
    }
    LedgerEntry entry = proposed(pile.toArray(PodSample[]::new));

    assertThat(entry.spec().pods()).hasSize(50);
    assertThat(entry.spec().pods().get(0).name()).isEqualTo("p10");
    assertThat(entry.spec().owner()).isNull();
    assertThat(entry.spec().lineage()).hasSize(8);
  }

  /** An open clean-up takes no place from a repair, but a repair takes one from a clean-up. */
  @Test
  void pullRequestsOfRepairsComeFirst() {
    String policy = "maxOpenPullRequests: 1";
    ClusterSample both = with(List.of(left("a", DAY))).nodes(silent("n3", HOUR));

    assertThat(ClusterPlans.describe(ClusterPlans.plan(policy, both)))
        .containsExactlyInAnyOrder("Propose ReplaceNode Node n3", "Defer DeletePod Pod shop/a");
    assertThat(ClusterPlans.describe(ClusterPlans.plan(policy, both, proposed(left("a", DAY)))))
        .containsExactlyInAnyOrder("Propose ReplaceNode Node n3", "Propose DeletePod Pod shop/a");
  }

  private static LedgerEntry proposed(PodSample... pods) {
    List<Decision.Propose> proposals = ClusterPlans.plan("", with(List.of(pods))).proposals();
    assertThat(proposals).hasSize(1);
    return LedgerEntries.entry(proposals.get(0), Phase.Proposed);
  }

  private static Verdict verdict(ClusterSample now, LedgerEntry entry) {
    return Planner.verdict(
        TestPolicies.policy(""),
        now.cluster(),
        entry,
        Ledger.empty(),
        FailureHistory.EMPTY,
        TestPlans.NO_CONTEXT,
        new FindingsCache(),
        NOW);
  }

  private static ClusterSample with(List<PodSample> pods) {
    return cluster("c")
        .machines(worker("n1"), worker("n2"), worker("n3"))
        .contents(owners(3).pods(pods.toArray(PodSample[]::new)).contents());
  }

  /** Three Deployments, of which one lacks a pod, and so may {@code web}. */
  private static ClusterResourcesSample owners(int ready) {
    return contents()
        .replicaSet("web-1", "Deployment", "web")
        .replicaSet("api-1", "Deployment", "api")
        .replicaSet("sick-1", "Deployment", "sick")
        .workloads(
            workload("Deployment", "web").ready(ready, 3),
            workload("Deployment", "api"),
            workload("Deployment", "sick").ready(2, 3).progressed(NOW),
            workload("Deployment", "dns").namespace("kube-system"));
  }

  private static PodSample left(String name, Instant ended) {
    return pod(name).evicted(ended);
  }

  private static PodSample ofApi(String name, Instant ended) {
    return left(name, ended).ownedBy("ReplicaSet", "api-1");
  }

  private static PodSample ofSick(String name) {
    return left(name, HOUR).ownedBy("ReplicaSet", "sick-1");
  }

  private static PodSample inSystem(String name) {
    return left(name, HOUR)
        .namespace("kube-system")
        .ownedBy("ReplicaSet", "dns-1")
        .labels("pod-template-hash", "1");
  }
}
