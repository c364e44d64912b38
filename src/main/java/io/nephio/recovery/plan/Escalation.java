package io.nephio.recovery.plan;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.facts.DurationText;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.ledger.PlannedAction;
import io.nephio.recovery.repair.HostReboot;
import io.nephio.recovery.repair.Incident;
import io.nephio.recovery.repair.NextAction;
import io.nephio.recovery.repair.Repairs;
import io.nephio.recovery.repair.WorkloadRestart;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the next larger action when the last one did not help: delete the pod, restart the
 * rollout, drain the Node, reboot its host, replace the Machine. When the retry budget is used up,
 * a person must act.
 *
 * <p>An action did not help if the failure begins again within {@code minHealthyPeriod} after it. A
 * larger action needs its own evidence: a crashing pod alone does not prove that its Node is at
 * fault. Without such evidence, the same action or the default one is tried again. Where nobody
 * answered, none is: Metal3 needs the same power management to replace a Machine.
 */
final class Escalation {
  private final ClusterContext context;
  private final Ledger ledger;
  private final Map<String, Set<String>> ownersByNode = new HashMap<>();

  Escalation(ClusterContext context, Ledger ledger, Collection<Finding> findings) {
    this.context = context;
    this.ledger = ledger;
    for (Finding finding : findings) {
      Optional<Owner> owner = finding.owner();
      if (finding.reason() == Reason.PodCrashLoop
          && finding.isDue(context.now())
          && owner.isPresent()) {
        for (String node : finding.nodes()) {
          ownersByNode
              .computeIfAbsent(node, n -> new TreeSet<>())
              .add(owner.get().ref().toString());
        }
      }
    }
  }

  NextAction of(Incident incident, String fingerprint) {
    PlannedAction first = Repairs.choose(context, incident);
    Optional<LedgerEntry> unanswered =
        ledger.lastUnanswered(fingerprint).filter(e -> isRecurrence(e, incident.root()));
    if (unanswered.isPresent()) {
      return new NextAction(
          PlannedAction.none(first.target()), unansweredText(unanswered.get(), first));
    }
    Optional<LedgerEntry> last =
        ledger.lastExecution(fingerprint).filter(e -> isRecurrence(e, incident.root()));
    if (last.isEmpty()
        || first.action().size() == 0
        || incident.root().reason().isMachineFailure()) {
      return last.filter(e -> e.spec().action() == Action.RebootMachine)
          .map(e -> new NextAction(first, lastActionText(e) + "next is the Machine itself"))
          .orElseGet(() -> HostReboot.before(context, incident, first));
    }
    Action tried = last.get().spec().action();
    List<NextAction> candidates = candidates(incident, last.get());
    String did = lastActionText(last.get());
    return candidates.stream()
        .filter(n -> n.plannedAction().action().size() > tried.size())
        .findFirst()
        .or(() -> candidates.stream().filter(n -> n.plannedAction().action() == tried).findFirst())
        .map(n -> new NextAction(n.plannedAction(), did + n.why()))
        .orElseGet(() -> new NextAction(first, did + "no other cause is known"));
  }

  private boolean isRecurrence(LedgerEntry entry, Finding root) {
    Instant well = Ledger.endedAt(entry).plus(context.policy().minHealthyPeriod().duration());
    return root.since().isBefore(well);
  }

  private String unansweredText(LedgerEntry entry, PlannedAction act) {
    String host = HostReboot.hostOf(context, act).map(h -> h.ref().toString()).orElse("its host");
    return "the power management of %s does not answer (%s)".formatted(host, nameAndAge(entry));
  }

  private String lastActionText(LedgerEntry entry) {
    return "%s did not help (%s): ".formatted(entry.spec().action(), nameAndAge(entry));
  }

  private String nameAndAge(LedgerEntry entry) {
    Duration age = Duration.between(Ledger.endedAt(entry), context.now());
    return entry.name() + ", " + DurationText.text(age) + " ago";
  }

  /** Returns the actions that have evidence, smallest first. */
  private List<NextAction> candidates(Incident incident, LedgerEntry last) {
    return Stream.of(rollout(incident), node(incident), machine(incident, last))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Suggests restarting the rollout if the whole workload stalls, not just one pod. */
  private Optional<NextAction> rollout(Incident incident) {
    Optional<Owner> owner = incident.root().owner();
    return incident.findings().stream()
        .filter(f -> f.reason() == Reason.WorkloadStalled && f.isDue(context.now()))
        .filter(f -> f.owner().equals(owner))
        .findFirst()
        .map(f -> new NextAction(WorkloadRestart.of(context, f), "the whole workload stalls"));
  }

  /**
   * Suggests draining the Node if pods of several owners crash on it, and the pods of this incident
   * crash nowhere else.
   */
  private Optional<NextAction> node(Incident incident) {
    if (incident.root().reason().isPressureOrNetwork()) {
      return Optional.of(new NextAction(Repairs.choose(context, incident), "the Node still fails"));
    }
    Set<String> nodes = nodes(incident);
    String only = nodes.size() == 1 ? nodes.iterator().next() : "";
    Set<String> owners = ownersByNode.getOrDefault(only, Set.of());
    return context
        .node(only)
        .filter(n -> owners.size() > 1)
        .map(
            n ->
                new NextAction(
                    new PlannedAction(Action.DrainNode, n.ref(), Optional.empty()),
                    "pods of "
                        + owners.size()
                        + " owners crash on this Node: "
                        + String.join(", ", owners)));
  }

  /** Suggests replacing the Machine if its Node was drained and fails again in the same way. */
  private Optional<NextAction> machine(Incident incident, LedgerEntry last) {
    ObjectRef drained = Ledger.target(last.spec());
    if (last.spec().action() != Action.DrainNode
        || !nodes(incident).equals(Set.of(drained.name()))) {
      return Optional.empty();
    }
    Optional<ObjectRef> node = context.node(drained.name()).map(Node::ref);
    return node.flatMap(context::machineOf)
        .filter(m -> !m.controlPlane())
        .map(m -> new PlannedAction(Action.ReplaceNode, node.get(), Optional.of(m)))
        .map(act -> new NextAction(act, "the same Node fails in the same way"));
  }

  private static Set<String> nodes(Incident incident) {
    return incident.findings().stream()
        .filter(f -> !f.reason().isMachineFailure())
        .flatMap(f -> f.nodes().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
