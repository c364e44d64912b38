package io.nephio.recovery.packages;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RevertedCommit;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Sha256;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.PlannedAction;
import io.nephio.recovery.yaml.Annotation;
import io.nephio.recovery.yaml.AnnotationEditor;
import io.nephio.recovery.yaml.EditResult;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the manifest of a remediation's target, and edits it if the edit is the repair.
 *
 * <p>The same manifest and time always give the same bytes, and people approve their digest. The
 * digest covers only one YAML document, because other documents of the same file may change, or be
 * edited by another remediation, during the review.
 */
public record PackageEditor(PackageTree packages, PackageLocation.At place) {
  static final int MAX_LISTED = 3;
  private static final Pattern KUSTOMIZE_NAMESPACE =
      Pattern.compile("(?m)^namespace: *[\"']?([a-z0-9-]+)");

  /**
   * Returns the edit for an action that needs one.
   *
   * @param open opens the packages at a location; returns empty if they are unavailable
   * @param now also the timestamp of a restart
   */
  public static PackageEdit of(
      PlannedAction act,
      PackageLocation place,
      Function<PackageLocation.At, Optional<PackageTree>> open,
      Instant now) {
    if (place instanceof PackageLocation.At there) {
      return open.apply(there)
          .map(packages -> new PackageEditor(packages, there).of(act, now))
          .orElseGet(
              () ->
                  new PackageEdit.None(
                      "the packages in " + there.repository() + " are not at hand"));
    }
    return new PackageEdit.None(((PackageLocation.Nowhere) place).why());
  }

  /** Returns a check whether the manifest of a CRD can be taken from a package. */
  public static ManifestAvailability restorable(
      PackageLocator places, Function<PackageLocation.At, Optional<PackageTree>> open) {
    return (cluster, object) -> {
      PackageLocation place = places.of(cluster);
      if (place instanceof PackageLocation.At there && open.apply(there).isEmpty()) {
        return ManifestAvailability.NOTHING.obstacle(cluster, object);
      }
      PlannedAction act = new PlannedAction(Action.ReapplyCrd, object, Optional.empty());
      return of(act, place, open, Instant.EPOCH) instanceof PackageEdit.None none
          ? Optional.of(none.why())
          : Optional.empty();
    };
  }

  /** Repeats the edit of a record; empty if the package no longer gives the same result. */
  public static Optional<Map<String, String>> repeat(
      RemediationSpec spec, PackageLocation.At place, Optional<PackageTree> packages) {
    RemediationSpec.Edit edit = spec.edit();
    if (edit == null) {
      return Optional.of(Map.of());
    }
    return of(Ledger.action(spec, Optional.empty()), place, there -> packages, spec.proposedAt())
                instanceof PackageEdit.Found found
            && found.edit().equals(edit)
        ? Optional.of(found.files())
        : Optional.empty();
  }

  /**
   * Returns the digest of the manifest that a record points to; empty unless the file holds it
   * exactly once.
   */
  public static Optional<String> digest(
      RemediationSpec spec, Function<String, Optional<String>> files) {
    return Optional.ofNullable(spec.edit())
        .flatMap(edit -> files.apply(edit.path()))
        .flatMap(text -> digest(text, Ledger.manifest(spec)));
  }

  /**
   * Returns whether a pull request leaves the rest of the edited file unchanged, after people have
   * added commits to it.
   *
   * @param before reads files at the commit of the base branch that the pull request starts from
   * @param after reads files at the head of the pull request
   */
  public static boolean keepsOtherDocuments(
      RemediationSpec proposed,
      Function<String, Optional<String>> before,
      Function<String, Optional<String>> after) {
    RemediationSpec.Edit edit = proposed.edit();
    return edit == null
        || others(proposed, before.apply(edit.path()))
            .equals(others(proposed, after.apply(edit.path())));
  }

  private static Optional<List<String>> others(RemediationSpec spec, Optional<String> text) {
    return text.flatMap(t -> ManifestReader.split(t, Ledger.manifest(spec)))
        .map(ManifestReader.SplitFile::others);
  }

  /**
   * Returns the manifest that a record points to, as JSON; empty if it is not what was approved.
   *
   * @param files reads files at the merge commit
   */
  public static Optional<String> manifest(
      RemediationSpec spec, Function<String, Optional<String>> files) {
    RemediationSpec.Edit edit = spec.edit();
    if (edit == null) {
      return Optional.empty();
    }
    return files
        .apply(edit.path())
        .flatMap(text -> document(text, Ledger.manifest(spec)))
        .filter(document -> digest(document).equals(edit.sha256()))
        .flatMap(document -> ManifestReader.json(document, Ledger.manifest(spec)));
  }

  /**
   * Returns whether what was merged is still in its package: the manifest of a CRD, whatever it
   * says by now, a restart, or a manifest without the change that was taken back. The manifest may
   * be in another file by now.
   *
   * @param packages at a commit after the merge
   */
  public static boolean isInPlace(RemediationSpec spec, PackageTree packages) {
    ObjectRef target = Ledger.manifest(spec);
    Stream<ManifestLocation> manifests = manifests(spec, packages);
    if (spec.action() == Action.ReapplyCrd) {
      return manifests.findAny().isPresent();
    }
    Stream<String> texts = manifests.flatMap(manifest -> packages.read(manifest.path()).stream());
    if (spec.action() == Action.RevertManifest) {
      Optional<FileChange> reverted = reverted(spec, packages);
      return texts.anyMatch(text -> reverted.filter(c -> isBack(c, target, text)).isEmpty());
    }
    return texts
        .flatMap(text -> ManifestReader.restartedAt(text, target).stream())
        // A later restart has taken its place and does the same.
        .anyMatch(time -> !time.isBefore(spec.proposedAt()));
  }

  private static Optional<FileChange> reverted(RemediationSpec spec, PackageTree packages) {
    String path = Objects.requireNonNull(spec.edit(), "it edits a package").path();
    return Ledger.reverts(spec).flatMap(commit -> packages.change(commit.id(), path));
  }

  /** Asks what the pods run, if the commit has changed that, and else for all that they get. */
  private static boolean isBack(FileChange reverted, ObjectRef object, String text) {
    ManifestDifference then = ManifestDifference.of(object, reverted.before(), reverted.after());
    ManifestDifference since = ManifestDifference.of(object, reverted.after(), text);
    return then.digestBefore().equals(then.digestAfter())
        ? since.text().isEmpty()
        : since.digestBefore().equals(since.digestAfter());
  }

  /** Returns where the edited package holds the target of a remediation. */
  public static Stream<ManifestLocation> manifests(RemediationSpec spec, PackageTree packages) {
    RemediationSpec.Edit edit = Objects.requireNonNull(spec.edit(), "it edits a package");
    return manifests(
        Ledger.manifest(spec),
        packages,
        found -> found.path().equals(edit.path()) || found.pkg().equals(edit.pkg()))
        .stream();
  }

  /** Returns the package that holds an object; empty unless exactly one does. */
  public Optional<String> packageOf(ObjectRef object) {
    List<String> found = manifests(object).stream().map(ManifestLocation::pkg).distinct().toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  /** Returns where the packages at a location hold an object. */
  List<ManifestLocation> manifests(ObjectRef target) {
    return manifests(target, packages, manifest -> place.contains(manifest.path()));
  }

  private static List<ManifestLocation> manifests(
      ObjectRef target, PackageTree packages, Predicate<ManifestLocation> where) {
    List<ManifestLocation> found =
        packages.find(target).stream()
            .filter(where)
            .filter(m -> !m.entry().namespace().isEmpty() || !isPutElsewhere(m, target, packages))
            .toList();
    Predicate<ManifestReader.Entry> held =
        ManifestReader.standsFor(target, found.stream().map(ManifestLocation::entry).toList());
    return found.stream().filter(m -> held.test(m.entry())).toList();
  }

  /** Asks the nearest kustomization that names a namespace. */
  private static boolean isPutElsewhere(
      ManifestLocation manifest, ObjectRef target, PackageTree packages) {
    String path = manifest.path();
    while (target.namespace() != null && !path.isEmpty()) {
      path = path.substring(0, Math.max(0, path.lastIndexOf('/')));
      String file = (path.isEmpty() ? "" : path + "/") + "kustomization.yaml";
      Matcher named = KUSTOMIZE_NAMESPACE.matcher(packages.read(file).orElse(""));
      if (named.find()) {
        return !named.group(1).equals(target.namespace());
      }
    }
    return false;
  }

  PackageEdit of(PlannedAction act, Instant now) {
    ObjectRef target = act.manifest();
    List<ManifestLocation> found = manifests(target);
    String where =
        place.repository() + (place.directory().isEmpty() ? "" : "/" + place.directory());
    if (found.isEmpty()) {
      return new PackageEdit.None(
          "no package in " + where + " holds " + target + unreadableFiles(target));
    }
    if (found.size() > 1) {
      String places =
          found.stream()
              .limit(MAX_LISTED)
              .map(ManifestLocation::path)
              .collect(Collectors.joining(", "));
      return new PackageEdit.None(target + " is in " + where + " more than once: " + places);
    }
    ManifestLocation manifest = found.get(0);
    String text = packages.read(manifest.path()).orElseThrow();
    return switch (act.action()) {
      case ReapplyCrd -> found(manifest, target, text, Map.of(), null);
      case RevertManifest ->
          act.reverts()
              .map(commit -> revert(manifest, target, text, commit))
              .orElseGet(() -> new PackageEdit.None("the commit to take back is not known"));
      default -> restart(manifest, target, text, now);
    };
  }

  /** Gives the document the text back that it had before a commit, if nobody has changed it. */
  private PackageEdit revert(
      ManifestLocation manifest, ObjectRef target, String text, RevertedCommit commit) {
    Optional<FileChange> change = packages.change(commit.id(), manifest.path());
    Optional<String> before = change.flatMap(c -> document(c.before(), target));
    Optional<String> after = change.flatMap(c -> document(c.after(), target));
    Optional<ManifestReader.SplitFile> file = ManifestReader.split(text, target);
    Optional<String> now = file.map(ManifestReader.SplitFile::document);
    // Once it is merged, the same edit changes nothing more.
    if (before.isEmpty() || !(now.equals(after) || now.equals(before))) {
      return new PackageEdit.None(
          manifest.path() + " is not edited: it was changed after " + commit.id());
    }
    String edited = file.get().with(before.get());
    // A document at the end of a file may lack the line end that another place needs.
    boolean isWhole =
        ManifestReader.split(edited, target)
            .filter(result -> result.document().equals(before.get()))
            .filter(result -> result.others().equals(file.get().others()))
            .isPresent();
    return isWhole && edited.indexOf('\ufffd') < 0
        ? found(manifest, target, edited, Map.of(manifest.path(), edited), commit)
        : new PackageEdit.None(manifest.path() + " is not edited: its old text does not fit there");
  }

  /** Returns the one document with the object; empty if there is none. */
  static Optional<String> document(String text, ObjectRef target) {
    return ManifestReader.split(text, target).map(ManifestReader.SplitFile::document);
  }

  /** Lists the files that cannot be read, because one of them may hold the manifest. */
  private String unreadableFiles(ObjectRef target) {
    return packages.unreadableFiles(target).entrySet().stream()
        .filter(file -> place.contains(file.getKey()))
        .limit(MAX_LISTED)
        .map(file -> "; " + file.getKey() + " cannot be read: " + file.getValue())
        .collect(Collectors.joining());
  }

  private PackageEdit restart(
      ManifestLocation manifest, ObjectRef target, String text, Instant now) {
    if (manifest.entry().listed()) {
      return new PackageEdit.None(manifest.path() + " is not edited: it holds it in a List");
    }
    List<Annotation> marks =
        List.of(
            Annotation.of(WellKnownNames.RESTARTED, "true"),
            Annotation.ofPodTemplate(WellKnownNames.RESTARTED_AT, now.toString()));
    EditResult editing = AnnotationEditor.annotate(text, manifest.entry().document(), marks);
    if (editing instanceof EditResult.Edited edited) {
      return found(manifest, target, edited.text(), Map.of(manifest.path(), edited.text()), null);
    }
    return new PackageEdit.None(
        manifest.path() + " is not edited: " + ((EditResult.Refused) editing).why());
  }

  private PackageEdit found(
      ManifestLocation manifest,
      ObjectRef target,
      String text,
      Map<String, String> files,
      @Nullable RevertedCommit reverts) {
    Optional<String> digest = digest(text, target);
    if (digest.isEmpty()) {
      return new PackageEdit.None(
          manifest.path() + " is not edited: its documents cannot be told apart");
    }
    return new PackageEdit.Found(
        new RemediationSpec.Edit(
            manifest.path(), manifest.pkg(), digest.get(), place.toPlace(), reverts),
        files);
  }

  /**
   * Returns the digest of the document that holds the object; empty unless there is exactly one.
   */
  private static Optional<String> digest(String text, ObjectRef object) {
    return ManifestReader.split(text, object).map(found -> digest(found.document()));
  }

  static String digest(String document) {
    return Sha256.digits(document, 64);
  }
}
