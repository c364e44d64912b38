package io.nephio.recovery.repair;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.judge.ControlPlaneMember;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A Machine. Its replacement is another Machine of the same owner. */
record MachineTarget(RemediationSpec spec, Cluster cluster) implements TargetObject {

  Optional<Machine> machine() {
    return Optional.ofNullable(spec.machine()).flatMap(named -> cluster.machine(named.uid()));
  }

  @Override
  public Optional<String> goneReason() {
    return machine().filter(m -> !m.deleting()).isPresent() ? Optional.empty() : Optional.of(GONE);
  }

  @Override
  public Verdict health() {
    Optional<Machine> machine = machine();
    Verdict health = machine.map(this::nodeHealth).orElseGet(() -> new Verdict.Gone(GONE));
    return health instanceof Verdict.Healthy && machine.filter(this::isUnhealthyMember).isPresent()
        ? new Verdict.Unseen("the etcd member or a component of it is not healthy")
        : health;
  }

  /** A member of the control plane may fail while its Node is Ready. */
  private boolean isUnhealthyMember(Machine machine) {
    ControlPlaneMember member = ControlPlaneMember.of(cluster, machine);
    return machine.controlPlane()
        && ControlPlaneMember.isHealthReported(List.of(member))
        && !member.reportsHealth();
  }

  @Override
  public Verdict healthAfter(Instant startedAt, boolean failing) {
    for (Machine machine : cluster.machines()) {
      if (sameOwner(machine) && !machine.deleting() && !machine.created().isBefore(startedAt)) {
        Verdict health = nodeHealth(machine);
        if (health instanceof Verdict.Healthy || !cluster.hasReadNodes()) {
          return health;
        }
      }
    }
    return NOT_REPLACED;
  }

  private boolean sameOwner(Machine machine) {
    RemediationSpec.Owner owner = spec.owner();
    return owner != null
        && machine
            .owner()
            .filter(o -> o.kind().equals(owner.kind()) && o.name().equals(owner.name()))
            .isPresent();
  }

  private Verdict nodeHealth(Machine machine) {
    if (!cluster.hasReadNodes()) {
      return new Verdict.Unseen("the Nodes of " + cluster.ref() + " cannot be read");
    }
    return cluster.nodeOf(machine).filter(Node::isReady).isPresent()
        ? new Verdict.Healthy()
        : new Verdict.Unseen("no Ready Node of " + machine.ref() + " is seen");
  }
}
