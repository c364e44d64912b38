package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.condition;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.ready;
import static io.nephio.recovery.facts.FleetSample.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationStatus.Approval;
import io.nephio.recovery.api.RevertedCommit;
import io.nephio.recovery.facts.ClusterResourcesSample;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.FleetSample;
import io.nephio.recovery.facts.PodSample;
import io.nephio.recovery.facts.WorkloadSample;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.ManifestChange;
import io.nephio.recovery.packages.ManifestHistory;
import io.nephio.recovery.repair.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests when a commit is taken back. A history is written as what the pods ran after each commit,
 * newest first, like {@code bad < good}.
 */
class BreakingChangeTest {
  private static final Instant HOUR = ago("PT1H");
  private static final Instant CREATED = ago("PT2H");
  private static final String REVERTS = "Propose RevertManifest Deployment shop/web";
  private static final Condition STALLED =
      new Condition("Progressing", Status.False, "ProgressDeadlineExceeded", "", Optional.of(HOUR));
  private static final Condition COMPLETE =
      new Condition("Progressing", Status.True, "NewReplicaSetAvailable", "", Optional.of(HOUR));

  static Stream<Arguments> histories() {
    return Stream.of(
        arguments(
            "bad < good",
            REVERTS
                + ": 2 of 3 pods of Deployment shop/web ready; no pod of its newest revision has"
                + " ever been ready, those of the one before were, and one commit changed the"
                + " manifest between them: 0000000000 \"Commit 0\" (image good → bad)"),
        arguments("bad < good < bad < good", REVERTS),
        arguments("", "Manual None Pod shop/new"),
        arguments("bad", "Manual None Pod shop/new"),
        arguments("bad < other", "Manual None Pod shop/new"),
        arguments("good < bad < good", "Manual None Pod shop/new"),
        arguments("mended < bad < good", "Manual None Pod shop/new"),
        arguments(
            "bad < middle < good",
            "Manual None Pod shop/new: 2 commits have changed its manifest since it was last ready,"
                + " and one of them may be the cause: 0000000001 \"Commit 1\" (image middle →"
                + " bad), 0000000000 \"Commit 0\" (image good → middle); container app:"
                + " ImagePullBackOff: a new pod would fail in the same way"),
        arguments("bad < bad < good", "Manual None Pod shop/new: 2 commits have changed"),
        arguments(
            "unreadable",
            "Defer RevertManifest Deployment shop/web: the history of its package cannot be read"));
  }

  @ParameterizedTest
  @MethodSource("histories")
  void onlyTheOneCommitBetweenTheRevisionsIsTakenBack(String history, String decision) {
    assertThat(explain(history, broken())).startsWith(decision);
  }

  static Stream<Arguments> facts() {
    PodSample crashing = newest("new").crashing(HOUR);
    return Stream.of(
        arguments("it crashes", REVERTS, in(web(STALLED), good(), crashing)),
        arguments(
            "it runs and is not ready",
            REVERTS,
            in(web(STALLED), good(), newest("new").unready(HOUR))),
        arguments(
            "the old pods are gone, and it was available until then",
            REVERTS,
            in(web(STALLED, condition("Available", Status.False, CREATED)).ready(0, 1), crashing)),
        arguments(
            "the old pods are gone, and it failed before",
            "Manual None Pod shop/new: the only pod of its revision crashes",
            in(
                web(STALLED, condition("Available", Status.False, ago("PT3H"))).ready(0, 1),
                crashing)),
        arguments(
            "a pod of the newest revision is ready",
            "Propose DeletePod",
            in(web(STALLED), good(), newest("other"), crashing)),
        arguments(
            "the rollout was complete", "Propose DeletePod", in(web(COMPLETE), good(), crashing)),
        arguments(
            "no pod of the revision before is ready",
            "Propose DeletePod",
            in(web(STALLED), pod("old").unready(HOUR), crashing)),
        arguments(
            "a custom resource owns it",
            "Propose DeletePod",
            in(web(STALLED).ownedBy("NFDeployment", "upf"), good(), crashing)),
        arguments(
            "its Node is not ready",
            "Propose DeletePod",
            in(web(STALLED), good(), newest("new").crashing(HOUR).on("n9"))),
        arguments(
            "both revisions run the same",
            "Propose DeletePod",
            contents()
                .replicaSet("web-1", "Deployment", "web", "6", ago("PT48H"), "bad")
                .replicaSet("web-2", "Deployment", "web", "7", CREATED, "bad")
                .workloads(web(STALLED))
                .pods(good(), crashing)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("facts")
  void theRevisionsProveIt(String what, String decision, ClusterResourcesSample in) {
    assertThat(explain("bad < good", in)).startsWith(decision);
  }

  @Test
  void aRestartSaysThatTheChangeMayBeTheCause() {
    assertThat(explain("", in(web(STALLED), good(), newest("new").unready(HOUR))))
        .startsWith("Propose RestartRollout Deployment shop/web: 2 of 3 pods")
        .contains("what changed may be the cause, and a restart does not take it back");
  }

  static Stream<Arguments> otherKinds() {
    Instant created = ago("PT48H");
    return Stream.of(
        arguments("DaemonSet", "7", created, "Propose RevertManifest DaemonSet shop/web"),
        arguments("DaemonSet", "7", HOUR, "Manual None DaemonSet shop/web: container app"),
        arguments(
            "StatefulSet",
            "web-2",
            created,
            "Manual None Pod shop/new: one commit broke its rollout: 0000000000 \"Commit 0\" (image"
                + " good → bad); take it back, then delete the pod that fails"),
        arguments("StatefulSet", "web-1", created, "Propose DeletePod Pod shop/new"));
  }

  /** Their ControllerRevisions tell. A pod that got unready later has been ready. */
  @ParameterizedTest(name = "{0} {1} {2}")
  @MethodSource("otherKinds")
  void otherWorkloadsHaveRevisionsToo(
      String kind, String revision, Instant unready, String decision) {
    ClusterResourcesSample in =
        contents()
            .replicaSet("web-1", kind, "web", "6", ago("PT480H"), "good")
            .replicaSet("web-2", kind, "web", "7", ago("PT48H"), "bad")
            .workloads(workload(kind, "web").revision(revision).ready(2, 3))
            .pods(
                pod("old").ownedBy(kind, "web"),
                pod("new").ownedBy(kind, "web").revision("2").waiting("ImagePullBackOff", unready));

    assertThat(explain("bad < good", in)).startsWith(decision);
  }

  static Stream<Arguments> openProposals() {
    return Stream.of(
        arguments("as before", broken(), "StillProposed: 2 of 3 pods"),
        arguments(
            "a pod is ready for a moment",
            in(web(STALLED), good(), newest("new"), newest("other").crashing(HOUR)),
            "Deferred/NotYet: its pods no longer show that the newest revision is the cause"),
        arguments("all are ready", in(web(COMPLETE).ready(3, 3)), "Healthy"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("openProposals")
  void anOpenProposalStandsWhileItWouldBeMadeAnew(
      String what, ClusterResourcesSample now, String verdict) {
    assertThat(verdict(Phase.Proposed, now)).startsWith(verdict);
  }

  @Test
  void aMergedOneIsCarriedOutWhileTheRevisionsProveIt() {
    assertThat(verdict(Phase.Approved, broken())).startsWith("StillProposed");
  }

  /** The next revision has the old text. If it fails, the commit before is not tried. */
  @Test
  void whatTheOperatorHasChangedIsNotTakenBack() {
    LedgerEntry merged = entry(Phase.Failed);
    ManifestHistory own = history("bad < good", merged.spec().edit().sha256());

    assertThat(ClusterPlans.explain(ClusterPlans.plan("", own, on(broken()), merged)))
        .startsWith("Manual None Pod shop/new");
  }

  /** A rejection is about the commit, whatever is reported as failing by now. */
  @Test
  void aRejectedCommitIsNotProposedForThePodsInstead() {
    ClusterResourcesSample stalled = in(web(STALLED), good(), newest("new").unready(HOUR));
    Decision rejected =
        ClusterPlans.plan("", history("bad < good"), on(stalled)).decisions().get(0);
    LedgerEntry entry = LedgerEntries.rejected(rejected, FleetSample.NOW.plusSeconds(60));

    assertThat(
            ClusterPlans.explain(ClusterPlans.plan("", history("bad < good"), on(broken()), entry)))
        .startsWith("Defer RevertManifest Deployment shop/web: rejected as " + entry.name());
  }

  private static String verdict(Phase phase, ClusterResourcesSample now) {
    LedgerEntry entry = entry(phase);
    var policy = TestPolicies.policy("");
    Verdict verdict =
        Planner.verdict(
            policy,
            on(now).cluster(),
            entry,
            Ledger.empty(),
            FailureHistory.EMPTY,
            TestPlans.NO_CONTEXT,
            new FindingsCache(),
            FleetSample.NOW);
    return VerdictText.text(verdict);
  }

  private static LedgerEntry entry(Phase phase) {
    Plan plan = ClusterPlans.plan("", history("bad < good"), on(broken()));
    LedgerEntry entry = LedgerEntries.entry(plan.proposals().get(0), phase);
    return phase == Phase.Proposed
        ? entry
        : new LedgerEntry(
            entry.name(),
            entry.spec(),
            entry.status().withApproval(new Approval("ann", plan.at(), "c", plan.at(), List.of())));
  }

  private static String explain(String history, ClusterResourcesSample in) {
    return ClusterPlans.explain(ClusterPlans.plan("", history(history), on(in)));
  }

  private static ClusterSample on(ClusterResourcesSample in) {
    return cluster("c").nodes(ready("n1")).contents(in.contents());
  }

  private static ClusterResourcesSample broken() {
    return in(web(STALLED), good(), newest("new").waiting("ImagePullBackOff", HOUR));
  }

  private static ClusterResourcesSample in(WorkloadSample workload, PodSample... pods) {
    return contents()
        .replicaSet("web-1", "Deployment", "web", "6", ago("PT48H"), "good")
        .replicaSet("web-2", "Deployment", "web", "7", CREATED, "bad")
        .workloads(workload)
        .pods(pods);
  }

  private static WorkloadSample web(Condition... conditions) {
    return workload("Deployment", "web").revision("7").ready(2, 3).conditions(conditions);
  }

  private static PodSample good() {
    return pod("old");
  }

  private static PodSample newest(String name) {
    return pod(name).ownedBy("ReplicaSet", "web-2").revision("2");
  }

  static ManifestHistory history(String text) {
    return history(text, "");
  }

  /** Creates a history whose newest manifest has this digest. */
  private static ManifestHistory history(String text, String sha256) {
    if (text.equals("unreadable")) {
      return ManifestHistory.UNREADABLE;
    }
    String[] run = text.split(" < ", -1);
    return (cluster, workload, last) -> {
      List<ManifestChange> changes = new ArrayList<>();
      for (int i = 0; i + 1 < run.length; i++) {
        int number = run.length - 2 - i;
        String title = "Commit " + number;
        String change = "image " + run[i + 1] + " → " + run[i];
        ManifestChange one =
            new ManifestChange(
                new RevertedCommit(
                    "%010d".formatted(number) + "0".repeat(30),
                    title,
                    "Ann",
                    HOUR,
                    change,
                    "",
                    null),
                i == 0 ? sha256 : "",
                run[i + 1],
                run[i],
                Set.of(),
                false);
        changes.add(one);
        if (last.test(one)) {
          break;
        }
      }
      return Optional.of(changes);
    };
  }
}
