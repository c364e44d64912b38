package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterResources;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.GitServerAddresses;
import io.nephio.recovery.packages.ManifestAvailability;
import io.nephio.recovery.repair.OperatorLocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/**
 * Checks the safety invariants on random fleets. The seed in the error message reproduces a fleet.
 */
class PlanPropertiesTest {
  private static final int FLEETS = Integer.getInteger("recovery.fleets", 10_000);
  private static final Policy POLICY = TestPolicies.policy("");

  @Test
  void everyFleetIsPlannedWithoutHarm() {
    forAll(
        (cluster, plan) -> {
          ClusterContext context =
              new ClusterContext(cluster, POLICY.spec(), FailureHistory.EMPTY, NOW);
          new SafetyInvariants(context, Ledger.empty(), OperatorLocation.NOWHERE, plan)
              .assertHold();
          theOrderOfTheFactsChangesNothing(cluster, plan);
          whatIsOpenKeepsItsNameAndActionAndNothingIsProposedTwice(cluster, plan);
        });
  }

  private static void theOrderOfTheFactsChangesNothing(Cluster cluster, Plan plan) {
    Set<String> other = describe(plan(shuffled(cluster), Ledger.empty()));
    SafetyInvariants.check(other.equals(describe(plan)), "another plan", plan);
  }

  private static void whatIsOpenKeepsItsNameAndActionAndNothingIsProposedTwice(
      Cluster cluster, Plan plan) {
    List<LedgerEntry> open =
        plan.proposals().stream().map(p -> LedgerEntries.entry(p, Phase.Proposed)).toList();
    if (open.isEmpty()) {
      return;
    }
    Plan again = plan(cluster, new Ledger(open));
    SafetyInvariants.check(describe(again).equals(describe(plan)), "another plan", again);
  }

  /** The fleets are useless if nothing fails in them. */
  @Test
  void theFleetsShowEveryKindOfDecisionAndAction() {
    Set<String> seen = new HashSet<>();
    for (long seed = 0; seed < 1_000; seed++) {
      for (Decision decision : plan(RandomFleet.of(seed).cluster(), Ledger.empty()).decisions()) {
        seen.add(decision.getClass().getSimpleName() + " " + decision.plannedAction().action());
      }
    }
    assertThat(seen)
        .contains(
            "Propose ReplaceMachine",
            "Propose ReplaceNode",
            "Propose RebootMachine",
            "Defer RebootMachine",
            "Propose DeletePod",
            "Propose DrainNode",
            "Propose RestartRollout",
            "Propose RestartPods",
            "Propose RevertManifest",
            "Defer ReplaceMachine",
            "Manual None");
  }

  static Set<String> describe(Plan plan) {
    Set<String> told = new HashSet<>();
    plan.decisions()
        .forEach(
            d ->
                told.add(
                    d.getClass().getSimpleName()
                        + " "
                        + d.id().name()
                        + " "
                        + d.plannedAction().action()
                        + " "
                        + d.plannedAction().target()));
    return told;
  }

  private static void forAll(BiConsumer<Cluster, Plan> property) {
    for (long seed = 0; seed < FLEETS; seed++) {
      Cluster cluster = RandomFleet.of(seed).cluster();
      try {
        property.accept(cluster, plan(cluster, Ledger.empty()));
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private static Plan plan(Cluster cluster, Ledger ledger) {
    PlanContext packages =
        new PlanContext(
            OperatorLocation.NOWHERE,
            GitServerAddresses.UNKNOWN,
            ManifestAvailability.NOTHING,
            BreakingChangeTest.history("bad < good"),
            List.of());
    return Planner.plan(
        POLICY,
        new Fleet(List.of(cluster)),
        ledger,
        FailureHistory.EMPTY,
        packages,
        new FindingsCache(),
        NOW);
  }

  private static Cluster shuffled(Cluster cluster) {
    Random random = new Random(7);
    List<Machine> machines = new ArrayList<>(cluster.machines());
    List<Node> nodes = new ArrayList<>(cluster.nodes().items());
    List<Pod> pods = new ArrayList<>(cluster.contents().pods().items());
    List<Workload> workloads = new ArrayList<>(cluster.contents().workloads().items());
    List.of(machines, nodes, pods, workloads).forEach(l -> Collections.shuffle(l, random));
    return new Cluster(
        cluster.ref(),
        cluster.object(),
        cluster.labels(),
        cluster.paused(),
        cluster.deleting(),
        cluster.infrastructureReady(),
        machines,
        cluster.connectivity(),
        new Listing.Read<>(nodes),
        cluster.kubeSystemUid(),
        cluster.clusterApi(),
        new ClusterResources(
            new Listing.Read<>(pods),
            new Listing.Read<>(workloads),
            cluster.contents().replicaSets(),
            cluster.contents().jobs(),
            cluster.contents().budgets(),
            cluster.contents().leases(),
            cluster.contents().crds(),
            cluster.contents().volumes(),
            cluster.contents().warnings()));
  }
}
