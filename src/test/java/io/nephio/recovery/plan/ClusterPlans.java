package io.nephio.recovery.plan;

import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.FleetSample;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.GitServerAddresses;
import io.nephio.recovery.packages.ManifestAvailability;
import io.nephio.recovery.packages.ManifestHistory;
import io.nephio.recovery.repair.OperatorLocation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Makes plans for one cluster and describes their decisions. */
final class ClusterPlans {
  private ClusterPlans() {}

  static Plan plan(String policy, ClusterSample cluster, LedgerEntry... ledger) {
    return plan(policy, OperatorLocation.NOWHERE, cluster, ledger);
  }

  static Plan plan(
      String policy, OperatorLocation operator, ClusterSample cluster, LedgerEntry... ledger) {
    return plan(
        policy, operator, ManifestAvailability.NOTHING, ManifestHistory.NOTHING, cluster, ledger);
  }

  /** Plans with packages that have this history. */
  static Plan plan(
      String policy, ManifestHistory changes, ClusterSample cluster, LedgerEntry... ledger) {
    return plan(
        policy, OperatorLocation.NOWHERE, ManifestAvailability.NOTHING, changes, cluster, ledger);
  }

  /** Plans as if a package held every missing object. */
  static Plan planWithPackages(String policy, ClusterSample cluster) {
    return plan(
        policy,
        OperatorLocation.NOWHERE,
        (c, object) -> Optional.empty(),
        ManifestHistory.NOTHING,
        cluster);
  }

  private static Plan plan(
      String policy,
      OperatorLocation operator,
      ManifestAvailability packages,
      ManifestHistory changes,
      ClusterSample cluster,
      LedgerEntry... ledger) {
    Policy known = TestPolicies.policy(policy);
    return Planner.plan(
        known,
        new Fleet(List.of(cluster.cluster())),
        new Ledger(List.of(ledger)),
        FailureHistory.EMPTY,
        new PlanContext(operator, GitServerAddresses.UNKNOWN, packages, changes, List.of(known)),
        new FindingsCache(),
        FleetSample.NOW);
  }

  /** Returns text like {@code Propose DeletePod Pod shop/p}. */
  static String describe(Decision decision) {
    return decision.getClass().getSimpleName()
        + " "
        + decision.plannedAction().action()
        + " "
        + decision.plannedAction().target();
  }

  /** Returns lines like {@code Propose DeletePod Pod shop/p: 2 of 3 pods ready}. */
  static String explain(String policy, ClusterSample cluster, LedgerEntry... ledger) {
    return explain(plan(policy, cluster, ledger));
  }

  static String explain(Plan plan) {
    return plan.decisions().stream()
        .map(d -> describe(d) + ": " + d.why())
        .collect(Collectors.joining("\n"));
  }

  static List<String> describe(Plan plan) {
    return plan.decisions().stream().map(ClusterPlans::describe).toList();
  }
}
