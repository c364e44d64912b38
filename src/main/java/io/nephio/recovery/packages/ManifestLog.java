package io.nephio.recovery.packages;

import io.nephio.recovery.api.RevertedCommit;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ListText;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.ledger.PlannedAction;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads from the history of a package how a manifest has changed.
 *
 * @param open opens the packages at a location; returns empty if they are unavailable
 */
public record ManifestLog(
    PackageLocator places, Function<PackageLocation.At, Optional<PackageTree>> open)
    implements ManifestHistory {
  private static final int MAX_CHANGES = 10;

  @Override
  public Optional<List<ManifestChange>> latest(
      Cluster cluster, ObjectRef object, Predicate<ManifestChange> last) {
    return read(cluster, editor -> changes(editor, object, last));
  }

  @Override
  public List<ObjectRef> references(Cluster cluster, ObjectRef object) {
    return read(cluster, editor -> references(editor, object)).orElse(List.of());
  }

  /** Returns none if there are no packages, and empty if they cannot be read now. */
  private <T> Optional<List<T>> read(Cluster cluster, Function<PackageEditor, List<T>> reader) {
    try {
      return Optional.of(
          places.of(cluster) instanceof PackageLocation.At place
              ? open.apply(place)
                  .map(tree -> reader.apply(new PackageEditor(tree, place)))
                  .orElse(List.of())
              : List.of());
    } catch (UncheckedIOException e) {
      return Optional.empty();
    }
  }

  private static List<ObjectRef> references(PackageEditor editor, ObjectRef object) {
    return editor.manifests(object).stream()
        .flatMap(manifest -> editor.packages().read(manifest.path()).stream())
        .flatMap(text -> ManifestReader.object(text, object).stream())
        .flatMap(manifest -> ReferencedObjects.of(object, manifest).stream())
        .toList();
  }

  private static List<ManifestChange> changes(
      PackageEditor editor, ObjectRef object, Predicate<ManifestChange> last) {
    List<ManifestLocation> manifests = editor.manifests(object);
    if (manifests.size() != 1 || manifests.get(0).entry().listed()) {
      return List.of();
    }
    PackageTree packages = editor.packages();
    String path = manifests.get(0).path();
    List<ManifestChange> changes = new ArrayList<>();
    String expected =
        packages.read(path).flatMap(text -> PackageEditor.document(text, object)).orElse("");
    for (String commit : packages.commits(path)) {
      Optional<FileChange> change = packages.change(commit, path);
      String after = change.flatMap(c -> PackageEditor.document(c.after(), object)).orElse("");
      String before = change.flatMap(c -> PackageEditor.document(c.before(), object)).orElse("");
      if (after.isEmpty() || !after.equals(expected)) {
        // Two lines of history have met, or this one is not known any further.
        break;
      }
      expected = before;
      if (!before.equals(after)) {
        ManifestChange found = change(change.get(), object, before, after);
        changes.add(found);
        if (before.isEmpty() || changes.size() == MAX_CHANGES || last.test(found)) {
          break;
        }
      }
    }
    return changes.isEmpty()
            || changes.get(0).created()
            || isRevertible(changes.get(0), editor, object)
        ? List.copyOf(changes)
        : List.of();
  }

  /** Says so before anything is proposed. */
  private static boolean isRevertible(ManifestChange last, PackageEditor editor, ObjectRef object) {
    PlannedAction act = PlannedAction.revert(object, Optional.of(last.commit()));
    return editor.of(act, Instant.EPOCH) instanceof PackageEdit.Found;
  }

  private static ManifestChange change(
      FileChange change, ObjectRef object, String before, String after) {
    ManifestDifference difference = ManifestDifference.of(object, before, after);
    RevertedCommit commit =
        new RevertedCommit(
            change.commit(),
            change.metadata().message().strip().lines().findFirst().orElse(""),
            change.metadata().author().name(),
            change.metadata().time(),
            difference.text(),
            kept(change, object),
            null);
    return new ManifestChange(
        commit,
        PackageEditor.digest(after),
        difference.digestBefore(),
        difference.digestAfter(),
        difference.parts(),
        before.isEmpty());
  }

  /** Names what else the commit changed, because a revert of the manifest leaves that alone. */
  private static String kept(FileChange change, ObjectRef object) {
    List<String> kept = new ArrayList<>();
    if (!others(change.before(), object).equals(others(change.after(), object))) {
      kept.add("other objects in this file");
    }
    kept.addAll(change.others());
    return kept.stream().collect(ListText.first(PackageEditor.MAX_LISTED));
  }

  private static Optional<List<String>> others(String text, ObjectRef object) {
    return ManifestReader.split(text, object).map(ManifestReader.SplitFile::others);
  }
}
