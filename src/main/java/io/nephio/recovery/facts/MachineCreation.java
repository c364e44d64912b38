package io.nephio.recovery.facts;

import java.util.List;

/**
 * What decides whether a MachineDeployment or MachineSet can create Machines now.
 *
 * @param disabled whether an annotation forbids it
 * @param obstacle what its conditions name as the obstacle; empty if they name none
 * @param version Kubernetes version of new Machines; empty if the template has none
 * @param usesKubeadm whether new Machines join by kubeadm
 * @param skippedChecks preflight checks that are off, or {@link #ALL_CHECKS}
 */
public record MachineCreation(
    boolean disabled,
    String obstacle,
    String version,
    boolean usesKubeadm,
    List<String> skippedChecks) {
  public static final String ALL_CHECKS = "All";

  public MachineCreation {
    skippedChecks = List.copyOf(skippedChecks);
  }

  /** Returns whether this preflight check decides about a new Machine. */
  public boolean isChecked(String check) {
    return !skippedChecks.contains(ALL_CHECKS) && !skippedChecks.contains(check);
  }
}
