package io.nephio.recovery.observe.files;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.observe.MachineMapper;
import io.nephio.recovery.validation.PlacedObject;
import io.nephio.recovery.validation.Problem;
import io.nephio.recovery.validation.RuleId;
import io.nephio.recovery.validation.Severity;
import io.nephio.recovery.validation.Validator;
import io.nephio.recovery.yaml.Unstructured;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads ClusterPolicies from files and refuses those that an API server would refuse. */
record PolicyFileReader(List<String> problems, List<String> notes) {
  private static final ObjectMapper JSON = new ObjectMapper();

  List<Policy> read(ParsedObjects documents, List<String> paths) {
    List<ParsedObject> found =
        documents.objects().stream()
            .filter(d -> Validator.isMeant(d.tree().fields()))
            .filter(d -> !d.tree().kind().equals("Remediation"))
            .toList();
    if (found.isEmpty() && problems.isEmpty()) {
      problems.add(String.join(", ", paths) + ": no ClusterPolicy in it");
    }
    List<List<Problem>> validated =
        Validator.check(
            found.stream().map(d -> new PlacedObject(written(d), d.position())).toList());
    List<Policy> policies = new ArrayList<>();
    for (int i = 0; i < found.size(); i++) {
      if (!isRefused(found.get(i), validated.get(i))) {
        policy(found.get(i)).ifPresent(policies::add);
      }
    }
    return policies;
  }

  private Optional<Policy> policy(ParsedObject document) {
    Unstructured tree = document.tree();
    try {
      ClusterPolicySpec spec =
          JSON.convertValue(tree.tree("spec").fields(), ClusterPolicySpec.class);
      return Optional.of(
          new Policy(
              MachineMapper.namespace(tree),
              tree.name(),
              tree.text("metadata", "uid"),
              tree.string("metadata", "generation").map(PolicyFileReader::number).orElse(1L),
              tree.instant("metadata", "creationTimestamp").orElse(Instant.EPOCH),
              spec));
    } catch (IllegalArgumentException e) {
      problems.add(document.line(String.valueOf(e.getMessage()).lines().findFirst().orElse("")));
      return Optional.empty();
    }
  }

  /**
   * Tells every error that {@code recovery validate} finds too. Only what an API server would not
   * store prevents a plan.
   */
  private boolean isRefused(ParsedObject document, List<Problem> found) {
    List<Problem> refused = Validator.checkAdmission(written(document), null);
    refused.forEach(p -> problems.add(document.line(p.text())));
    for (Problem problem : found) {
      if (problem.severity() == Severity.error && !refused.contains(problem)) {
        boolean twice = problem.rule().equals(RuleId.SAME_OBJECT_TWICE.id());
        (twice ? problems : notes).add(document.line(problem.text()));
      }
    }
    return !refused.isEmpty();
  }

  /** What kubectl prints of a policy holds fields of the server, which are no mistake here. */
  private static Map<?, ?> written(ParsedObject document) {
    return Validator.withoutServerFields(document.tree().fields());
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      return 1;
    }
  }
}
