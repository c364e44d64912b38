package io.nephio.recovery.execute;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.condition;
import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.FleetSample;
import io.nephio.recovery.facts.Host;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.plan.LedgerEntries;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbandonedCordonsTest {

  /**
   * The last two rows: people have uncordoned the Node, and may cordon it for their own reasons.
   */
  @ParameterizedTest(name = "cordoned {0}, ready {1}, remediation {2}: {3}")
  @CsvSource({
    "true,  True,  gone,      true",
    "true,  False, gone,      false",
    "true,  True,  Executing, false",
    "true,  True,  Failed,    false",
    "false, True,  Executing, false",
    "false, True,  Failed,    true",
    "false, False, gone,      true",
  })
  void takesBackWhatNobodyNeeds(boolean cordoned, Status ready, String phase, boolean abandoned) {
    LedgerEntry entry = LedgerEntries.worker(RemediationStatus.empty());
    Ledger ledger =
        phase.equals("gone")
            ? Ledger.empty()
            : new Ledger(
                List.of(
                    new LedgerEntry(
                        entry.name(),
                        entry.spec(),
                        entry.status().with(Phase.valueOf(phase), "", ""))));
    Node node = node(entry.name(), cordoned, condition("Ready", ready, NOW));
    Fleet fleet = new Fleet(List.of(cluster("c").nodes(node).cluster()));

    assertThat(AbandonedCordons.find(fleet, ledger)).hasSize(abandoned ? 1 : 0);
  }

  private static Node node(String remediation, boolean cordoned, Condition ready) {
    Node plain = FleetSample.ready("n1");
    return new Node(
        plain.ref(),
        false,
        cordoned,
        Map.of(),
        Map.of(WellKnownNames.CORDONED_BY, remediation),
        List.of(),
        Host.UNKNOWN,
        "",
        List.of(ready));
  }
}
