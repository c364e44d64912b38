package io.nephio.recovery.repair;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.ledger.Ledger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pod, whose replacement is another pod of the same owner, or the pods of a clean-up, which were
 * replaced before.
 */
record PodTarget(RemediationSpec spec, ClusterContext context) implements TargetObject {

  @Override
  public Optional<String> unknownReason() {
    return context.cluster().contents().pods() instanceof Listing.Read<Pod>
        ? Optional.empty()
        : Optional.of("the pods of " + context.cluster().ref() + " cannot be read");
  }

  private Stream<Pod> left() {
    List<String> uids =
        spec.pods().isEmpty()
            ? List.of(spec.target().uid())
            : spec.pods().stream().map(RemediationSpec.PodRef::uid).toList();
    return context.cluster().contents().pods().items().stream()
        .filter(p -> uids.contains(p.ref().uid()) && !p.deleting());
  }

  @Override
  public Optional<String> goneReason() {
    return left().findAny().isPresent() ? Optional.empty() : Optional.of(GONE);
  }

  @Override
  public Verdict health() {
    return left().anyMatch(Pod::isReady)
        ? new Verdict.Healthy()
        : new Verdict.Unseen("Pod " + spec.target().name() + " is not Ready");
  }

  @Override
  public Verdict healthAfter(Instant startedAt, boolean failing) {
    boolean replaced =
        Ledger.owner(spec).stream()
            .flatMap(o -> context.podsOf(o).stream())
            .filter(p -> !p.ref().uid().equals(spec.target().uid()))
            .anyMatch(p -> p.isReady() && !p.created().isBefore(startedAt));
    boolean complete =
        Ledger.owner(spec)
            .flatMap(context::workload)
            .filter(w -> w.ready() >= w.desired())
            .isPresent();
    return goneReason().isPresent() && (replaced || complete || !spec.pods().isEmpty())
        ? new Verdict.Healthy()
        : NOT_REPLACED;
  }
}
