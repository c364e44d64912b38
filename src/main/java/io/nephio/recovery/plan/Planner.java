package io.nephio.recovery.plan;

import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.judge.Judges;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.judge.Unseen;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.ledger.RemediationId;
import io.nephio.recovery.packages.PackageLocation;
import io.nephio.recovery.packages.PackageLocator;
import io.nephio.recovery.repair.Incident;
import io.nephio.recovery.repair.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans one pass: judges every cluster, groups the findings into incidents, decides each incident.
 *
 * <p>The same clusters, ledger, history and time always give the same plan, in whatever order the
 * objects arrive.
 */
public final class Planner {
  private final Policy policy;
  private final Ledger ledger;
  private final FailureHistory history;
  private final PlanContext planContext;
  private final FindingsCache cache;
  private final Instant now;
  private final List<ClusterState> states = new ArrayList<>();
  private final List<PlannedFinding> plannedFindings = new ArrayList<>();
  private final List<Decision> decisions = new ArrayList<>();
  private final List<Finding> notYetDue = new ArrayList<>();
  private final Set<String> storms = new TreeSet<>();
  private final Map<String, Verdict> verdicts = new TreeMap<>();

  private Planner(
      Policy policy,
      Ledger ledger,
      FailureHistory history,
      PlanContext planContext,
      FindingsCache cache,
      Instant now) {
    this.cache = cache;
    this.planContext = planContext;
    this.policy = policy;
    this.ledger = ledger;
    this.history = history;
    this.now = now;
  }

  /**
   * Plans for one policy. The fleet holds only the clusters that are assigned to it.
   *
   * @param cache what the last pass of this policy found; the plan is the same without it
   */
  public static Plan plan(
      Policy policy,
      Fleet fleet,
      Ledger ledger,
      FailureHistory history,
      PlanContext planContext,
      FindingsCache cache,
      Instant now) {
    Planner planner = new Planner(policy, ledger, history, planContext, cache, now);
    List<Cluster> clusters = new ArrayList<>(fleet.clusters());
    fleet.management().flatMap(policy.managementScope()::limit).ifPresent(clusters::add);
    cache.retain(clusters.stream().map(Cluster::ref).collect(Collectors.toSet()));
    clusters.forEach(planner::cluster);
    planner.limitPullRequests();
    List<Finding> findings = planner.plannedFindings.stream().map(PlannedFinding::finding).toList();
    return new Plan(
        now,
        List.copyOf(planner.states),
        List.copyOf(planner.plannedFindings),
        List.copyOf(planner.decisions),
        Map.copyOf(planner.verdicts),
        planner.next(),
        history.after(clusters, findings, planner.storms, policy.spec(), now));
  }

  /**
   * Returns what the plan for one cluster says now about a remediation that is open there.
   *
   * @param ledger may lack the entry, or hold an older state of it
   * @param cache what the last pass of this policy found; the verdict is the same without it
   */
  public static Verdict verdict(
      Policy policy,
      Cluster cluster,
      LedgerEntry entry,
      Ledger ledger,
      FailureHistory history,
      PlanContext planContext,
      FindingsCache cache,
      Instant now) {
    Planner planner = new Planner(policy, ledger.with(entry), history, planContext, cache, now);
    planner.cluster(cluster);
    return Objects.requireNonNull(planner.verdicts.get(entry.name()), "the entry is open");
  }

  private void cluster(Cluster cluster) {
    Instant at = planContext.seenAt().getOrDefault(cluster.ref(), now);
    ClusterContext context = new ClusterContext(cluster, policy.spec(), history, at);
    List<Finding> findings = Judges.judge(context, cache);
    notYetDue.addAll(Judges.notYetDue(context, cache));
    Breakers breakers = new Breakers(context, findings);
    storms.addAll(breakers.findOpen());
    List<Incident> due =
        IncidentGrouping.group(context, findings).stream().filter(i -> i.root().isDue(at)).toList();
    ClusterPlanner.Result plan = plan(context, breakers, findings, due);
    List<Decision> all = plan.decisions();
    verdicts.putAll(plan.verdicts());
    ClusterState.State state = state(context, findings);
    String unseen = state == ClusterState.State.Unknown ? Unseen.of(context).orElse("") : "";
    states.add(new ClusterState(cluster.ref(), at, state, unseen, breakers.cluster()));
    decisions.addAll(all);
    Map<Finding, PlannedFinding> covered = new HashMap<>();
    for (Decision decision : all) {
      SymptomExplanation explanation = new SymptomExplanation(decision.incident());
      Optional<String> root = Optional.of(decision.id().name());
      for (Finding f : decision.incident().symptoms()) {
        covered.put(f, new PlannedFinding(f, f.isDue(at), root, explanation.because(f)));
      }
    }
    findings.forEach(
        f ->
            plannedFindings.add(
                covered.getOrDefault(f, new PlannedFinding(f, f.isDue(at), Optional.empty(), ""))));
  }

  /** Most clusters have neither an incident nor an open remediation, and cost nothing here. */
  private ClusterPlanner.Result plan(
      ClusterContext context, Breakers breakers, List<Finding> findings, List<Incident> due) {
    // What still fails in a paused cluster is not healthy.
    OpenRemediations open =
        new OpenRemediations(
            policy,
            ledger,
            context,
            context.cluster().isLeftAlone() ? Judges.findAll(context, cache) : findings);
    return due.isEmpty() && open.entries().isEmpty()
        ? ClusterPlanner.Result.NOTHING
        : new ClusterPlanner(
                ledger,
                context,
                new MassFailures(policy, context, breakers),
                new IncidentPlanner(policy, ledger, planContext, context, breakers, findings),
                open)
            .plan(due);
  }

  /**
   * Defers new proposals that exceed the limit of their repository. The oldest failures come first.
   * Clean-ups get what the repairs leave, and those that are open take no place from a repair.
   */
  private void limitPullRequests() {
    Map<String, List<Decision.Propose>> fresh =
        Plan.proposals(decisions).stream()
            .filter(p -> ledger.open(p.id().fingerprint()).isEmpty())
            .sorted(Comparator.comparing((Decision.Propose p) -> p.incident().root().since()))
            .collect(Collectors.groupingBy(this::repository));
    fresh.forEach(this::limitPullRequests);
  }

  private void limitPullRequests(String repository, List<Decision.Propose> fresh) {
    List<LedgerEntry> open = ledger.openPullRequests(repository, planContext::repository);
    long openRepairs = open.stream().filter(e -> !e.isCleanUp()).count();
    List<Decision.Propose> repairs =
        fresh.stream().filter(p -> !p.plannedAction().isCleanUp()).toList();
    List<Decision.Propose> cleanUps =
        fresh.stream().filter(p -> p.plannedAction().isCleanUp()).toList();
    limitPullRequests(repository, openRepairs, repairs);
    limitPullRequests(repository, open.size() + repairs.size(), cleanUps);
  }

  private void limitPullRequests(String repository, long open, List<Decision.Propose> fresh) {
    int limit = policy.spec().maxOpenPullRequests();
    long room = Math.max(0, limit - open);
    Set<RemediationId> waiting =
        fresh.stream().skip(room).map(Decision.Propose::id).collect(Collectors.toSet());
    String why =
        "open pull requests in %s, or first in line: %d, limit %d"
            .formatted(repository, open + Math.min(fresh.size(), room), limit);
    decisions.replaceAll(d -> waiting.contains(d.id()) ? IncidentPlanner.defer(d, why) : d);
  }

  private String repository(Decision.Propose proposal) {
    return proposal.plannedAction().action().editsPackage()
            && new PackageLocator(policy, planContext.gitServer()).of(proposal.incident().cluster())
                instanceof PackageLocation.At at
        ? at.repository()
        : policy.spec().repository();
  }

  private static ClusterState.State state(ClusterContext context, List<Finding> findings) {
    Cluster cluster = context.cluster();
    if (cluster.deleting()) {
      return ClusterState.State.Deleting;
    }
    if (cluster.paused()) {
      return ClusterState.State.Paused;
    }
    if (cluster.connectivity() instanceof Connectivity.Unreachable
        || cluster.connectivity() instanceof Connectivity.CredentialProblem) {
      return ClusterState.State.Unreachable;
    }
    return findings.stream()
        .filter(f -> f.isDue(context.now()))
        .map(f -> state(f.reason()))
        .min(Comparator.naturalOrder())
        .or(() -> Unseen.of(context).map(unseen -> ClusterState.State.Unknown))
        .orElse(ClusterState.State.Healthy);
  }

  private static ClusterState.State state(Reason reason) {
    return switch (reason) {
      case ClusterUnreachable, CredentialProblem -> ClusterState.State.Unreachable;
      case InfraUnready -> ClusterState.State.InfraUnready;
      case ControlPlaneUnhealthy -> ClusterState.State.ControlPlaneUnhealthy;
      default -> ClusterState.State.Degraded;
    };
  }

  private Plan.Next next() {
    return new CheckSchedule(policy, ledger, now)
        .next(
            states.stream().map(ClusterState::cluster).collect(Collectors.toSet()),
            Stream.concat(plannedFindings.stream().map(PlannedFinding::finding), notYetDue.stream())
                .toList(),
            decisions);
  }
}
