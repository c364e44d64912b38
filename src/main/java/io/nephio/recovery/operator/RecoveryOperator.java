package io.nephio.recovery.operator;

import com.sun.net.httpserver.HttpHandler;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.micrometer.core.instrument.MeterRegistry;
import io.nephio.recovery.api.ClusterPolicy;
import io.nephio.recovery.clusters.ApiErrors;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.execute.AbandonedRequests;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.observe.live.FleetWatcher;
import io.nephio.recovery.pullrequests.GitSessionProvider;
import io.nephio.recovery.pullrequests.WebhookInstaller;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the operator with all its parts. */
public final class RecoveryOperator implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveryOperator.class);
  private static final Duration WATCH_INTERVAL = Duration.ofSeconds(5);

  /** Limits how often all policies are judged while something changes all the time. */
  private static final Duration CHANGES_INTERVAL = Duration.ofMillis(250);

  private static final Duration LAST_PASSES = Duration.ofSeconds(3);

  /** Gives reconcilers the cached objects themselves: they change none. A copy costs a parse. */
  private static final Cloner AS_CACHED =
      new Cloner() {
        @Override
        public <R extends HasMetadata> R clone(R cached) {
          return cached;
        }
      };

  private final ReconcilerThreads threads = new ReconcilerThreads();
  private final Operator operator;
  private final Connections connections;
  private final PullRequestTrigger pullRequestTrigger;
  private final WebhookHandler webhook;
  private final ServerClock clock;
  private final AbandonedRequests abandoned;
  private final PassMonitor monitor;
  private final StateMetrics state;
  private final ScheduledExecutorService cleanup = Executors.newSingleThreadScheduledExecutor();
  private final ReconcileTrigger<ClusterPolicy> trigger;
  private final SharedServices services;
  private final LeaderElection election;

  /**
   * Wires the parts.
   *
   * @param client serves the SDK, which watches by WebSockets, and the Lease, which must not wait
   *     for the lists of a fleet
   */
  private RecoveryOperator(
      KubernetesClient client,
      Settings settings,
      MeterRegistry meters,
      Runnable lost,
      InstantSource localClock) {
    Shard shard = settings.shard();
    // Thresholds do not depend on it, because each pass schedules the next one for them.
    trigger =
        new ReconcileTrigger<>(
            "changes", CHANGES_INTERVAL, policies -> policies.list().filter(shard::isNamedBy));
    connections = new Connections(client);
    KubernetesClient management = connections.retrying();
    clock = ServerClock.start(management, localClock);
    Metrics metrics = new Metrics(meters);
    monitor = new PassMonitor(meters, clock);
    state = new StateMetrics(meters);
    GitSessionProvider git = new GitSessionProvider(management, settings.git(), metrics::gitCalled);
    FleetWatcher fleet = new FleetWatcher(connections, trigger::trigger, clock);
    trigger.holdWhile(fleet::isListing);
    services = SharedServices.of(management, settings, connections, fleet, git, clock);
    pullRequestTrigger = new PullRequestTrigger(git);
    EventRecorder events = new EventRecorder(management, settings.podName(), clock);
    RemediationEvents remediationEvents = new RemediationEvents(events, metrics, trigger);
    operator =
        new Operator(
            o ->
                o.withKubernetesClient(client)
                    .withExecutorService(threads)
                    .withResourceCloner(AS_CACHED)
                    .withCloseClientOnStop(false));
    election = new LeaderElection(client, settings, this::lead, lost);
    operator.register(new ClusterPolicyReconciler(services, events, monitor, state, trigger));
    abandoned = new AbandonedRequests(management, services.ledger()::read);
    operator.register(
        new RemediationReconciler(
            new RemediationReconciliation(services, remediationEvents, election::isLeading),
            pullRequestTrigger.remediations()));
    RepositoryUpdates repositories =
        new RepositoryUpdates(
            services,
            new WebhookInstaller(settings.git().webhookUrl()),
            trigger::trigger,
            election::isLeading);
    webhook =
        new WebhookHandler(
            git::webhookKey,
            election::webhookOfLeader,
            change -> {
              pullRequestTrigger.trigger(change);
              repositories.changed(change);
            },
            metrics::webhookReceived);
  }

  /**
   * Starts the operator, which runs until it is closed.
   *
   * @param lost called when another process has taken the lease; this process must end at once
   */
  public static RecoveryOperator start(
      KubernetesClient management, Settings settings, MeterRegistry meters, Runnable lost) {
    return start(management, settings, meters, lost, InstantSource.system());
  }

  /** Starts the operator on a machine with this clock. */
  static RecoveryOperator start(
      KubernetesClient management,
      Settings settings,
      MeterRegistry meters,
      Runnable lost,
      InstantSource localClock) {
    RecoveryOperator started = new RecoveryOperator(management, settings, meters, lost, localClock);
    try {
      // What is missing fails here, with a plain error. The SDK's would be a stack trace.
      var unusedPolicies = started.services.policies().recent();
      started.services.crds().read(started.clock.instant());
      long pause = WATCH_INTERVAL.toSeconds();
      var unused =
          started.cleanup.scheduleWithFixedDelay(started::watch, 0, pause, TimeUnit.SECONDS);
      started.election.start();
      started.operator.start();
    } catch (RuntimeException e) {
      started.close();
      throw e;
    }
    LOG.info(
        "started: proposals go to {} with Secret {}",
        settings.git().serverUrl(),
        settings.git().secret());
    return started;
  }

  /** Watches the clusters before it leads too, so that it can take over at once. */
  private void watch() {
    services.crds().read(clock.instant());
    if (election.isLeading()) {
      return;
    }
    try {
      ClusterPolicies policies = services.policies().recent();
      var unused =
          services
              .fleet()
              .snapshot(
                  clock.instant(),
                  Policy.managementScope(policies.of(services.shard())),
                  WATCH_INTERVAL.multipliedBy(6),
                  policies.assignedTo(services.shard()));
    } catch (KubernetesClientException e) {
      LOG.debug("the clusters are not watched yet: {}", ApiErrors.text(e));
    }
  }

  private void lead() {
    services.histories().prune();
    threads.lead();
    if (services.shard().name().isEmpty()) {
      cleanup.execute(this::withdrawAbandoned);
    }
  }

  /** Looks again soon while something is being withdrawn, because that takes several steps. */
  private void withdrawAbandoned() {
    if (election.isLeading()) {
      Duration next = abandoned.withdraw() ? Duration.ofSeconds(5) : Duration.ofMinutes(1);
      var unused = cleanup.schedule(this::withdrawAbandoned, next.toSeconds(), TimeUnit.SECONDS);
    }
  }

  /**
   * Returns what answers Gitea's webhooks.
   *
   * @param address where the other processes reach it
   */
  public HttpHandler webhook(URI address) {
    election.takeWebhooks(address);
    return webhook;
  }

  /** Returns whether the operator still works, as the liveness probe asks. */
  public boolean alive() {
    return monitor.isAlive();
  }

  /**
   * Returns whether the API server is being watched, as the readiness probe asks. With the CRDs of
   * an earlier release it is not ready either, so that a Deployment keeps the Pod of that release.
   */
  public boolean ready() {
    return operator.getRuntimeInfo().isStarted() && services.crds().gap().isEmpty();
  }

  /** Returns the status page. */
  public String page() {
    return services.plans().page(clock.instant());
  }

  /**
   * Lets another process lead at once, if nothing is being done any more. Otherwise the lease
   * expires.
   */
  private void releaseLease() {
    try {
      if (threads.awaitTermination(LAST_PASSES.toSeconds(), TimeUnit.SECONDS)) {
        election.release();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    cleanup.shutdownNow();
    trigger.close();
    pullRequestTrigger.remediations().close();
    services.repositoryThread().shutdownNow();
    boolean led = election.stop();
    if (led) {
      services.histories().writeAll(clock.instant());
    }
    operator.stop();
    if (led) {
      releaseLease();
    }
    state.clear();
    services.close();
    connections.close();
    clock.close();
  }
}
