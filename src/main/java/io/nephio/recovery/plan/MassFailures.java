package io.nephio.recovery.plan;

import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.MachineOwner;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.ControlPlaneMember;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.ledger.PlannedAction;
import io.nephio.recovery.repair.ControlPlaneRules;
import io.nephio.recovery.repair.HostReboot;
import io.nephio.recovery.repair.Incident;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Combines failures into one entry for a person when too many Machines fail at once for a single
 * Machine to be the cause.
 *
 * <p>The target of the entry is the Cluster, or the owner whose Machines fail, never a single
 * Machine. So the entry keeps its name while Machines come and go.
 */
record MassFailures(Policy policy, ClusterContext context, Breakers breakers) {
  /**
   * Removes the incidents that belong to mass failures, and returns one decision for each mass
   * failure.
   *
   * @param all {@code incidents} and those with a remediation under way
   */
  List<Decision> takeOut(List<Incident> incidents, List<Incident> all) {
    Map<ObjectRef, List<Incident>> parts = new LinkedHashMap<>();
    Map<ObjectRef, Set<String>> texts = new LinkedHashMap<>();
    List<Machine> unreplaceable = unreplaceableMembers(all);
    for (Incident incident : incidents) {
      Optional<Breakers.Part> part =
          openPart(incident).or(() -> controlPlanePart(incident, unreplaceable));
      if (part.isPresent()) {
        ObjectRef object = part.get().owner().map(this::object).orElse(context.cluster().object());
        parts.computeIfAbsent(object, k -> new ArrayList<>()).add(incident);
        texts.computeIfAbsent(object, k -> new TreeSet<>()).add(part.get().text());
      }
    }
    Set<Incident> taken = Collections.newSetFromMap(new IdentityHashMap<>());
    parts.values().forEach(taken::addAll);
    incidents.removeIf(taken::contains);
    return parts.entrySet().stream()
        .map(p -> mass(p.getValue(), p.getKey(), String.join("; ", texts.get(p.getKey()))))
        .toList();
  }

  private Optional<Breakers.Part> openPart(Incident incident) {
    return incident.root().reason().gates()
        ? Optional.empty()
        : incident.machine().flatMap(breakers::openPart);
  }

  /**
   * Returns the control-plane members that fail together, if quorum would be lost without any one
   * of them, and no power cycle may bring one back.
   */
  private List<Machine> unreplaceableMembers(List<Incident> all) {
    List<Machine> failing =
        all.stream()
            .filter(i -> i.controlPlane() && !i.root().reason().gates())
            .flatMap(i -> i.machine().stream())
            .distinct()
            .toList();
    boolean lost =
        failing.size() > 1
            && ControlPlaneMember.isHealthReported(members())
            && failing.stream()
                .noneMatch(
                    m ->
                        ControlPlaneRules.quorum(context, m).safe()
                            || HostReboot.mayRevive(context, m));
    return lost ? failing : List.of();
  }

  private List<ControlPlaneMember> members() {
    return ControlPlaneMember.all(context.cluster());
  }

  private Optional<Breakers.Part> controlPlanePart(Incident incident, List<Machine> unreplaceable) {
    return incident
        .machine()
        .filter(unreplaceable::contains)
        .map(
            m ->
                new Breakers.Part(
                    "%d of %d members of the control plane fail, %s"
                        .formatted(unreplaceable.size(), members().size(), needed(unreplaceable)),
                    m.owner()));
  }

  /** The API server answers only while a majority of etcd lives. */
  private String needed(List<Machine> failing) {
    List<ControlPlaneMember> members = ControlPlaneMember.withEtcd(context.cluster());
    long others = members.stream().filter(m -> !failing.contains(m.machine())).count();
    long alive = members.size() / 2 + 1 - others;
    return alive > 0 && context.cluster().hasReadNodes() && !members.get(0).externalEtcd()
        ? "but the API server answers, so etcd lives on at least %d of them, and quorum may be lost without it"
            .formatted(alive)
        : "and quorum would be lost without any of them";
  }

  private ObjectRef object(Owner owner) {
    return context.machineOwner(owner).map(MachineOwner::ref).orElseGet(owner::ref);
  }

  private Decision mass(List<Incident> incidents, ObjectRef object, String text) {
    List<Finding> findings = incidents.stream().flatMap(i -> i.findings().stream()).toList();
    Incident mass =
        new Incident(
            context.cluster(),
            findings.get(0),
            findings.subList(1, findings.size()),
            Optional.empty());
    return new Decision.Manual(
        mass,
        new RemediationIds(policy, context).mass(object),
        PlannedAction.none(object),
        text + ": so many at once have a common cause; nothing is proposed" + quorum(incidents));
  }

  /**
   * Describes the quorum without the first failing member, because a person may think of replacing
   * it first.
   */
  private String quorum(List<Incident> incidents) {
    List<ControlPlaneMember> members = members();
    return incidents.stream()
        .filter(Incident::controlPlane)
        .flatMap(i -> i.machine().stream())
        .filter(m -> members.size() > 1 && ControlPlaneMember.isHealthReported(members))
        .findFirst()
        .map(
            m -> "; without " + m.ref().name() + ": " + ControlPlaneRules.quorum(context, m).text())
        .orElse("");
  }
}
