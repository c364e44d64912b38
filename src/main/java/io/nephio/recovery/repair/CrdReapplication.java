package io.nephio.recovery.repair;

import static io.nephio.recovery.facts.Markdown.code;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.FailureClass;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Crd;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies a CRD again as its package holds it, unless it is being deleted or another CRD holds its
 * names.
 */
final class CrdReapplication implements Repair {
  @Override
  public boolean isPossible(PlannedAction act, Cluster cluster) {
    return true;
  }

  @Override
  public Optional<PlannedAction> cure(ClusterContext context, Incident incident) {
    return incident.root().reason().failureClass().filter(FailureClass.Crd::equals).isPresent()
        ? Optional.of(
            new PlannedAction(Action.ReapplyCrd, incident.root().object(), Optional.empty()))
        : Optional.empty();
  }

  @Override
  public List<SafetyRule> rules() {
    return List.of(CrdReapplication::applicable);
  }

  private static Optional<Objection> applicable(
      ClusterContext context, Incident incident, PlannedAction act) {
    String name = incident.root().object().name();
    Optional<Crd> crd =
        context.cluster().contents().crds().items().stream()
            .filter(c -> c.ref().name().equals(name))
            .findFirst();
    if (crd.flatMap(Crd::deletionRequested).isPresent()) {
      return Objection.never(
          "it is being deleted and waits for its instances: if it were applied now, the new one"
              + " would be deleted with the old");
    }
    boolean conflict = crd.flatMap(c -> c.condition("NamesAccepted", Status.False)).isPresent();
    return conflict
        ? Objection.never(
            incident.root().message()
                + ": another CRD holds its names; applying it changes nothing")
        : Optional.empty();
  }

  @Override
  public TargetObject target(RemediationSpec spec, ClusterContext context) {
    return new CrdTarget(spec, context.cluster());
  }

  @Override
  public RepairText text(RemediationSpec spec) {
    return new RepairText(
        "reapply",
        RepairText.target(spec),
        "apply "
            + RepairText.namedTarget(spec)
            + (spec.edit() == null
                ? " from its package"
                : " as it stands in " + code(spec.edit().path()) + " at the merge commit"),
        "There is no undo: removing it would delete its instances.",
        "it is not being deleted, and no other holds its names",
        "it has been Established");
  }

  /** A missing one has no uid: then it must still be missing. */
  @Override
  public List<KubectlCommand> byHand(RemediationSpec spec, Cluster cluster) {
    if (spec.edit() == null) {
      return List.of();
    }
    String file = "--filename=" + spec.edit().path();
    return spec.target().uid().isEmpty()
        ? List.of(KubectlCommand.of("create", file))
        : List.of(
            KubectlCommand.patch(Ledger.target(spec), Map.of(), Map.of()),
            KubectlCommand.of("apply", "--server-side", "--force-conflicts", file));
  }

  @Override
  public ActionEvent event(RemediationSpec spec) {
    return new ActionEvent("CrdReapplied", ActionEvent.object(spec) + " applied again");
  }
}
