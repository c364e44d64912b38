package io.nephio.recovery.facts;

import io.nephio.recovery.facts.Condition.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates clusters, Machines and Nodes for tests. By default they are healthy. */
public final class FleetSample {
  /** The current time in every test. */
  public static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

  public static final String NAMESPACE = "default";

  private FleetSample() {}

  public static Instant ago(String iso) {
    return NOW.minus(Duration.parse(iso));
  }

  public static ClusterSample cluster(String name) {
    return new ClusterSample(name);
  }

  /** Creates the management cluster. */
  public static ClusterSample managementCluster() {
    return new ClusterSample();
  }

  /** Creates a Machine of MachineDeployment {@code md-0}, with a Node of the same name. */
  public static MachineSample worker(String name) {
    return new MachineSample(name, false, "MachineDeployment", "md-0");
  }

  public static MachineSample controlPlaneMachine(String name) {
    return new MachineSample(name, true, "KubeadmControlPlane", "kcp");
  }

  public static Node ready(String name) {
    return node(name, condition("Ready", Status.True, ago("PT24H")));
  }

  /** Creates a Node whose kubelet reports that it is not ready. */
  public static Node notReady(String name, Instant since) {
    return node(name, condition("Ready", Status.False, since));
  }

  /** Creates a Node whose kubelet is silent, as the node lifecycle controller marks it. */
  public static Node silent(String name, Instant since) {
    return node(name, condition("Ready", Status.Unknown, since));
  }

  public static Node node(String name, Condition... conditions) {
    return new Node(
        new ObjectRef("v1", "Node", null, name, "node-uid-" + name),
        false,
        false,
        Map.of(),
        Map.of(),
        List.of(),
        Host.UNKNOWN,
        "",
        List.of(conditions));
  }

  /** Returns the Node as it would be on this host. */
  public static Node on(Node node, String providerId, String systemUuid) {
    return new Node(
        node.ref(),
        node.deleting(),
        node.unschedulable(),
        node.labels(),
        node.annotations(),
        node.taints(),
        new Host(providerId, systemUuid),
        "",
        node.conditions());
  }

  public static Node deleting(Node node) {
    return new Node(
        node.ref(),
        true,
        node.unschedulable(),
        Map.of(),
        Map.of(),
        List.of(),
        Host.UNKNOWN,
        "",
        node.conditions());
  }

  public static Condition condition(String type, Status status, Instant since) {
    return new Condition(type, status, "Because", "", Optional.of(since));
  }

  public static Condition conditionWithoutTime(String type, Status status) {
    return new Condition(type, status, "Because", "", Optional.empty());
  }

  /** Creates the host of this Machine. */
  public static BareMetalHostSample host(String machine) {
    return new BareMetalHostSample(machine);
  }

  public static PodSample pod(String name) {
    return new PodSample(name);
  }

  public static WorkloadSample workload(String kind, String name) {
    return new WorkloadSample(kind, name);
  }

  public static ClusterResourcesSample contents() {
    return new ClusterResourcesSample();
  }

  public static ControlPlaneSample kubeadmControlPlane() {
    return new ControlPlaneSample();
  }

  /** Returns the conditions with which KubeadmControlPlane considers a member healthy. */
  public static Condition[] healthyMember() {
    return member(Status.True, Status.True);
  }

  public static Condition[] member(Status etcd, Status components) {
    Instant since = ago("PT1H");
    return new Condition[] {
      condition("EtcdMemberHealthy", etcd, since),
      condition("EtcdPodHealthy", components, since),
      condition("APIServerPodHealthy", components, since),
      condition("ControllerManagerPodHealthy", components, since),
      condition("SchedulerPodHealthy", components, since)
    };
  }

  static Map<String, String> labels(String... keysAndValues) {
    Map<String, String> labels = new HashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      labels.put(keysAndValues[i], keysAndValues[i + 1]);
    }
    return Map.copyOf(labels);
  }
}
