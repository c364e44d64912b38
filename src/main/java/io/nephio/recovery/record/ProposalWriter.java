package io.nephio.recovery.record;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.Evidence;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.ledger.RemediationId;
import io.nephio.recovery.packages.GitServerAddresses;
import io.nephio.recovery.packages.PackageEdit;
import io.nephio.recovery.packages.PackageEditor;
import io.nephio.recovery.packages.PackageLocation;
import io.nephio.recovery.packages.PackageLocator;
import io.nephio.recovery.packages.PackageTree;
import io.nephio.recovery.plan.Decision;
import io.nephio.recovery.repair.LocalData;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns a decision into a proposal. The same decision at the same instant gives the same bytes. */
public final class ProposalWriter {
  private static final int MOST_EVIDENCE = 20;

  private ProposalWriter() {}

  /** Drafts the record and its edit of the package as one commit. */
  public static ProposalDraft draft(
      RemediationSpec spec, Policy policy, Map<String, String> edited, PullRequestContext context) {
    PackageLocation.At place = location(spec, policy);
    return new ProposalDraft(
        RemediationId.of(spec),
        spec,
        place.repository(),
        place.base(),
        files(spec, edited),
        CommitMessage.text(spec),
        PullRequestText.title(spec),
        PullRequestText.body(spec, policy, context));
  }

  /** Adds the record to the edited files of the package. */
  public static Map<String, String> files(RemediationSpec spec, Map<String, String> edited) {
    RemediationId id = RemediationId.of(spec);
    Map<String, String> files = new HashMap<>(edited);
    files.put(id.path(), RecordFile.text(id.name(), spec));
    return files;
  }

  /**
   * Returns the repository for the record: that of the package that it edits, else the one that the
   * policy names.
   */
  public static PackageLocation.At location(RemediationSpec spec, Policy policy) {
    return new PackageLocator(policy, GitServerAddresses.UNKNOWN).of(spec);
  }

  /**
   * Returns the package edit of a decision made at this instant.
   *
   * @param open opens the packages at a location; empty if they cannot be reached
   */
  public static PackageEdit edit(
      Decision.Propose decision,
      PackageLocator places,
      Function<PackageLocation.At, Optional<PackageTree>> open,
      Instant now) {
    return decision.plannedAction().action().editsPackage()
        ? PackageEditor.of(
            decision.plannedAction(),
            places.of(decision.incident().cluster()),
            open,
            now.truncatedTo(ChronoUnit.SECONDS))
        : new PackageEdit.None("");
  }

  /**
   * Returns the decision in the form of the ledger and the record. Its times have whole seconds
   * only.
   */
  public static RemediationSpec spec(
      Decision.Propose decision, Policy policy, PackageEdit edit, Instant now) {
    Instant proposedAt = now.truncatedTo(ChronoUnit.SECONDS);
    Finding root = decision.incident().root();
    Cluster cluster = decision.incident().cluster();
    ObjectRef target = decision.plannedAction().target();
    return new RemediationSpec(
        decision.plannedAction().action(),
        proposedAt.plus(policy.spec().proposalTTL().duration()),
        "",
        new RemediationSpec.PolicyRef(
            policy.namespace(), policy.name(), policy.uid(), policy.generation()),
        new RemediationSpec.ClusterIdentity(
            cluster.ref().namespace(),
            cluster.ref().name(),
            cluster.object().uid(),
            cluster.kubeSystemUid()),
        new RemediationSpec.Target(
            target.apiVersion(), target.kind(), target.namespace(), target.name(), target.uid()),
        decision.plannedAction().machine().map(ProposalWriter::machine).orElse(null),
        owner(decision).orElse(null),
        edit instanceof PackageEdit.Found found ? found.edit() : null,
        root.reason().name(),
        root.reason().failureClass().orElseThrow(),
        decision.id().fingerprint(),
        decision.id().lineage(),
        decision.id().attempt(),
        root.since(),
        proposedAt,
        policy.spec().executeWithin(),
        policy.spec().stabilization(),
        why(decision, edit),
        evidence(decision),
        decision.plannedAction().pods().stream()
            .map(p -> new RemediationSpec.PodRef(String.valueOf(p.namespace()), p.name(), p.uid()))
            .toList());
  }

  private static String why(Decision.Propose decision, PackageEdit edit) {
    return edit instanceof PackageEdit.None none && !none.why().isEmpty()
        ? decision.why() + "; no package is changed: " + none.why()
        : decision.why();
  }

  private static RemediationSpec.MachineRef machine(Machine machine) {
    return new RemediationSpec.MachineRef(
        String.valueOf(machine.ref().namespace()), machine.ref().name(), machine.ref().uid());
  }

  /**
   * Returns what creates a replacement: the owner of a Machine, or the top-level workload of a pod.
   * The pods of a clean-up have many.
   */
  private static Optional<RemediationSpec.Owner> owner(Decision.Propose decision) {
    Finding root = decision.incident().root();
    Optional<Machine> machine = decision.plannedAction().machine();
    String revision = machine.isPresent() ? "" : root.revision();
    return (machine.isPresent() ? machine.get().owner() : root.owner())
        .filter(o -> !decision.plannedAction().isCleanUp())
        .map(
            o ->
                new RemediationSpec.Owner(
                    o.apiVersion(), o.kind(), o.namespace(), o.name(), revision));
  }

  /** Returns the evidence of an incident in the form of the record. */
  public static List<RemediationSpec.Evidence> evidence(Decision.Propose decision) {
    Stream<Evidence> failures =
        decision.incident().findings().stream().flatMap(f -> f.evidence().stream());
    return Stream.concat(
            LocalData.of(decision.incident().cluster(), decision.plannedAction()).stream(),
            failures)
        .distinct()
        .limit(MOST_EVIDENCE)
        .map(ProposalWriter::evidence)
        .toList();
  }

  private static RemediationSpec.Evidence evidence(Evidence seen) {
    return new RemediationSpec.Evidence(
        seen.object(), seen.condition(), seen.reason(), seen.since().orElse(null));
  }
}
