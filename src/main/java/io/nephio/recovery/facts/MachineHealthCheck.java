package io.nephio.recovery.facts;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A MachineHealthCheck.
 *
 * @param nodeStartupTimeout time after which a Machine without a Node is unhealthy; empty if it
 *     never is
 * @param remediationAllowed condition RemediationAllowed; empty if it is not reported
 * @param remediation group and kind of the objects with which it asks others to remediate a
 *     Machine, such as Metal3Remediation; empty if it has no template for them
 */
public record MachineHealthCheck(
    ObjectRef ref,
    LabelMatcher selector,
    Optional<Duration> nodeStartupTimeout,
    List<Check> checks,
    Optional<Condition> remediationAllowed,
    Optional<GroupKind> remediation) {
  public MachineHealthCheck {
    checks = List.copyOf(checks);
  }

  public record GroupKind(String group, String kind) {}

  /**
   * A condition that makes a Machine unhealthy.
   *
   * @param isNodeCondition true for a condition of the Node, false for one of the Machine
   */
  public record Check(boolean isNodeCondition, String type, String status, Duration timeout) {}
}
