package io.nephio.recovery.cli;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.GitServerAddresses;
import io.nephio.recovery.packages.PackageEdit;
import io.nephio.recovery.packages.PackageEditor;
import io.nephio.recovery.packages.PackageLocation;
import io.nephio.recovery.packages.PackageLocator;
import io.nephio.recovery.plan.ClusterState;
import io.nephio.recovery.plan.Decision;
import io.nephio.recovery.plan.Plan;
import io.nephio.recovery.record.ProposalDraft;
import io.nephio.recovery.record.ProposalWriter;
import io.nephio.recovery.record.PullRequestContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plan of one policy.
 *
 * @param drafts drafts of the plan's proposals, in the same order
 */
record PolicyPlan(Policy policy, Plan plan, List<ProposalDraft> drafts) {

  static PolicyPlan of(Policy policy, Plan plan, Ledger ledger, LocalRepositories repositories) {
    return new PolicyPlan(
        policy,
        plan,
        plan.proposals().stream().map(p -> draft(p, policy, plan, ledger, repositories)).toList());
  }

  /** Returns the clusters outside the policy's own namespace. */
  Stream<ClusterRef> otherNamespaces() {
    return plan.clusters().stream()
        .map(ClusterState::cluster)
        .filter(cluster -> !cluster.namespace().equals(policy.namespace()));
  }

  ProposalDraft draft(Decision.Propose proposal) {
    return drafts.stream().filter(d -> d.id().equals(proposal.id())).findFirst().orElseThrow();
  }

  private static ProposalDraft draft(
      Decision.Propose proposal,
      Policy policy,
      Plan plan,
      Ledger ledger,
      LocalRepositories repositories) {
    RemediationSpec spec = ledger.find(proposal.id().name()).map(LedgerEntry::spec).orElse(null);
    if (spec == null) {
      PackageLocator locator = new PackageLocator(policy, GitServerAddresses.UNKNOWN);
      PackageEdit edit = ProposalWriter.edit(proposal, locator, repositories::packages, plan.at());
      spec = ProposalWriter.spec(proposal, policy, edit, plan.at());
    }
    PackageLocation.At place = ProposalWriter.location(spec, policy);
    return ProposalWriter.draft(
        spec,
        policy,
        PackageEditor.repeat(spec, place, repositories.packages(place)).orElse(Map.of()),
        new PullRequestContext(
            ledger,
            repositories.references(place),
            Optional.empty(),
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }
}
