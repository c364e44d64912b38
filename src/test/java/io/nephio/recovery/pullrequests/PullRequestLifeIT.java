package io.nephio.recovery.pullrequests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.Markdown;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.ledger.RemediationId;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import io.nephio.recovery.lifecycle.PullRequestState;
import io.nephio.recovery.lifecycle.Receipt;
import io.nephio.recovery.lifecycle.RemediationObservation;
import io.nephio.recovery.lifecycle.Step;
import io.nephio.recovery.lifecycle.SyncState;
import io.nephio.recovery.packages.PackageEdit;
import io.nephio.recovery.record.PullRequestSpecs;
import io.nephio.recovery.record.RecordReview;
import io.nephio.recovery.repair.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the life of a pull request on the Gitea that Nephio ships, with one test for each turn that
 * it can take.
 */
class PullRequestLifeIT extends PullRequestEnvironment {
  @Test
  void recordAndEditAreOnePullRequest() {
    double before = calls("git push") + calls("POST pulls");
    LedgerEntry open = published(restartSpec());
    assertThat(calls("git push") + calls("POST pulls")).isEqualTo(before + 2);
    JsonNode pull = pullRequest(open);
    assertThat(pull.at("/base/ref").asText()).isEqualTo("main");
    List<String> files = new ArrayList<>();
    json("/repos/" + repository + "/pulls/" + number(open) + "/files")
        .forEach(
            f ->
                files.add(
                    f.at("/filename").asText()
                        + " +"
                        + f.at("/additions").asInt()
                        + " -"
                        + f.at("/deletions").asInt()));
    assertThat(files).hasSize(2).contains(PATH + " +4 -0");
    server.merge(repository, number(open), "alice", "squash");
    assertThat(state(open))
        .isInstanceOfSatisfying(
            PullRequestState.Merged.class,
            merged -> assertThat(merged.review()).isInstanceOf(RecordReview.Confirmed.class));
  }

  @Test
  void anEditThatWasChangedIsRefusedByItsPath() {
    LedgerEntry open = published(restartSpec());
    commit(open, PATH, text -> text.replace("smf}", "other}"));
    server.merge(repository, number(open), "alice", "merge");
    assertThat(state(open))
        .isInstanceOfSatisfying(
            PullRequestState.Merged.class,
            merged ->
                assertThat(merged.review())
                    .isInstanceOfSatisfying(
                        RecordReview.Edited.class,
                        edited -> assertThat(edited.field()).isEqualTo(PATH)));
  }

  /** New evidence changes the body. The status is sent again only when it changes. */
  @Test
  void evidenceChangesTheBodyAlone() {
    LedgerEntry open = published(restartSpec());
    PullRequestUpdater updater = updater();
    update(updater, open, FAILING, NOW);
    String head = pullRequest(open).at("/head/sha").asText();
    evidence.put(
        open.name(), List.of(new RemediationSpec.Evidence("Pod smf-1", "0 of 3", "Stuck", NOW)));

    update(updater, open, FAILING, NOW.plusSeconds(30));
    assertThat(pullRequest(open).at("/body").asText()).doesNotContain("Pod smf-1");
    update(updater, open, FAILING, NOW.plusSeconds(60));

    assertThat(pullRequest(open).at("/body").asText()).contains("- Pod smf-1: 0 of 3, Stuck");
    assertThat(pullRequest(open).at("/head/sha").asText()).isEqualTo(head);
    assertThat(statuses(head)).hasSize(1);
  }

  /**
   * If an engine applies the package, the operator cannot hold back a merged change. The reviewer
   * has to know that.
   */
  @Test
  void anEngineThatAppliesThePackageIsNamedForAsLongAsItIsNotKnownOtherwise() {
    LedgerEntry open = published(restartSpec());
    assertThat(pullRequest(open).at("/body").asText())
        .doesNotContain("The merge itself is the repair");

    engine = new SyncState.Pending("Flux's Kustomization flux-system/edge01", "is at 1f2e", "");
    update(updater(), open, FAILING, NOW);
    assertThat(pullRequest(open).at("/body").asText())
        .contains(
            "The merge itself is the repair: Flux's Kustomization flux-system/edge01 applies");

    engine = new SyncState.Unreadable("the API server does not answer");
    update(updater(), open, FAILING, NOW);
    assertThat(pullRequest(open).at("/body").asText()).contains("The merge itself is the repair");
  }

  /** Porch's database cache keeps drafts out of Git. */
  @Test
  void aDraftThatOnlyPorchKnowsIsNamedForAsLongAsItIsNotKnownOtherwise() {
    drafts = Optional.of(Set.of("refs/heads/drafts/core/v5"));
    LedgerEntry open = published(restartSpec());
    assertThat(pullRequest(open).at("/body").asText())
        .contains("is being changed in Porch: `drafts/core/v5`");

    drafts = Optional.empty();
    update(updater(), open, FAILING, NOW);
    assertThat(pullRequest(open).at("/body").asText()).contains("is being changed in Porch");

    drafts = Optional.of(Set.of());
    update(updater(), open, FAILING, NOW);
    assertThat(pullRequest(open).at("/body").asText()).doesNotContain("is being changed in Porch");
  }

  @Test
  void aBodyThatAPersonEditedStaysTheirs() {
    LedgerEntry open = published(restartSpec());
    String mine = "Look at #5 first.\n\n" + pullRequest(open).at("/body").asText();
    server.request("alice", "PATCH", path(open), Map.of("body", mine));
    evidence.put(
        open.name(), List.of(new RemediationSpec.Evidence("Pod smf-1", "0 of 3", "Stuck", NOW)));

    update(updater(), open, FAILING, NOW);

    assertThat(pullRequest(open).at("/body").asText()).isEqualTo(mine);
  }

  @Test
  void preflightIsSaidOnceAndWhenItChanges() {
    LedgerEntry open = published(restartSpec());
    String head = pullRequest(open).at("/head/sha").asText();
    PullRequestUpdater updater = updater();
    Verdict breaker = Verdict.deferred("3 of 6 unhealthy, limit 2");
    for (RemediationObservation observation :
        List.of(FAILING, FAILING, observation(breaker), observation(new Verdict.Healthy()))) {
      update(updater, open, observation, NOW);
    }
    // A restarted process remembers no earlier status.
    update(updater(), open, observation(new Verdict.Healthy()), NOW);

    assertThat(statuses(head))
        .containsExactly(
            "success still failing; it fails; valid until 11-26 05:24 UTC",
            "pending not now: 3 of 6 unhealthy, limit 2",
            "failure no longer failing: nothing is left to do");
  }

  /** Otherwise a number that goes up and down would fill the commit's list of statuses. */
  @Test
  void theNumbersOfPreflightAreSaidAnewOnceAMinute() {
    LedgerEntry open = published(restartSpec());
    String head = pullRequest(open).at("/head/sha").asText();
    PullRequestUpdater updater = updater();
    for (int seconds = 0; seconds <= 65; seconds += 5) {
      Verdict verdict = new Verdict.StillProposed(seconds + " of 99 unhealthy");
      update(updater, open, observation(verdict), NOW.plusSeconds(seconds));
    }

    assertThat(statuses(head))
        .containsExactly(
            "success still failing; 0 of 99 unhealthy; valid until 11-26 05:24 UTC",
            "success still failing; 60 of 99 unhealthy; valid until 11-26 05:24 UTC");
  }

  @Test
  void aBaseThatMovedElsewhereIsLeftAlone() {
    LedgerEntry open = published(restartSpec());
    server.createFile(repository, "main", "other.yaml", "kind: Other\n");

    assertThat(update(updater(), open, FAILING, NOW).step()).isEmpty();
  }

  @Test
  void aPackageThatChangedIsProposedAnewAndBothSaySo() {
    LedgerEntry open = published(restartSpec());
    edit("main", PATH, text -> text.replace("app: smf", "app: smf2"));

    Step.Conclude end = update(updater(), open, FAILING, NOW).step().orElseThrow();
    assertThat(end.status().phase()).isEqualTo(Phase.Superseded);
    assertThat(end.status().reason()).isEqualTo("PackageChanged");
    assertThat(new PullRequestCloser(forge, open).conclude(end).problem()).isEmpty();
    ledger.set(0, new LedgerEntry(open.name(), open.spec(), end.status()));
    Instant later = NOW.plusSeconds(60);
    LedgerEntry anew = published(PullRequestSpecs.again(restartSpec(later), later));

    assertThat(pullRequest(open).at("/state").asText()).isEqualTo("closed");
    assertThat(pullRequest(open).at("/title").asText()).endsWith(" - autoclosed");
    assertThat(comments(open))
        .anyMatch(text -> text.contains("`" + PATH + "` has changed in the base branch"))
        .anyMatch(text -> text.contains("Proposed again: #" + number(anew)));
    assertThat(pullRequest(anew).at("/body").asText())
        .contains("second time in 30 days in this workload; last: #" + number(open));
  }

  @Test
  void whatIsMarkedHoldIsNotTouched() {
    LedgerEntry open = published(restartSpec());
    long label =
        parse(
                server.request(
                    "alice",
                    "POST",
                    "/repos/" + repository + "/labels",
                    Map.of("name", "recovery/hold", "color", "#ff0000")))
            .at("/id")
            .asLong();
    addLabel(open, label);
    edit("main", PATH, text -> text.replace("app: smf", "app: smf2"));

    assertThat(update(updater(), open, FAILING, NOW)).isEqualTo(PullRequestUpdater.Result.NOTHING);
    assertThat(statuses(pullRequest(open).at("/head/sha").asText())).isEmpty();
  }

  @Test
  void oneReminderAfterItsTime() {
    LedgerEntry open = published(restartSpec());
    Instant due = NOW.plus(Duration.ofHours(2));
    update(updater(), open, FAILING, due.minusSeconds(1));
    assertThat(comments(open)).isEmpty();
    update(updater(), open, FAILING, due);
    update(updater(), open, FAILING, due.plusSeconds(600));
    assertThat(comments(open)).hasSize(1);
    assertThat(comments(open).get(0))
        .startsWith("@alice @nobody-here This has been waiting for a decision");
  }

  @Test
  void whatWeClosedOurselvesIsNoOnesNo() {
    LedgerEntry open = published(restartSpec());
    RemediationStatus healed = open.status().with(Phase.Healed, "Healed", "");
    assertThat(
            new PullRequestCloser(forge, open)
                .conclude(new Step.Conclude(healed, "Closed.", true))
                .problem())
        .isEmpty();

    assertThat(state(open)).isEqualTo(new PullRequestState.Withdrawn(Phase.Healed));
  }

  @Test
  void whatWasClosedIsFoundAndNotOpenedAgain() {
    LedgerEntry open = published(restartSpec());
    server.request("alice", "PATCH", path(open), Map.of("state", "closed"));
    LedgerEntry forgotten = new LedgerEntry(open.name(), open.spec(), withoutPullRequest(open));

    assertThat(state(forgotten)).isEqualTo(new PullRequestState.Closed("alice"));
    assertThat(advance(forgotten, FAILING, NOW).status().phase()).isEqualTo(Phase.Rejected);
  }

  /** Returns the status from before the pull request was opened. */
  private static RemediationStatus withoutPullRequest(LedgerEntry entry) {
    RemediationStatus.Proposal of = entry.status().proposal();
    return RemediationStatus.empty()
        .withProposal(
            new RemediationStatus.Proposal(
                of.repository(), of.base(), of.branch(), of.commit(), null, ""));
  }

  @Test
  void whatHealedUnderSomebodysHandsStaysOpen() {
    LedgerEntry open = published(restartSpec());
    commit(open, PATH, text -> text + "# mine\n");
    Step.Conclude healed =
        new Step.Conclude(open.status().with(Phase.Healed, "Healed", ""), "Closed: healed.", true);

    assertThat(new PullRequestCloser(forge, open).conclude(healed).problem()).isEmpty();

    assertThat(pullRequest(open).at("/state").asText()).isEqualTo("open");
    assertThat(comments(open)).singleElement().asString().startsWith("Left open, because someone");
    assertThat(statuses(pullRequest(open).at("/head/sha").asText()))
        .containsExactly("failure no longer failing: nothing is left to do");
    assertThat(json("/repos/" + repository + "/branches/" + open.status().proposal().branch()))
        .isNotNull();
  }

  @Test
  void aRepositoryThatIsGoneHoldsNothingBack() {
    LedgerEntry open = published(restartSpec());
    server.request("nephio", "DELETE", "/repos/" + repository, null);
    Step.Conclude expired =
        new Step.Conclude(open.status().with(Phase.Expired, "Unreadable", ""), "Closed.", true);

    assertThat(state(open)).isInstanceOf(PullRequestState.Unreadable.class);
    assertThat(new PullRequestCloser(forge, open).conclude(expired).problem()).isEmpty();
  }

  @Test
  void whatHealedIsClosedWithAWordAndItsBranchIsGone() {
    LedgerEntry open = published(restartSpec());
    RemediationObservation healthy = observation(new Verdict.Healthy());
    LedgerEntry noted = advance(open, healthy, NOW.plusSeconds(60));
    LedgerEntry healed = advance(noted, healthy, NOW.plusSeconds(700));

    assertThat(healed.status().phase()).isEqualTo(Phase.Healed);
    assertClosed(open, "Closed: healthy again since 2026-11-25 05:25 UTC; nothing was done.");
  }

  /** After the merge it would be refused, so people are told before. */
  @Test
  void aRecordThatWouldBeRefusedIsToldBeforeTheMerge() {
    LedgerEntry open = published(restartSpec());
    PullRequestUpdater updater = updater();
    update(updater, open, FAILING, NOW);

    commit(
        open,
        RemediationId.of(open.spec()).path(),
        text -> text.replace("name: \"smf\"", "name: \"nrf\""));
    update(updater, open, FAILING, NOW.plusSeconds(61));

    assertThat(statuses(pullRequest(open).at("/head/sha").asText()))
        .containsExactly("failure a merge would be refused: changed spec.owner.name");
  }

  /** It takes back only the record. The file that the engine deploys is still changed. */
  @Test
  void anActionOfNoneDoesNotHideAChangeOfThePackage() {
    LedgerEntry open = published(restartSpec());
    commit(
        open,
        RemediationId.of(open.spec()).path(),
        text -> text.replaceFirst("action: \"?RestartRollout\"?", "action: \"None\""));

    update(updater(), open, FAILING, NOW);

    assertThat(statuses(pullRequest(open).at("/head/sha").asText()))
        .containsExactly("failure the action is None, and a merge would still change " + PATH);
  }

  @Test
  void anExpiryThatAReviewerBroughtForwardIsTold() {
    LedgerEntry open = published(restartSpec());
    Instant earlier = NOW.plusSeconds(600);
    commit(
        open,
        RemediationId.of(open.spec()).path(),
        text -> text.replaceFirst("expiresAt: .*", "expiresAt: \"" + earlier + "\""));
    PullRequestUpdater updater = updater();

    update(updater, open, FAILING, NOW);
    update(updater, open, FAILING, earlier);

    assertThat(statuses(pullRequest(open).at("/head/sha").asText()))
        .hasSize(2)
        .first(InstanceOfAssertFactories.STRING)
        .startsWith("success ")
        .endsWith("valid until 11-25 05:34 UTC");
    assertThat(statuses(pullRequest(open).at("/head/sha").asText()).get(1))
        .startsWith("failure a merge would be too late");
  }

  /** Gitea goes by the newest status of a context, whoever posted it. */
  @Test
  void aStatusOfSomebodyElseDoesNotStand() {
    LedgerEntry open = published(restartSpec());
    PullRequestUpdater updater = updater();
    RemediationObservation deferred = observation(Verdict.deferred("a rollout goes on"));
    update(updater, open, deferred, NOW);
    String head = pullRequest(open).at("/head/sha").asText();
    server.request(
        "alice",
        "POST",
        "/repos/" + repository + "/statuses/" + head,
        Map.of("context", WellKnownNames.PREFLIGHT_STATUS, "state", "success"));

    update(updater, open, deferred, NOW.plusSeconds(61));

    assertThat(statuses(head))
        .containsExactly(
            "pending not now: a rollout goes on", "success ", "pending not now: a rollout goes on");
  }

  /** People who bring the branch up to date do no harm. */
  @Test
  void aBranchThatIsBroughtUpToDateIsFine() {
    LedgerEntry open = published(restartSpec());
    edit("main", "README.md", text -> text + "more\n");
    server.request("alice", "POST", path(open) + "/update", null);

    assertThat(update(updater(), open, FAILING, NOW).step()).isEmpty();
    assertThat(pullRequest(open).at("/head/sha").asText())
        .isNotEqualTo(open.status().proposal().commit());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "in the ledger, open",
    "forgotten by this management cluster, closed",
    "left behind by another management cluster, closed",
    "of another management cluster, open",
    "forgotten but on hold, open",
    "forgotten with a commit of somebody else, open",
  })
  void onlyWhatNoLedgerStandsForIsClosed(String what, String state) {
    LedgerEntry open = published(restartSpec());
    if (what.contains("hold")) {
      hold(open);
    }
    if (what.contains("a commit")) {
      commit(open, PATH, text -> text + "# mine\n");
    }
    boolean moved = what.contains("another management");
    Ledger known = new Ledger(what.startsWith("in the ledger") ? ledger : List.of());
    var own =
        new AbandonedPullRequests.Own(
            moved ? "new" : MANAGEMENT,
            what.startsWith("left") ? Set.of(open.spec().cluster().kubeSystemUid()) : Set.of());

    new AbandonedPullRequests(Runnable::run)
        .close(forge, List.of(repository), () -> known, own, NOW);

    assertThat(pullRequest(open).at("/state").asText()).isEqualTo(state);
    assertThat(comments(open)).hasSize(state.equals("closed") ? 1 : 0);
  }

  @Test
  void whatNoPolicyAsksForIsClosed() {
    LedgerEntry open = published(restartSpec());
    RemediationObservation gone =
        new RemediationObservation(
            new PullRequestState.NotRead(),
            new Verdict.StillProposed(""),
            new ExecutionProgress.NotStarted(),
            new Receipt.None(),
            new SyncState.NoEngine(),
            true,
            FAILING.pace());
    LedgerEntry waiting = advance(open, gone, NOW);
    assertThat(waiting.status().phase()).as("it may come back").isEqualTo(Phase.Proposed);
    assertThat(advance(waiting, gone, NOW.plusSeconds(30)).status().reason())
        .isEqualTo("PolicyGone");
    assertClosed(open, "Closed: its policy no longer asks for this.");
  }

  @Test
  void whatNobodyMergedInTimeIsClosed() {
    LedgerEntry open = published(restartSpec());
    Instant end = open.spec().expiresAt();
    assertThat(advance(open, FAILING, end.minusSeconds(1)).status()).isEqualTo(open.status());
    assertThat(advance(open, FAILING, end).status().phase()).isEqualTo(Phase.Expired);
    assertClosed(open, "Closed: not merged by " + Markdown.minute(end) + ".");
  }

  @Test
  void aNoIsAnsweredOnceAndReopeningUndoesIt() {
    LedgerEntry open = published(restartSpec());
    server.request("alice", "PATCH", path(open), Map.of("state", "closed"));
    LedgerEntry rejected = advance(open, FAILING, NOW.plusSeconds(60));
    assertThat(rejected.status().phase()).isEqualTo(Phase.Rejected);
    assertThat(rejected.status().snoozedUntil()).isEqualTo(NOW.plusSeconds(3660));
    assertThat(comments(open))
        .singleElement()
        .asString()
        .startsWith("Rejected (closed by alice): proposed again after 2026-11-25 06:25 UTC");

    server.request("alice", "PATCH", path(open), Map.of("state", "open"));
    LedgerEntry reopened = advance(rejected, FAILING, NOW.plusSeconds(120));
    assertThat(reopened.status().phase()).isEqualTo(Phase.Proposed);
    assertThat(reopened.status().reason()).isEqualTo("Reopened");
    assertThat(pullRequest(open).at("/title").asText()).doesNotContain("autoclosed");
  }

  /**
   * Tests the decisions that depend on the packages at the base commit, before anything is written.
   */
  @Test
  void thePackagesAreLookedIntoBeforeAnythingIsWritten() {
    PackageEdit found = packageFinder().edit(proposal()).orElseThrow();
    assertThat(found).isInstanceOf(PackageEdit.Found.class);
    assertThat(((PackageEdit.Found) found).edit()).isEqualTo(restartSpec().edit());
    assertThat(obstacle("upfs.core.example"))
        .contains(
            "no package in " + repository + " holds CustomResourceDefinition upfs.core.example");
    server.createFile(
        repository,
        "main",
        "core/crd.yaml",
        "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name:"
            + " upfs.core.example}");
    assertThat(obstacle("upfs.core.example")).isEmpty();

    // The state of a repository is remembered for half a minute.
    server.addCollaborator(repository, "bot", "read");
    assertThat(packageFinder(NOW.plusSeconds(60)).edit(proposal()))
        .contains(new PackageEdit.None("the packages in " + repository + " are not at hand"));
    server.request("nephio", "DELETE", "/repos/" + repository, null);
    assertThat(packageFinder(NOW.plusSeconds(120)).edit(proposal()))
        .contains(new PackageEdit.None("the packages in " + repository + " are not at hand"));
    server.stop();
    assertThat(packageFinder(NOW.plusSeconds(180)).edit(proposal())).isEmpty();
    server.resume();
  }
}
