package io.nephio.recovery.lifecycle;

import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the finished remediations that may be deleted from the ledger: those that ended more than
 * 30 days ago, and the oldest beyond 1,000.
 *
 * <p>Keeps those of the last two days, because budgets and breakers count them, and those that can
 * still be reopened or hold a snooze. Never deletes an open one.
 */
public final class Retention {
  private static final Duration MAX_AGE = Duration.ofDays(30);
  private static final Duration MIN_AGE = Duration.ofDays(2);
  private static final int MAX_ENTRIES = 1000;

  private Retention() {}

  /** Returns the names of these remediations. */
  public static Set<String> deletable(List<LedgerEntry> entries, Instant now) {
    List<LedgerEntry> finished =
        entries.stream()
            .filter(e -> e.status().phase().terminal() && !e.status().history().isEmpty())
            .sorted(Comparator.comparing(LedgerEntry::phaseSince).reversed())
            .toList();
    Stream<LedgerEntry> old =
        finished.stream().filter(e -> !e.phaseSince().plus(MAX_AGE).isAfter(now));
    return Stream.concat(old, finished.stream().skip(MAX_ENTRIES))
        .filter(e -> isForgettable(e, now))
        .map(LedgerEntry::name)
        .collect(Collectors.toSet());
  }

  private static boolean isForgettable(LedgerEntry entry, Instant now) {

    return !entry.phaseSince().plus(MIN_AGE).isAfter(now)
        && !entry.spec().expiresAt().isAfter(now)
        && !Ledger.snoozedUntil(entry).isAfter(now);
  }
}
