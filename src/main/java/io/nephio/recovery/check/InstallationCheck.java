package io.nephio.recovery.check;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.api.ClusterPolicy;
import io.nephio.recovery.api.Remediation;
import io.nephio.recovery.clusters.ApiErrors;
import io.nephio.recovery.clusters.ClusterApiVersion;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.git.CallListener;
import io.nephio.recovery.observe.live.FleetReader;
import io.nephio.recovery.observe.live.FleetSnapshot;
import io.nephio.recovery.operator.ClusterPolicies;
import io.nephio.recovery.operator.InstalledCrds;
import io.nephio.recovery.operator.Settings;
import io.nephio.recovery.pullrequests.GitSessionProvider;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks everything that the operator needs, in the order in which it needs it.
 *
 * @param report gets each result as soon as it is known
 */
public record InstallationCheck(
    KubernetesClient management, Settings settings, CheckReport report) {
  private static final String INSTALL = "Apply the package recovery-operator, or deploy/base";

  public void run(Instant now) {
    if (!isReached()) {
      return;
    }
    boolean hasClusterApi = checkClusterApi();
    ClusterPolicies policies = readPolicies();
    new RightsCheck(management, settings)
        .run(Policy.managementScope(policies.all()))
        .forEach(report::add);
    Fleet fleet = new Fleet(List.of());
    try (Connections connections = new Connections(management)) {
      if (hasClusterApi) {
        fleet = readClusters(connections, now);
      }
      ClusterCheck clusters = new ClusterCheck(fleet, policies, report);
      if (hasClusterApi) {
        clusters.checkConnections();
        clusters.checkPolicies();
        clusters.checkShards(management, settings.podNamespace(), now);
      }
      clusters.checkEngines(connections, now);
    }
    try (GitSessionProvider git =
        new GitSessionProvider(management, settings.git(), CallListener.NONE)) {
      new GitCheck(management, git, settings.git(), now, report).run(policies, fleet);
    }
  }

  private boolean isReached() {
    String server = "management cluster " + management.getMasterUrl();
    try {
      report.ok(server + ": Kubernetes " + management.getKubernetesVersion().getGitVersion());
      return true;
    } catch (KubernetesClientException e) {
      report.failed(
          server + " cannot be used: " + ApiErrors.text(e),
          "Name its kubeconfig with --kubeconfig");
      return false;
    }
  }

  private boolean checkClusterApi() {
    Optional<ClusterApiVersion> version = ClusterApiVersion.discover(management);
    version.ifPresentOrElse(
        v -> report.ok("Cluster API: " + v.machines().getVersion()),
        () ->
            report.failed(
                "Cluster API is not installed",
                "Install it with clusterctl init, or name the management cluster with --context"));
    return version.isPresent();
  }

  /** Returns the policies, or none where their CRD is missing. */
  private ClusterPolicies readPolicies() {
    Set<String> missing = new TreeSet<>();
    for (var kind : List.of(ClusterPolicy.class, Remediation.class)) {
      try {
        var unused = management.resources(kind).inAnyNamespace().list();
      } catch (KubernetesClientException e) {
        missing.add(kind.getSimpleName() + ": " + ApiErrors.text(e));
      }
    }
    if (missing.isEmpty()) {
      InstalledCrds.gap(management)
          .ifPresentOrElse(
              gap -> report.failed(gap, INSTALL),
              () -> report.ok("ClusterPolicy and Remediation are served"));
    } else {
      report.failed("the CRDs cannot be used: " + String.join("; ", missing), INSTALL);
    }
    return missing.stream().anyMatch(text -> text.startsWith("ClusterPolicy"))
        ? new ClusterPolicies(List.of(), settings.trustedNamespaces())
        : ClusterPolicies.read(management, settings.trustedNamespaces());
  }

  private Fleet readClusters(Connections connections, Instant now) {
    FleetSnapshot read = new FleetReader(connections, (clusters, all) -> {}).readConnections(now);
    if (read instanceof FleetSnapshot.Seen seen) {
      return seen.fleet();
    }
    report.failed(((FleetSnapshot.Waiting) read).why(), INSTALL);
    return new Fleet(List.of());
  }
}
