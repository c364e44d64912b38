package io.nephio.recovery.ledger;

import static java.util.stream.Collectors.groupingBy;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RevertedCommit;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about all remediations that the management cluster stores.
 *
 * <p>A fingerprint identifies one failing object: attempts and the open remediation are looked up
 * by it. A lineage covers everything of one owner: rejections and the retry budget apply to it,
 * because they show that repeating a repair does not help.
 */
public final class Ledger {
  /** Reason of a proposal that expired because nobody merged it. */
  public static final String NOT_MERGED = "NotMerged";

  /** Reason of a repair that another controller was asked for and did not begin. */
  public static final String NOT_ANSWERED = "NotAnswered";

  /** Reason of a repair that happened although the request for it had been withdrawn. */
  public static final String WITHDRAWN_TOO_LATE = "WithdrawnTooLate";

  private final List<LedgerEntry> entries;
  private final Map<String, List<LedgerEntry>> byFingerprint;
  private final Map<String, List<LedgerEntry>> byLineage;

  public Ledger(List<LedgerEntry> entries) {
    this.entries = List.copyOf(entries);
    this.byFingerprint = entries.stream().collect(groupingBy(e -> e.spec().fingerprint()));
    this.byLineage = entries.stream().collect(groupingBy(e -> e.spec().lineage()));
  }

  public static Ledger empty() {
    return new Ledger(List.of());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Ledger ledger && entries.equals(ledger.entries);
  }

  @Override
  public int hashCode() {
    return entries.hashCode();
  }

  /** Returns a ledger with this entry in place of the one of the same name, if there is one. */
  public Ledger with(LedgerEntry entry) {
    return new Ledger(
        Stream.concat(
                entries.stream().filter(e -> !e.name().equals(entry.name())), Stream.of(entry))
            .toList());
  }

  public List<LedgerEntry> entries() {
    return entries;
  }

  public Optional<LedgerEntry> find(String name) {
    return entries.stream().filter(e -> e.name().equals(name)).findFirst();
  }

  public Optional<LedgerEntry> open(String fingerprint) {
    return withFingerprint(fingerprint).stream().filter(e -> e.status().phase().open()).findFirst();
  }

  /** Returns the number of the next attempt for this fingerprint, from 1. */
  public int nextAttempt(String fingerprint) {
    return 1
        + withFingerprint(fingerprint).stream().mapToInt(e -> e.spec().attempt()).max().orElse(0);
  }

  /**
   * Counts the proposals that nobody merged within the window before {@code now}. One that was
   * merged too late, or could not start, says nothing about whether people want it.
   */
  public long countUnmerged(String fingerprint, Duration window, Instant now) {
    return withFingerprint(fingerprint).stream()
        .filter(e -> e.status().phase() == Phase.Expired)
        .filter(e -> e.status().reason().equals(NOT_MERGED))
        .filter(e -> endedAt(e).isAfter(now.minus(window)))
        .count();
  }

  /**
   * Returns the rejection of this lineage that still applies, if any. That of a commit holds for
   * the pods and for their workload, whichever is reported as failing.
   */
  public Optional<LedgerEntry> activeRejection(
      String lineage, Optional<RevertedCommit> reverts, Instant now) {
    return entries.stream()
        .filter(
            e ->
                e.spec().lineage().equals(lineage)
                    || (reverts.isPresent() && reverts(e.spec()).equals(reverts)))
        .filter(e -> e.status().phase() == Phase.Rejected)
        .filter(e -> snoozedUntil(e).isAfter(now))
        .max(Comparator.comparing(Ledger::snoozedUntil));
  }

  public static Instant snoozedUntil(LedgerEntry entry) {
    Instant until = entry.status().snoozedUntil();
    return until == null ? Instant.EPOCH : until;
  }

  /**
   * Returns the repairs of this lineage that started within the window before {@code now}, oldest
   * first. A clean-up is no repair, so it may be repeated as often as people approve it.
   */
  public List<LedgerEntry> executions(String lineage, Duration window, Instant now) {
    return withLineage(lineage).stream()
        .filter(e -> !e.isCleanUp())
        .filter(e -> wasExecuted(e) && startedAt(e).isAfter(now.minus(window)))
        .sorted(Comparator.comparing(Ledger::startedAt).thenComparing(LedgerEntry::name))
        .toList();
  }

  /** Returns the open remediations of this lineage that may still be executed. */
  public List<LedgerEntry> pendingExecutions(String lineage) {
    return withLineage(lineage).stream()
        .filter(
            e -> e.status().phase().open() && !wasExecuted(e) && e.spec().action() != Action.None)
        .toList();
  }

  /** Returns the last finished repair of the same object. */
  public Optional<LedgerEntry> lastExecution(String fingerprint) {
    return withFingerprint(fingerprint).stream()
        .filter(e -> e.status().phase().terminal() && wasExecuted(e))
        .max(Comparator.comparing(Ledger::startedAt).thenComparing(LedgerEntry::name));
  }

  /** Returns the last repair of the same object that was asked for in vain. */
  public Optional<LedgerEntry> lastUnanswered(String fingerprint) {
    return withFingerprint(fingerprint).stream()
        .filter(e -> e.status().phase() == Phase.Failed)
        .filter(e -> e.status().reason().equals(NOT_ANSWERED))
        .max(Comparator.comparing(Ledger::startedAt));
  }

  /**
   * Returns whether the repair was executed. It does not count if it was refused or given up before
   * that.
   */
  private static boolean wasExecuted(LedgerEntry entry) {
    RemediationStatus.Execution execution = entry.status().execution();
    boolean before =
        switch (entry.status().phase()) {
          case Rejected, Healed, Superseded, Expired, Refused -> true;
          default -> false;
        };
    return !before
        && execution != null
        && execution.outcome() != RemediationStatus.Outcome.RejectedSafe
        && execution.outcome() != RemediationStatus.Outcome.Refused;
  }

  private static Instant startedAt(LedgerEntry entry) {
    RemediationStatus.Execution execution = entry.status().execution();
    return execution == null ? Instant.EPOCH : execution.startedAt();
  }

  /**
   * Returns until when the repair was believed to help: when the remediation reached its final
   * phase, else when the repair finished.
   */
  public static Instant endedAt(LedgerEntry entry) {
    RemediationStatus.Execution execution = entry.status().execution();
    Instant finished = execution == null ? null : execution.finishedAt();
    Instant acted = finished == null ? startedAt(entry) : finished;
    return entry.status().history().stream()
        .filter(t -> t.phase().terminal() && t.at().isAfter(acted))
        .map(RemediationStatus.Transition::at)
        .max(Comparator.naturalOrder())
        .orElse(acted);
  }

  /**
   * Returns an open remediation of the same object, for whatever failure and under whichever
   * policy.
   */
  public Optional<LedgerEntry> openForTarget(ClusterRef cluster, PlannedAction act) {
    Set<String> touched = new TreeSet<>(Set.of(key(act.target())));
    act.machine().map(m -> key(m.ref())).ifPresent(touched::add);
    act.machine().flatMap(Machine::node).map(n -> "Node/null/" + n).ifPresent(touched::add);
    return entries.stream()
        .filter(e -> e.status().phase().open() && e.spec().action() != Action.None)
        .filter(e -> cluster(e.spec()).equals(cluster))
        .filter(e -> touches(e, touched))
        .min(Comparator.comparing(LedgerEntry::name));
  }

  private static boolean touches(LedgerEntry entry, Set<String> keys) {
    RemediationSpec.MachineRef machine = entry.spec().machine();
    return keys.contains(key(target(entry.spec())))
        || (machine != null
            && keys.contains("Machine/" + machine.namespace() + "/" + machine.name()));
  }

  private static String key(ObjectRef ref) {
    return ref.kind() + "/" + ref.namespace() + "/" + ref.name();
  }

  /** Returns the remediations that were proposed in this repository, open or not. */
  public List<LedgerEntry> proposedIn(String repository) {
    return entries.stream()
        .filter(e -> e.status().proposal() != null)
        .filter(e -> e.proposal().repository().equals(repository))
        .toList();
  }

  /**
   * Returns the remediations whose pull request in this repository is open or about to be opened.
   *
   * @param unsent returns the repository of an entry without a pull request; if empty, the entry
   *     counts for every repository
   */
  public List<LedgerEntry> openPullRequests(
      String repository, Function<LedgerEntry, Optional<String>> unsent) {
    return entries.stream()
        .filter(e -> e.status().phase().isProposal())
        .filter(
            e ->
                e.status().proposal() == null
                    ? unsent.apply(e).map(repository::equals).orElse(true)
                    : repository.equals(e.status().proposal().repository()))
        .toList();
  }

  /**
   * Returns the remediations of this cluster that are being carried out, sorted by name. A Cluster
   * that was made anew under its name is another one.
   */
  public List<LedgerEntry> inFlight(Cluster cluster) {
    String uid = cluster.object().uid();
    return entries.stream()
        .filter(e -> e.status().phase().inFlight() && cluster(e.spec()).equals(cluster.ref()))
        .filter(e -> List.of("", uid).contains(e.spec().cluster().uid()) || uid.isEmpty())
        .sorted(Comparator.comparing(LedgerEntry::name))
        .toList();
  }

  /** Returns an approved, unfinished remediation of these clusters, if any. */
  public Optional<LedgerEntry> approvedOrInFlight(Set<ClusterRef> clusters) {
    return entries.stream()
        .filter(e -> e.status().phase().isUnderWay())
        .filter(e -> clusters.contains(cluster(e.spec())))
        .min(Comparator.comparing(LedgerEntry::name));
  }

  public static ClusterRef cluster(RemediationSpec spec) {
    return new ClusterRef(spec.cluster().namespace(), spec.cluster().name());
  }

  public static ObjectRef target(RemediationSpec spec) {
    return ref(spec.target());
  }

  public static Optional<Owner> owner(RemediationSpec spec) {
    return Optional.ofNullable(spec.owner())
        .map(o -> new Owner(o.apiVersion(), o.kind(), String.valueOf(o.namespace()), o.name()));
  }

  /** Returns the object whose manifest a remediation changes or applies. */
  public static ObjectRef manifest(RemediationSpec spec) {
    return action(spec, Optional.empty()).manifest();
  }

  static ObjectRef ref(RemediationSpec.Target target) {
    return new ObjectRef(
        target.apiVersion(), target.kind(), target.namespace(), target.name(), target.uid());
  }

  /** Returns the action that was decided on. */
  public static PlannedAction action(RemediationSpec spec, Optional<Machine> machine) {
    return new PlannedAction(spec.action(), target(spec), machine, pods(spec), reverts(spec));
  }

  /** Returns the commit that a remediation takes back. */
  public static Optional<RevertedCommit> reverts(RemediationSpec spec) {
    return Optional.ofNullable(spec.edit()).flatMap(edit -> Optional.ofNullable(edit.reverts()));
  }

  /** Returns the pods that a restart evicts, in their order, or that a clean-up deletes. */
  public static List<ObjectRef> pods(RemediationSpec spec) {
    return spec.pods().stream()
        .map(p -> new ObjectRef("v1", "Pod", p.namespace(), p.name(), p.uid()))
        .toList();
  }

  private List<LedgerEntry> withFingerprint(String fingerprint) {
    return byFingerprint.getOrDefault(fingerprint, List.of());
  }

  public List<LedgerEntry> withLineage(String lineage) {
    return byLineage.getOrDefault(lineage, List.of());
  }
}
