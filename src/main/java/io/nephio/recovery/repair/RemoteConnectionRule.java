package io.nephio.recovery.repair;

import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Unseen;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.Optional;

/**
 * Waits while Cluster API itself cannot reach the cluster, whether or not the operator can. To
 * replace a Machine, it must drain the Node and let another one join.
 */
public final class RemoteConnectionRule implements SafetyRule {
  private static final String CONNECTION_DOWN = "ConnectionDown";

  @Override
  public Optional<Objection> objection(
      ClusterContext context, Incident incident, PlannedAction act) {
    return act.machine()
        .filter(machine -> act.action().replacesMachine())
        .flatMap(
            machine ->
                failure(context, machine)
                    .map(c -> c.message().isEmpty() ? c.summary() : c.message())
                    .or(() -> Unseen.certificateProblem(context)))
        .flatMap(
            why ->
                Objection.later(
                    "Cluster API cannot reach the cluster ("
                        + why
                        + "), so it could not replace the Machine"));
  }

  /** The Machine's own condition follows minutes after that of the Cluster. */
  private static Optional<Condition> failure(ClusterContext context, Machine machine) {
    return context
        .cluster()
        .clusterApi()
        .failedProbe()
        .or(() -> machine.condition("NodeHealthy").filter(c -> c.reason().equals(CONNECTION_DOWN)));
  }
}
