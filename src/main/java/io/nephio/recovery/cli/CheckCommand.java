package io.nephio.recovery.cli;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.check.CheckResult;
import io.nephio.recovery.check.InstallationCheck;
import io.nephio.recovery.clusters.ApiErrors;
import io.nephio.recovery.operator.Settings;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks an installation before the operator starts. */
@Command(
    name = "check",
    description =
        "Checks what the operator needs: clusters, rights, Git server, repositories. Changes"
            + " nothing. Reads the same environment as the operator: see 'recovery operator"
            + " --help'.",
    exitCodeList = {"0:the operator can start", "1:something is missing", "2:wrong usage"})
final class CheckCommand extends TerminalCommand {
  @Mixin KubeconfigOptions cluster = new KubeconfigOptions();

  @Option(
      names = "--as",
      paramLabel = "USER",
      description =
          "check the rights of this user, such as"
              + " system:serviceaccount:recovery-system:recovery-operator")
  @Nullable String user;

  @Override
  public Integer call() {
    return run(Settings.of(System.getenv()));
  }

  int run(Settings settings) {
    PrintWriter out = commandLine().getOut();
    Map<CheckResult.Level, Integer> count = new EnumMap<>(CheckResult.Level.class);
    try (KubernetesClient management = cluster.connect(user)) {
      new InstallationCheck(
              management,
              settings,
              result -> {
                out.println(result);
                count.merge(result.level(), 1, Integer::sum);
              })
          .run(Instant.now());
    } catch (KubernetesClientException e) {
      throw new IllegalArgumentException("the management cluster: " + ApiErrors.text(e), e);
    }
    int failed = count.getOrDefault(CheckResult.Level.failed, 0);
    int warnings = count.getOrDefault(CheckResult.Level.warning, 0);
    out.println(failed + " failed, " + warnings + " to improve");
    return failed == 0 ? 0 : 1;
  }
}
