package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Implements section B of the recovery flow: finds Machines that failed for good, never started,
 * lost their Node or cannot be deleted.
 *
 * <p>The phase alone decides nothing: a Machine that is provisioned, updated or deleted within its
 * time limit is not failing.
 */
record MachineJudge(ClusterContext context) {
  /** Reasons for {@code InfrastructureReady=False} that mean that the infrastructure is gone. */
  private static final List<String> GONE =
      List.of("Deleted", "ObjectDeleted", "DoesNotExist", "ObjectDoesNotExist");

  List<Finding> judge() {
    return all().filter(f -> context.hasPassed(f.due()) || isWorthShowing(f)).toList();
  }

  /** Returns also the findings of Machines that start or are deleted within their time limit. */
  Stream<Finding> all() {
    return context.cluster().machines().stream()
        .flatMap(
            m ->
                (m.deleting()
                        ? new StuckDeletion(context, m).finding()
                        : failed(m).or(() -> notRunning(m)).or(() -> nodeMissing(m)))
                    .stream());
  }

  /** Reports a slow start as a warning once half of its time limit is over. */
  private boolean isWorthShowing(Finding finding) {
    Duration half = context.policy().machineStartupTimeout().duration().dividedBy(2);
    return switch (finding.reason()) {
      case MachineDeletionStuck -> false;
      case MachineNotRunning -> context.hasPassed(finding.since().plus(half));
      default -> true;
    };
  }

  private Optional<Finding> failed(Machine machine) {
    Optional<Machine.Failure> failure = machine.failure().or(() -> goneInfrastructure(machine));
    if (failure.isEmpty()) {
      return Optional.empty();
    }
    String message = failure.get().message();
    String text = failure.get().reason() + (message.isEmpty() ? "" : ": " + message);
    Optional<Instant> told = failingSince(machine);
    Instant since = told.orElseGet(context::uncachedNow);
    List<Evidence> evidence = new ArrayList<>();
    evidence.add(new Evidence(machine.ref().toString(), "failureReason", text, told));
    evidence.addAll(failedConditions(machine));
    return Optional.of(
        finding(machine, Reason.MachineFailed, since, Duration.ZERO, evidence, text));
  }

  /**
   * Looks at the conditions of both contracts, because the older one may stay True. What does not
   * exist may be about to be created, unless the Machine has a Node already.
   */
  private static Optional<Machine.Failure> goneInfrastructure(Machine machine) {
    return machine.conditions().stream()
        .filter(c -> c.type().equals("InfrastructureReady") && c.status() == Status.False)
        .filter(c -> GONE.contains(c.reason()))
        .filter(c -> machine.node().isPresent() || c.reason().endsWith("Deleted"))
        .findFirst()
        .map(c -> new Machine.Failure(c.reason(), c.message()));
  }

  /**
   * Finds Machines without a Node. Their time starts when the last prerequisite was ready, as in a
   * MachineHealthCheck.
   */
  private Optional<Finding> notRunning(Machine machine) {
    boolean waitsForControlPlane =
        !machine.controlPlane() && !context.cluster().clusterApi().initialized().orElse(true);
    if (machine.node().isPresent()
        || waitsForControlPlane
        || context.cluster().failedInfrastructure().isPresent()
        || hasUnreadyNode(machine)) {
      return Optional.empty();
    }
    Instant since = startableSince(machine);
    Duration threshold = context.policy().machineStartupTimeout().duration();
    return Optional.of(
        finding(
            machine,
            Reason.MachineNotRunning,
            since,
            threshold,
            failedConditions(machine),
            obstacle(machine).map(why -> why + "; ").orElse("")
                + "no Node yet"
                + (machine.phase().isEmpty() ? "" : " (phase " + machine.phase() + ")")));
  }

  /** Returns what a Machine without a Node waits for, as its providers tell it. */
  private static Optional<String> obstacle(Machine machine) {
    return Stream.of("InfrastructureReady", "BootstrapConfigReady", "BootstrapReady", "Ready")
        .flatMap(type -> machine.conditions().stream().filter(c -> c.type().equals(type)))
        .filter(c -> c.status() != Status.True && !c.text().isEmpty())
        .map(Condition::text)
        .findFirst();
  }

  /** Its Node is there, though Cluster API has not linked it yet. {@link NodeJudge} reports it. */
  private boolean hasUnreadyNode(Machine machine) {
    return context.cluster().nodes().items().stream()
        .filter(n -> !n.isReady())
        .anyMatch(n -> context.machineOf(n.ref()).filter(machine::equals).isPresent());
  }

  private Instant startableSince(Machine machine) {
    Cluster cluster = context.cluster();
    Instant latest =
        Stream.of(
                cluster.infrastructureReady(),
                machine.condition("InfrastructureReady"),
                cluster
                    .clusterApi()
                    .condition("ControlPlaneInitialized")
                    .filter(c -> !machine.controlPlane()))
            .flatMap(Optional::stream)
            .filter(c -> c.status() == Status.True)
            .flatMap(c -> c.since().stream())
            .filter(machine.created()::isBefore)
            .max(Comparator.naturalOrder())
            .orElse(machine.created());
    return context.notAfterNow(latest);
  }

  /**
   * Finds Machines whose Node is gone. Needs the list of Nodes: if it was not read, no Node is
   * gone.
   */
  private Optional<Finding> nodeMissing(Machine machine) {
    if (!context.cluster().hasReadNodes()
        || machine.node().isEmpty()
        || context.node(machine.node().get()).isPresent()) {
      return Optional.empty();
    }
    Instant since =
        machine
            .notTrue("NodeHealthy", "NodeReady")
            .flatMap(c -> c.since().stream())
            .map(context::notAfterNow)
            .min(Comparator.naturalOrder())
            .orElseGet(context::uncachedNow);
    Instant started = machine.created().plus(context.policy().machineStartupTimeout().duration());
    Duration wait = since.isBefore(started) ? Duration.between(since, started) : Duration.ZERO;
    return Optional.of(
        finding(
            machine,
            Reason.MachineNodeMissing,
            since,
            wait,
            failedConditions(machine),
            "the Machine's Node " + machine.node().get() + " is gone"));
  }

  /** Creates a finding with the owner and the Node of the Machine. */
  Finding finding(
      Machine machine,
      Reason reason,
      Instant since,
      Duration threshold,
      List<Evidence> evidence,
      String message) {
    return context
        .finding(machine.ref(), reason, since, since.plus(threshold), evidence, message)
        .withOwner(machine.owner(), "", machine.node().stream().toList());
  }

  /** Returns the earliest transition to not-True among the conditions of the Machine itself. */
  private Optional<Instant> failingSince(Machine machine) {
    return failedConditions(machine).stream()
        .flatMap(e -> e.since().stream())
        .map(context::notAfterNow)
        .min(Comparator.naturalOrder());
  }

  private static List<Evidence> failedConditions(Machine machine) {
    return Stream.of("Ready", "InfrastructureReady", "NodeHealthy")
        .flatMap(
            type ->
                machine.conditions().stream()
                    .filter(c -> c.type().equals(type) && c.status() != Status.True)
                    .limit(1))
        .map(c -> Evidence.of(machine.ref(), c))
        .toList();
  }
}
