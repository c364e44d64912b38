package io.nephio.recovery.judge;

import io.nephio.recovery.facts.ClusterResources;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.DisruptionBudget;
import io.nephio.recovery.facts.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the finding for a Machine that is being deleted. Names what blocks the deletion once it
 * exceeds its time limit.
 */
record StuckDeletion(ClusterContext context, Machine machine) {
  private static final String HOOK = ".delete.hook.machine.cluster.x-k8s.io/";

  /**
   * Conditions for the stages of a deletion in the v1beta1 contract. Each is False during its
   * stage.
   */
  private static final List<String> STAGES =
      List.of(
          "PreDrainDeleteHookSucceeded",
          "DrainingSucceeded",
          "VolumeDetachSucceeded",
          "PreTerminateDeleteHookSucceeded");

  Optional<Finding> finding() {
    if (machine.deletionRequested().isEmpty()) {
      return Optional.empty();
    }
    Instant since = context.notAfterNow(machine.deletionRequested().get());
    Duration limit = context.policy().machineDeletionTimeout().duration();
    List<Condition> stages = stages();
    return Optional.of(
        new MachineJudge(context)
            .finding(
                machine,
                Reason.MachineDeletionStuck,
                since,
                limit,
                stages.stream().map(c -> Evidence.of(machine.ref(), c)).toList(),
                "the Machine's deletion is stuck"
                    + (context.hasPassed(since.plus(limit)) ? blockers(stages) : "")));
  }

  private List<Condition> stages() {
    return Stream.concat(
            machine.condition("Deleting", Status.True).stream(),
            STAGES.stream().flatMap(type -> machine.condition(type, Status.False).stream()))
        .toList();
  }

  private String blockers(List<Condition> stages) {
    List<String> blockers = new ArrayList<>();
    machine.annotations().keySet().stream()
        .filter(k -> k.contains(HOOK))
        .sorted()
        .forEach(k -> blockers.add("hook " + k));
    machine.node().stream()
        .flatMap(this::budgets)
        .distinct()
        .forEach(
            b -> blockers.add("PodDisruptionBudget " + b.ref().namespace() + "/" + b.ref().name()));
    stages.stream()
        .findFirst()
        .ifPresent(
            c -> blockers.add(c.reason() + (c.message().isEmpty() ? "" : ": " + c.message())));
    return blockers.isEmpty() ? "" : "; blocked by " + String.join(", ", blockers);
  }

  private Stream<DisruptionBudget> budgets(String node) {
    ClusterResources contents = context.cluster().contents();
    return contents.pods().items().stream()
        .filter(p -> p.node().equals(node))
        .flatMap(p -> DisruptionBudget.refusing(contents.budgets().items(), p).stream());
  }
}
