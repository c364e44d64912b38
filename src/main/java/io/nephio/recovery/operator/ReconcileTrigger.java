package io.nephio.recovery.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.nephio.recovery.pullrequests.BackgroundThread;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles resources soon after something else has changed: once for a burst of changes. If
 * something changes all the time, that happens once in the interval.
 */
final class ReconcileTrigger<P extends HasMetadata> implements AutoCloseable {
  private static final Duration BURST_DELAY = Duration.ofMillis(50);
  private static final Duration LATER = Duration.ofSeconds(5);
  private static final Duration LONGEST_HOLD = Duration.ofSeconds(3);

  private final Duration minInterval;
  private final Function<IndexerResourceCache<P>, Stream<P>> affected;
  private final SimpleInboundEventSource<P> source;
  private final ScheduledExecutorService timer;
  private final AtomicBoolean pending = new AtomicBoolean();
  private final AtomicBoolean pendingLater = new AtomicBoolean();
  private volatile @Nullable IndexerResourceCache<P> resources;
  private volatile long last;
  private volatile BooleanSupplier moreIsComing = () -> false;

  /**
   * Creates a trigger.
   *
   * @param affected returns the resources to reconcile
   */
  ReconcileTrigger(
      String name, Duration minInterval, Function<IndexerResourceCache<P>, Stream<P>> affected) {
    this.minInterval = minInterval;
    this.affected = affected;
    this.source = new SimpleInboundEventSource<>(name);
    this.timer = BackgroundThread.scheduler(name);
    this.last = System.nanoTime() - minInterval.toNanos();
  }

  SimpleInboundEventSource<P> source(IndexerResourceCache<P> cache) {
    resources = cache;
    return source;
  }

  void trigger() {
    pendingLater.set(false);
    if (pending.compareAndSet(false, true)) {
      long rest = minInterval.toNanos() - (System.nanoTime() - last);
      var unused =
          timer.schedule(this::run, Math.max(BURST_DELAY.toNanos(), rest), TimeUnit.NANOSECONDS);
    }
  }

  /** Triggers within a few seconds, for a change that nobody waits for. */
  void triggerLater() {
    if (pendingLater.compareAndSet(false, true)) {
      var unused = timer.schedule(this::trigger, LATER.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  /** Triggers seldom while more changes are sure to come, and at once when they have. */
  void holdWhile(BooleanSupplier moreIsComing) {
    this.moreIsComing = moreIsComing;
  }

  private void run() {
    if (System.nanoTime() - last < LONGEST_HOLD.toNanos() && moreIsComing.getAsBoolean()) {
      var unused = timer.schedule(this::run, BURST_DELAY.toNanos(), TimeUnit.NANOSECONDS);
      return;
    }
    last = System.nanoTime();
    pending.set(false);
    IndexerResourceCache<P> known = resources;
    if (known != null && source.isRunning()) {
      affected.apply(known).map(ResourceID::fromResource).forEach(source::propagateEvent);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
