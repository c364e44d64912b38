package io.nephio.recovery.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Execution;
import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.api.RemediationStatus.Transition;
import io.nephio.recovery.git.Author;
import io.nephio.recovery.git.CommitMetadata;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.plan.TestPolicies;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests commit message, title and body of each kind of proposal. */
class PullRequestTextTest {
  /** No earlier remediations, and nobody else works on the package. */
  private static final PullRequestContext NONE =
      context(Ledger.empty(), Set.of(), Optional.empty(), Optional.empty());

  /** What a reviewer reads, from the top to the fold. */
  private static final List<String> ORDER =
      List.of(
          "merging will ",
          "### Why",
          "### Watch out",
          "Valid until ",
          "Closing ",
          "What was checked");

  private static final Optional<PullRequestContext.Obstacle> NOT_NOW =
      Optional.of(
          new PullRequestContext.Obstacle(
              "not now: the infrastructure is not ready: HostsAreDown", true));

  static Stream<Arguments> kinds() {
    PullRequestContext again =
        context(
            new Ledger(List.of(before(Phase.Failed, 40L), before(Phase.Succeeded, 41L))),
            Set.of(
                "refs/heads/main",
                "refs/heads/drafts/core/v4-ws1",
                "refs/heads/proposed/core/v5",
                "refs/heads/drafts/other/v1",
                "refs/tags/core/v2",
                "refs/tags/core/v10",
                "refs/tags/core/x",
                "refs/tags/other/v11"),
            Optional.empty(),
            Optional.empty());
    return Stream.of(
        Arguments.of("worker", PullRequestSpecs.worker(), NONE),
        Arguments.of("worker-not-now", PullRequestSpecs.worker(), NONE.withObstacle(NOT_NOW)),
        Arguments.of(
            "restart-not-now-by-an-engine",
            PullRequestSpecs.restart(PullRequestSpecs.EDIT),
            applied().withObstacle(NOT_NOW)),
        Arguments.of("many-symptoms", PullRequestSpecs.manySymptoms(), NONE),
        Arguments.of("control-plane", PullRequestSpecs.controlPlane(), NONE),
        Arguments.of("reboot", PullRequestSpecs.reboot(), NONE),
        Arguments.of("reboot-of-an-etcd", PullRequestSpecs.rebootOfAnEtcd(), NONE),
        Arguments.of("reboot-of-the-only-member", PullRequestSpecs.rebootOfTheOnlyMember(), NONE),
        Arguments.of("drain", PullRequestSpecs.drain(), NONE),
        Arguments.of("pod", PullRequestSpecs.pod(), NONE),
        Arguments.of("clean-up", PullRequestSpecs.cleanUp(), NONE),
        Arguments.of("worker-with-data", PullRequestSpecs.workerWithData(), NONE),
        Arguments.of("restart-with-edit", PullRequestSpecs.restart(PullRequestSpecs.EDIT), again),
        Arguments.of(
            "restart-by-an-engine", PullRequestSpecs.restart(PullRequestSpecs.EDIT), applied()),
        Arguments.of(
            "restart-by-an-engine-that-waits",
            PullRequestSpecs.restart(PullRequestSpecs.EDIT),
            applied("Progressing: Running health checks for revision main@sha1:1f2e")),
        Arguments.of("revert", PullRequestSpecs.revert(), NONE),
        Arguments.of("revert-of-its-source", PullRequestSpecs.revertOfSource(), NONE),
        Arguments.of(
            "revert-by-an-engine",
            PullRequestSpecs.revert(),
            context(
                Ledger.empty(), Set.of("refs/tags/core/v2"), Optional.empty(), applied().engine())),
        Arguments.of("crd-by-an-engine", PullRequestSpecs.crd(), applied()),
        Arguments.of("restart-record-only", PullRequestSpecs.restart(null), NONE),
        Arguments.of("restart-by-eviction", PullRequestSpecs.restartPods(), NONE),
        Arguments.of("restart-of-a-member", PullRequestSpecs.restartMember(), NONE),
        Arguments.of("restart-out-of-memory", PullRequestSpecs.outOfMemory(), failed()),
        Arguments.of("pod-out-of-memory", PullRequestSpecs.podOutOfMemory(), NONE),
        Arguments.of("crd", PullRequestSpecs.crd(), NONE),
        Arguments.of("hostile", PullRequestSpecs.hostile(), NONE));
  }

  /** A GitOps engine applies the package, so the merge itself is the repairion. */
  private static PullRequestContext applied(String... obstacle) {
    return context(
        Ledger.empty(),
        Set.of(),
        Optional.empty(),
        Optional.of(
            new PullRequestContext.Engine(
                "Flux's Kustomization flux-system/edge07", String.join("", obstacle))));
  }

  /** Returns the context of a pull request whose merge would act. */
  private static PullRequestContext context(
      Ledger ledger,
      Set<String> references,
      Optional<List<RemediationSpec.Evidence>> evidence,
      Optional<PullRequestContext.Engine> engine) {
    return new PullRequestContext(
        ledger,
        references,
        evidence,
        "",
        Optional.empty(),
        engine,
        Optional.empty(),
        Optional.empty());
  }

  /** The last restart of this workload did not help. */
  private static PullRequestContext failed() {
    return context(
        new Ledger(List.of(before(Phase.Succeeded, 40L), before(Phase.Failed, 41L))),
        Set.of(),
        Optional.empty(),
        Optional.empty());
  }

  /** A drain starts the pods elsewhere, because of the Node and not because of them. */
  @Test
  void onlyWhatRestartsTheContainerIsDoubted() {
    List<RemediationSpec.Evidence> killed = PullRequestSpecs.outOfMemory().evidence();
    assertThat(CaveatsSection.text(PullRequestSpecs.pod(), killed, Ledger.empty(), ""))
        .contains("may not help");
    assertThat(CaveatsSection.text(PullRequestSpecs.drain(), killed, Ledger.empty(), ""))
        .doesNotContain("may not help");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("kinds")
  void theWholeText(String name, RemediationSpec spec, PullRequestContext context) {
    ProposalDraft draft = ProposalWriter.draft(spec, PullRequestSpecs.POLICY, Map.of(), context);
    GoldenFile.assertSame(
        name,
        "````\n"
            + CommitMetadata.signedOff(
                    draft.commitMessage(), Author.of(Map.of()), draft.spec().proposedAt())
                .message()
            + "````\n\n# "
            + draft.title()
            + "\n\n"
            + draft.body());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("kinds")
  void aDecisionTakesOneScreen(String name, RemediationSpec spec, PullRequestContext context) {
    String body = ProposalWriter.draft(spec, PullRequestSpecs.POLICY, Map.of(), context).body();
    assertThat(ORDER.stream().map(body::indexOf).toList()).isSorted().doesNotContain(-1);
    assertThat(VisibleRows.of(body)).isLessThanOrEqualTo(VisibleRows.ONE_SCREEN);
    assertThat(body).hasSizeLessThan(60_000);
    assertThat(BodyChecksum.isUntouched(body)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "false | It begins in a maintenance window (Sat 22:00-06:00 UTC); a merge outside",
        "true | a later merge still takes effect. Merge it in a maintenance window (Sat 22:00-06:00"
      })
  void theMaintenanceWindowsAreNamed(boolean byEngine, String text) {
    assertThat(
            PullRequestText.body(
                PullRequestSpecs.restart(PullRequestSpecs.EDIT),
                TestPolicies.policy(
                    "maintenanceWindows: [{days: ['Sat'], start: '22:00', end: '06:00'}]"),
                byEngine ? applied() : NONE))
        .contains(text);
  }

  @Test
  void foreignTextIsNeitherMarkupNorAMention() {
    String body =
        ProposalWriter.draft(PullRequestSpecs.hostile(), PullRequestSpecs.POLICY, Map.of(), NONE)
            .body();
    assertThat(body).doesNotContain(" <img", "@everyone", "http://", " **all", "# Merging", "#5");
    assertThat(body.lines().mapToInt(String::length).max().orElseThrow()).isLessThan(1000);
    assertThat(body.split("<!--", -1)).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', true",
    "Machine, new Machine, false",
    "'\n', '\r\n', true",
    "<!-- recovery-state, <!-- other-state, false"
  })
  void aBodyThatAPersonEditedIsKnown(String before, String after, boolean untouched) {
    String body =
        ProposalWriter.draft(PullRequestSpecs.worker(), PullRequestSpecs.POLICY, Map.of(), NONE)
            .body();
    String edited = before.isEmpty() ? body : body.replace(before, after);
    assertThat(BodyChecksum.isUntouched(edited)).isEqualTo(untouched);
  }

  @Test
  void theEvidenceOfNowTakesThePlaceOfTheRecords() {
    var seen = List.of(new RemediationSpec.Evidence("Node n", "Ready=False", "KubeletDown", null));
    String body =
        ProposalWriter.draft(
                PullRequestSpecs.worker(),
                PullRequestSpecs.POLICY,
                Map.of(),
                context(Ledger.empty(), Set.of(), Optional.of(seen), Optional.empty()))
            .body();
    assertThat(body).contains("- Node n: Ready=False, KubeletDown\n").doesNotContain("Lease");
  }

  /**
   * The earlier one was proposed in the package's repository, these without an edit in the
   * policy's.
   */
  @Test
  void whatWasProposedElsewhereIsNamedWithItsRepository() {
    for (RemediationSpec spec : List.of(PullRequestSpecs.restart(null), PullRequestSpecs.pod())) {
      String body = ProposalWriter.draft(spec, PullRequestSpecs.POLICY, Map.of(), failed()).body();
      assertThat(body).contains("last: nephio/edge01#41, did not help");
    }
  }

  /**
   * Approving a draft reverts changes that it does not contain. A proposal that changes no package
   * has nothing to lose.
   */
  @Test
  void draftsMatterOnlyToWhatChangesTheirPackage() {
    Set<String> drafts = Set.of("refs/heads/drafts/core/v4", "refs/heads/drafts/crds/v2");
    assertThat(PorchRevisions.drafts(PullRequestSpecs.restart(PullRequestSpecs.EDIT), drafts))
        .hasValueSatisfying(warning -> assertThat(warning).contains("`drafts/core/v4`"));
    assertThat(PorchRevisions.drafts(PullRequestSpecs.crd(), drafts)).isEmpty();
    assertThat(PorchRevisions.drafts(PullRequestSpecs.restart(null), drafts)).isEmpty();
  }

  private static LedgerEntry before(Phase phase, long number) {
    RemediationSpec original = PullRequestSpecs.restart(PullRequestSpecs.EDIT);
    Instant then = PullRequestSpecs.NOW.minusSeconds(10 * 86_400 - number * 3600);
    RemediationSpec spec = PullRequestSpecs.again(original, then);
    RemediationStatus status =
        RemediationStatus.empty()
            .with(phase, "", "")
            .withProposal(new Proposal("nephio/edge01", "main", "b", "c", number, "u"))
            .withExecution(
                new Execution(then.plusSeconds(60), then.plusSeconds(90), null, false, null))
            .withHistory(List.of(new Transition(then.plusSeconds(600), phase, "")));
    return new LedgerEntry("before-" + number, spec, status);
  }
}
