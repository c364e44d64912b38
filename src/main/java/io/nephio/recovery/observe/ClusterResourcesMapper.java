package io.nephio.recovery.observe;

import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Crd;
import io.nephio.recovery.facts.DisruptionBudget;
import io.nephio.recovery.facts.Job;
import io.nephio.recovery.facts.Lease;
import io.nephio.recovery.facts.PersistentVolume;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.facts.PodTemplate;
import io.nephio.recovery.facts.ReplicaSet;
import io.nephio.recovery.facts.Warning;
import io.nephio.recovery.facts.Workload;
import io.nephio.recovery.yaml.Unstructured;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Maps the objects inside a workload cluster. */
public final class ClusterResourcesMapper {
  private static final Pattern UNREACHABLE =
      Pattern.compile(
          "(?i)\\b(?:dial \\w{2,5}|lookup|connect(?:ing|ion)? to) ([\\w.:-]{0,252}\\w).{0,100}?"
              + "(connection refused|no such host|i/o timeout|timed out|no route to host)");

  /** The conditions of pods that rules ask for, as healthy pods have them. */
  private static final Map<String, Condition> SATISFIED =
      Map.of("Ready", satisfied("Ready"), "PodScheduled", satisfied("PodScheduled"));

  private ClusterResourcesMapper() {}

  private static Condition satisfied(String type) {
    return new Condition(type, Condition.Status.True, "", "", Optional.empty());
  }

  public static Pod pod(Unstructured tree) {
    Map<String, String> labels = ObjectFields.shared(tree.map("metadata", "labels"));
    Unstructured status = tree.tree("status");
    return new Pod(
        ObjectFields.namespaced(tree),
        labels,
        ObjectFields.created(tree),
        ObjectFields.deleting(tree),
        tree.instant("metadata", "deletionTimestamp"),
        tree.has("metadata", "annotations", WellKnownNames.MIRROR_POD),
        ObjectFields.controller(tree),
        labels.getOrDefault(
            "pod-template-hash", labels.getOrDefault("controller-revision-hash", "")),
        ObjectFields.shared(tree.text("spec", "nodeName")),
        ObjectFields.shared(status.text("phase")),
        status.text("reason"),
        ObjectFields.shared(podConditions(status)),
        ObjectFields.shared(containers(status)),
        ObjectFields.shared(emptyDirs(tree)));
  }

  /**
   * Returns the conditions that rules ask for. Since when one is not True matters, since when it is
   * does not: so all healthy pods have the same.
   */
  private static List<Condition> podConditions(Unstructured status) {
    List<Condition> conditions = new ArrayList<>();
    for (Unstructured condition : status.list("conditions")) {
      Condition satisfied = SATISFIED.get(condition.text("type"));
      if (satisfied != null) {
        conditions.add(
            condition.text("status").equalsIgnoreCase("True")
                ? satisfied
                : ObjectFields.condition(condition));
      }
    }
    return List.copyOf(conditions);
  }

  private static List<Pod.Container> containers(Unstructured status) {
    List<Pod.Container> containers = new ArrayList<>();
    status.list("initContainerStatuses").forEach(one -> containers.add(container(one)));
    status.list("containerStatuses").forEach(one -> containers.add(container(one)));
    return List.copyOf(containers);
  }

  private static List<String> emptyDirs(Unstructured tree) {
    List<String> names = new ArrayList<>();
    for (Unstructured volume : tree.list("spec", "volumes")) {
      if (volume.has("emptyDir") && volume.text("emptyDir", "medium").isEmpty()) {
        names.add(ObjectFields.shared(volume.text("name")));
      }
    }
    return List.copyOf(names);
  }

  private static Pod.Container container(Unstructured tree) {
    Unstructured waiting = tree.tree("state", "waiting");
    boolean ready = tree.bool("ready").orElse(false);
    return new Pod.Container(
        ObjectFields.shared(tree.text("name")),
        ready,
        tree.has("state", "running") && !tree.bool("started").orElse(true),
        ObjectFields.number(tree, 0, "restartCount"),
        tree.has("state", "waiting")
            ? Optional.of(new Pod.Waiting(waiting.text("reason"), waiting.text("message")))
            : Optional.empty(),
        ended(tree, "state"),
        ended(tree, "lastState"),
        ready ? "" : ObjectFields.shared(tree.text("image")));
  }

  private static Optional<Pod.Terminated> ended(Unstructured tree, String state) {
    Unstructured ended = tree.tree(state, "terminated");
    return tree.has(state, "terminated")
        ? Optional.of(
            new Pod.Terminated(
                ObjectFields.number(ended, 0, "exitCode"),
                ended.text("reason"),
                unreachable(ended.text("message")),
                ended.instant("startedAt"),
                ended.instant("finishedAt")))
        : Optional.empty();
  }

  /** Takes nothing else from the last message of a container, because it may hold secrets. */
  private static String unreachable(String message) {
    Matcher found = UNREACHABLE.matcher(message);
    return found.find() ? found.group(1) + ": " + found.group(2) : "";
  }

  /** Maps a Deployment, StatefulSet or DaemonSet. */
  public static Workload workload(Unstructured tree) {
    boolean daemon = tree.kind().equals("DaemonSet");
    Unstructured status = tree.tree("status");
    int desired =
        daemon
            ? ObjectFields.number(status, 0, "desiredNumberScheduled")
            : ObjectFields.number(tree, 1, "spec", "replicas");
    return new Workload(
        ObjectFields.namespaced(tree),
        ObjectFields.deleting(tree),
        ObjectFields.number(tree, 0, "metadata", "generation"),
        ObjectFields.number(status, 0, "observedGeneration"),
        desired,
        ObjectFields.number(status, 0, daemon ? "numberReady" : "readyReplicas"),
        ObjectFields.number(status, 0, daemon ? "updatedNumberScheduled" : "updatedReplicas"),
        tree.bool("spec", "paused").orElse(false),
        tree.text("spec", "updateStrategy", "type").equals("OnDelete"),
        maxUnavailable(tree, desired),
        revision(tree),
        ObjectFields.controller(tree),
        progressed(status),
        progressDeadline(tree),
        ObjectFields.conditions(tree));
  }

  /** A Deployment may have a quarter of its pods unavailable by default, any other only one. */
  private static int maxUnavailable(Unstructured tree, int desired) {
    Unstructured strategy = tree.tree("spec", "strategy");
    if (strategy.text("type").equals("Recreate")) {
      return desired;
    }
    boolean deployment = tree.kind().equals("Deployment");
    Unstructured rolling =
        (deployment ? strategy : tree.tree("spec", "updateStrategy")).tree("rollingUpdate");
    int otherwise = deployment ? desired / 4 : 1;
    String given = rolling.text("maxUnavailable");
    return given.matches("[0-9]{1,3}%")
        ? (int) (desired * Long.parseLong(given.replace("%", "")) / 100)
        : ObjectFields.number(rolling, otherwise, "maxUnavailable");
  }

  private static String revision(Unstructured tree) {
    return tree.string("status", "updateRevision")
        .or(() -> tree.string("metadata", "annotations", "deployment.kubernetes.io/revision"))
        .or(
            () ->
                tree.string("metadata", "annotations", "deprecated.daemonset.template.generation"))
        .orElse("");
  }

  private static Optional<Instant> progressed(Unstructured status) {
    return status.list("conditions").stream()
        .filter(c -> c.text("type").equals("Progressing"))
        .flatMap(
            c ->
                Stream.of("lastUpdateTime", "lastTransitionTime")
                    .flatMap(t -> c.instant(t).stream()))
        .max(Comparator.naturalOrder());
  }

  /** The largest integer means that there is no deadline. */
  private static Optional<Duration> progressDeadline(Unstructured tree) {
    return ObjectFields.integer(tree, "spec", "progressDeadlineSeconds")
        .filter(seconds -> seconds < Integer.MAX_VALUE)
        .map(Duration::ofSeconds);
  }

  public static ReplicaSet replicaSet(Unstructured tree) {
    return new ReplicaSet(
        ObjectFields.namespaced(tree),
        ObjectFields.controller(tree),
        revision(tree),
        ObjectFields.created(tree),
        PodTemplate.digest(tree),
        ObjectFields.shared(PodTemplate.parts(tree)));
  }

  /** Maps what a revision of a StatefulSet or DaemonSet was. */
  public static ReplicaSet controllerRevision(Unstructured tree) {
    return new ReplicaSet(
        ObjectFields.namespaced(tree),
        ObjectFields.controller(tree),
        tree.text("revision"),
        ObjectFields.created(tree),
        PodTemplate.digest(tree.tree("data")),
        ObjectFields.shared(PodTemplate.parts(tree.tree("data"))));
  }

  public static Job job(Unstructured tree) {
    return new Job(
        ObjectFields.namespaced(tree),
        ObjectFields.controller(tree),
        Condition.find(ObjectFields.conditions(tree), "Failed")
            .filter(c -> c.status() == Condition.Status.True)
            .isPresent());
  }

  /** Only Leases in {@code kube-node-lease} are heartbeats of Nodes. */
  public static Optional<Lease> lease(Unstructured tree) {
    return tree.namespace().equals("kube-node-lease")
        ? tree.instant("spec", "renewTime")
            .map(
                renewed ->
                    new Lease(
                        tree.name(),
                        renewed,
                        Duration.ofSeconds(
                            ObjectFields.number(tree, 40, "spec", "leaseDurationSeconds"))))
        : Optional.empty();
  }

  /** Returns empty for a PersistentVolume without a claim, or that can be used on several Nodes. */
  public static Optional<PersistentVolume> volume(Unstructured tree) {
    Unstructured claim = tree.tree("spec", "claimRef");
    List<Unstructured> terms = tree.list("spec", "nodeAffinity", "required", "nodeSelectorTerms");
    List<String> affinity =
        terms.stream()
            .flatMap(t -> t.list("matchExpressions").stream())
            .filter(e -> e.text("operator").equals("In") && e.texts("values").size() == 1)
            .map(e -> ObjectFields.shared(e.texts("values").get(0)))
            .toList();
    return terms.size() == 1 && !affinity.isEmpty() && !claim.text("name").isEmpty()
        ? Optional.of(
            new PersistentVolume(claim.text("namespace") + "/" + claim.text("name"), affinity))
        : Optional.empty();
  }

  /** A status that is older than the spec allows no disruption. */
  public static DisruptionBudget budget(Unstructured tree) {
    Unstructured status = tree.tree("status");
    boolean observed =
        ObjectFields.number(status, 0, "observedGeneration")
            >= ObjectFields.number(tree, 0, "metadata", "generation");
    int desired = ObjectFields.number(status, 0, "desiredHealthy");
    return new DisruptionBudget(
        ObjectFields.namespaced(tree),
        tree.has("spec", "selector")
            ? Optional.of(ObjectFields.selector(tree.tree("spec", "selector")))
            : Optional.empty(),
        observed ? ObjectFields.number(status, 0, "disruptionsAllowed") : 0,
        tree.text("spec", "unhealthyPodEvictionPolicy").equals("AlwaysAllow")
            || (desired > 0 && ObjectFields.number(status, 0, "currentHealthy") >= desired));
  }

  /** Returns empty for an event that is no warning. */
  public static Optional<Warning> warning(Unstructured tree) {
    Unstructured object = tree.tree("involvedObject");
    return tree.text("type").equals("Warning")
        ? Optional.of(
            new Warning(
                Warning.key(object.kind(), object.text("namespace"), object.text("name")),
                tree.text("reason"),
                tree.text("message"),
                ObjectFields.number(tree, ObjectFields.number(tree, 1, "series", "count"), "count"),
                tree.instant("series", "lastObservedTime")
                    .or(() -> tree.instant("lastTimestamp"))
                    .or(() -> tree.instant("eventTime"))
                    .orElseGet(() -> ObjectFields.created(tree))))
        : Optional.empty();
  }

  public static Crd crd(Unstructured tree) {
    return new Crd(
        ObjectFields.clusterScoped(tree),
        tree.instant("metadata", "deletionTimestamp"),
        ObjectFields.conditions(tree));
  }
}
