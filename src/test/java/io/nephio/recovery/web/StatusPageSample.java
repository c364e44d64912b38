package io.nephio.recovery.web;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.notReady;
import static io.nephio.recovery.facts.FleetSample.ready;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;

import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.api.RemediationStatus.Transition;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.MachineSample;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.PackageEdit;
import io.nephio.recovery.plan.Decision;
import io.nephio.recovery.plan.Plan;
import io.nephio.recovery.plan.TestPlans;
import io.nephio.recovery.plan.TestPolicies;
import io.nephio.recovery.record.ProposalWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The page of a fleet at night: one cluster is away, in one too much fails, five have a dead Node,
 * and all others are well.
 */
final class StatusPageSample {
  private static final Policy POLICY = TestPolicies.policy("");
  private static final List<Phase> PHASES = List.of(Phase.Proposed, Phase.Executing, Phase.Failed);

  private StatusPageSample() {}

  static String page(int clusters, String prefix) {
    List<Cluster> all = new ArrayList<>();
    for (int i = 0; i < clusters; i++) {
      all.add(sample(i, "%s%02d".formatted(prefix, i)).cluster());
    }
    Fleet fleet = new Fleet(all);
    Plan first = TestPlans.plan(POLICY, fleet, Ledger.empty(), NOW);
    List<LedgerEntry> entries = new ArrayList<>();
    for (Decision.Propose proposal : first.proposals()) {
      if (entries.size() < PHASES.size()) {
        entries.add(entry(proposal, PHASES.get(entries.size()), entries.size() + 1));
      }
    }
    Ledger ledger = new Ledger(entries);
    Plan plan = TestPlans.plan(POLICY, fleet, ledger, NOW);
    Map<ClusterRef, Instant> since = Map.of(all.get(0).ref(), ago("PT50M"));
    return StatusPage.html(
        List.of(new PolicyState(Optional.of(plan), since, List.of())),
        ledger,
        NOW.plusSeconds(12),
        true);
  }

  private static ClusterSample sample(int index, String name) {
    ClusterSample healthy =
        cluster(name).machines(workers(6)).nodes(ready("n1"), ready("n2"), ready("n3"));
    return switch (index) {
      case 3 ->
          healthy.connectivity(
              new Connectivity.Unreachable(ago("PT50M"), "ConnectException: Connection refused"));
      case 5 ->
          healthy.nodes(
              silent("n0", ago("PT30M")), silent("n1", ago("PT29M")), silent("n2", ago("PT20M")));
      case 10, 20, 30, 40, 50 -> healthy.nodes(silent("n0", ago("PT22M")), ready("n1"));
      case 60 -> healthy.nodes(notReady("n0", ago("PT2M")), ready("n1"));
      default -> healthy;
    };
  }

  private static MachineSample[] workers(int count) {
    return IntStream.range(0, count).mapToObj(i -> worker("n" + i)).toArray(MachineSample[]::new);
  }

  private static LedgerEntry entry(Decision.Propose proposal, Phase phase, long number) {
    RemediationStatus status =
        RemediationStatus.empty()
            .with(phase, "", phase == Phase.Failed ? "the new Machine got no Node" : "as merged")
            .withHistory(List.of(new Transition(ago("PT15M"), phase, "")))
            .withProposal(
                new Proposal(
                    "nephio/mgmt",
                    "main",
                    proposal.id().branch(),
                    "0".repeat(40),
                    number,
                    "https://gitea.example/nephio/mgmt/pulls/" + number));
    return new LedgerEntry(
        proposal.id().name(),
        ProposalWriter.spec(proposal, POLICY, new PackageEdit.None(""), NOW),
        status);
  }
}
