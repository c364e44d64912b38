package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.managementCluster;
import static io.nephio.recovery.facts.FleetSample.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.ledger.Ledger;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses a management cluster with a crashing pod and without the CRD {@code things.example.com}. */
class ManagementScopeTest {
  private static final String CRDS = "criticalCRDs: {management: ['things.example.com']}";
  private static final String WHOLE = "includeManagementCluster: true";

  private static final Cluster MANAGEMENT =
      managementCluster()
          .contents(contents().pods(pod("p").crashing(ago("PT1H"))).contents())
          .cluster();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|''",
        CRDS + "|CrdMissing",
        WHOLE + "|PodCrashLoop",
        WHOLE + ", " + CRDS + "|PodCrashLoop CrdMissing",
        "criticalCRDs: {workload: ['things.example.com']}|''"
      })
  void isWhatThePolicyAsksFor(String fields, String found) {
    assertThat(found(TestPolicies.policy(fields))).isEqualTo(found);
  }

  @Test
  void theWholeBelongsToTheOldestAndItsCrdsToAllThatNameThem() {
    Policy first = TestPolicies.policy("default", "first", ago("PT2H"), WHOLE);
    Policy second = TestPolicies.policy("default", "second", ago("PT1H"), WHOLE);
    Policy third = TestPolicies.policy("default", "third", ago("PT3H"), CRDS);
    PolicyAssignment all = new PolicyAssignment(List.of(first, second, third));
    Fleet fleet = new Fleet(List.of(), Optional.of(MANAGEMENT));
    assertThat(all.of(first, fleet).management()).isPresent();
    assertThat(all.of(second, fleet).management()).isEmpty();
    assertThat(all.of(third, fleet).management()).isPresent();
  }

  private static String found(Policy policy) {
    Fleet fleet = new Fleet(List.of(), Optional.of(MANAGEMENT));
    Plan plan = TestPlans.plan(policy, fleet, Ledger.empty(), NOW);
    return String.join(
        " ", plan.findings().stream().map(v -> v.finding().reason().name()).toList());
  }
}
