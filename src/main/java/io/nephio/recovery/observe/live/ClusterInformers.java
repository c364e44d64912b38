package io.nephio.recovery.observe.live;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.nephio.recovery.clusters.ApiGroupDiscovery;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.observe.ObjectSource;
import io.nephio.recovery.yaml.Unstructured;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs one informer for each requested kind of one cluster, in the newest version that serves it.
 * Finds out the version again when a watch stays broken. Looks again every ten seconds for a kind
 * that is not served. If the server does not answer, the kind may still be served.
 */
final class ClusterInformers implements AutoCloseable {
  private static final String LEASE = "Lease.coordination.k8s.io";

  /** Has the heartbeats of Nodes. Nobody asks for other Leases. */
  private static final String HEARTBEATS = "kube-node-lease";

  /** A watch would tell of each heartbeat, which is most of what happens in a healthy fleet. */
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(30);

  private static final Duration RETRY_NOT_SERVED = Duration.ofSeconds(10);

  /**
   * Reuses an answer about an API group for this long: the first pass asks for many kinds of few
   * groups.
   */
  private static final Duration DISCOVERY_CACHE_TIME = Duration.ofSeconds(1);

  private final KubernetesClient client;
  private final Runnable changed;
  private final Duration maxInterruption;
  private final InstantSource clock;
  private final Map<String, KindInformer<?>> informers = new ConcurrentHashMap<>();
  private final Map<String, Instant> notServed = new ConcurrentHashMap<>();
  private final Map<String, Instant> unanswered = new HashMap<>();
  private final Map<String, Answer> groups = new HashMap<>();

  /** A server that hangs is asked once in a pass, not once for each kind. */
  private Instant silentAt = Instant.MIN;

  private volatile boolean closed;

  private record Answer(Optional<ApiGroupDiscovery> group, Instant at) {}

  ClusterInformers(KubernetesClient client, Runnable changed, InstantSource clock) {
    this(client, changed, Duration.ofMinutes(1), clock);
  }

  /**
   * Creates the informers when they are needed.
   *
   * @param maxInterruption after so long without a watch, the server may no longer serve the
   *     version
   */
  ClusterInformers(
      KubernetesClient client, Runnable changed, Duration maxInterruption, InstantSource clock) {
    this.client = client;
    this.changed = changed;
    this.maxInterruption = maxInterruption;
    this.clock = clock;
  }

  boolean uses(KubernetesClient asked) {
    return client == asked;
  }

  /** The objects that the informers hold. Never asks the server, and so never waits. */
  private class Known implements ObjectSource {
    /** The cast is safe because the mapper is always the same for a kind. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> Listing<T> list(String group, String kind, Function<Unstructured, T> mapper) {
      KindInformer<T> informer = (KindInformer<T>) informers.get(kind + "." + group);
      return informer == null ? new Listing.NotRead<>() : informer.list();
    }

    /** Returns true for a kind that was not asked for yet: its objects are unknown, not absent. */
    @Override
    public boolean serves(String group, String kind) {
      String key = kind + "." + group;
      return !notServed.containsKey(key) || informers.containsKey(key);
    }
  }

  ObjectSource known() {
    return new Known();
  }

  /** Returns the objects that the informers hold. Starts informers for new kinds. */
  ObjectSource source(Instant now) {
    return new Known() {
      @Override
      public <T> Listing<T> list(String group, String kind, Function<Unstructured, T> mapper) {
        refresh(group, kind, mapper, now);
        return super.list(group, kind, mapper);
      }
    };
  }

  /** Starts the informer of a kind, or starts it again in another version. */
  private synchronized <T> void refresh(
      String group, String kind, Function<Unstructured, T> mapper, Instant now) {
    String key = kind + "." + group;
    KindInformer<?> informer = informers.get(key);
    if (informer == null ? !mayDiscover(key, now) : !informer.isBrokenFor(maxInterruption)) {
      return;
    }
    if (informer != null) {
      informer.versionChecked();
    }
    try {
      if (silentAt.equals(now)) {
        throw new KubernetesClientException("it has just not answered");
      }
      Optional<ResourceDefinitionContext> served = discover(group, kind, now);
      unanswered.remove(key);
      served.ifPresentOrElse(found -> notServed.remove(key), () -> notServed.put(key, now));
      if (informer != null && informer.follows(served)) {
        return;
      }
      if (informer != null) {
        informer.close();
        informers.remove(key);
      }
      served.ifPresent(found -> informers.put(key, start(key, found, mapper)));
      if (closed) {
        close();
      }
    } catch (KubernetesClientException e) {
      silentAt = e.getCode() > 0 ? silentAt : now;
      notServed.remove(key);
      unanswered.put(key, now);
    }
  }

  private <T> KindInformer<T> start(
      String key, ResourceDefinitionContext kind, Function<Unstructured, T> mapper) {
    boolean lease = key.equals(LEASE);
    return new KindInformer<>(
        kind.getVersion(),
        new ObjectStream(client, kind, lease ? HEARTBEATS : ""),
        new FactStore<>(mapper, lease ? () -> {} : changed),
        changed,
        lease ? HEARTBEAT_INTERVAL : Duration.ZERO,
        clock);
  }

  /**
   * Returns whether nothing has come for so long. API servers send a bookmark to each watch every
   * minute. Where none comes, the connection is dead, though nobody has closed it.
   */
  boolean isSilentFor(Duration time) {
    return !informers.isEmpty()
        && informers.values().stream().allMatch(i -> i.silence().compareTo(time) > 0);
  }

  boolean any(Predicate<KindInformer<?>> test) {
    return informers.values().stream().anyMatch(test);
  }

  private boolean mayDiscover(String key, Instant now) {
    Instant refused = notServed.getOrDefault(key, Instant.MIN);
    Instant failed = unanswered.getOrDefault(key, Instant.MIN);
    return !now.isBefore(refused.plus(RETRY_NOT_SERVED))
        && !now.isBefore(failed.plus(DISCOVERY_CACHE_TIME));
  }

  private Optional<ResourceDefinitionContext> discover(String group, String kind, Instant now) {
    Optional<ResourceDefinitionContext> builtIn = BuiltInKinds.find(group, kind);
    if (builtIn.isPresent()) {
      return builtIn;
    }
    groups.values().removeIf(answer -> !now.isBefore(answer.at().plus(DISCOVERY_CACHE_TIME)));
    return groups
        .computeIfAbsent(group, g -> new Answer(ApiGroupDiscovery.discover(client, g), now))
        .group()
        .flatMap(served -> served.kind(kind));
  }

  @Override
  public void close() {
    closed = true;
    informers.values().forEach(KindInformer::close);
    informers.clear();
  }
}
