package io.nephio.recovery.observe;

import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.ControlPlane;
import io.nephio.recovery.facts.InfraCluster;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.MachineCreation;
import io.nephio.recovery.facts.MachineHealthCheck;
import io.nephio.recovery.facts.MachineHealthCheck.GroupKind;
import io.nephio.recovery.facts.MachineOwner;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.PorchRepository;
import io.nephio.recovery.yaml.Unstructured;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Maps the Cluster API objects around a Cluster's Machines.
 *
 * <p>Each provider chooses its version and its contract, v1beta1 or v1beta2. So a field is read
 * from wherever one of the contracts puts it, and is unknown if it is in neither place.
 */
public final class ClusterApiMapper {
  private static final Pattern GO_PART = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(ms|s|m|h)");

  private static final String SKIP_PREFLIGHT_CHECKS =
      "machineset.cluster.x-k8s.io/skip-preflight-checks";

  private static final String UPGRADE_STEP = "topology.internal.cluster.x-k8s.io/upgrade-step";

  /** Conditions of a MachineDeployment or MachineSet that name what prevents new Machines. */
  private static final List<String> CREATION = List.of("ScalingUp", "Remediating");

  private static final Pattern BLOCKED = Pattern.compile("blocked because:?(.*)", Pattern.DOTALL);

  private ClusterApiMapper() {}

  /** An upgrade over several minor versions leads the control plane from step to step. */
  static List<String> topologyVersions(Unstructured cluster) {
    return ObjectFields.isBeforeV1beta2(cluster)
        ? List.of()
        : Stream.of(
                cluster.text("spec", "topology", "version"),
                cluster.text("metadata", "annotations", UPGRADE_STEP))
            .filter(version -> !version.isEmpty())
            .toList();
  }

  static Optional<Boolean> initialized(Unstructured cluster) {
    return cluster
        .bool("status", "initialization", "controlPlaneInitialized")
        .or(
            () ->
                Condition.find(ObjectFields.newestConditions(cluster), "ControlPlaneInitialized")
                    .map(c -> c.status() == Condition.Status.True));
  }

  public static InfraCluster infra(Unstructured tree) {
    Optional<Boolean> provisioned =
        tree.bool("status", "initialization", "provisioned").or(() -> tree.bool("status", "ready"));
    return new InfraCluster(
        ObjectFields.namespaced(tree),
        provisioned,
        Condition.find(ObjectFields.newestConditions(tree), "Ready"));
  }

  public static ControlPlane controlPlane(Unstructured tree) {
    List<Condition> newest = ObjectFields.newestConditions(tree);
    List<Condition> conditions =
        ObjectFields.isV1beta2(tree) && Condition.find(newest, "Available").isPresent()
            ? newest.stream().filter(c -> !c.type().equals("Ready")).toList()
            : ObjectFields.conditions(tree);
    return new ControlPlane(
        ObjectFields.namespaced(tree),
        ObjectFields.created(tree),
        ObjectFields.deleting(tree),
        tree.has("metadata", "annotations", Machine.PAUSED),
        ObjectFields.integer(tree, "spec", "replicas"),
        readyNodes(tree),
        tree.bool("status", "initialization", "controlPlaneInitialized")
            .or(() -> tree.bool("status", "initialized")),
        rollingOut(tree, conditions),
        tree.text("spec", "version"),
        tree.text("status", "version"),
        tree.has("spec", "kubeadmConfigSpec", "clusterConfiguration", "etcd", "external"),
        conditions);
  }

  /**
   * Prefers the count of the v1beta1 contract, which objects of both contracts carry. It counts
   * Ready Nodes. v1beta2 counts Ready Machines, and a Machine that is only marked for replacement
   * is not Ready.
   */
  private static Optional<Integer> readyNodes(Unstructured tree) {
    return ObjectFields.integer(tree, "status", "deprecated", "v1beta1", "readyReplicas")
        .or(() -> ObjectFields.integer(tree, "status", "readyReplicas"));
  }

  /** Maps a MachineDeployment, MachineSet or MachinePool. */
  public static MachineOwner owner(Unstructured tree) {
    return new MachineOwner(
        ObjectFields.namespaced(tree),
        tree.has("metadata", "annotations", Machine.PAUSED)
            || tree.bool("spec", "paused").orElse(false),
        !onDelete(tree) && rollingOut(tree, ObjectFields.newestConditions(tree)),
        tree.list("status", "nodeRefs").stream().map(n -> n.text("name")).toList(),
        creation(tree));
  }

  private static MachineCreation creation(Unstructured tree) {
    Unstructured template = tree.tree("spec", "template", "spec");
    return new MachineCreation(
        tree.text("metadata", "annotations", "cluster.x-k8s.io/disable-machine-create")
            .equals("true"),
        obstacle(ObjectFields.newestConditions(tree)),
        template.text("version"),
        template.text("bootstrap", "configRef", "kind").equals("KubeadmConfigTemplate"),
        skippedChecks(tree));
  }

  /** Before 1.9, Cluster API runs no preflight checks unless it is told to. */
  private static List<String> skippedChecks(Unstructured tree) {
    String skipped = tree.text("metadata", "annotations", SKIP_PREFLIGHT_CHECKS);
    if (ObjectFields.isBeforeV1beta2(tree)) {
      return List.of(MachineCreation.ALL_CHECKS);
    }
    return skipped.isEmpty() ? List.of() : List.of(skipped.strip().split("\\s*,\\s*"));
  }

  /**
   * Returns why no Machine is created. The v1beta1 contract has a reason for it, the v1beta2
   * contract a sentence in other conditions.
   */
  private static String obstacle(List<Condition> conditions) {
    for (Condition condition : conditions) {
      if (condition.reason().equals("PreflightCheckFailed")) {
        return condition.message();
      }
      Matcher blocked = BLOCKED.matcher(condition.message());
      if (CREATION.contains(condition.type()) && blocked.find()) {
        return blocked.group(1).replaceAll("\\s*\\*\\s+|\\s+", " ").strip();
      }
    }
    return "";
  }

  /**
   * With {@code OnDelete}, an old Machine is replaced only after someone deletes it, so nothing is
   * rolling out by itself.
   */
  private static boolean onDelete(Unstructured tree) {
    return Stream.of(
            tree.text("spec", "strategy", "type"), tree.text("spec", "rollout", "strategy", "type"))
        .anyMatch("OnDelete"::equals);
  }

  /**
   * Without the {@code RollingOut} condition, more replicas than up-to-date ones mean a rollout.
   */
  private static boolean rollingOut(Unstructured tree, List<Condition> conditions) {
    Optional<Condition> condition = Condition.find(conditions, "RollingOut");
    if (condition.isPresent()) {
      return condition.get().status() == Condition.Status.True;
    }
    Unstructured status = tree.tree("status");
    Optional<Integer> updated =
        ObjectFields.integer(status, "upToDateReplicas")
            .or(() -> ObjectFields.integer(status, "updatedReplicas"));
    return updated.isPresent() && ObjectFields.number(status, 0, "replicas") > updated.get();
  }

  public static MachineHealthCheck healthCheck(Unstructured tree) {
    Unstructured spec = tree.tree("spec");
    Unstructured checks = spec.has("checks") ? spec.tree("checks") : spec;
    Optional<Duration> startup =
        duration(checks, "nodeStartupTimeout").or(() -> Optional.of(Duration.ofMinutes(10)));
    return new MachineHealthCheck(
        ObjectFields.namespaced(tree),
        ObjectFields.selector(spec.tree("selector")),
        startup.filter(d -> !d.isZero()),
        Stream.of(
                checks(checks.list("unhealthyNodeConditions"), true),
                checks(checks.list("unhealthyConditions"), true),
                checks(checks.list("unhealthyMachineConditions"), false))
            .flatMap(List::stream)
            .toList(),
        remediationAllowed(tree),
        remediation(spec));
  }

  /** Returns the kind of the objects that are made from the template of a MachineHealthCheck. */
  private static Optional<GroupKind> remediation(Unstructured spec) {
    return Stream.of(spec.tree("remediationTemplate"), spec.tree("remediation", "templateRef"))
        .filter(ref -> ref.kind().endsWith("Template"))
        .map(ref -> new GroupKind(group(ref.apiVersion()), ref.kind().replaceAll("Template$", "")))
        .findFirst();
  }

  static String group(String apiVersion) {
    return apiVersion.replaceAll("/[^/]*$", "");
  }

  /**
   * Returns an external remediation that still works on its Machine; empty for one that is over.
   */
  static Optional<ObjectRef> unfinished(Unstructured remediation) {
    boolean over =
        remediation.text("status", "phase").matches("(?i)failed|succeeded")
            || remediation.has("metadata", "annotations", "remediation.medik8s.io/nhc-timed-out")
            || Condition.find(ObjectFields.conditions(remediation), "Succeeded")
                .filter(c -> c.status() != Condition.Status.Unknown)
                .isPresent();
    return over ? Optional.empty() : Optional.of(ObjectFields.namespaced(remediation));
  }

  /**
   * Maps a Porch Repository; empty unless it is a git repository that packages are deployed from.
   */
  public static Optional<PorchRepository> repository(Unstructured tree) {
    Unstructured spec = tree.tree("spec");
    boolean deployed =
        spec.text("type").equals("git")
            && spec.bool("deployment").orElse(false)
            && !ObjectFields.deleting(tree);
    Unstructured git = spec.tree("git");
    return deployed
        ? Optional.of(
            new PorchRepository(
                ObjectFields.namespaced(tree),
                git.text("repo"),
                git.string("branch").orElse("main"),
                git.text("directory").replaceAll("^[./]+|/+$", "")))
        : Optional.empty();
  }

  /**
   * Returns False for a MachineHealthCheck that is paused or being deleted, because its own
   * condition is out of date.
   */
  private static Optional<Condition> remediationAllowed(Unstructured tree) {
    boolean idle =
        tree.has("metadata", "annotations", Machine.PAUSED) || ObjectFields.deleting(tree);
    return idle
        ? Optional.of(
            new Condition("RemediationAllowed", Condition.Status.False, "", "", Optional.empty()))
        : Condition.find(ObjectFields.newestConditions(tree), "RemediationAllowed");
  }

  private static List<MachineHealthCheck.Check> checks(
      List<Unstructured> conditions, boolean node) {
    return conditions.stream()
        .map(
            c ->
                new MachineHealthCheck.Check(
                    node,
                    c.text("type"),
                    c.text("status"),
                    duration(c, "timeout").orElse(Duration.ZERO)))
        .toList();
  }

  /**
   * Reads whole seconds (v1beta2, where the name ends in {@code Seconds}) or a Go duration
   * (v1beta1).
   */
  private static Optional<Duration> duration(Unstructured tree, String name) {
    Optional<Integer> seconds = ObjectFields.integer(tree, name + "Seconds");
    if (seconds.isPresent()) {
      return seconds.map(Duration::ofSeconds);
    }
    return tree.string(name).map(ClusterApiMapper::goDuration);
  }

  static Duration goDuration(String text) {
    Duration sum = Duration.ZERO;
    Matcher part = GO_PART.matcher(text);
    while (part.find()) {
      double unit =
          switch (part.group(2)) {
            case "h" -> 3_600_000;
            case "m" -> 60_000;
            case "s" -> 1_000;
            default -> 1;
          };
      sum = sum.plusMillis(Math.round(Double.parseDouble(part.group(1)) * unit));
    }
    return sum;
  }
}
