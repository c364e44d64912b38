package io.nephio.recovery.facts;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Builds a workload. By default all of its three pods are ready. */
public final class WorkloadSample {
  private final String kind;
  private final String name;
  private String namespace = "shop";
  private long observed = 4;
  private int desired = 3;
  private int ready = 3;
  private boolean paused;
  private boolean onDelete;
  private String revision = "2";
  private Optional<Owner> controller = Optional.empty();
  private Optional<Instant> progressed = Optional.empty();
  private Optional<Duration> progressDeadline = Optional.empty();
  private int updated = -1;
  private int maxUnavailable = -1;
  private List<Condition> conditions = List.of();

  WorkloadSample(String kind, String name) {
    this.kind = kind;
    this.name = name;
  }

  public WorkloadSample namespace(String namespace) {
    this.namespace = namespace;
    return this;
  }

  public WorkloadSample ready(int ready, int desired) {
    this.ready = ready;
    this.desired = desired;
    return this;
  }

  public WorkloadSample notObserved() {
    this.observed = 3;
    return this;
  }

  public WorkloadSample paused() {
    this.paused = true;
    return this;
  }

  public WorkloadSample onDelete() {
    this.onDelete = true;
    return this;
  }

  public WorkloadSample revision(String revision) {
    this.revision = revision;
    return this;
  }

  /** Sets a custom resource as the owner, or another Deployment. */
  public WorkloadSample ownedBy(String kind, String owner) {
    String api = kind.equals("Deployment") ? "apps/v1" : "example.com/v1";
    this.controller = Optional.of(new Owner(api, kind, namespace, owner));
    return this;
  }

  public WorkloadSample progressed(Instant now) {
    this.progressed = Optional.of(now);
    return this;
  }

  public WorkloadSample progressDeadline(String iso) {
    this.progressDeadline = Optional.of(Duration.parse(iso));
    return this;
  }

  /** Sets the number of pods of the newest template. By default all are. */
  public WorkloadSample updated(int updated) {
    this.updated = updated;
    return this;
  }

  public WorkloadSample maxUnavailable(int maxUnavailable) {
    this.maxUnavailable = maxUnavailable;
    return this;
  }

  public WorkloadSample conditions(Condition... conditions) {
    this.conditions = List.of(conditions);
    return this;
  }

  public Workload workload() {
    return new Workload(
        new ObjectRef("apps/v1", kind, namespace, name, "workload-uid-" + name),
        false,
        4,
        observed,
        desired,
        ready,
        updated < 0 ? desired : updated,
        paused,
        onDelete,
        maxUnavailable < 0 ? (kind.equals("Deployment") ? desired / 4 : 1) : maxUnavailable,
        revision,
        controller,
        progressed,
        progressDeadline,
        conditions);
  }
}
