package io.nephio.recovery.operator;

import io.nephio.recovery.ledger.LedgerEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets a few remediations be proposed at a time: the most harmful failures first, and of these the
 * oldest. A Git server that gets a hundred at once answers none in time, and all would be sent
 * again. Turns are given in waves, because those who begin together share a fetch and a push.
 */
final class ProposalTurns {
  /** Delay until a remediation that got no turn asks again. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** After this time, one that has not asked again no longer waits. */
  private static final Duration SILENCE = Duration.ofSeconds(2);

  private static final Comparator<LedgerEntry> ORDER =
      Comparator.comparing(LedgerEntry::isCleanUp)
          .thenComparing(entry -> entry.spec().failureClass())
          .thenComparing(entry -> entry.spec().failingSince());

  /** Waits no longer for one that may hang. */
  private static final Duration LONGEST_DELAY = Duration.ofSeconds(10);

  private final Map<String, Request> waiting = new HashMap<>();
  private final Map<String, LedgerEntry> taken = new HashMap<>();
  private final int atOnce;
  private final int openedAtOnce;
  private boolean isWaveFull;

  private record Request(LedgerEntry entry, Instant at) {}

  /** Asks no more of Gitea than it answers in time, and leaves threads for the merged repairs. */
  ProposalTurns() {
    this(ReconcilerThreads.MAX / 2, 2);
  }

  /**
   * Gives turns to this many.
   *
   * @param openedAtOnce how many pull requests may be opened at a time
   */
  ProposalTurns(int atOnce, int openedAtOnce) {
    this.atOnce = atOnce;
    this.openedAtOnce = openedAtOnce;
  }

  /** Runs a pass if it is the turn of this one. Returns the delay until the next pass. */
  Optional<Duration> take(LedgerEntry entry, Instant now, Supplier<Optional<Duration>> pass) {
    if (!begin(entry, now)) {
      return Optional.of(PAUSE);
    }
    try {
      return pass.get();
    } finally {
      end(entry);
    }
  }

  /** Returns whether it is the turn of this one, which then must {@link #end}. */
  synchronized boolean begin(LedgerEntry entry, Instant now) {
    waiting.values().removeIf(request -> !now.isBefore(request.at().plus(SILENCE)));
    waiting.put(entry.name(), new Request(entry, now));
    long before =
        waiting.values().stream().filter(r -> ORDER.compare(r.entry(), entry) < 0).count();
    isWaveFull = taken.size() >= atOnce || (isWaveFull && taken.size() > atOnce / 4);
    boolean isUrgent = taken.values().stream().anyMatch(other -> ORDER.compare(entry, other) < 0);
    if (before + taken.size() >= atOnce || (isWaveFull && !isUrgent)) {
      return false;
    }
    waiting.remove(entry.name());
    taken.put(entry.name(), entry);
    return true;
  }

  synchronized void end(LedgerEntry entry) {
    taken.remove(entry.name());
    notifyAll();
  }

  /**
   * Waits before the pull request of this one is opened, until those that come first have theirs.
   * They were prepared at the same time, and would be opened in any order.
   */
  synchronized void awaitEarlier(LedgerEntry entry) {
    long end = System.nanoTime() + LONGEST_DELAY.toNanos();
    try {
      while (taken.values().stream().filter(other -> ORDER.compare(other, entry) < 0).count()
          >= openedAtOnce) {
        long rest = Duration.ofNanos(end - System.nanoTime()).toMillis();
        if (rest <= 0) {
          return;
        }
        wait(rest);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether any remediation is being proposed now. */
  synchronized boolean areTaken() {
    return !taken.isEmpty();
  }
}
