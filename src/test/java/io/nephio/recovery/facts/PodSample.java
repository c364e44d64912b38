package io.nephio.recovery.facts;

import io.nephio.recovery.facts.Condition.Status;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds a pod. By default it is ready and belongs to ReplicaSet {@code web-1} of Deployment {@code
 * web}.
 */
public final class PodSample {
  private final String name;
  private String namespace = "shop";
  private Map<String, String> labels = Map.of("app", "web");
  private boolean deleting;
  private Optional<Instant> deletionDeadline = Optional.empty();
  private boolean mirror;
  private Optional<Owner> controller;
  private String revision = "1";
  private String node = "n1";
  private String phase = "Running";
  private String reason = "";
  private List<Condition> conditions;
  private List<Pod.Container> containers;
  private List<String> emptyDirs = List.of();

  PodSample(String name) {
    this.name = name;
    this.controller = Optional.of(new Owner("apps/v1", "ReplicaSet", namespace, "web-1"));
    this.conditions =
        List.of(FleetSample.condition("Ready", Status.True, FleetSample.ago("PT24H")));
    this.containers = List.of(container(true, 0, Optional.empty(), Optional.empty()));
  }

  public PodSample namespace(String namespace) {
    this.namespace = namespace;
    this.controller = controller.map(c -> new Owner(c.apiVersion(), c.kind(), namespace, c.name()));
    return this;
  }

  public PodSample ownedBy(String kind, String owner) {
    String api =
        switch (kind) {
          case "Job" -> "batch/v1";
          case "Foo" -> "example.com/v1";
          default -> "apps/v1";
        };
    this.controller = Optional.of(new Owner(api, kind, namespace, owner));
    return this;
  }

  public PodSample withoutController() {
    this.controller = Optional.empty();
    return this;
  }

  public PodSample mirror() {
    this.mirror = true;
    return this;
  }

  public PodSample deleting() {
    this.deleting = true;
    return this;
  }

  /** Sets the end of the grace period, in the future or in the past. */
  public PodSample terminating(Instant deletionDeadline) {
    this.deletionDeadline = Optional.of(deletionDeadline);
    return deleting();
  }

  /** Makes the previous run of the pod end in a crash, with these start and end times. */
  public PodSample crashedOnce(Instant from, Instant to, Optional<String> backOff) {
    this.conditions = List.of(FleetSample.condition("Ready", Status.False, to));
    this.containers =
        List.of(
            container(
                false,
                6,
                backOff.map(message -> new Pod.Waiting("CrashLoopBackOff", message)),
                Optional.of(ended(1, from, to))));
    return this;
  }

  public PodSample revision(String revision) {
    this.revision = revision;
    return this;
  }

  public PodSample on(String node) {
    this.node = node;
    return this;
  }

  public PodSample labels(String... keysAndValues) {
    this.labels = FleetSample.labels(keysAndValues);
    return this;
  }

  /** Puts the pod into a crash loop, not ready since then. */
  public PodSample crashing(Instant since) {
    return crashing(since, "back-off 5m0s restarting failed container", FleetSample.ago("PT1M"));
  }

  public PodSample crashing(Instant since, String message, Instant lastStart) {
    this.conditions = List.of(FleetSample.condition("Ready", Status.False, since));
    this.containers =
        List.of(
            container(
                false,
                9,
                Optional.of(new Pod.Waiting("CrashLoopBackOff", message)),
                Optional.of(ended(1, lastStart, lastStart.plusSeconds(5)))));
    return this;
  }

  /** Makes the pod run between two crashes. */
  public PodSample betweenCrashes(Instant since, int restarts, Instant lastEnd) {
    this.conditions = List.of(FleetSample.condition("Ready", Status.False, since));
    this.containers =
        List.of(
            container(
                false,
                restarts,
                Optional.empty(),
                Optional.of(ended(1, lastEnd.minusSeconds(5), lastEnd))));
    return this;
  }

  /** Makes its last message say that it cannot reach a server. */
  public PodSample unreachable(String server) {
    Pod.Container is = containers.get(0);
    Pod.Terminated end = is.lastTerminated().orElseThrow();
    this.containers =
        List.of(
            container(
                false,
                is.restarts(),
                is.waiting(),
                Optional.of(
                    new Pod.Terminated(1, "Error", server, end.startedAt(), end.finishedAt()))));
    return this;
  }

  public PodSample waiting(String why, Instant since) {
    this.phase = "Pending";
    this.conditions = List.of(FleetSample.condition("Ready", Status.False, since));
    this.containers =
        List.of(container(false, 0, Optional.of(new Pod.Waiting(why, "")), Optional.empty()));
    return this;
  }

  public PodSample withoutConditions() {
    this.conditions = List.of();
    return this;
  }

  public PodSample unready(Instant since) {
    this.conditions = List.of(FleetSample.condition("Ready", Status.False, since));
    this.containers = List.of(container(false, 0, Optional.empty(), Optional.empty()));
    return this;
  }

  /** Lets the container run while its startup probe has not succeeded yet. */
  public PodSample starting(Instant since) {
    unready(since);
    Pod.Container is = containers.get(0);
    this.containers =
        List.of(
            new Pod.Container(
                is.name(),
                false,
                true,
                is.restarts(),
                Optional.empty(),
                Optional.empty(),
                is.lastTerminated(),
                is.image()));
    return this;
  }

  public PodSample unschedulable(Instant since, String message) {
    this.phase = "Pending";
    this.node = "";
    this.conditions =
        List.of(
            new Condition(
                "PodScheduled", Status.False, "Unschedulable", message, Optional.of(since)));
    this.containers = List.of();
    return this;
  }

  public PodSample failed(Instant now) {
    this.phase = "Failed";
    this.conditions = List.of();
    this.containers =
        List.of(
            new Pod.Container(
                "app",
                false,
                false,
                0,
                Optional.empty(),
                Optional.of(ended(1, now.minusSeconds(60), now)),
                Optional.empty(),
                ""));
    return this;
  }

  public PodSample evicted(Instant now) {
    this.phase = "Failed";
    this.reason = "Evicted";
    this.containers = List.of();
    this.conditions = List.of(FleetSample.condition("DisruptionTarget", Status.True, now));
    return this;
  }

  public PodSample reason(String reason) {
    this.reason = reason;
    return this;
  }

  public PodSample emptyDirs(String... names) {
    this.emptyDirs = List.of(names);
    return this;
  }

  public PodSample phase(String phase) {
    this.phase = phase;
    return this;
  }

  /** Gives this image to its containers. */
  public PodSample image(String image) {
    this.containers =
        containers.stream()
            .map(
                is ->
                    new Pod.Container(
                        is.name(),
                        is.ready(),
                        is.starting(),
                        is.restarts(),
                        is.waiting(),
                        is.terminated(),
                        is.lastTerminated(),
                        image))
            .toList();
    return this;
  }

  private static Pod.Container container(
      boolean ready, int restarts, Optional<Pod.Waiting> waiting, Optional<Pod.Terminated> before) {
    return new Pod.Container("app", ready, false, restarts, waiting, Optional.empty(), before, "");
  }

  private static Pod.Terminated ended(int exit, Instant from, Instant to) {
    return new Pod.Terminated(exit, "Error", "", Optional.of(from), Optional.of(to));
  }

  public Pod pod() {
    return new Pod(
        new ObjectRef("v1", "Pod", namespace, name, "pod-uid-" + name),
        labels,
        FleetSample.ago("PT48H"),
        deleting,
        deletionDeadline,
        mirror,
        controller,
        revision,
        node,
        phase,
        reason,
        conditions,
        containers,
        emptyDirs);
  }
}
