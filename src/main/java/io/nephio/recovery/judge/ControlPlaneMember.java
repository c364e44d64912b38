package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Machine of a control plane, and how its components are.
 *
 * <p>Only the condition status True counts as healthy, not Unknown or a missing condition. That is
 * not enough: {@code EtcdMemberHealthy} comes from etcd's list of members, which keeps a dead one.
 * So a member also needs a Node that is Ready.
 *
 * @param nodeReady whether its Node is Ready, as far as anything tells
 * @param externalEtcd whether etcd runs outside the control plane
 */
public record ControlPlaneMember(Machine machine, boolean nodeReady, boolean externalEtcd) {
  private static final List<String> COMPONENTS =
      List.of("APIServerPodHealthy", "ControllerManagerPodHealthy", "SchedulerPodHealthy");
  private static final String ETCD_POD = "EtcdPodHealthy";
  private static final String ETCD_MEMBER = "EtcdMemberHealthy";

  /** All that a control-plane provider reports about a member, the one with the reason first. */
  static final List<String> CONDITIONS =
      Stream.concat(Stream.of(ETCD_MEMBER, ETCD_POD), COMPONENTS.stream()).toList();

  public static ControlPlaneMember of(Cluster cluster, Machine machine) {
    return new ControlPlaneMember(
        machine, isNodeReady(cluster, machine), cluster.clusterApi().hasExternalEtcd());
  }

  /** Returns the members of the cluster's control plane, in the order of its Machines. */
  public static List<ControlPlaneMember> all(Cluster cluster) {
    return cluster.machines().stream()
        .filter(Machine::controlPlane)
        .map(m -> of(cluster, m))
        .toList();
  }

  /**
   * Returns the members that run etcd. Rancher may run it on Machines of its own. It labels them
   * and their Nodes.
   */
  public static List<ControlPlaneMember> withEtcd(Cluster cluster) {
    List<ControlPlaneMember> all = all(cluster);
    List<ControlPlaneMember> etcd = all.stream().filter(m -> m.hasRole(cluster, "etcd")).toList();
    return etcd.isEmpty() ? all : etcd;
  }

  /** Returns the members that run an API server: all but those that are there for etcd alone. */
  public static List<ControlPlaneMember> withApiServer(Cluster cluster) {
    return all(cluster).stream()
        .filter(m -> !m.hasRole(cluster, "etcd") || m.hasRole(cluster, "control-plane"))
        .toList();
  }

  private boolean hasRole(Cluster cluster, String role) {
    String label = "node-role.kubernetes.io/" + role;
    return Machine.hasRancherRole(machine.labels(), role)
        || cluster.nodeOf(machine).filter(n -> n.labels().containsKey(label)).isPresent();
  }

  /** Uses what the Machine reports about its Node if the Nodes were not read. */
  private static boolean isNodeReady(Cluster cluster, Machine machine) {
    if (cluster.hasReadNodes()) {
      return cluster.nodeOf(machine).filter(Node::isReady).isPresent();
    }
    Optional<Condition> reported =
        machine.condition("NodeReady").or(() -> machine.condition("NodeHealthy"));
    return reported.filter(c -> c.status() != Status.True).isEmpty();
  }

  /** Returns whether its etcd member can vote. */
  public boolean votes() {
    return nodeReady && isTrue(ETCD_MEMBER) && isTrue(ETCD_POD);
  }

  /**
   * Returns whether its etcd has ended. {@code Unknown} does not tell that, and a pod that waits
   * for its probes may vote.
   */
  public boolean hasLostEtcd() {
    return machine
        .condition(ETCD_POD)
        .filter(c -> c.status() == Status.False && !c.reason().equals("PodProvisioning"))
        .isPresent();
  }

  /** Returns whether all components of the control plane run on it. */
  public boolean runs() {
    return nodeReady && reportsComponents();
  }

  /** Returns whether its conditions, without those of its Node, are all well. */
  public boolean reportsHealth() {
    return reportsComponents() && (externalEtcd || isTrue(ETCD_MEMBER));
  }

  private boolean reportsComponents() {
    return COMPONENTS.stream().allMatch(this::isTrue) && (externalEtcd || isTrue(ETCD_POD));
  }

  /** Returns whether the control-plane provider reports the health of any member at all. */
  public static boolean isHealthReported(List<ControlPlaneMember> members) {
    return members.stream()
        .anyMatch(m -> CONDITIONS.stream().anyMatch(t -> m.machine().condition(t).isPresent()));
  }

  private boolean isTrue(String type) {
    return machine.condition(type, Status.True).isPresent();
  }
}
