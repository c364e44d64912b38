package io.nephio.recovery.repair;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RevertedCommit;
import io.nephio.recovery.facts.ListText;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.PodTemplate;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.FailedRollout;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.ledger.PlannedAction;
import io.nephio.recovery.packages.ManifestChange;
import io.nephio.recovery.packages.ManifestHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the commit that broke a workload: the only one between the revision that was ready and the
 * one that never got ready. What the operator itself has changed is never taken back.
 */
public record BreakingChange(ManifestHistory history, ClusterContext context, Ledger ledger) {
  private static final int SHORT_ID = 10;
  private static final int LISTED = 5;

  private static final String WHOLE =
      "take it back as a whole, because it changed several objects that belong together";

  /** A StatefulSet waits for the pod that fails, whatever its template says by then. */
  private static final String THEN_DELETE =
      "take it back, then delete the pod that fails, because a StatefulSet waits for that";

  /** An engine has applied a commit by then, and its operator has made a new revision from it. */
  private static final Duration SOON = Duration.ofHours(1);

  /**
   * Returns the action that takes the commit back. If several lie between the revisions, a person
   * has to choose, and the text names them. Empty if no commit is found, or if people have merged
   * another repair.
   */
  public Optional<NextAction> action(Incident incident, Optional<LedgerEntry> open) {
    boolean isMerged = open.filter(e -> e.status().phase().isUnderWay()).isPresent();
    return !isMerged && incident.root().reason().isPodOrWorkloadFailure()
        ? incident
            .root()
            .owner()
            .flatMap(context::workload)
            .flatMap(w -> FailedRollout.of(context, w).flatMap(failed -> action(w, failed)))
        : Optional.empty();
  }

  private Optional<NextAction> action(Workload workload, FailedRollout failed) {
    return workload.controller().isEmpty() && failed.runsOther()
        ? byTemplate(workload, failed)
        : byTime(workload, failed);
  }

  /** Compares what the revisions run with what the manifest said. */
  private Optional<NextAction> byTemplate(Workload workload, FailedRollout failed) {
    String good = failed.before().template();
    Optional<List<ManifestChange>> known =
        history.latest(context.cluster(), workload.ref(), change -> change.before().equals(good));
    if (known.isEmpty()) {
      return Optional.of(revert(workload, Optional.empty()));
    }
    List<ManifestChange> changes = known.get();
    if (changes.isEmpty()
        || !changes.get(0).after().equals(failed.newest().template())
        || !changes.get(changes.size() - 1).before().equals(good)) {
      return Optional.empty();
    }
    String commit = changes.get(0).commit().id();
    Stream<ManifestChange> beside =
        history.references(context.cluster(), workload.ref()).stream()
            .flatMap(object -> latest(object, change -> true).stream())
            .filter(change -> change.commit().id().equals(commit));
    return action(workload, Stream.concat(changes.stream(), beside).toList(), true);
  }

  /**
   * Compares times where what they run does not tell: an operator writes the template, or only a
   * probe, a limit or a ConfigMap has changed. The commit must explain how the revisions differ.
   */
  private Optional<NextAction> byTime(Workload workload, FailedRollout failed) {
    ObjectRef source = workload.controller().map(Owner::ref).orElse(workload.ref());
    Instant good = failed.before().created();
    Optional<List<ManifestChange>> known =
        history.latest(context.cluster(), source, change -> !change.isAfter(good));
    if (known.isEmpty()) {
      return Optional.of(revert(workload, Optional.empty()));
    }
    List<ManifestChange> changes =
        Stream.concat(
                since(good, known.get())
                    .map(change -> source.equals(workload.ref()) ? change : change.of(source)),
                history.references(context.cluster(), source).stream()
                    .flatMap(object -> since(good, latest(object, c -> !c.isAfter(good)))))
            .toList();
    Instant made = failed.newest().created();
    return changes.stream().anyMatch(c -> c.isAfter(made.minus(SOON)) && !c.isAfter(made))
        ? action(workload, changes, explains(changes.get(0), workload, failed))
        : Optional.empty();
  }

  /**
   * Leaves out what changes nothing for the pods, unless it came last: what lies under it cannot be
   * taken back alone.
   */
  private static Stream<ManifestChange> since(Instant good, List<ManifestChange> changes) {
    List<ManifestChange> since = changes.stream().filter(c -> c.isAfter(good)).toList();
    List<ManifestChange> felt = since.stream().filter(c -> !c.commit().change().isEmpty()).toList();
    return felt.isEmpty() || felt.contains(since.get(0)) ? felt.stream() : since.stream();
  }

  private List<ManifestChange> latest(ObjectRef object, Predicate<ManifestChange> last) {
    return history.latest(context.cluster(), object, last).orElse(List.of()).stream()
        .map(change -> change.of(object))
        .toList();
  }

  /** An operator may make anything of its object, but it seldom takes an image from there. */
  private static boolean explains(ManifestChange change, Workload workload, FailedRollout failed) {
    if (change.created()) {
      return false;
    }
    if (workload.controller().isPresent()) {
      return !failed.runsOther();
    }
    RemediationSpec.Target object = change.commit().object();
    return object == null
        ? !change.parts().isEmpty() && change.parts().equals(failed.parts())
        : PodTemplate.marks(object.name()).containsAll(failed.parts());
  }

  private Optional<NextAction> action(
      Workload workload, List<ManifestChange> changes, boolean isExplained) {
    if (changes.stream().anyMatch(this::isOwn)) {
      return Optional.empty();
    }
    RevertedCommit commit = changes.get(0).commit();
    if (changes.stream().anyMatch(change -> !change.commit().id().equals(commit.id()))) {
      return Optional.of(person(workload, several(changes)));
    }
    if (!isExplained) {
      return Optional.of(
          person(
              workload,
              "one commit may have broken its rollout, but does not explain how its pods have"
                  + " changed: "
                  + text(commit)));
    }
    String alone = changes.size() > 1 ? WHOLE : workload.isStatefulSet() ? THEN_DELETE : "";
    return Optional.of(
        alone.isEmpty()
            ? revert(workload, Optional.of(commit))
            : person(workload, "one commit broke its rollout: " + text(commit) + "; " + alone));
  }

  private static NextAction person(Workload workload, String why) {
    return new NextAction(PlannedAction.none(workload.ref()), why);
  }

  private static NextAction revert(Workload workload, Optional<RevertedCommit> commit) {
    return new NextAction(PlannedAction.revert(workload.ref(), commit), "");
  }

  private boolean isOwn(ManifestChange change) {
    return ledger.entries().stream()
        .filter(e -> e.status().approval() != null)
        .map(e -> e.spec().edit())
        .anyMatch(edit -> edit != null && edit.sha256().equals(change.sha256()));
  }

  private static String several(List<ManifestChange> changes) {
    return changes.size()
        + " commits have changed its manifest since it was last ready, and one of them may be the"
        + " cause: "
        + changes.stream().map(change -> text(change.commit())).collect(ListText.first(LISTED));
  }

  /** Returns text like {@code 3f2a9c81d0 "Update the AMF" (image 3.3.0 → 3.4.1)}. */
  static String text(RevertedCommit commit) {
    return commit.id().substring(0, SHORT_ID)
        + " \""
        + commit.title()
        + "\""
        + (commit.change().isEmpty() ? "" : " (" + commit.change() + ")");
  }
}
