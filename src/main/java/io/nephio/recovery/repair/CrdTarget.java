package io.nephio.recovery.repair;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Crd;
import io.nephio.recovery.facts.Listing;
import java.util.Optional;

/** A CustomResourceDefinition. Identified by its name, because it may be missing. */
record CrdTarget(RemediationSpec spec, Cluster cluster) implements TargetObject {

  @Override
  public Optional<String> unknownReason() {
    return cluster.contents().crds() instanceof Listing.Read<Crd>
        ? Optional.empty()
        : Optional.of("the CustomResourceDefinitions of " + cluster.ref() + " cannot be read");
  }

  @Override
  public Verdict health() {
    return cluster.contents().crds().items().stream()
            .filter(c -> c.ref().name().equals(spec.target().name()))
            .filter(c -> c.deletionRequested().isEmpty())
            .anyMatch(c -> c.condition("Established", Condition.Status.True).isPresent())
        ? new Verdict.Healthy()
        : new Verdict.Unseen(spec.target().name() + " is not Established");
  }
}
