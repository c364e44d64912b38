package io.nephio.recovery.pullrequests;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.git.RemoteRepository;
import io.nephio.recovery.gitea.ApiResult;
import io.nephio.recovery.gitea.Commit;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.packages.PackageEditor;
import io.nephio.recovery.packages.PackageLocation;
import io.nephio.recovery.packages.PackageLocator;
import io.nephio.recovery.record.PackageChange;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads from the Git server who changed a package last before a proposal.
 *
 * @param context the cluster of the remediation; empty if it is not known
 */
record PackageChangeReader(
    GitSession session,
    LedgerEntry entry,
    Optional<ClusterContext> context,
    PackageLocator locator) {
  /** A folder, as a commit has it. */
  private record Folder(String repository, String commit, String path) {}

  /** Returns empty if no package holds what fails. */
  Optional<PackageChange> read() {
    return folder().flatMap(this::lastChange);
  }

  private Optional<PackageChange> lastChange(Folder folder) {
    ApiResult<List<Commit>> commits =
        session.gitea().repositories().changes(folder.repository(), folder.commit(), folder.path());
    List<Commit> known =
        commits instanceof ApiResult.Refused<?> ? List.of() : commits.orElseThrow();
    return known.stream()
        .filter(commit -> !isOurs(commit))
        .findFirst()
        .map(
            commit ->
                new PackageChange(
                    folder.path(),
                    commit.message().lines().findFirst().orElse(""),
                    commit.author(),
                    commit.at(),
                    commit.url(),
                    rollout()));
  }

  /** A squash commit has another subject, and who opened the pull request as its author. */
  private boolean isOurs(Commit commit) {
    return commit.message().startsWith("recovery(" + entry.spec().cluster().name() + "): ")
        || session.user().is(commit.login());
  }

  private Optional<Folder> folder() {
    RemediationSpec.Edit edit = entry.spec().edit();
    return edit == null
        ? context.flatMap(this::folder)
        : Optional.of(
            new Folder(entry.proposal().repository(), entry.proposal().commit(), edit.pkg()));
  }

  /** Finds the package of a workload that is repaired without an edit. */
  private Optional<Folder> folder(ClusterContext cluster) {
    if (entry.spec().machine() != null
        || !(locator.of(cluster.cluster()) instanceof PackageLocation.At place)) {
      return Optional.empty();
    }
    RemoteRepository repository = session.repository(place.repository());
    return GitSession.read(
            repository.fetch(place.base()),
            base ->
                manifests(cluster)
                    .flatMap(
                        object ->
                            new PackageEditor(session.packages(repository, base.commit()), place)
                                .packageOf(object).stream())
                    .findFirst()
                    .map(path -> new Folder(place.repository(), base.commit(), path)))
        .orElseThrow();
  }

  /** Returns the workload, and the custom resource that an operator has made it of. */
  private Stream<ObjectRef> manifests(ClusterContext cluster) {
    Owner workload = workload();
    return Stream.concat(
            Stream.of(workload), cluster.workload(workload).flatMap(Workload::controller).stream())
        .map(Owner::ref);
  }

  private Owner workload() {
    return Ledger.owner(entry.spec()).orElseGet(() -> Owner.of(Ledger.target(entry.spec())));
  }

  /** Returns when the first pod was created of the revision that is not ready. */
  private Optional<Instant> rollout() {
    List<Pod> pods = context.map(cluster -> cluster.podsOf(workload())).orElse(List.of());
    Set<String> failing =
        pods.stream().filter(p -> !p.isReady()).map(Pod::revision).collect(Collectors.toSet());
    return pods.stream()
        .filter(pod -> failing.contains(pod.revision()))
        .map(Pod::created)
        .min(Comparator.naturalOrder());
  }
}
