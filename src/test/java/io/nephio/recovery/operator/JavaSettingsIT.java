package io.nephio.recovery.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.deploy.DeployedManifests;
import io.nephio.recovery.servers.CommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts the operator in each of the ways in which people do, and asks its Java. */
class JavaSettingsIT {
  private static TestEnvironment env;

  @TempDir Path folder;

  @BeforeAll
  static void start() {
    env = new TestEnvironment();
    env.applyPolicy(DeployedManifests.NAMESPACE, "fleet");
  }

  @AfterAll
  static void stop() {
    env.close();
  }

  @Test
  void theArchiveOfTheImageHoldsTheClassesOfAWholeStart() throws IOException {
    Path jar = Files.copy(Path.of("target/recovery.jar"), folder.resolve("recovery.jar"));
    Path loaded = folder.resolve("classes");
    String own = "RECOVERY_JAR=" + jar;
    CommandLine.run(Path.of("."), "env", own, "deploy/recovery-operator", "--archive");
    String log = "JDK_JAVA_OPTIONS=-Xlog:class+load:file=" + loaded;

    try (MeasuredProcess operator =
        MeasuredProcess.operator(
            folder, env, List.of("env", own, log, "deploy/recovery-operator"))) {
      TestEnvironment.waiting()
          .failFast(() -> !operator.isRunning())
          .ignoreExceptions()
          .until(() -> Files.readString(loaded).contains("plan.Planner "));
    }

    assertThat(Files.readAllLines(loaded))
        .filteredOn(line -> line.matches(".*[.](ssl.Finished|KindInformer|Sessions|Planner) .*"))
        .hasSize(4)
        .allMatch(line -> line.contains("source: shared objects file"));
  }

  /** Without its settings, Java has optimized methods of libraries by then. */
  @ParameterizedTest
  @ValueSource(
      strings = {"java -jar target/recovery.jar", "bin/recovery", "deploy/recovery-operator"})
  void itCostsTheSameHoweverItIsStarted(String command) throws IOException {
    try (MeasuredProcess operator =
        MeasuredProcess.operator(folder, env, List.of(command.split(" ", -1)))) {
      env.awaitPasses(50);

      assertThat(operator.jcmd("Compiler.codelist").lines())
          .anyMatch(line -> line.matches("\\d+ 1 \\d com\\.fasterxml.*"))
          .noneMatch(line -> line.matches("\\d+ 4 \\d (com|io|org)\\..*"));
      assertThat(operator.jcmd("VM.system_properties")).contains("common.parallelism=2");
    }
  }
}
