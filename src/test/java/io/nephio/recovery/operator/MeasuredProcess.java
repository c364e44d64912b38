package io.nephio.recovery.operator;

import io.nephio.recovery.deploy.DeployedManifests;
import io.nephio.recovery.servers.CommandLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/** A process and what Linux tells of it. */
final class MeasuredProcess implements AutoCloseable {
  /** Memory limit of the pod. The shipped Deployment has 512 MiB. */
  static final int LIMIT_MB = Integer.getInteger("benchmark.memory", 512);

  private static final String PROGRAM = "deploy/recovery-operator";
  private static final int TICKS_PER_SECOND = 100;

  private static boolean isArchived;

  private final Process process;
  private final long started = System.nanoTime();

  private MeasuredProcess(Process process) {
    this.process = process;
  }

  static MeasuredProcess start(Path log, Map<String, String> environment, List<String> command) {
    try {
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().putAll(environment);
      builder.redirectOutput(log.toFile());
      return new MeasuredProcess(builder.start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts the operator as its image does, on a machine as small as its pod. */
  static MeasuredProcess operator(Path folder, TestEnvironment env) throws IOException {
    if (!isArchived) {
      CommandLine.run(Path.of("."), PROGRAM, "--archive");
      isArchived = true;
    }
    return operator(folder, env, List.of(PROGRAM));
  }

  /** Starts the operator by this command, on a machine as small as its pod. */
  static MeasuredProcess operator(Path folder, TestEnvironment env, List<String> command)
      throws IOException {
    List<String> all = new ArrayList<>(command);
    all.addAll(List.of("operator", "--http-host=127.0.0.1", "--http-port=0"));
    return start(folder.resolve("operator.log"), environment(folder, env), all);
  }

  private static Map<String, String> environment(Path folder, TestEnvironment env)
      throws IOException {
    Map<String, String> environment = DeployedManifests.environment("recovery-operator-0");
    environment.put("GIT_SERVER_URL", env.gitea.url());
    environment.put(
        "KUBECONFIG",
        Files.writeString(
                folder.resolve("management"),
                env.management.kubeconfig(
                    TestEnvironment.OPERATOR,
                    "system:serviceaccounts",
                    "system:serviceaccounts:" + DeployedManifests.NAMESPACE))
            .toString());
    environment.put("RECOVERY_JAR", System.getProperty("recovery.jar"));
    environment.put("JAVA_TOOL_OPTIONS", "-XX:MaxRAM=" + LIMIT_MB + "m");
    return environment;
  }

  /** Returns the bytes of the heap that are still in use after a garbage collection. */
  long liveBytes() throws IOException {
    String histogram = jcmd("GC.class_histogram");
    String total = histogram.substring(histogram.lastIndexOf("Total")).strip();
    return Long.parseLong(total.split(" +", -1)[2]);
  }

  /** Asks its Java. */
  String jcmd(String command) throws IOException {
    Process jcmd =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                "" + process.pid(),
                command)
            .start();
    return new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /** Returns how long it has been running. */
  Duration age() {
    return Duration.ofNanos(System.nanoTime() - started);
  }

  /** Lets it run for this time. */
  void runFor(Duration time) {
    Awaitility.await().pollDelay(time).atMost(time.plusSeconds(5)).until(() -> true);
  }

  boolean isRunning() {
    return process.isAlive();
  }

  /** Returns the processor time that it has used. */
  Duration processorTime() {
    String[] fields = read("stat").replaceAll("^.*\\) ", "").split(" ", -1);
    long ticks = Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
    return Duration.ofMillis(ticks * 1000 / TICKS_PER_SECOND);
  }

  /** Returns a number from its status, such as VmHWM in kB. */
  long status(String field) {
    return read("status")
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElseThrow();
  }

  private String read(String file) {
    try {
      return Files.readString(Path.of("/proc", "" + process.pid(), file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.destroy();
    try {
      process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
