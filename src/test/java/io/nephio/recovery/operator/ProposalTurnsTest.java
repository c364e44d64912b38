package io.nephio.recovery.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.plan.LedgerEntries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which failure is proposed first. */
class ProposalTurnsTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final ObjectMapper JSON = new ObjectMapper().registerModule(new JavaTimeModule());

  /** Each waits as its failure class, at the minute since which it fails. */
  @ParameterizedTest
  @CsvSource({
    "Machine 30,                       Machine 30",
    "Machine 30;Machine 10,            Machine 10",
    "Crash 10;Machine 30;Rollout 5,    Machine 30",
    "Crd 1;Rollout 2;Crash 3;Crash 2,  Crash 2",
  })
  void theMostHarmfulComesFirstThenTheOldest(String waiting, String first) {
    ProposalTurns turns = new ProposalTurns(1, 1);
    LedgerEntry other = entry("Machine 1");
    assertThat(turns.begin(other, NOW)).isTrue();
    List<LedgerEntry> all = Arrays.stream(waiting.split(";", -1)).map(this::entry).toList();
    assertThat(all).noneMatch(entry -> turns.begin(entry, NOW));

    turns.end(other);

    assertThat(all.stream().filter(entry -> turns.begin(entry, NOW)))
        .extracting(LedgerEntry::name)
        .containsExactly(first);
  }

  /** Eight have their turn, all failing since second 20. Some end, and another one asks. */
  @ParameterizedTest
  @CsvSource({
    "0, Machine 30, false",
    "1, Machine 30, false",
    "5, Machine 30, false",
    "6, Machine 30, true",
    "0, Machine 10, false",
    "1, Machine 10, true",
  })
  void onlyWhatIsMoreUrgentJoinsAWaveBeforeItsEnd(int ended, String asking, boolean joins) {
    ProposalTurns turns = new ProposalTurns(8, 1);
    List<LedgerEntry> wave = IntStream.range(0, 8).mapToObj(i -> entry("Machine 20 " + i)).toList();
    assertThat(wave).allMatch(entry -> turns.begin(entry, NOW));
    assertThat(turns.begin(entry(asking), NOW)).isFalse();

    wave.subList(0, ended).forEach(turns::end);

    assertThat(turns.begin(entry(asking), NOW)).isEqualTo(joins);
  }

  /** It may have been deleted, or be healthy again. */
  @Test
  void nobodyWaitsForOneThatNoLongerAsks() {
    ProposalTurns turns = new ProposalTurns(1, 1);
    assertThat(turns.begin(entry("Machine 1"), NOW)).isTrue();
    assertThat(turns.begin(entry("Machine 2"), NOW)).isFalse();
    turns.end(entry("Machine 1"));

    assertThat(turns.begin(entry("Machine 3"), NOW.plusMillis(500))).isFalse();
    assertThat(turns.begin(entry("Machine 3"), NOW.plus(Duration.ofSeconds(2)))).isTrue();
  }

  /** Those that are proposed together get their pull requests in order, whoever is ready first. */
  @Test
  void pullRequestsAreOpenedInOrderOfTheirFailures() throws Exception {
    ProposalTurns turns = new ProposalTurns(20, 1);
    List<LedgerEntry> failures =
        Stream.of("Rollout 1", "Machine 40", "Machine 20", "Crash 5", "Machine 30")
            .map(this::entry)
            .toList();
    assertThat(failures).allMatch(entry -> turns.begin(entry, NOW));
    List<String> opened = Collections.synchronizedList(new ArrayList<>());
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<?>> all = new ArrayList<>();
      for (LedgerEntry entry : failures) {
        all.add(
            threads.submit(
                () -> {
                  turns.awaitEarlier(entry);
                  opened.add(entry.name());
                  turns.end(entry);
                }));
      }
      for (Future<?> one : all) {
        one.get();
      }
    } finally {
      threads.shutdownNow();
    }

    assertThat(opened)
        .containsExactly("Machine 20", "Machine 30", "Machine 40", "Crash 5", "Rollout 1");
  }

  private LedgerEntry entry(String name) {
    String[] parts = name.split(" ", -1);
    ObjectNode spec = JSON.valueToTree(LedgerEntries.worker(RemediationStatus.empty()).spec());
    spec.put("failureClass", parts[0]);
    spec.put(
        "failingSince", NOW.minusSeconds(3600).plusSeconds(Long.parseLong(parts[1])).toString());
    return new LedgerEntry(
        name, JSON.convertValue(spec, RemediationSpec.class), RemediationStatus.empty());
  }
}
