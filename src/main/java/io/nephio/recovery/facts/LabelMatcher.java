package io.nephio.recovery.facts;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes label selector. All requirements must match.
 *
 * @param labels labels that must be present with this value
 */
public record LabelMatcher(Map<String, String> labels, List<Requirement> requirements) {
  public LabelMatcher {
    labels = Map.copyOf(labels);
    requirements = List.copyOf(requirements);
  }

  /** Converts a selector of a policy. An absent one matches everything. */
  public static LabelMatcher of(@Nullable LabelSelector selector) {
    if (selector == null) {
      return new LabelMatcher(Map.of(), List.of());
    }
    List<Requirement> requirements = new ArrayList<>();
    List<LabelSelectorRequirement> expressions =
        requireNonNullElse(selector.getMatchExpressions(), List.of());
    for (LabelSelectorRequirement one : expressions) {
      requirements.add(
          new Requirement(
              one.getKey(), one.getOperator(), requireNonNullElse(one.getValues(), List.of())));
    }
    return new LabelMatcher(requireNonNullElse(selector.getMatchLabels(), Map.of()), requirements);
  }

  /** An entry of {@code matchExpressions}. */
  public record Requirement(String key, String operator, List<String> values) {
    boolean holds(Map<String, String> labels) {
      String value = labels.get(key);
      return switch (operator) {
        case "In" -> value != null && values.contains(value);
        case "NotIn" -> value == null || !values.contains(value);
        case "Exists" -> value != null;
        case "DoesNotExist" -> value == null;
        default -> false;
      };
    }
  }

  /** Returns whether there are no requirements, which selects everything. */
  public boolean isEmpty() {
    return labels.isEmpty() && requirements.isEmpty();
  }

  public boolean matches(Map<String, String> objectLabels) {
    return labels.entrySet().stream()
            .allMatch(e -> e.getValue().equals(objectLabels.get(e.getKey())))
        && requirements.stream().allMatch(r -> r.holds(objectLabels));
  }
}
