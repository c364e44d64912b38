package io.nephio.recovery.plan;

import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.packages.GitServerAddresses;
import io.nephio.recovery.packages.ManifestAvailability;
import io.nephio.recovery.packages.ManifestHistory;
import io.nephio.recovery.repair.OperatorLocation;
import java.time.Instant;
import java.util.List;

/** Makes plans for tests that care about neither the packages nor the operator's own place. */
public final class TestPlans {
  public static final PlanContext NO_CONTEXT =
      new PlanContext(
          OperatorLocation.NOWHERE,
          GitServerAddresses.UNKNOWN,
          ManifestAvailability.NOTHING,
          ManifestHistory.NOTHING,
          List.of());

  private TestPlans() {}

  public static Plan plan(Policy policy, Fleet fleet, Ledger ledger, Instant now) {
    return plan(policy, fleet, ledger, FailureHistory.EMPTY, now);
  }

  public static Plan plan(
      Policy policy, Fleet fleet, Ledger ledger, FailureHistory history, Instant now) {
    return Planner.plan(policy, fleet, ledger, history, NO_CONTEXT, new FindingsCache(), now);
  }
}
