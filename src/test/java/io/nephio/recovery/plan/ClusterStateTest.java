package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.condition;
import static io.nephio.recovery.facts.FleetSample.ready;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.observe.ClusterObjects;
import io.nephio.recovery.observe.ClusterObjects.Contract;
import io.nephio.recovery.plan.ClusterState.State;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ClusterStateTest {
  static Stream<Arguments> clusters() {
    Connectivity silentApi = new Connectivity.Unreachable(ago("PT1S"), "timeout");
    Connectivity refused = new Connectivity.CredentialProblem(NOW, "401");
    return Stream.of(
        arguments(cluster("c").deleting().paused(), State.Deleting),
        arguments(cluster("c").paused().connectivity(silentApi), State.Paused),
        arguments(cluster("c").connectivity(silentApi), State.Unreachable),
        arguments(cluster("c").connectivity(refused), State.Unreachable),
        arguments(
            cluster("c").infrastructure(condition("Ready", Status.False, ago("PT3H"))),
            State.InfraUnready),
        arguments(machine().nodes(silent("m1", ago("PT1H"))), State.Degraded),
        arguments(machine().nodes(silent("m1", ago("PT1S"))), State.Healthy),
        arguments(machine().nodes(ready("m1")), State.Healthy),
        arguments(machine().nodesNotRead(), State.Unknown),
        arguments(machine().nodesNotRead("nodes is forbidden"), State.Unknown),
        arguments(cluster("c").nodesNotRead(), State.Unknown));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("clusters")
  void isTheFirstThatApplies(ClusterSample cluster, State state) {
    Fleet fleet = new Fleet(List.of(cluster.cluster()));

    assertThat(TestPlans.plan(TestPolicies.policy(""), fleet, Ledger.empty(), NOW).clusters())
        .singleElement()
        .satisfies(c -> assertThat(c.state()).isEqualTo(state));
  }

  /** A line is: changes to a healthy cluster | its state | what was not looked at. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          c InfrastructureReady=True@48h | Healthy |
          workload unread | Unknown | its Nodes were not looked at
          workload unread; w1 NodeHealthy=True@1h | Unknown | its Nodes were not looked at
          workload unread; w1 NodeHealthy=Unknown@1h/Lost/no_heartbeat | Unknown | its Nodes were not looked at; Machine default/w1 has NodeHealthy=Unknown: no heartbeat
          w1 NodeHealthy=Unknown@1h/Lost/no_heartbeat | Healthy |
          workload unread; w1 failure CreateError | Degraded |
          cp2 EtcdMemberHealthy=Unknown@10m/InspectionFailed/x509:_expired; kcp EtcdClusterHealthy=Unknown@10m | Unknown | Cluster API cannot inspect it: Machine default/cp2 has EtcdMemberHealthy=Unknown: x509: expired
          cp2 EtcdMemberHealthy=Unknown@9m/InspectionFailed/x509:_expired; kcp EtcdClusterHealthy=Unknown@9m | Healthy |
          cp2 EtcdMemberHealthy=Unknown@1h; cp2 deleted 1m | Healthy |
          kcp ControlPlaneComponentsHealthy=Unknown@1h/ConnectionDown/connection_refused | Unknown | Cluster API cannot inspect it: KubeadmControlPlane default/kcp has ControlPlaneComponentsHealthy=Unknown: connection refused
          kcp ControlPlaneComponentsHealthy=True@1h | Healthy |
          """)
  void whatNobodyHasSeenIsNotHealthy(String changes, State state, @Nullable String unseen) {
    for (Contract contract : Contract.values()) {
      Fleet fleet = new Fleet(List.of(ClusterObjects.of(contract, changes)));

      assertThat(TestPlans.plan(TestPolicies.policy(""), fleet, Ledger.empty(), NOW).clusters())
          .singleElement()
          .satisfies(c -> assertThat(c.state()).as(contract.name()).isEqualTo(state))
          .satisfies(c -> assertThat(c.unseen()).isEqualTo(unseen == null ? "" : unseen));
    }
  }

  private static ClusterSample machine() {
    return cluster("c").machines(worker("m1"));
  }
}
