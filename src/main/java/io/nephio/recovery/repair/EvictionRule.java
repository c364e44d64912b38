package io.nephio.recovery.repair;

import io.nephio.recovery.facts.DisruptionBudget;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Forbids an eviction that the API server would refuse, or that could cost a StatefulSet its
 * quorum.
 *
 * @param inTurn whether pods that are not ready go one after another too
 */
record EvictionRule(boolean inTurn) implements SafetyRule {
  private static final String ALWAYS_ALLOW =
      ", which is not ready: if no other becomes ready, set its unhealthyPodEvictionPolicy to"
          + " AlwaysAllow";

  @Override
  public Optional<Objection> objection(
      ClusterContext context, Incident incident, PlannedAction act) {
    List<Pod> evicted = Repairs.of(act).evictedPods(context, act);
    Stream<Optional<Objection>> refusals = evicted.stream().map(p -> refusal(context, p));
    Stream<Optional<Objection>> missing =
        evicted.stream()
            .filter(p -> p.isReady() || inTurn)
            .map(p -> unreadyMember(context, evicted, p));
    return Stream.concat(refusals, missing).flatMap(Optional::stream).findFirst();
  }

  /** A budget may guard the very pod that fails. Then somebody has to change it. */
  private static Optional<Objection> refusal(ClusterContext context, Pod pod) {
    List<String> budgets =
        DisruptionBudget.refusing(context.cluster().contents().budgets().items(), pod).stream()
            .map(b -> name(b.ref()))
            .toList();
    return switch (budgets.size()) {
      case 0 -> Optional.empty();
      case 1 ->
          Objection.later(
              "PodDisruptionBudget %s allows no eviction of pod %s%s"
                  .formatted(
                      budgets.get(0),
                      name(pod.ref()),
                      pod.isReady() || isMember(pod) ? "" : ALWAYS_ALLOW));
      default -> Objection.never(DisruptionBudget.tooMany(name(pod.ref()), budgets));
    };
  }

  /** The budget of a StatefulSet may guard a quorum. */
  private static boolean isMember(Pod pod) {
    return pod.controller().filter(c -> c.kind().equals("StatefulSet")).isPresent();
  }

  /**
   * Waits for a member of the pod's StatefulSet that is not ready and not evicted too. The members
   * may need a quorum, and the controller may create none while it waits for another.
   */
  private static Optional<Objection> unreadyMember(
      ClusterContext context, List<Pod> evicted, Pod pod) {
    Optional<Workload> set =
        context.topOwner(pod).flatMap(context::workload).filter(Workload::isStatefulSet);
    for (Pod member : set.map(Workload::owner).map(context::podsOf).orElse(List.of())) {
      if ((!member.isReady() || member.deleting()) && !evicted.contains(member)) {
        return Objection.later(
            "pod %s of %s is not ready: only one member at a time may be down"
                .formatted(member.ref().name(), set.get().ref()));
      }
    }
    return Optional.empty();
  }

  private static String name(ObjectRef object) {
    return object.namespace() + "/" + object.name();
  }
}
