package io.nephio.recovery.operator;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.api.ClusterPolicy;
import io.nephio.recovery.api.ClusterPolicyStatus.Attention;
import io.nephio.recovery.api.Remediation;
import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.clusters.ApiErrors;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.StatusTransitions;
import io.nephio.recovery.operator.WebhookHandler.Changed;
import io.nephio.recovery.plan.PolicyAssignment;
import io.nephio.recovery.pullrequests.Dashboard;
import io.nephio.recovery.pullrequests.GitSessionProvider;
import io.nephio.recovery.pullrequests.TakenBackEdits;
import io.nephio.recovery.pullrequests.WebhookInstaller;
import io.nephio.recovery.pullrequests.WebhookKey;
import io.nephio.recovery.record.DashboardText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the webhook and the dashboard of each repository up to date while this process leads. Works
 * in the background, so that no repair waits for it.
 */
final class RepositoryUpdates {
  private static final Logger LOG = LoggerFactory.getLogger(RepositoryUpdates.class);
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  private final SharedServices services;
  private final WebhookInstaller webhooks;
  private final Runnable triggerPolicies;
  private final BooleanSupplier leading;
  private final Map<String, Dashboard> dashboards = new ConcurrentHashMap<>();
  private final TakenBackEdits takenBackEdits = new TakenBackEdits();
  private final AtomicBoolean isAsked = new AtomicBoolean();

  RepositoryUpdates(
      SharedServices services,
      WebhookInstaller webhooks,
      Runnable triggerPolicies,
      BooleanSupplier leading) {
    this.triggerPolicies = triggerPolicies;
    this.services = services;
    this.webhooks = webhooks;
    this.leading = leading;
    var unused =
        services
            .repositoryThread()
            .scheduleWithFixedDelay(this::updateAll, 1, INTERVAL.toSeconds(), TimeUnit.SECONDS);
  }

  /** Updates the repositories soon, because an issue or a pull request has changed. */
  void changed(Changed change) {
    Dashboard known = dashboards.get(change.repository());
    if (known != null && change.number() > 0) {
      known.changed(change.number());
      if (isAsked.compareAndSet(false, true)) {
        var unused = services.repositoryThread().schedule(this::updateAll, 1, TimeUnit.SECONDS);
      }
    }
  }

  /** Catches everything, because an exception would end the schedule. */
  private void updateAll() {
    try {
      if (leading.getAsBoolean()) {
        update(services.clock().instant());
      }
    } catch (KubernetesClientException e) {
      LOG.warn("the repositories are not updated: {}", ApiErrors.text(e));
    } catch (RuntimeException e) {
      LOG.warn("the repositories are not updated: {}", e.toString());
    }
  }

  private void update(Instant now) {
    isAsked.set(false);
    List<ClusterPolicy> policies =
        services.management().resources(ClusterPolicy.class).inAnyNamespace().list().getItems();
    Ledger ledger = services.ledger().recent();
    Set<String> repositories =
        Stream.concat(
                policies.stream()
                    .filter(services.shard()::isNamedBy)
                    .map(policy -> policy.spec().repository()),
                services.ledger().recentOwn().entries().stream()
                    .flatMap(entry -> Stream.ofNullable(entry.status().proposal()))
                    .map(Proposal::repository))
            .collect(Collectors.toSet());
    Optional<WebhookKey> key = services.git().webhookKey();
    for (String repository : repositories) {
      if (key.filter(k -> webhooks.isDue(repository, k, now)).isPresent()
          && services.git().open(repository, now) instanceof GitSessionProvider.Ready ready) {
        webhooks.install(ready.session(), repository, key.get(), now);
      }
      List<LedgerEntry> entries = ledger.proposedIn(repository);
      if (hasOwnDashboard(repository, policies, entries)) {
        updateDashboard(repository, policies, entries, now);
      }
    }
    if (services.git().open() instanceof GitSessionProvider.Ready ready) {
      takenBackEdits
          .find(ready.session(), services.ledger().recentOwn().entries(), now)
          .forEach((entry, text) -> noteTakenBack(entry, text, now));
    }
  }

  /**
   * Returns whether this operator writes the dashboard of a repository. Where several use the
   * repository, it is the one that acts for the oldest policy there.
   */
  private boolean hasOwnDashboard(
      String repository, List<ClusterPolicy> policies, List<LedgerEntry> entries) {
    List<Policy> oldestFirst =
        new PolicyAssignment(policies.stream().map(ClusterPolicies::policy).toList()).policies();
    return oldestFirst.stream()
        .filter(
            policy ->
                policy.spec().repository().equals(repository)
                    || entries.stream().anyMatch(entry -> entry.isOf(policy)))
        .findFirst()
        .map(services.shard()::actsFor)
        .orElse(services.shard().name().isEmpty());
  }

  private void updateDashboard(
      String repository, List<ClusterPolicy> policies, List<LedgerEntry> entries, Instant now) {
    List<Attention> attention =
        policies.stream()
            .filter(policy -> policy.spec().repository().equals(repository))
            .flatMap(policy -> policy.status().attention().stream())
            .toList();
    DashboardText content = new DashboardText(entries, attention, now);
    Dashboard dashboard =
        dashboards.computeIfAbsent(
            repository,
            name -> new Dashboard(name, services.operatorLocation().location().cluster()));
    if (!dashboard.isCurrent(content, now)
        && services.git().open(repository, now) instanceof GitSessionProvider.Ready ready) {
      dashboard.update(ready.session(), content, now).forEach(this::endSnooze);
    }
  }

  /** The remediation stays ended: nothing is done again without another merge. */
  private void noteTakenBack(LedgerEntry entry, String text, Instant now) {
    Optional<Remediation> written =
        services
            .ledger()
            .change(entry, status -> new StatusTransitions(status, now).takenBack(text));
    if (written.isPresent()) {
      LOG.info("{}: {}", entry.name(), text);
      services.progressComments().update(LedgerStore.entry(written.get()), now);
    }
  }

  /** Ends the time for which a rejection holds. What still fails is then proposed again. */
  private void endSnooze(LedgerEntry rejected) {
    Optional<Remediation> written =
        services.ledger().change(rejected, status -> status.withSnoozedUntil(null));
    if (written.isPresent()) {
      LOG.info("the rejection of {} no longer holds: a box was ticked", rejected.name());
      triggerPolicies.run();
    }
  }
}
