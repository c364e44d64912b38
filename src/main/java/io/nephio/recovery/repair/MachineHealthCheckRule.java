package io.nephio.recovery.repair;

import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.MachineHealthCheck;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Reason;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * Waits for an external remediation for as long as it lasts, and for a MachineHealthCheck that will
 * remediate the Machine by itself.
 *
 * <p>A MachineHealthCheck counts if it selects the Machine, is allowed to act, and has marked the
 * Machine or checks for what the Machine shows. It does not count if it is short-circuited, or if
 * it made no progress for {@code longInterval} after it should have acted.
 */
record MachineHealthCheckRule(ClusterContext context, Incident incident, Machine machine) {

  Optional<Objection> objection() {
    return context
        .cluster()
        .clusterApi()
        .remediationOf(machine)
        .flatMap(r -> Objection.later(r + " works on the Machine, and is not finished"))
        .or(this::willRemediate);
  }

  private Optional<Objection> willRemediate() {
    return context.cluster().clusterApi().healthChecks().items().stream()
        .filter(c -> !c.selector().labels().containsKey(WellKnownNames.APPROVED_LABEL))
        .filter(c -> !c.selector().isEmpty() && c.selector().matches(machine.labels()))
        .filter(c -> c.remediationAllowed().filter(a -> a.status() == Status.False).isEmpty())
        .flatMap(c -> pendingRemediation(c).stream())
        .findFirst();
  }

  private Optional<Objection> pendingRemediation(MachineHealthCheck check) {
    Optional<Condition> marked = machine.condition("HealthCheckSucceeded", Status.False);
    Optional<Instant> when =
        marked.isPresent()
            ? Optional.of(marked.get().since().orElse(context.now()))
            : remediationTime(check);
    if (when.isEmpty()) {
      return Optional.empty();
    }
    Instant until = when.get().plus(context.policy().longInterval().duration());
    if (!until.isAfter(context.now())) {
      return Optional.empty();
    }
    String does = marked.isPresent() ? " has marked" : " will remediate";
    return Objection.later(
        check.ref() + does + " this Machine; proposed if it has not by " + until, until);
  }

  /**
   * Returns when the MachineHealthCheck acts on what the Machine shows now; empty if it never will.
   */
  private Optional<Instant> remediationTime(MachineHealthCheck check) {
    Instant since = incident.root().since();
    Reason reason = incident.root().reason();
    if (reason == Reason.MachineNotRunning) {
      return check.nodeStartupTimeout().map(since::plus);
    }
    if (reason == Reason.MachineNodeMissing) {
      return Optional.of(since);
    }
    boolean failed = reason == Reason.MachineFailed && machine.failure().isPresent();
    return check.checks().stream()
        .flatMap(
            unhealthy ->
                condition(unhealthy)
                    .filter(c -> c.status().name().equals(unhealthy.status()))
                    .map(c -> c.since().orElse(since).plus(unhealthy.timeout()))
                    .stream())
        .min(Comparator.naturalOrder())
        .or(() -> failed ? Optional.of(since) : Optional.empty());
  }

  private Optional<Condition> condition(MachineHealthCheck.Check check) {
    return check.isNodeCondition()
        ? machine.node().flatMap(context::node).flatMap(n -> n.condition(check.type()))
        : machine.condition(check.type());
  }
}
