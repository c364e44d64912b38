package io.nephio.recovery.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nephio.recovery.validation.Problem;
import io.nephio.recovery.validation.RuleId;
import io.nephio.recovery.validation.Severity;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Checks files against the rules of the kpt function. */
@Command(
    name = "validate",
    description =
        "Tells what is wrong with the ClusterPolicies and Remediations in these files and packages,"
            + " which are checked together.",
    exitCodeList = {"0:no errors", "1:errors", "2:wrong usage"})
final class ValidateCommand extends TerminalCommand {
  enum Format {
    text,
    json
  }

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description =
          "YAML or JSON, or the folder of a kpt package; - is standard input. Other kinds in it are"
              + " ignored")
  List<String> files = List.of();

  @Option(names = "--strict", description = "warnings count as errors")
  boolean strict;

  @Option(
      names = "--mute",
      paramLabel = "RULE",
      split = ",",
      description = "leave out a rule, by the id in brackets behind its results")
  List<String> muted = List.of();

  @Option(
      names = {"-o", "--output"},
      description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
  Format format = Format.text;

  @Override
  public Integer call() {
    muted.forEach(this::requireMutable);
    List<FileProblem> remarks =
        FileValidation.of(files, System.in).stream()
            .filter(r -> !muted.contains(r.rule()))
            .map(
                r ->
                    strict && r.severity() == Severity.warning ? r.withSeverity(Severity.error) : r)
            .toList();
    PrintWriter out = commandLine().getOut();
    if (format == Format.json) {
      out.println(json(remarks));
    } else {
      remarks.forEach(r -> out.println(r.text()));
    }
    out.flush();
    return remarks.stream().anyMatch(r -> r.severity() == Severity.error) ? 1 : 0;
  }

  private void requireMutable(String id) {
    if (RuleId.of(id).filter(RuleId::canBeMuted).isEmpty()) {
      throw new ParameterException(
          commandLine(), "--mute: '" + id + "' is no rule that can be muted");
    }
  }

  private static String json(List<FileProblem> remarks) {
    ObjectNode out = JsonNodeFactory.instance.objectNode().put("schemaVersion", 1);
    ArrayNode results = out.putArray("results");
    for (FileProblem remark : remarks) {
      Problem problem = remark.problem();
      results
          .addObject()
          .put("severity", remark.severity().name())
          .put("rule", remark.rule())
          .put("file", remark.file())
          .put("line", remark.line() == 0 ? null : remark.line())
          .put("kind", remark.kind())
          .put("namespace", remark.namespace())
          .put("name", remark.name())
          .put("field", problem == null ? null : problem.field().text())
          .put("message", problem == null ? remark.message() : problem.message())
          .put("currentValue", problem == null ? null : problem.current())
          .put("proposedValue", problem == null ? null : problem.proposed());
    }
    return out.toPrettyString();
  }
}
