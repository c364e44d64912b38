package io.nephio.recovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.FleetSample;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.plan.LedgerEntries;
import io.nephio.recovery.plan.Plan;
import io.nephio.recovery.plan.TestPlans;
import io.nephio.recovery.plan.TestPolicies;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManualRepairsTest {
  /** Prevents that something is done twice, which may do harm. */
  @ParameterizedTest
  @CsvSource({
    "Detected, kubectl delete",
    "Proposed, kubectl delete",
    "Approved, # merged already",
    "Executing, # merged already"
  })
  void whatIsMergedIsLeftToTheOperator(Phase phase, String text) {
    LedgerEntry entry = LedgerEntries.worker(RemediationStatus.empty().with(phase, "", ""));
    Ledger ledger = new Ledger(List.of(entry));
    Policy policy = TestPolicies.policy("");
    Cluster cluster =
        FleetSample.cluster("c").machines(FleetSample.worker("m1").failed()).cluster();
    Plan plan = TestPlans.plan(policy, new Fleet(List.of(cluster)), ledger, FleetSample.NOW);
    PolicyPlan planned = PolicyPlan.of(policy, plan, ledger, LocalRepositories.open(Map.of()));

    assertThat(new ManualRepairs(ledger, List.of()).text(List.of(planned))).contains(text);
  }

  /** {@link ManualRepairsIT} runs whole commands. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          node/edge01-md-0 | node/edge01-md-0
          --patch={"a":1}  | '--patch={"a":1}'
          my config        | 'my config'
          a$(reboot)       | 'a$(reboot)'
          a';reboot;'      | 'a'\\'';reboot;'\\'''
          ""               | ''
          "a\tb"           | 'ab'
          """)
  void namesStayNames(String word, String quoted) {
    assertThat(ManualRepairs.quoted(word)).isEqualTo(quoted);
  }
}
