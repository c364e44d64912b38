package io.nephio.recovery.observe.live;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.clusters.ProbeResult;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.observe.ClusterResourcesReader;
import io.nephio.recovery.observe.ObjectSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one workload cluster. Asks again and again, on a thread of its own, whether it answers,
 * and starts its informers there. So a cluster that hangs delays no other.
 */
final class WorkloadWatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WorkloadWatcher.class);

  private static final Duration MAX_SILENCE = Duration.ofMinutes(3);

  /** A probe takes no longer. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final ClusterRef cluster;
  private final Connections connections;
  private final Runnable changed;
  private final Supplier<Duration> interval;
  private final InstantSource clock;
  private final Executor threads;
  private volatile ProbeResult answer = ProbeResult.NOT_TRIED;
  private volatile @Nullable ClusterInformers informers;
  private volatile boolean closed;
  private volatile Instant usedAt;
  private volatile Instant askedAt = Instant.MIN;

  /**
   * Starts to ask.
   *
   * @param changed called when something in the cluster has changed, or whether it answers
   * @param interval how long to wait after an answer
   */
  WorkloadWatcher(
      ClusterRef cluster,
      Connections connections,
      Runnable changed,
      Supplier<Duration> interval,
      InstantSource clock,
      Executor threads) {
    this.cluster = cluster;
    this.connections = connections;
    this.changed = changed;
    this.interval = interval;
    this.clock = clock;
    this.threads = threads;
    usedAt = clock.instant();
    threads.execute(this::check);
  }

  /** Records that somebody wants to know about this cluster. */
  void usedAt(Instant now) {
    usedAt = now;
  }

  Instant usedAt() {
    return usedAt;
  }

  /** Returns the last answer. */
  ProbeResult answer() {
    return answer;
  }

  /** Returns the objects that are known of the cluster that this client reaches. */
  ObjectSource objects(KubernetesClient client) {
    ClusterInformers started = informers;
    return started != null && started.uses(client)
        ? started.known()
        : new ClusterInformers(client, changed, clock).known();
  }

  /** Returns whether objects may be missing only because nobody has read them yet. */
  boolean isStarting() {
    return isNewOr(KindInformer::isStarting);
  }

  /** Returns whether the cluster has yet to answer, or an informer passes the test. */
  boolean isNewOr(Predicate<KindInformer<?>> test) {
    ClusterInformers started = informers;
    return answer.connectivity() instanceof Connectivity.NotTried
        || (started != null && started.any(test));
  }

  private void check() {
    if (closed) {
      return;
    }
    try {
      refresh();
    } catch (RuntimeException e) {
      LOG.warn("cluster {} cannot be watched: {}", cluster, e.toString());
    }
    // Spreads out what has started together.
    long wait = (long) (interval.get().toMillis() * ThreadLocalRandom.current().nextDouble(0.8, 1));
    CompletableFuture.delayedExecutor(wait, TimeUnit.MILLISECONDS, threads).execute(this::check);
  }

  /** Holds the lock throughout: in between, a new client could take the place of this one. */
  private synchronized void refresh() {
    if (isHeard()) {
      answer.client().ifPresent(this::startInformers);
    } else {
      ask();
    }
  }

  /**
   * Returns whether the cluster has just sent anything, which proves that it is there. It is asked
   * from time to time all the same, because the server of a cluster that has moved may still send.
   */
  private boolean isHeard() {
    return answer.client().isPresent()
        && !isSilentFor(interval.get())
        && clock.instant().isBefore(askedAt.plus(MAX_SILENCE));
  }

  /**
   * Asks the cluster now, and starts what is needed to watch it. Asks one question at a time, so
   * that no older answer takes the place of a newer one.
   */
  synchronized ProbeResult ask() {
    boolean reached = answer.client().isPresent();
    if (isSilentFor(reached ? MAX_SILENCE : TIMEOUT)) {
      connections.replace(cluster);
    }
    askedAt = clock.instant();
    ProbeResult next = connections.probe(cluster, askedAt);
    if (reached
        && next.connectivity() instanceof Connectivity.Unreachable
        && !isSilentFor(TIMEOUT)) {
      // It is slow, but its watches prove that it is there.
      return answer;
    }
    next.client().ifPresent(this::startInformers);
    if (!next.equals(answer)) {
      answer = next;
      changed.run();
    }
    return next;
  }

  private boolean isSilentFor(Duration time) {
    ClusterInformers watching = informers;
    return watching != null && watching.isSilentFor(time);
  }

  /** A new kubeconfig creates a new client, which needs its own informers. */
  private void startInformers(KubernetesClient client) {
    ClusterInformers watching = informers;
    if (watching == null || !watching.uses(client)) {
      if (watching != null) {
        watching.close();
      }
      watching = new ClusterInformers(client, changed, clock);
      informers = watching;
    }
    ClusterResourcesReader all = new ClusterResourcesReader(watching.source(clock.instant()));
    var unusedNodes = all.nodes();
    var unusedContents = all.contents();
    if (closed) {
      watching.close();
    }
  }

  /** Does not wait for an answer. */
  @Override
  public void close() {
    closed = true;
    ClusterInformers watching = informers;
    if (watching != null) {
      watching.close();
    }
  }
}
