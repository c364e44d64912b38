package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Crd;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.ObjectRef;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Implements section G of the recovery flow: checks the CRDs that the policy lists as critical. A
 * deleted CRD leaves no timestamp, so it is due at once unless the history knows when it was last
 * seen. If CRDs were not read, none is reported as missing.
 */
record CrdJudge(ClusterContext context) {

  List<Finding> judge() {
    Cluster cluster = context.cluster();
    if (!(cluster.connectivity() instanceof Connectivity.Reached)
        || !(cluster.contents().crds() instanceof Listing.Read<Crd> seen)) {
      return List.of();
    }
    List<String> names =
        cluster.isManagement()
            ? context.policy().criticalCRDs().management()
            : context.policy().criticalCRDs().workload();
    List<Finding> findings = new ArrayList<>();
    for (String name : names) {
      Optional<Crd> crd =
          seen.items().stream().filter(c -> c.ref().name().equals(name)).findFirst();
      if (crd.isEmpty()) {
        findings.add(missing(name));
      } else {
        notEstablished(crd.get()).ifPresent(findings::add);
      }
    }
    return findings;
  }

  private Finding missing(String name) {
    Optional<Instant> last =
        context.history().crdLastSeen(context.cluster().ref(), name).map(context::notAfterNow);
    Instant since = last.orElseGet(context::uncachedNow);
    Duration wait = last.isPresent() ? context.policy().crdThreshold().duration() : Duration.ZERO;
    ObjectRef object =
        new ObjectRef("apiextensions.k8s.io/v1", "CustomResourceDefinition", null, name, "");
    return context.finding(
        object,
        Reason.CrdMissing,
        since,
        since.plus(wait),
        List.of(new Evidence(object.toString(), "present=False", "NotFound", last)),
        "critical CRD " + name + " is missing");
  }

  private Optional<Finding> notEstablished(Crd crd) {
    List<Condition> bad = crd.notTrue("Established", "NamesAccepted").toList();
    if (bad.isEmpty() && crd.deletionRequested().isEmpty()) {
      return Optional.empty();
    }
    Optional<Instant> firstBad =
        bad.stream().flatMap(c -> c.since().stream()).min(Instant::compareTo);
    Instant since = context.since(crd.deletionRequested().or(() -> firstBad));
    String text =
        crd.deletionRequested().isPresent()
            ? "is being deleted"
            : "is not established: "
                + bad.stream()
                    .map(Condition::message)
                    .filter(m -> !m.isEmpty())
                    .reduce((a, b) -> b)
                    .orElse(bad.get(0).reason());
    return Optional.of(
        context.finding(
            crd.ref(),
            Reason.CrdNotEstablished,
            since,
            since.plus(context.policy().crdThreshold().duration()),
            bad.stream().map(c -> Evidence.of(crd.ref(), c)).toList(),
            "critical CRD " + crd.ref().name() + " " + text));
  }
}
