package io.nephio.recovery.facts;

import java.time.Instant;
import java.util.Optional;

/**
 * A ReplicaSet, which links a pod to the Deployment or other object that created it, or a
 * ControllerRevision. Both stand for one revision of a workload.
 *
 * @param revision number of the revision that it stands for; empty if unknown
 * @param template digest of what its pods run; empty if unknown
 * @param parts what else its pods get, as {@link PodTemplate#parts} tells it
 */
public record ReplicaSet(
    ObjectRef ref,
    Optional<Owner> controller,
    String revision,
    Instant created,
    String template,
    String parts) {}
