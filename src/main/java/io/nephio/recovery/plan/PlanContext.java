package io.nephio.recovery.plan;

import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.GitServerAddresses;
import io.nephio.recovery.packages.ManifestAvailability;
import io.nephio.recovery.packages.ManifestHistory;
import io.nephio.recovery.packages.PackageLocator;
import io.nephio.recovery.repair.OperatorLocation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The input of a plan besides the clusters and the ledger.
 *
 * @param operator where the operator itself runs
 * @param packages which manifests can be applied again from a package
 * @param changes which commits changed a manifest
 * @param policies all policies, because several may open pull requests in one repository
 * @param seenAt when each cluster was read, if that was not at the time of the plan
 */
public record PlanContext(
    OperatorLocation operator,
    GitServerAddresses gitServer,
    ManifestAvailability packages,
    ManifestHistory changes,
    List<Policy> policies,
    Map<ClusterRef, Instant> seenAt) {
  public PlanContext {
    policies = List.copyOf(policies);
    seenAt = Map.copyOf(seenAt);
  }

  /** Creates the input for clusters that are read at the time of the plan. */
  public PlanContext(
      OperatorLocation operator,
      GitServerAddresses gitServer,
      ManifestAvailability packages,
      ManifestHistory changes,
      List<Policy> policies) {
    this(operator, gitServer, packages, changes, policies, Map.of());
  }

  /** Returns the repository for the record of a remediation; empty if its policy is unknown. */
  Optional<String> repository(LedgerEntry entry) {
    return policies.stream()
        .filter(entry::isOf)
        .findFirst()
        .map(p -> new PackageLocator(p, gitServer).of(entry.spec()).repository());
  }
}
