package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.condition;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.host;
import static io.nephio.recovery.facts.FleetSample.node;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.ready;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static io.nephio.recovery.facts.FleetSample.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.facts.BareMetalHostSample;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a host which was switched on gets the time that it needs to start. */
class HostStartTest {
  private static final Instant HOUR = ago("PT1H");

  private static ClusterSample dead(String since) {
    return cluster("c")
        .machines(worker("n1"), worker("n2"), worker("n3"))
        .nodes(silent("n1", ago(since)), ready("n2"), ready("n3"));
  }

  /** The status of a host changes whenever it is switched on, whoever did it. */
  @ParameterizedTest(name = "changed {0} ago, silent for {1}: {2}")
  @CsvSource({
    "PT1S, PT1H, Defer",
    "PT19M59S, PT1H, Defer",
    "PT20M, PT1H, Propose",
    // The Node has been back since, and failed again.
    "PT10M, PT9M1S, Defer",
    "PT10M, PT8M59S, Propose",
  })
  void aHostThatWasSwitchedOnHasAsMuchTimeAsANewMachine(
      String changed, String silent, String decision) {
    ClusterSample cluster = dead(silent).hosts(host("n1").changed(ago(changed)));

    assertThat(explain("", cluster, FailureHistory.EMPTY))
        .startsWith(decision + " RebootMachine Node n1: ")
        .contains(
            decision.equals("Defer")
                ? "host-n1 has until %s to start, because it may have been switched on at %s"
                    .formatted(ago(changed).plus(Duration.ofMinutes(20)), ago(changed))
                : "a power cycle of");
  }

  static Stream<BareMetalHostSample> maintenances() {
    return Stream.of(
        host("n1").switchedOffOnPurpose(),
        host("n1").poweredOff(),
        host("n1").annotated("reboot.metal3.io/kured"),
        host("n1").annotated("baremetalhost.metal3.io/paused"),
        host("n1").annotated("baremetalhost.metal3.io/detached"),
        host("n1").operationalStatus("servicing"),
        host("n1").state("deprovisioning"));
  }

  /** No object tells when a maintenance ended, or that the host is off, in the first moment. */
  @ParameterizedTest
  @MethodSource("maintenances")
  void afterAMaintenanceItsTimeBeginsAnew(BareMetalHostSample before) {
    ClusterSample after = dead("PT1H").hosts(host("n1"));

    assertThat(explain("", after, seen(before, "PT2S"))).startsWith("Defer RebootMachine Node n1");
    assertThat(explain("", after, seen(before, "PT20M"))).startsWith("Propose RebootMachine");
    assertThat(explain("", after, seen(host("n1"), "PT2S"))).startsWith("Propose RebootMachine");
  }

  /** It is deprovisioned, available for some seconds, and provisioned again. */
  @Test
  void aHostThatGetsANewImageIsNotReplacedBetweenTheTwo() {
    BareMetalHostSample between = host("n1").state("available");

    assertThat(explain("", dead("PT1H").hosts(between.changed(ago("PT5S"))), FailureHistory.EMPTY))
        .startsWith("Defer ReplaceNode Node n1");
    assertThat(explain("", dead("PT1H").hosts(between.changed(HOUR)), FailureHistory.EMPTY))
        .startsWith("Propose ReplaceNode Node n1");
  }

  /** Returns what is remembered after a pass that saw the host like this. */
  private static FailureHistory seen(BareMetalHostSample host, String ago) {
    return plan("", dead("PT1H").hosts(host), FailureHistory.EMPTY, ago(ago)).history();
  }

  static Stream<Arguments> acts() {
    ClusterSample workers = cluster("c").machines(worker("n1"), worker("n2"), worker("n3"));
    return Stream.of(
        arguments("rebootFirst: 'Never'", dead("PT1H"), "ReplaceNode Node n1"),
        arguments(
            "",
            workers
                .nodes(
                    node(
                        "n1",
                        condition("Ready", Status.True, HOUR),
                        condition("DiskPressure", Status.True, HOUR)),
                    ready("n2"),
                    ready("n3"))
                .contents(contents().contents()),
            "DrainNode Node n1"),
        arguments(
            "",
            dead("PT10M")
                .contents(
                    contents()
                        .replicaSet("web-1", "Deployment", "web")
                        .workloads(workload("Deployment", "web").ready(2, 3))
                        .pods(pod("p").crashing(HOUR))
                        .contents()),
            "DeletePod Pod shop/p"));
  }

  @ParameterizedTest(name = "{2}")
  @MethodSource("acts")
  void inThatTimeNothingIsDoneOnItsNode(String policy, ClusterSample cluster, String act) {
    cluster.hosts(host("n1").changed(ago("PT30S")));
    assertThat(explain(policy, cluster, FailureHistory.EMPTY)).contains("Defer " + act + ": Bare");
    cluster.hosts(host("n1").changed(HOUR));
    assertThat(explain(policy, cluster, FailureHistory.EMPTY)).contains("Propose " + act);
  }

  /** People power-cycle the host themselves, and somebody merges the proposal while it boots. */
  @ParameterizedTest
  @EnumSource(names = {"Proposed", "Approved", "Executing"})
  void whatWasProposedBeforeWaitsToo(Phase phase) {
    ClusterSample cluster = dead("PT1H").hosts(host("n1"));
    LedgerEntry open =
        LedgerEntries.entry(ClusterPlans.plan("", cluster).decisions().get(0), phase);

    assertThat(verdict(cluster, open)).startsWith("StillProposed");
    assertThat(verdict(cluster.hosts(host("n1").changed(ago("PT2M"))), open))
        .startsWith("Deferred/NotYet: BareMetalHost metal3/host-n1 has until ");
  }

  private static String verdict(ClusterSample cluster, LedgerEntry open) {
    return VerdictText.text(ClusterPlans.plan("", cluster, open).verdicts().get(open.name()));
  }

  private static String explain(String policy, ClusterSample cluster, FailureHistory history) {
    return ClusterPlans.explain(plan(policy, cluster, history, NOW));
  }

  private static Plan plan(
      String policy, ClusterSample cluster, FailureHistory history, Instant now) {
    return TestPlans.plan(
        TestPolicies.policy(policy),
        new Fleet(List.of(cluster.cluster())),
        Ledger.empty(),
        history,
        now);
  }
}
