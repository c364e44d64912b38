package io.nephio.recovery.pullrequests;

import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.git.RecentEntries;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.GitServerAddresses;
import io.nephio.recovery.packages.PackageLocator;
import io.nephio.recovery.record.PackageChange;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tells how the package of what fails was changed last. A pull request waits for that only a
 * moment. What comes later stands in its text from the next update on.
 */
public final class PackageChanges {
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** Only new pull requests need a thread, and few are opened at a time. */
  private static final Executor THREADS =
      task -> BackgroundThread.of("package-change", task).start();

  private final Function<LedgerEntry, Optional<ClusterContext>> clusters;
  private final GitServerAddresses server;

  /** Finds each by the name of its remediation. */
  private final Map<String, CompletableFuture<Optional<PackageChange>>> readings =
      RecentEntries.synchronizedMap();

  /**
   * Creates a reader.
   *
   * @param clusters the cluster of a remediation; empty if it is not known
   * @param server the Git server's own addresses
   */
  public PackageChanges(
      Function<LedgerEntry, Optional<ClusterContext>> clusters, GitServerAddresses server) {
    this.clusters = clusters;
    this.server = server;
  }

  /** Returns empty if it is unknown, or not known yet. */
  Optional<PackageChange> before(GitSession session, LedgerEntry entry, Policy policy) {
    PackageLocator locator = new PackageLocator(policy, server);
    Supplier<Optional<PackageChange>> read =
        () -> new PackageChangeReader(session, entry, clusters.apply(entry), locator).read();
    CompletableFuture<Optional<PackageChange>> reading =
        readings.computeIfAbsent(entry.name(), n -> CompletableFuture.supplyAsync(read, THREADS));
    try {
      return reading.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      readings.remove(entry.name(), reading);
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
