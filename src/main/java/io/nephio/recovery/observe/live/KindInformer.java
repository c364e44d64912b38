package io.nephio.recovery.observe.live;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.yaml.Unstructured;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps all objects of one kind of one cluster up to date, as facts. Lists them, then watches what
 * has changed since.
 *
 * <p>Never stops by itself. If a kind is not served or not allowed yet, or a cluster went away, it
 * tries again with growing pauses of at most 32 s.
 */
final class KindInformer<T> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KindInformer.class);
  private static final int GONE = 410;
  private static final int MAX_PAUSE = 32;
  private static final Duration FIRST_LIST = Duration.ofSeconds(5);
  private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

  /** A watch that ends sooner has not worked. */
  private static final Duration SHORTEST_WATCH = Duration.ofSeconds(1);

  private final String version;
  private final ObjectStream stream;
  private final FactStore<T> store;
  private final Runnable complete;
  private final Duration listInterval;
  private final InstantSource clock;
  private final long startedAt = System.nanoTime();
  private volatile Instant listedAt = Instant.MIN;
  private volatile String resourceVersion = "";
  private volatile boolean watching;
  private volatile boolean hasListed;
  private volatile boolean closed;
  private volatile long interruptedAt = startedAt;
  private volatile int pause = 1;

  /** One list of all objects, in pages, with the keys of those that have come. */
  private record Round(Instant began, Set<String> seen) {}

  /**
   * Starts to list the objects.
   *
   * @param version version of the kind
   * @param complete called when all objects are known, also after an interruption
   * @param listInterval zero to watch; else the objects are listed again so often instead
   */
  KindInformer(
      String version,
      ObjectStream stream,
      FactStore<T> store,
      Runnable complete,
      Duration listInterval,
      InstantSource clock) {
    this.version = version;
    this.stream = stream;
    this.store = store;
    this.complete = complete;
    this.listInterval = listInterval;
    this.clock = clock;
    readAll();
  }

  /**
   * Lists all objects. The first time, those in the API server's cache are good enough, because the
   * watch tells what has changed since.
   */
  private void readAll() {
    boolean first = resourceVersion.isEmpty() && listInterval.isZero();
    readPage("", first, new Round(clock.instant(), new HashSet<>()));
  }

  private void readPage(String next, boolean cached, Round round) {
    if (!closed) {
      var unused =
          stream
              .list(next, cached, item -> round.seen().add(store.put(item)))
              .whenComplete((list, error) -> pageRead(list, error, round));
    }
  }

  private void pageRead(@Nullable Unstructured list, @Nullable Throwable error, Round round) {
    if (list == null) {
      retry(this::readAll, error);
      return;
    }
    String next = list.text("metadata", "continue");
    if (next.isEmpty()) {
      store.retain(round.seen());
      listedAt = round.began();
      resourceVersion = list.text("metadata", "resourceVersion");
      follow();
    } else {
      readPage(next, false, round);
    }
  }

  private void follow() {
    watching();
    if (listInterval.isZero()) {
      watch();
    } else {
      CompletableFuture.delayedExecutor(listInterval.toMillis(), TimeUnit.MILLISECONDS)
          .execute(this::readAll);
    }
  }

  private void watch() {
    if (!closed) {
      long began = System.nanoTime();
      var unused =
          stream
              .watch(resourceVersion, this::watching, this::accept)
              .whenComplete((nothing, error) -> ended(began, error));
    }
  }

  private void watching() {
    pause = 1;
    if (!watching) {
      watching = true;
      complete.run();
    }
  }

  private void accept(Unstructured event) {
    Unstructured object = event.tree("object");
    switch (event.text("type")) {
      case "ADDED", "MODIFIED" -> store.put(object);
      case "DELETED" -> store.remove(object);
      case "BOOKMARK" -> {}
      default -> throw new KubernetesClientException(object.text("message"), GONE, null);
    }
    resourceVersion = object.text("metadata", "resourceVersion");
  }

  /**
   * Goes on after a watch. A server ends each one after some minutes. What it no longer remembers
   * has to be listed again.
   */
  private void ended(long began, @Nullable Throwable error) {
    if (error == null && System.nanoTime() - began > SHORTEST_WATCH.toNanos()) {
      watch();
    } else {
      retry(isGone(error) ? this::readAll : this::watch, error);
    }
  }

  private static boolean isGone(@Nullable Throwable error) {
    Throwable cause = error == null || error.getCause() == null ? error : error.getCause();
    return cause instanceof KubernetesClientException refused && refused.getCode() == GONE;
  }

  private void retry(Runnable step, @Nullable Throwable error) {
    if (watching) {
      watching = false;
      interruptedAt = System.nanoTime();
    }
    LOG.debug("{} is interrupted for {} s", stream, pause, error);
    CompletableFuture.delayedExecutor(pause, TimeUnit.SECONDS).execute(step);
    pause = Math.min(2 * pause, MAX_PAUSE);
  }

  /** Returns {@link Listing.NotRead} while the watch is down, because old objects prove nothing. */
  Listing<T> list() {
    if (!watching) {
      return new Listing.NotRead<>();
    }
    hasListed = true;
    Listing.Read<T> all = store.all();
    return listInterval.isZero() ? all : new Listing.Read<>(all.items(), Optional.of(listedAt));
  }

  /**
   * Returns whether the informer has just started. Stays true for two seconds even if all objects
   * are there, because the caller may have read them before that.
   */
  boolean isStarting() {
    Duration beginning = hasListed ? SETTLING_TIME : FIRST_LIST;
    return System.nanoTime() - startedAt < beginning.toNanos();
  }

  /** Returns whether the first list has neither come nor failed. */
  boolean isListing() {
    return resourceVersion.isEmpty() && pause == 1;
  }

  /** Returns how long ago the server has sent anything. */
  Duration silence() {
    return stream.silence();
  }

  /** Returns whether the watch is down, and was not checked for so long. */
  boolean isBrokenFor(Duration time) {
    return !watching && System.nanoTime() - interruptedAt > time.toNanos();
  }

  /** Records that the server is asked now which version it serves. */
  void versionChecked() {
    interruptedAt = System.nanoTime();
  }

  boolean follows(Optional<ResourceDefinitionContext> served) {
    return served.map(ResourceDefinitionContext::getVersion).equals(Optional.of(version));
  }

  @Override
  public void close() {
    closed = true;
    watching = false;
    stream.close();
  }
}
