package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterApiResources;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.InfraCluster;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.ObjectRef;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Implements section A1 of the recovery flow. Also checks whether the cluster's API server answers.
 *
 * <p>An unreachable cluster is unknown, not failed: it gets one finding, and nothing is concluded
 * about its Nodes. Infrastructure that is created for the first time is not failing yet, but
 * everything that depends on it waits.
 */
record ClusterJudge(ClusterContext context) {

  List<Finding> judge() {
    List<Finding> findings = new ArrayList<>();
    infrastructure().ifPresent(findings::add);
    Connectivity connectivity = context.cluster().connectivity();
    Duration timeout = context.policy().controlPlaneTimeout().duration();
    if (connectivity instanceof Connectivity.Unreachable r) {
      String text = "the API server does not answer: " + r.text();
      findings.add(reach(Reason.ClusterUnreachable, r.since(), timeout, text));
    }
    if (connectivity instanceof Connectivity.CredentialProblem r) {
      String text = "the API server refuses the kubeconfig: " + r.text();
      findings.add(reach(Reason.CredentialProblem, r.since(), Duration.ZERO, text));
    }
    SilentControlPlane.finding(context).ifPresent(findings::add);
    Optional<Condition> probe = probe();
    if (connectivity instanceof Connectivity.NotTried && probe.isPresent()) {
      String text = "Cluster API cannot reach the API server: " + probe.get().text();
      Instant since = probe.get().since().orElseGet(context::uncachedNow);
      findings.add(reach(Reason.ClusterUnreachable, since, timeout, text));
    }
    return findings;
  }

  /**
   * Returns the failed connection probe of Cluster API. It counts only if the operator did not try
   * to connect itself.
   */
  private Optional<Condition> probe() {
    ClusterApiResources clusterApi = context.cluster().clusterApi();
    return clusterApi.failedProbe().filter(c -> clusterApi.controlPlaneInitialized().orElse(true));
  }

  private Optional<Finding> infrastructure() {
    Cluster cluster = context.cluster();
    Optional<Condition> notReady = cluster.failedInfrastructure();
    if (notReady.isPresent()) {
      return Optional.of(unready(cluster.object(), notReady, notReady.get().text()));
    }
    if (!(cluster.clusterApi().infra() instanceof Listing.Read<InfraCluster> seen)) {
      return Optional.empty();
    }
    if (seen.items().isEmpty()) {
      return Optional.of(
          unready(cluster.object(), Optional.empty(), "the object in infrastructureRef is gone"));
    }
    InfraCluster infra = seen.items().get(0);
    Optional<Condition> bad = infra.ready().filter(c -> c.status() == Condition.Status.False);
    return bad.isPresent() || !infra.provisioned().orElse(true)
        ? Optional.of(
            unready(infra.ref(), bad, infra.ref() + bad.map(c -> ": " + c.text()).orElse("")))
        : Optional.empty();
  }

  private Finding unready(ObjectRef object, Optional<Condition> condition, String text) {
    Instant since = context.since(condition.flatMap(Condition::since));
    Optional<Instant> made = context.cluster().clusterApi().created();
    boolean first =
        made.isPresent()
            && context.cluster().clusterApi().infra().items().stream()
                .noneMatch(i -> i.provisioned().orElse(true))
            && !context.cluster().clusterApi().controlPlaneInitialized().orElse(false);
    Duration wait = first ? context.policy().controlPlaneTimeout().duration() : Duration.ZERO;
    return context.finding(
        context.cluster().object(),
        Reason.InfraUnready,
        since,
        since.plus(wait),
        condition.map(c -> Evidence.of(object, c)).stream().toList(),
        "the infrastructure is not ready" + (text.isEmpty() ? "" : ": " + text));
  }

  private Finding reach(Reason reason, Instant since, Duration threshold, String message) {
    ObjectRef object = context.cluster().object();
    Instant began = context.notAfterNow(since);
    return context.finding(
        object,
        reason,
        began,
        began.plus(threshold),
        List.of(
            new Evidence(object.toString(), "reachable=False", reason.name(), Optional.of(began))),
        message);
  }
}
