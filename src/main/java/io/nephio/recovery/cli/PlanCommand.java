package io.nephio.recovery.cli;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.FindingsCache;
import io.nephio.recovery.observe.files.FleetFileReader;
import io.nephio.recovery.observe.files.InputFiles;
import io.nephio.recovery.observe.files.InputSnapshot;
import io.nephio.recovery.observe.files.WorkloadSource;
import io.nephio.recovery.packages.GitServerAddresses;
import io.nephio.recovery.packages.ManifestLog;
import io.nephio.recovery.packages.PackageEditor;
import io.nephio.recovery.packages.PackageLocator;
import io.nephio.recovery.plan.ClusterState;
import io.nephio.recovery.plan.Plan;
import io.nephio.recovery.plan.PlanContext;
import io.nephio.recovery.plan.Planner;
import io.nephio.recovery.plan.PolicyAssignment;
import io.nephio.recovery.record.ProposalDraft;
import io.nephio.recovery.repair.OperatorLocation;
import io.nephio.recovery.web.PolicyState;
import io.nephio.recovery.web.StatusPage;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Plans what the operator would propose, from files or from the clusters themselves. */
@Command(
    name = "plan",
    description =
        "Tells what would be proposed, for the objects in files or for the clusters as they are"
            + " now. Changes nothing in any cluster.",
    exitCodeList = {
      "0:nothing to propose",
      "10:remediations proposed",
      "1:bad input",
      "2:wrong usage"
    })
final class PlanCommand extends TerminalCommand {
  private static final int PROPOSED = 10;

  enum Format {
    text,
    json,
    html
  }

  @Option(
      names = "--policy",
      paramLabel = "FILE",
      arity = "1..*",
      description =
          "ClusterPolicies; with --kubeconfig they may be left out: those of the cluster count,"
              + " else the defaults")
  List<String> policies = List.of();

  @Mixin KubeconfigOptions cluster = new KubeconfigOptions();

  @Option(
      names = "--management",
      paramLabel = "PATH",
      arity = "1..*",
      description =
          "objects of the management cluster: a file, a directory, or - for standard input")
  List<String> management = List.of();

  @Option(
      names = "--workload",
      paramLabel = "[NAMESPACE/]CLUSTER=PATH",
      arity = "1..*",
      description = "objects of a workload cluster")
  List<String> workloads = List.of();

  @Option(
      names = "--repo",
      paramLabel = "OWNER/NAME=DIR",
      arity = "1..*",
      description = "local repository that stands for one of the Git server")
  List<String> repositories = List.of();

  @Option(
      names = "--record",
      description = "write the branch of every proposal into its local repository")
  boolean record;

  @Option(
      names = "--kubectl",
      description =
          "also print, for each proposal, what does the same by hand while the Git server is down;"
              + " runs none of it")
  boolean kubectl;

  @Option(
      names = "--at",
      paramLabel = "RFC3339",
      description =
          "the instant to judge at (default: for each cluster, the newest observation in its dump)")
  @Nullable String at;

  @Option(
      names = {"-o", "--output"},
      description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
  Format format = Format.text;

  @Override
  public Integer call() {
    Map<String, Path> directories = directories();
    Optional<Instant> given = Optional.ofNullable(at).map(this::parse);
    InputSnapshot seen = cluster.given() ? live() : files(sources());
    seen.notes().forEach(commandLine().getErr()::println);
    if (given.isEmpty()) {
      seen.times().unknown().forEach(commandLine().getErr()::println);
    }
    Instant instant = given.or(seen.times()::newest).orElseGet(Instant::now);
    Map<ClusterRef, Instant> seenAt = given.isEmpty() ? seen.times().clusters() : Map.of();
    try (LocalRepositories places = LocalRepositories.open(directories)) {
      List<PolicyPlan> plans = plans(seen, places, instant, seenAt);
      List<ProposalDraft> drafts = plans.stream().flatMap(p -> p.drafts().stream()).toList();
      places.prepare(drafts, record);
      print(
          switch (format) {
            case text -> PlanText.text(instant, plans, uncovered(seen, plans), columns());
            case json -> PlanJson.text(instant, plans, places);
            case html -> page(instant, plans, seen);
          });
      if (kubectl && format == Format.text) {
        print(new ManualRepairs(seen.ledger(), cluster.kubectlFlags()).text(plans));
      }
      if (record && !record(drafts, places)) {
        return Recovery.BAD_INPUT;
      }
      return drafts.isEmpty() ? 0 : PROPOSED;
    }
  }

  /** Shells tell the width of the terminal only to programs for which it is exported. */
  private static int columns() {
    String given = System.getenv("COLUMNS");
    return given != null && given.matches("[0-9]{1,4}")
        ? Integer.parseInt(given)
        : PlanText.DEFAULT_COLUMNS;
  }

  private InputSnapshot files(List<WorkloadSource> sources) {
    if (policies.isEmpty()) {
      throw usage("--policy FILE is missing, or --kubeconfig to look at the clusters", null);
    }
    return new FleetFileReader(new InputFiles(System.in))
        .read(policies, management, sources, Instant.now());
  }

  private InputSnapshot live() {
    if (!management.isEmpty() || !workloads.isEmpty()) {
      throw usage("--kubeconfig reads the clusters: leave out --management and --workload", null);
    }
    List<Policy> given = policies.isEmpty() ? List.of() : files(List.of()).policies();
    try (KubernetesClient client = cluster.connect(null)) {
      return new LiveInput(client, commandLine().getErr()).read(given, Instant.now());
    }
  }

  private static List<PolicyPlan> plans(
      InputSnapshot seen,
      LocalRepositories repositories,
      Instant now,
      Map<ClusterRef, Instant> seenAt) {
    PolicyAssignment assignment = new PolicyAssignment(seen.policies());
    List<PolicyPlan> plans = new ArrayList<>();
    for (Policy policy : assignment.policies()) {
      Fleet fleet = assignment.of(policy, seen.fleet());
      PackageLocator places = new PackageLocator(policy, GitServerAddresses.UNKNOWN);
      Plan plan =
          Planner.plan(
              policy,
              fleet,
              seen.ledger(),
              FailureHistory.EMPTY,
              new PlanContext(
                  OperatorLocation.NOWHERE,
                  GitServerAddresses.UNKNOWN,
                  PackageEditor.restorable(places, repositories::packages),
                  new ManifestLog(places, repositories::packages),
                  seen.policies(),
                  seenAt),
              new FindingsCache(),
              now);
      plans.add(PolicyPlan.of(policy, plan, seen.ledger(), repositories));
    }
    return plans;
  }

  private static List<ClusterRef> uncovered(InputSnapshot seen, List<PolicyPlan> plans) {
    Set<ClusterRef> covered =
        plans.stream()
            .flatMap(p -> p.plan().clusters().stream())
            .map(ClusterState::cluster)
            .collect(Collectors.toSet());
    return seen.fleet().clusters().stream()
        .map(Cluster::ref)
        .filter(c -> !covered.contains(c))
        .toList();
  }

  private static String page(Instant now, List<PolicyPlan> plans, InputSnapshot seen) {
    List<PolicyState> states =
        new ArrayList<>(plans.stream().map(p -> PolicyState.of(p.plan())).toList());
    for (ClusterRef cluster : uncovered(seen, plans)) {
      String problem = "No ClusterPolicy covers " + cluster + ", so nothing is judged there.";
      states.add(new PolicyState(Optional.empty(), Map.of(), List.of(problem)));
    }
    return StatusPage.html(states, seen.ledger(), now, false);
  }

  /** Writes the branches. Returns whether all of them exist now. */
  private boolean record(List<ProposalDraft> drafts, LocalRepositories repositories) {
    boolean done = true;
    for (ProposalDraft draft : drafts) {
      BranchWriteResult written = repositories.write(draft);
      done &= written.done();
      if (!written.done()) {
        commandLine().getErr().println(draft.id().branch() + ": " + written.outcome());
      }
      if (format == Format.text) {
        print(written.text(repositories.diffs(draft)));
      }
    }
    return done;
  }

  private void print(String text) {
    PrintWriter out = commandLine().getOut();
    out.print(text);
    out.flush();
  }

  private Map<String, Path> directories() {
    Map<String, Path> directories = new TreeMap<>();
    for (String text : repositories) {
      int equals = text.indexOf('=');
      if (equals <= 0 || equals == text.length() - 1 || !text.substring(0, equals).contains("/")) {
        throw usage("--repo: '" + text + "' is not OWNER/NAME=DIR", null);
      }
      directories.put(text.substring(0, equals), Path.of(text.substring(equals + 1)));
    }
    if (record && directories.isEmpty()) {
      throw usage("--record needs --repo OWNER/NAME=DIR: the place to write to", null);
    }
    return directories;
  }

  private ParameterException usage(String text, @Nullable Throwable cause) {
    return new ParameterException(commandLine(), text, cause);
  }

  private List<WorkloadSource> sources() {
    try {
      return workloads.stream().map(WorkloadSource::parse).toList();
    } catch (IllegalArgumentException e) {
      throw usage("--workload: " + e.getMessage(), e);
    }
  }

  private Instant parse(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException e) {
      throw usage("--at: '" + text + "' is not a time like 2026-01-01T00:00:00Z", e);
    }
  }
}
