package io.nephio.recovery.execute;

import static io.fabric8.kubernetes.client.utils.KubernetesResourceUtil.getOrCreateAnnotations;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The pods that a record names, read just now. A pod of the same name with another uid is not the
 * named one, and one that is being deleted is gone.
 *
 * @param recorded number of pods in the record
 * @param named those that are still there, in the order of the record
 * @param all all pods of their namespace
 */
record CurrentPods(String remediation, int recorded, List<Pod> named, List<Pod> all) {
  /** On a pod that waits, how many others were ready when the restart began. */
  static final String READY_BEFORE = "recovery.nephio.io/ready-before";

  static CurrentPods read(KubernetesClient workload, LedgerEntry entry) {
    return of(
        entry.name(),
        Ledger.pods(entry.spec()).stream().map(ObjectRef::uid).toList(),
        workload.pods().inNamespace(entry.spec().target().namespace()).list().getItems());
  }

  static CurrentPods of(String remediation, List<String> uids, List<Pod> read) {
    List<Pod> all = read.stream().filter(p -> !p.isMarkedForDeletion()).toList();
    return new CurrentPods(
        remediation,
        uids.size(),
        uids.stream()
            .flatMap(uid -> all.stream().filter(p -> p.getMetadata().getUid().equals(uid)))
            .toList(),
        all);
  }

  /** Returns the pods that still have to go. One that has recovered stays. */
  List<Pod> left() {
    return named.stream().filter(p -> !NodePods.isReady(p)).toList();
  }

  /** A pod that somebody else deletes does not show that the restart has begun. The marks do. */
  ExecutionProgress progress() {
    if (!named.isEmpty() && !isBegun()) {
      return new ExecutionProgress.NotStarted();
    }
    return left().isEmpty()
        ? new ExecutionProgress.Happened()
        : new ExecutionProgress.Partly(Eviction.remainingText(left()));
  }

  /** Returns the pods that stay when this one goes, and do not show yet that it has begun. */
  List<Pod> unmarked(Pod next) {
    return named.stream().filter(p -> !p.equals(next) && mark(p).isEmpty()).toList();
  }

  private boolean isBegun() {
    return marks().findFirst().isPresent();
  }

  private Stream<String> marks() {
    return named.stream().flatMap(p -> mark(p).stream());
  }

  private Optional<String> mark(Pod pod) {
    return Optional.of(getOrCreateAnnotations(pod))
        .filter(a -> remediation.equals(a.get(RestartRollout.RESTARTED_BY)))
        .map(a -> a.getOrDefault(READY_BEFORE, ""));
  }

  /** Returns how many others were ready before the first pod went. */
  int readyBefore(Pod next) {
    return marks()
        .filter(count -> count.matches("[0-9]{1,9}"))
        .findFirst()
        .map(Integer::valueOf)
        .orElseGet(() -> Math.max(0, ready(next) - replaced()));
  }

  /**
   * Returns why the next pod has to wait, if so: not all places that the others have left are taken
   * by ready pods.
   *
   * @param others how many others its controller wants now: somebody may have scaled it down
   */
  Optional<String> waitReason(Pod next, int others) {
    int wanted = isBegun() ? Math.min(others, readyBefore(next) + replaced()) : 0;
    return ready(next) >= wanted
        ? Optional.empty()
        : Optional.of(
            "the next pod waits: %d of %d others are ready".formatted(ready(next), wanted));
  }

  private int replaced() {
    return recorded - left().size();
  }

  private int ready(Pod sibling) {
    return (int)
        all.stream()
            .filter(p -> NodePods.controller(p).equals(NodePods.controller(sibling)))
            .filter(NodePods::isReady)
            .count();
  }
}
