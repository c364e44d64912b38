package io.nephio.recovery.ledger;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.RevertedCommit;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.ObjectRef;
import java.util.List;
import java.util.Optional;

/**
 * An action that may be proposed.
 *
 * @param target failing object, as shown to people
 * @param machine Machine to replace or to reboot, if there is one
 * @param pods pods to evict, in this order, if the pods of a workload are restarted; failed pods to
 *     delete, if it is a clean-up
 * @param reverts commit whose change to the target's manifest is taken back, if that is the action
 */
public record PlannedAction(
    Action action,
    ObjectRef target,
    Optional<Machine> machine,
    List<ObjectRef> pods,
    Optional<RevertedCommit> reverts) {

  public PlannedAction {
    pods = List.copyOf(pods);
  }

  public PlannedAction(
      Action action, ObjectRef target, Optional<Machine> machine, List<ObjectRef> pods) {
    this(action, target, machine, pods, Optional.empty());
  }

  public PlannedAction(Action action, ObjectRef target, Optional<Machine> machine) {
    this(action, target, machine, List.of());
  }

  /** Returns whether it only deletes pods that others have replaced. */
  public boolean isCleanUp() {
    return action == Action.DeletePod && !pods.isEmpty();
  }

  /** Returns the object whose manifest is changed or applied, if a package holds it. */
  public ObjectRef manifest() {
    return reverts
        .flatMap(commit -> Optional.ofNullable(commit.object()))
        .map(Ledger::ref)
        .orElse(target);
  }

  public static PlannedAction none(ObjectRef target) {
    return new PlannedAction(Action.None, target, Optional.empty());
  }

  public static PlannedAction revert(ObjectRef target, Optional<RevertedCommit> commit) {
    return new PlannedAction(Action.RevertManifest, target, Optional.empty(), List.of(), commit);
  }
}
