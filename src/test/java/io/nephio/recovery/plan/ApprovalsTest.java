package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.ledger.PlannedAction;
import io.nephio.recovery.repair.Approvals;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApprovalsTest {
  private static final Cluster EDGE = cluster("c").labels("site", "edge").cluster();
  private static final Machine MACHINE = worker("m1").labels("tier", "gold").machine();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      value = {
        "{}                                            | shop    | true",
        "{namespaces: ['shop']}                        | shop    | true",
        "{namespaces: ['shop']}                        | shop-2  | false",
        "{namespaces: ['shop']}                        | -       | false",
        "{namespaces: ['other', 'shop']}               | shop    | true",
        "{namespaces: ['*']}                           | shop    | true",
        "{namespaces: ['sh*']}                         | shop    | true",
        "{namespaces: ['*op']}                         | shop    | true",
        "{namespaces: ['*op']}                         | shops   | false",
        "{namespaces: ['s*p']}                         | shop    | true",
        "{namespaces: ['s.*p']}                        | shop    | false",
        "{actions: ['DeletePod']}                      | shop    | true",
        "{actions: ['DrainNode']}                      | shop    | false",
        "{actions: ['DrainNode', 'DeletePod']}         | shop    | true",
        "{clusterSelector: {matchLabels: {site: 'edge'}}} | shop | true",
        "{clusterSelector: {matchLabels: {site: 'core'}}} | shop | false",
        "{machineSelector: {matchLabels: {tier: 'gold'}}} | shop | false",
      })
  void matchAPod(String rule, String namespace, boolean matches) {
    ObjectRef pod = new ObjectRef("v1", "Pod", namespace, "p", "uid");

    assertThat(isMatch(rule, new PlannedAction(Action.DeletePod, pod, Optional.empty())))
        .isEqualTo(matches);
  }

  /** The namespace of a Machine is the one of its Cluster. It says nothing about workloads. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{}                                               | true",
        "{namespaces: ['default']}                        | false",
        "{machineSelector: {matchLabels: {tier: 'gold'}}} | true",
        "{machineSelector: {matchLabels: {tier: 'iron'}}} | false",
      })
  void matchAMachine(String rule, boolean matches) {
    PlannedAction act =
        new PlannedAction(Action.ReplaceMachine, MACHINE.ref(), Optional.of(MACHINE));

    assertThat(isMatch(rule, act)).isEqualTo(matches);
  }

  @ParameterizedTest
  @CsvSource({
    "StatefulSet, RestartPods, true",
    "StatefulSet, RestartRollout, true",
    "StatefulSet, DeletePod, false",
    "Deployment, RestartPods, true",
    "Deployment, RestartRollout, false",
  })
  void aRuleForRolloutsIsOneForStatefulSets(String kind, String action, boolean matches) {
    ObjectRef workload = new ObjectRef("apps/v1", kind, "shop", "db", "uid");

    assertThat(
            isMatch(
                "{actions: ['" + action + "']}",
                new PlannedAction(Action.RestartPods, workload, Optional.empty())))
        .isEqualTo(matches);
  }

  /** A release that does not reboot hosts replaced the Machine at once. */
  @ParameterizedTest
  @CsvSource({
    "Node, RebootMachine, true",
    "Node, ReplaceNode, true",
    "Node, ReplaceMachine, false",
    "Node, DrainNode, false",
    "Machine, ReplaceMachine, true",
    "Machine, ReplaceNode, false",
  })
  void aRuleForReplacementsIsOneForTheRebootsBeforeThem(
      String kind, String action, boolean matches) {
    ObjectRef target = new ObjectRef("v1", kind, null, "m1", "uid");

    assertThat(
            isMatch(
                "{actions: ['" + action + "']}",
                new PlannedAction(Action.RebootMachine, target, Optional.of(MACHINE))))
        .isEqualTo(matches);
  }

  private static boolean isMatch(String rule, PlannedAction act) {
    String other = "{clusterSelector: {matchLabels: {site: 'none'}}, mode: 'PullRequest'}";
    String policy =
        "approvals: [%s, %s]".formatted(other, rule.replaceFirst("}$", ", mode: 'Observe'}"));
    return new Approvals(EDGE, act, act.machine())
        .firstMatch(TestPolicies.spec(policy.replace("{,", "{")))
        .map(Approvals.Matched::text)
        .filter("Observe (approvals[1])"::equals)
        .isPresent();
  }
}
