package io.nephio.recovery.facts;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the objects of a workload cluster. By default every kind was read and is empty. */
public final class ClusterResourcesSample {
  private final List<Pod> pods = new ArrayList<>();
  private final List<Workload> workloads = new ArrayList<>();
  private final List<ReplicaSet> replicaSets = new ArrayList<>();
  private final List<Job> jobs = new ArrayList<>();
  private final List<DisruptionBudget> budgets = new ArrayList<>();
  private final List<Lease> leases = new ArrayList<>();
  private final List<Crd> crds = new ArrayList<>();
  private final List<PersistentVolume> volumes = new ArrayList<>();
  private final List<Warning> warnings = new ArrayList<>();
  private Optional<Instant> leasesListedAt = Optional.empty();
  private boolean podsNotRead;
  private boolean crdsNotRead;

  public ClusterResourcesSample pods(PodSample... more) {
    Stream.of(more).map(PodSample::pod).forEach(pods::add);
    return this;
  }

  public ClusterResourcesSample workloads(WorkloadSample... more) {
    Stream.of(more).map(WorkloadSample::workload).forEach(workloads::add);
    return this;
  }

  /** Adds a ReplicaSet {@code name} with this owner, of an unknown revision. */
  public ClusterResourcesSample replicaSet(String name, String kind, String owner) {
    return replicaSet(name, kind, owner, "");
  }

  public ClusterResourcesSample replicaSet(
      String name, String kind, String owner, String revision) {
    return replicaSet(name, kind, owner, revision, FleetSample.ago("PT48H"), "");
  }

  /** Adds a ReplicaSet whose pods run this, as a digest. */
  public ClusterResourcesSample replicaSet(
      String name, String kind, String owner, String revision, Instant created, String template) {
    return replicaSet(name, kind, owner, revision, created, template, "");
  }

  /** Adds a ReplicaSet whose pods run this and get these parts, as digests. */
  public ClusterResourcesSample replicaSet(
      String name,
      String kind,
      String owner,
      String revision,
      Instant created,
      String template,
      String parts) {
    replicaSets.add(
        new ReplicaSet(
            new ObjectRef("apps/v1", "ReplicaSet", "shop", name, ""),
            Optional.of(
                new Owner(
                    kind.equals("Rollout") ? "argoproj.io/v1alpha1" : "apps/v1",
                    kind,
                    "shop",
                    owner)),
            revision,
            created,
            template,
            parts));
    return this;
  }

  public ClusterResourcesSample job(String name, boolean failed) {
    jobs.add(new Job(new ObjectRef("batch/v1", "Job", "shop", name, ""), Optional.empty(), failed));
    return this;
  }

  public ClusterResourcesSample budget(String app, int allowed) {
    return budget("keep-" + app, app, allowed, false);
  }

  public ClusterResourcesSample budget(String name, String app, int allowed, boolean unreadyMayGo) {
    budgets.add(
        new DisruptionBudget(
            new ObjectRef("policy/v1", "PodDisruptionBudget", "shop", name, ""),
            Optional.of(new LabelMatcher(Map.of("app", app), List.of())),
            allowed,
            unreadyMayGo));
    return this;
  }

  public ClusterResourcesSample lease(String node, Instant renewed) {
    return lease(node, renewed, Duration.ofSeconds(40));
  }

  public ClusterResourcesSample lease(String node, Instant renewed, Duration duration) {
    leases.add(new Lease(node, renewed, duration));
    return this;
  }

  /** Says when the Leases were listed. Otherwise they are as they are now. */
  public ClusterResourcesSample leasesListedAt(Instant time) {
    leasesListedAt = Optional.of(time);
    return this;
  }

  public ClusterResourcesSample crd(
      String name, Optional<Instant> deleted, Condition... conditions) {
    crds.add(
        new Crd(
            new ObjectRef(
                "apiextensions.k8s.io/v1", "CustomResourceDefinition", null, name, "crd-" + name),
            deleted,
            List.of(conditions)));
    return this;
  }

  /** Adds a PersistentVolume for this claim whose Nodes must have these label values. */
  public ClusterResourcesSample volume(String claim, String... affinity) {
    volumes.add(new PersistentVolume(claim, List.of(affinity)));
    return this;
  }

  public ClusterResourcesSample warning(
      String kind, String name, String reason, String message, int count, Instant last) {
    warnings.add(new Warning(Warning.key(kind, "shop", name), reason, message, count, last));
    return this;
  }

  public ClusterResourcesSample podsNotRead() {
    this.podsNotRead = true;
    return this;
  }

  public ClusterResourcesSample crdsNotRead() {
    this.crdsNotRead = true;
    return this;
  }

  public ClusterResources contents() {
    return new ClusterResources(
        podsNotRead ? new Listing.NotRead<>() : new Listing.Read<>(pods),
        new Listing.Read<>(workloads),
        new Listing.Read<>(replicaSets),
        new Listing.Read<>(jobs),
        new Listing.Read<>(budgets),
        new Listing.Read<>(leases, leasesListedAt),
        crdsNotRead ? new Listing.NotRead<>() : new Listing.Read<>(crds),
        new Listing.Read<>(volumes),
        new Listing.Read<>(warnings));
  }
}
