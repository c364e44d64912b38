package io.nephio.recovery.pullrequests;

import io.nephio.recovery.ledger.LedgerEntry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes comments on pull requests in a thread of its own: a Git server that is slow or gone delays
 * no remediation. What was not written is tried again.
 */
final class CommentQueue implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CommentQueue.class);
  private static final Duration RETRY = Duration.ofSeconds(10);

  private final GitSessionProvider git;
  private final BiPredicate<GitSession, LedgerEntry> writer;
  private final ScheduledExecutorService thread;

  /** The latest state of each remediation whose comment has to be written, by the comment's key. */
  private final Map<String, LedgerEntry> waiting = new ConcurrentHashMap<>();

  /**
   * Creates an empty queue.
   *
   * @param writer writes one comment; returns false if it has to be tried again
   */
  CommentQueue(String name, GitSessionProvider git, BiPredicate<GitSession, LedgerEntry> writer) {
    this.git = git;
    this.writer = writer;
    thread = BackgroundThread.scheduler(name);
    var unused =
        thread.scheduleWithFixedDelay(
            this::writeAll, RETRY.toSeconds(), RETRY.toSeconds(), TimeUnit.SECONDS);
  }

  /** Has the comment written soon if the entry is another one than before. Returns at once. */
  void put(String key, LedgerEntry entry) {
    if (!entry.equals(waiting.put(key, entry))) {
      thread.execute(this::writeAll);
    }
  }

  /** Catches everything, because an exception would end the schedule. */
  private void writeAll() {
    waiting.forEach(
        (key, entry) -> {
          try {
            if (git.open() instanceof GitSessionProvider.Ready ready
                && writer.test(ready.session(), entry)) {
              waiting.remove(key, entry);
            }
          } catch (RuntimeException e) {
            LOG.warn("no comment on the pull request of {}: {}", entry.name(), e.toString());
          }
        });
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
