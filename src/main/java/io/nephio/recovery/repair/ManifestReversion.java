package io.nephio.recovery.repair;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RevertedCommit;
import io.nephio.recovery.facts.Markdown;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.FailedRollout;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes back what one commit changed in the manifest of a workload. {@link BreakingChange} finds
 * the commit.
 */
final class ManifestReversion implements Repair {
  @Override
  public List<SafetyRule> rules() {
    return List.of(ManifestReversion::unread, ManifestReversion::unproven, new DependencyRule());
  }

  private static Optional<Objection> unread(
      ClusterContext context, Incident incident, PlannedAction act) {
    return act.reverts().isPresent()
        ? Optional.empty()
        : Objection.later("the history of its package cannot be read now");
  }

  /** Asks again for a proposal that is open. */
  private static Optional<Objection> unproven(
      ClusterContext context, Incident incident, PlannedAction act) {
    return context
            .workload(Owner.of(act.target()))
            .flatMap(workload -> FailedRollout.of(context, workload))
            .isPresent()
        ? Optional.empty()
        : Objection.later("its pods no longer show that the newest revision is the cause");
  }

  @Override
  public String why(ClusterContext context, Incident incident, PlannedAction act, Breaker breaker) {
    return WorkloadRestart.ready(context, incident)
        + "no pod of its newest revision has ever been ready, those of the one before were, and"
        + " one commit changed "
        + (act.manifest().equals(act.target()) ? "the manifest" : act.manifest())
        + " between them: "
        + act.reverts().map(BreakingChange::text).orElse("");
  }

  @Override
  public TargetObject target(RemediationSpec spec, ClusterContext context) {
    return new WorkloadTarget(spec, context.cluster());
  }

  @Override
  public RepairText text(RemediationSpec spec) {
    Optional<RevertedCommit> commit = Ledger.reverts(spec);
    ObjectRef manifest = Ledger.manifest(spec);
    return new RepairText(
        "revert",
        "the manifest of " + manifest.kind() + " " + manifest.name(),
        "give the manifest of "
            + (manifest.equals(Ledger.target(spec))
                ? RepairText.namedTarget(spec)
                : Markdown.code(manifest.toString())
                    + ", which decides about "
                    + RepairText.namedTarget(spec)
                    + ",")
            + " the text back that it had before "
            + commit.map(ManifestReversion::named).orElse("the commit"),
        caveats(commit, manifest),
        "its namespace is not protected; no pod of the newest revision was ever ready, those of the"
            + " one before were; no other commit has changed the manifest between the two, or since",
        "all its pods have been Ready");
  }

  private static String caveats(Optional<RevertedCommit> commit, ObjectRef manifest) {
    List<String> caveats = new ArrayList<>();
    commit
        .map(RevertedCommit::kept)
        .filter(kept -> !kept.isEmpty())
        .map(kept -> "The commit also changed this, which stays: " + Markdown.plain(kept) + ".")
        .ifPresent(caveats::add);
    if (manifest.kind().contains("Config")) {
      caveats.add("All else that uses this configuration gets its old text too.");
    }
    return String.join(" ", caveats);
  }

  /** Names the commit by its id, which the Git server makes a link. */
  private static String named(RevertedCommit commit) {
    return "%s, \"%s\" by %s of %s%s"
        .formatted(
            commit.id(),
            Markdown.plain(commit.title()),
            Markdown.plain(commit.author()),
            Markdown.minute(commit.time()),
            commit.change().isEmpty() ? "" : " (" + Markdown.plain(commit.change()) + ")");
  }

  @Override
  public ActionEvent event(RemediationSpec spec) {
    return new ActionEvent(
        "ManifestReverted", "the last change to " + ActionEvent.object(spec) + " reverted");
  }
}
