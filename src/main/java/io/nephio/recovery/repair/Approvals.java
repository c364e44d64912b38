package io.nephio.recovery.repair;

import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.api.Mode;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.LabelMatcher;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.NamespacePattern;
import io.nephio.recovery.ledger.PlannedAction;
import java.util.List;
import java.util.Optional;

/**
 * Finds the rule in the policy's {@code approvals} that applies to a remediation. The first match
 * wins.
 */
public record Approvals(Cluster cluster, PlannedAction act, Optional<Machine> machine) {

  /**
   * The rule that matched.
   *
   * @param text its mode and position in the policy, like {@code Observe (approvals[0])}
   */
  public record Matched(Mode mode, String text) {}

  public Optional<Matched> firstMatch(ClusterPolicySpec policy) {
    List<ClusterPolicySpec.Approval> rules = policy.approvals();
    for (int i = 0; i < rules.size(); i++) {
      if (matches(rules.get(i))) {
        Mode mode = rules.get(i).mode();
        return Optional.of(new Matched(mode, mode + " (approvals[" + i + "])"));
      }
    }
    return Optional.empty();
  }

  /** Returns the objection of a rule by which the remediation is only reported. */
  public Optional<Objection> observed(ClusterPolicySpec policy) {
    return firstMatch(policy)
        .filter(m -> m.mode() != Mode.PullRequest)
        .flatMap(m -> Objection.suspended("policy: " + m.text()));
  }

  private boolean matches(ClusterPolicySpec.Approval rule) {
    boolean action = rule.actions().isEmpty() || names(rule.actions());
    boolean selected =
        rule.machineSelector() == null
            || machine
                .filter(m -> LabelMatcher.of(rule.machineSelector()).matches(m.labels()))
                .isPresent();
    return action
        && selected
        && matchesNamespace(rule.namespaces())
        && LabelMatcher.of(rule.clusterSelector()).matches(cluster.labels());
  }

  private boolean names(List<Action> actions) {
    return actions.contains(act.action()) || earlier().filter(actions::contains).isPresent();
  }

  /**
   * Returns what earlier releases did at once: they restarted StatefulSets by RestartRollout, and
   * replaced a Machine without a reboot of its host. A rule for that counts.
   */
  private Optional<Action> earlier() {
    String kind = act.target().kind();
    return switch (act.action()) {
      case RestartPods ->
          Optional.of(Action.RestartRollout).filter(a -> kind.equals("StatefulSet"));
      case RebootMachine ->
          Optional.of(kind.equals("Node") ? Action.ReplaceNode : Action.ReplaceMachine);
      default -> Optional.empty();
    };
  }

  /**
   * A rule with namespaces applies to pods and workloads only, not to the Machines of a namespace.
   */
  private boolean matchesNamespace(List<String> patterns) {
    if (patterns.isEmpty()) {
      return true;
    }
    String namespace = act.target().namespace();
    return act.machine().isEmpty()
        && namespace != null
        && NamespacePattern.matches(patterns, namespace);
  }
}
