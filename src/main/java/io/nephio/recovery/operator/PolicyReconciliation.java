package io.nephio.recovery.operator;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.api.ClusterPolicy;
import io.nephio.recovery.api.ClusterPolicyStatus;
import io.nephio.recovery.api.ClusterPolicyStatus.Attention;
import io.nephio.recovery.api.Remediation;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.clusters.ApiErrors;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.observe.live.FleetSnapshot;
import io.nephio.recovery.packages.ManifestAvailability;
import io.nephio.recovery.packages.ManifestHistory;
import io.nephio.recovery.packages.PackageEdit;
import io.nephio.recovery.packages.PackageLocation;
import io.nephio.recovery.packages.PackageLocator;
import io.nephio.recovery.plan.Decision;
import io.nephio.recovery.plan.Plan;
import io.nephio.recovery.plan.PlanContext;
import io.nephio.recovery.plan.Planner;
import io.nephio.recovery.pullrequests.AbandonedPullRequests;
import io.nephio.recovery.pullrequests.GitSession;
import io.nephio.recovery.pullrequests.GitSessionProvider;
import io.nephio.recovery.pullrequests.PackageFinder;
import io.nephio.recovery.record.ProposalWriter;
import io.nephio.recovery.repair.Repairs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs one pass of one policy: observes the clusters, makes a plan, writes its proposals to the
 * ledger, and reports changes as events.
 */
final class PolicyReconciliation {
  private static final Fleet NO_CLUSTERS = new Fleet(List.of());
  private static final Duration WAIT_FOR_INFORMERS = Duration.ofSeconds(1);

  /** A rule has no objection to what was not read. So everything must have been read. */
  private static final String STILL_LISTED = "the cluster's objects are still being listed";

  private final SharedServices services;
  private final EventRecorder events;
  private final ClusterPolicy object;
  private final Policy policy;
  private final FailureHistory history;
  private final Instant now;
  private final ClusterPolicies policies;
  private final PackageLocator packageLocator;
  private final PolicyConditions conditions;

  PolicyReconciliation(
      SharedServices services, EventRecorder events, FailureHistory history, ClusterPolicy object) {
    this.services = services;
    this.events = events;
    this.object = object;
    this.policy = ClusterPolicies.policy(object);
    this.history = history;
    this.now = services.clock().instant();
    this.policies = services.policies().current();
    this.packageLocator = new PackageLocator(policy, services.operatorLocation().gitServer());
    this.conditions =
        new PolicyConditions(
            object,
            policies,
            packageLocator,
            services.management().getKubernetesSerialization(),
            now);
  }

  /**
   * Result of a pass.
   *
   * @param status new status, changed or not
   * @param plan empty if the clusters could not be read
   * @param history failure history for the next pass
   */
  record Result(
      ClusterPolicyStatus status,
      Optional<Plan> plan,
      FailureHistory history,
      Plan.Next nextCheck) {}

  Result run() {
    ClusterPolicyStatus before = object.status();
    GitSessionProvider.Access access = services.git().open(policy.spec().repository(), now);
    Ledger ledger = services.ledger().read();
    services.ledger().takeOver(policy);
    PolicyStatus status = new PolicyStatus(policy, before, ledger, services.shard(), now);
    FleetSnapshot snapshot =
        services.crds().gap().<FleetSnapshot>map(FleetSnapshot.Waiting::new).orElseGet(this::fleet);
    Result result =
        snapshot instanceof FleetSnapshot.Seen seen
            ? plan(status, seen.fleet(), ledger, access)
            : withoutFleet(status, ((FleetSnapshot.Waiting) snapshot).why(), ledger, access);
    recordEvents(before, result.status());
    return result;
  }

  private FleetSnapshot fleet() {
    return services
        .fleet()
        .snapshot(
            now,
            policy.managementScope(),
            policies.shortestInterval(),
            policies.assignedTo(services.shard()));
  }

  private Result withoutFleet(
      PolicyStatus status, String why, Ledger ledger, GitSessionProvider.Access access) {
    if (services.crds().gap().isEmpty() && services.fleet().isStarting(ClusterRef.MANAGEMENT)) {
      // The first lists of a start are worth no warning.
      return new Result(
          object.status(), Optional.empty(), history, new Plan.Next(WAIT_FOR_INFORMERS, why));
    }
    List<Condition> all = conditions.of(access, ledger, NO_CLUSTERS, NO_CLUSTERS);
    all.add(conditions.clustersNotRead(why));
    return new Result(
        status.withoutObservation(all),
        Optional.empty(),
        history,
        new Plan.Next(policy.spec().shortInterval().duration(), "the management cluster"));
  }

  private Result plan(
      PolicyStatus status, Fleet all, Ledger ledger, GitSessionProvider.Access access) {
    Fleet own =
        new ClusterIdentityCheck(object.status(), now).check(policies.assignment().of(policy, all));
    Optional<PackageFinder> packages =
        access instanceof GitSessionProvider.Ready ready
            ? Optional.of(new PackageFinder(ready.session(), packageLocator, now))
            : Optional.empty();
    ManifestAvailability restorable =
        packages.map(PackageFinder::manifestAvailability).orElse(ManifestAvailability.NOTHING);
    Plan plan =
        Planner.plan(
            policy,
            own,
            ledger,
            history,
            new PlanContext(
                services.operatorLocation().location(),
                services.operatorLocation().gitServer(),
                restorable,
                packages.map(PackageFinder::history).orElse(ManifestHistory.UNREADABLE),
                policies.all()),
            services.findings(policy),
            now);
    services.cordons().undo(own, ledger, now);
    Map<String, String> notRecorded = record(plan, packages, ledger, access);
    // Only a cluster that has answered is recognized in a pull request.
    boolean areAsked =
        own.clusters().stream().noneMatch(c -> c.connectivity() instanceof Connectivity.NotTried);
    if ((areAsked || services.fleet().isComplete())
        && access instanceof GitSessionProvider.Ready ready) {
      closeAbandoned(ready.session(), own, all);
    }
    List<Condition> found = conditions.of(access, ledger, own, all);
    List<String> unready = InfraUnready.unreadyClusters(plan);
    if (!unready.isEmpty()) {
      found.add(conditions.infraUnready(unready));
    }
    return new Result(
        status.of(plan, own, found, notRecorded),
        Optional.of(plan),
        plan.history(),
        next(plan, access, notRecorded));
  }

  /** After a move of the clusters, any policy may be the first that knows them. */
  private void closeAbandoned(GitSession session, Fleet own, Fleet all) {
    List<String> repositories = new ArrayList<>(List.of(policy.spec().repository()));
    Set<String> clusters =
        all.clusters().stream().map(Cluster::kubeSystemUid).collect(Collectors.toSet());
    for (Cluster cluster : own.clusters()) {
      if (packageLocator.of(cluster) instanceof PackageLocation.At at) {
        repositories.add(at.repository());
      }
    }
    clusters.remove("");
    services
        .pullRequests()
        .close(
            session,
            repositories,
            services.ledger()::read,
            new AbandonedPullRequests.Own(
                services.operatorLocation().location().cluster(), clusters),
            now);
  }

  /**
   * Writes the proposals to the ledger. Returns why some could not be written, by name. One that
   * the API server refuses does not hold up the others.
   */
  private Map<String, String> record(
      Plan plan,
      Optional<PackageFinder> packages,
      Ledger ledger,
      GitSessionProvider.Access access) {
    Map<String, String> problems = new HashMap<>();
    for (Decision.Propose proposal : plan.proposals()) {
      String name = proposal.id().name();
      boolean isNew = ledger.find(name).isEmpty();
      if (access instanceof GitSessionProvider.Problem problem) {
        problems.put(name, problem.message());
      } else if (isNew && services.fleet().isStarting(proposal.incident().cluster().ref())) {
        problems.put(name, STILL_LISTED);
      } else {
        services.evidence().put(name, ProposalWriter.evidence(proposal));
        if (isNew
            && packages.isPresent()
            && Repairs.of(proposal.plannedAction())
                .isPossible(proposal.plannedAction(), proposal.incident().cluster())) {
          try {
            record(proposal, packages.get());
          } catch (KubernetesClientException e) {
            problems.put(name, "the Remediation cannot be created: " + ApiErrors.text(e));
          }
        }
      }
    }
    return problems;
  }

  /**
   * Creates the ledger entry before anything is written to the Git server. From here on the
   * remediation cannot be forgotten.
   */
  private void record(Decision.Propose proposal, PackageFinder packages) {
    Optional<PackageEdit> edit = packages.edit(proposal);
    if (edit.isPresent()) {
      RemediationSpec spec = ProposalWriter.spec(proposal, policy, edit.get(), now);
      Optional<Remediation> made = services.ledger().create(policy, proposal.id(), spec);
      if (made.isPresent()) {
        String why = proposal.incident().root().message() + "; " + proposal.why();
        events.record(made.get(), EventRecorder.Type.Normal, "Detected", "Plan", why);
      }
    }
  }

  private Plan.Next next(
      Plan plan, GitSessionProvider.Access access, Map<String, String> notRecorded) {
    Duration pace = policy.spec().shortInterval().duration();
    if (access instanceof GitSessionProvider.Problem problem) {
      Duration failing =
          Conditions.find(object.status().conditions(), "GitReady")
              .filter(c -> c.getStatus().equals("False"))
              .map(c -> Duration.between(Instant.parse(c.getLastTransitionTime()), now))
              .orElse(Duration.ZERO);
      Duration delay = BackOff.delay(failing, services.git().retryAfter());
      Plan.Next git = new Plan.Next(delay.compareTo(pace) < 0 ? delay : pace, problem.reason());
      return git.in().compareTo(plan.next().in()) < 0 ? git : plan.next();
    }
    return notRecorded.containsValue(STILL_LISTED)
        ? new Plan.Next(WAIT_FOR_INFORMERS, STILL_LISTED)
        : plan.next();
  }

  /** Writes an event for each condition and each attention entry that is new or has changed. */
  private void recordEvents(ClusterPolicyStatus before, ClusterPolicyStatus after) {
    for (Condition now : after.conditions()) {
      Optional<Condition> old = Conditions.find(before.conditions(), now.getType());
      boolean same =
          old.filter(o -> o.getStatus().equals(now.getStatus()))
              .filter(o -> o.getReason().equals(now.getReason()))
              .isPresent();
      boolean bad = Conditions.isBad(now);
      boolean matters = bad || old.isPresent();
      if (!same && matters) {
        events.record(
            object,
            bad ? EventRecorder.Type.Warning : EventRecorder.Type.Normal,
            now.getReason(),
            "Check",
            now.getMessage());
      }
    }
    for (Attention now : after.attention()) {
      boolean known =
          before.attention().stream()
              .anyMatch(
                  old ->
                      old.cluster().equals(now.cluster())
                          && old.target().equals(now.target())
                          && old.reason().equals(now.reason())
                          && old.decision().equals(now.decision()));
      if (!known) {
        boolean manual = now.decision().equals("Manual");
        events.record(
            object,
            manual ? EventRecorder.Type.Warning : EventRecorder.Type.Normal,
            now.reason(),
            "Plan",
            (manual ? "" : "Not now: ") + now.cluster() + ", " + now.target() + ": " + now.why());
      }
    }
  }
}
