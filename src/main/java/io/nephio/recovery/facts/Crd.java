package io.nephio.recovery.facts;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A CustomResourceDefinition. */
public record Crd(ObjectRef ref, Optional<Instant> deletionRequested, List<Condition> conditions)
    implements HasConditions {
  public Crd {
    conditions = List.copyOf(conditions);
  }
}
