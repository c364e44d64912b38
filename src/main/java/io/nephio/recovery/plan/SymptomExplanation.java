package io.nephio.recovery.plan;

import io.nephio.recovery.facts.DurationText;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.repair.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** Explains why a finding counts as a symptom of an incident, in words that a person can check. */
final class SymptomExplanation {
  private final Incident incident;
  private final Finding root;
  private final Map<String, Instant> nodes = new HashMap<>();
  private final Optional<Finding> gate;

  SymptomExplanation(Incident incident) {
    this.incident = incident;
    this.root = incident.root();
    this.gate = incident.symptoms().stream().filter(f -> f.reason().gates()).findFirst();
    for (Finding finding : incident.findings()) {
      if (!finding.reason().isPodOrWorkloadFailure()) {
        finding
            .nodes()
            .forEach(
                n -> nodes.merge(n, finding.since(), BinaryOperator.minBy(Instant::compareTo)));
      }
    }
  }

  String because(Finding part) {
    if (root.reason().gates()) {
      return "nothing under it is judged while " + root.reason() + " lasts";
    }
    if (part.reason() == Reason.ControlPlaneUnhealthy) {
      return "the control plane that " + root.object() + " is a member of";
    }
    if (part.object().equals(root.object())) {
      return "the same " + root.object().kind();
    }
    Optional<String> explained = explained(part);
    if (explained.isPresent()) {
      return explained.get();
    }
    if (gate.isPresent()) {
      return "nothing under it is judged while " + gate.get().reason() + " lasts";
    }
    if (root.reason().isPodFailure()) {
      return "left over as well";
    }
    if (part.reason().isPodOrWorkloadFailure()
        && !part.nodes().isEmpty()
        && !part.nodes().contains("")) {
      return "began after " + root.object() + " took the last pod of a workload with it";
    }
    return part.reason().isPodOrWorkloadFailure()
        ? "has nowhere to run while " + root.object() + " fails"
        : "one of " + (incident.symptoms().size() + 1) + " together with " + root.object();
  }

  private Optional<String> explained(Finding part) {
    if (part.reason().isPodOrWorkloadFailure()) {
      return node(part).or(() -> owner(part));
    }
    if (part.reason() == Reason.NodeNetworkUnavailable
        && root.reason() == Reason.NodeNetworkUnavailable) {
      return Optional.of("without network as well, so the Node is not the cause");
    }
    return incident
        .machine()
        .filter(
            m ->
                m.ref().equals(part.object())
                    || m.node().filter(part.nodes()::contains).isPresent())
        .map(m -> "the same as " + m.ref());
  }

  /** Names the failing Node that the symptom is on, and how long after the Node it began. */
  private Optional<String> node(Finding part) {
    return part.nodes().stream()
        .filter(n -> !n.isEmpty() && nodes.containsKey(n))
        .findFirst()
        .map(n -> onNode(n, nodes.getOrDefault(n, part.since()), part));
  }

  private static String onNode(String node, Instant began, Finding part) {
    Duration after = Duration.between(began, part.since());
    return "on Node "
        + node
        + (after.compareTo(Duration.ofMinutes(1)) < 0
            ? ", began together with it"
            : ", began " + DurationText.text(after) + " after it");
  }

  private Optional<String> owner(Finding part) {
    return part.owner()
        .filter(o -> root.owner().filter(o::equals).isPresent())
        .map(o -> "of the same " + o.kind() + " " + o.name());
  }
}
