package io.nephio.recovery.pullrequests;

import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.servers.CommandLine;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnansweredMergesIT extends PullRequestEnvironment {

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reopened after its end | Merged after it had ended (Expired: not merged by
          forgotten              | Merged, but the operator no longer has this in its ledger.
          under way              |
          """)
  void aMergeFromWhichNothingFollowsGetsOneAnswer(String what, String answer) {
    LedgerEntry open = published(restartSpec());
    LedgerEntry last = open;
    if (what.startsWith("reopened")) {
      last = advance(open, FAILING, open.spec().expiresAt());
      reopen(open);
    }
    Ledger known = new Ledger(what.equals("forgotten") ? List.of() : List.of(last));
    server.merge(repository, number(open), "alice", "merge");
    if (what.equals("forgotten")) {
      // The comment on the progress is no answer: nobody goes on with it.
      var unused = new ProgressComment(forge, open).write(Optional.empty(), "Merged, not started.");
    }
    int before = comments(open).size();

    var abandoned = new AbandonedPullRequests(Runnable::run);
    var own = new AbandonedPullRequests.Own(MANAGEMENT, Set.of());
    for (int hour = 0; hour < 3; hour++) {
      Instant now = Instant.now().plusSeconds(hour * 3600L);
      abandoned.close(
          forge, List.of("nephio/edge01", "nephio/edge02", repository), () -> known, own, now);
    }

    List<String> said = comments(open).subList(before, comments(open).size());
    assertThat(said).hasSize(answer == null ? 0 : 1).allMatch(text -> text.startsWith(answer));
  }

  /** Restores the branch, as a person who wants the repair all the same. */
  private void reopen(LedgerEntry closed) {
    Path clone = cloned();
    CommandLine.git(clone, "fetch", "--quiet", "origin", "refs/pull/" + number(closed) + "/head");
    String branch = "refs/heads/" + closed.status().proposal().branch();
    CommandLine.git(clone, "push", "--quiet", "origin", "FETCH_HEAD:" + branch);
    server.request("alice", "PATCH", path(closed), Map.of("state", "open"));
  }
}
