package io.nephio.recovery.facts;

import io.nephio.recovery.facts.Condition.Status;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A Node of a workload cluster.
 *
 * @param bootId changes with each boot; empty if its kubelet does not report it
 */
public record Node(
    ObjectRef ref,
    boolean deleting,
    boolean unschedulable,
    Map<String, String> labels,
    Map<String, String> annotations,
    List<Taint> taints,
    Host host,
    String bootId,
    List<Condition> conditions)
    implements HasConditions {

  private static final Pattern GOOD = Pattern.compile("(Ready|Healthy|Available|IsVoter)$");

  public Node {
    labels = Map.copyOf(labels);
    annotations = Map.copyOf(annotations);
    taints = List.copyOf(taints);
    conditions = List.copyOf(conditions);
  }

  public record Taint(String key, String effect, Optional<Instant> added) {}

  public Optional<Condition> ready() {
    return condition("Ready");
  }

  /** Returns true only if the condition Ready is True. A missing condition is not enough. */
  public boolean isReady() {
    return condition("Ready", Status.True).isPresent();
  }

  /**
   * Returns the conditions that tell of a problem. Their names tell which status does: {@code
   * KernelDeadlock} is bad, {@code KernelReady} is good.
   */
  public List<Condition> abnormalConditions() {
    return conditions.stream()
        .filter(
            c ->
                GOOD.matcher(c.type()).find()
                    ? c.status() != Status.True
                    : c.status() == Status.True)
        .toList();
  }

  /**
   * Returns whether the Node is not Ready because its kubelet reports that the CNI plugin is
   * missing.
   */
  public boolean networkNotReady() {
    String message = condition("Ready", Status.False).map(Condition::message).orElse("");
    return message.contains("NetworkReady=false")
        || message.contains("network plugin is not ready")
        || message.contains("cni plugin not initialized");
  }

  /** Returns the failure domain of the Node, if it has the label for it. */
  public Optional<String> zone() {
    return Optional.ofNullable(labels.get("topology.kubernetes.io/zone"));
  }
}
