package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.observe.ClusterObjects;
import io.nephio.recovery.observe.ClusterObjects.Contract;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the reason that people read when a Machine is not replaced, word for word. */
class ReasonsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kcp version v1.30.1; kcp runs v1.29.4; md version v1.30.1 | no new Machine would follow now from MachineDeployment default/md: KubeadmControlPlane default/kcp is being upgraded from v1.29.4 to v1.30.1, which must end first
          kcp version v1.30.1; kcp runs v1.30.1; md version v1.29.4 | no new Machine would follow now from MachineDeployment default/md: its Nodes would have v1.29.4 and the control plane has v1.30.1; upgrade the older one first
          md blocked DevMachineTemplate does not exist | no new Machine would follow now from MachineDeployment default/md: DevMachineTemplate does not exist
          ms blocked the control plane is upgrading | no new Machine would follow now from MachineSet default/ms: the control plane is upgrading
          md paused | MachineDeployment default/md is paused or creates no new Machines, so this one would not be replaced
          w1 host a; node new host:a | its host is alive: it runs as Node new, which is Ready but not linked to the Machine; check hostname, providerID and left-over Nodes
          c RemoteConnectionProbe=False@1m | Cluster API cannot reach the cluster (RemoteConnectionProbe=False), so it could not replace the Machine
          check Ready=Unknown@58m | MachineHealthCheck default/check will remediate this Machine; proposed if it has not by 2026-03-01T12:03:00Z
          check Ready=Unknown@58m; w1 HealthCheckSucceeded=False@1m | MachineHealthCheck default/check has marked this Machine; proposed if it has not by 2026-03-01T12:04:00Z
          w1 Updating=True@30m | the Machine is being updated in place
          """)
  void whyAWorkerIsNotReplaced(String changes, String why) {
    assertThat(why("", "node w1 Ready=Unknown@1h; " + changes)).isEqualTo(why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cp2 deleted 5m | another member is being deleted: cp2
          cp2 without Node; cp2 since 5m | another member is starting: cp2
          """)
  void whyAMemberIsNotReplaced(String changes, String why) {
    assertThat(why("", "cp1 failure UpdateError; " + changes)).isEqualTo(why);
  }

  /** What people have suspended goes before what only takes time. */
  @ParameterizedTest
  @CsvSource({
    "suspend: true, policy default/edge is suspended",
    "suspend: false, the Node is cordoned: someone is working on it"
  })
  void theReasonThatPeopleCanEndComesFirst(String policy, String why) {
    assertThat(why(policy, "node w1 Ready=Unknown@1h; node w1 cordoned")).isEqualTo(why);
  }

  private static String why(String policy, String changes) {
    Fleet fleet = new Fleet(List.of(ClusterObjects.of(Contract.V1BETA2, changes)));
    return TestPlans.plan(TestPolicies.policy(policy), fleet, Ledger.empty(), NOW)
        .decisions()
        .get(0)
        .why();
  }
}
