package io.nephio.recovery.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.nephio.recovery.api.ClusterPolicy;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.Remediation;
import io.nephio.recovery.deploy.DeployedManifests;
import io.nephio.recovery.servers.AuditEntry;
import io.nephio.recovery.servers.ServerBinaries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what more clusters cost, each with 20 Machines and 1,000 pods. The baseline is a program
 * in Go that only keeps client-go's informers over the same clusters.
 */
class FleetBenchmark {
  private static final List<Integer> SIZES =
      Stream.of(System.getProperty("benchmark.clusters", "10,30,100").split(","))
          .map(Integer::valueOf)
          .toList();
  private static final int PODS = 1_000;
  private static final int FAILURES = 10;
  private static final int STARTS = 5;

  /** Every pull request is looked at closely once in this time. */
  private static final Duration REST = Duration.ofMinutes(1);

  @TempDir private static Path folder;
  @AutoClose private TestEnvironment env = new TestEnvironment();
  @AutoClose private final LargeFleet fleet = new LargeFleet(env.capi, env.workload);

  /** Watches the policy: to ask for it ten times a second would slow down the operator alone. */
  @AutoClose private SharedIndexInformer<ClusterPolicy> policies;

  private int failed;

  /** What a program needed until it had seen all clusters, and afterwards. */
  private record Figures(
      Duration seen, Duration processor, long peak, long threads, double atRest) {
    static Figures of(MeasuredProcess process, BooleanSupplier done) {
      Duration seen = timeUntil(process, done);
      Duration until = process.processorTime();
      // Those threads that only the start needed end first.
      double atRest = FleetBenchmark.atRest(process, REST.dividedBy(4));
      return new Figures(
          seen, until, process.status("VmHWM") / 1024, process.status("Threads"), atRest);
    }

    String row(int clusters, String program, String detection) {
      return "| %d | %s | %.1f s | %.1f s | %d MB | %d | %.1f %% | %s |"
          .formatted(
              clusters,
              program,
              seen.toMillis() / 1000.0,
              processor.toMillis() / 1000.0,
              peak,
              threads,
              atRest,
              detection);
    }
  }

  @Test
  void aHundredClustersFitIntoTheShippedLimits() throws IOException {
    print("| clusters | program | seen | processor | memory | threads | at rest | detected |");
    fleet.createContents(PODS);
    fleet.startHeartbeats();
    env.management.apply(LargeFleet.POLICY);
    policies = env.management.client().resources(ClusterPolicy.class).inAnyNamespace().inform();
    Figures last = null;
    double waiting = 0;
    double ratio = 0;
    for (int size : SIZES) {
      fleet.grow(size);
      ratio = compareStarts(size);
      try (MeasuredProcess informers = informers(size)) {
        print(Figures.of(informers, FleetBenchmark::isSynced).row(size, "client-go", ""));
      }
      clearStatus();
      try (MeasuredProcess operator = MeasuredProcess.operator(folder, env)) {
        last = Figures.of(operator, () -> seen() == size);
        print(last.row(size, "operator", latencies()));
        openProposals();
        // A pull request is read again in its first two minutes, and in those after a start.
        waiting = atRest(operator, REST.multipliedBy(2));
        print("%d clusters, 20 proposals that wait: %.1f %% at rest".formatted(size, waiting));
      }
      clearStatus();
      try (MeasuredProcess operator = MeasuredProcess.operator(folder, env)) {
        print(Figures.of(operator, () -> seen() == size).row(size, "operator, 20 proposals", ""));
      }
      repair();
    }
    print(whileOthersHang(SIZES.get(SIZES.size() - 1)));
    assertThat(last.peak()).as("MB").isLessThan(MeasuredProcess.LIMIT_MB);
    assertThat(last.threads()).isLessThan(60);
    assertThat(waiting).as("per cent of a core, with proposals").isLessThan(2);
    assertThat(ratio).as("start, against client-go").isLessThanOrEqualTo(1.5);
  }

  /** Starts both in turn, because the speed of a machine changes. Returns the median ratio. */
  private double compareStarts(int size) throws IOException {
    List<Double> ratios = new ArrayList<>();
    for (int i = 0; i < STARTS; i++) {
      long theirs;
      try (MeasuredProcess informers = informers(size)) {
        theirs = timeUntil(informers, FleetBenchmark::isSynced).toMillis();
      }
      clearStatus();
      try (MeasuredProcess operator = MeasuredProcess.operator(folder, env)) {
        long ours = timeUntil(operator, () -> seen() == size).toMillis();
        ratios.add((double) ours / theirs);
        print(
            "%d clusters seen after %d ms, by client-go after %d ms".formatted(size, ours, theirs));
      }
    }
    Collections.sort(ratios);
    return ratios.get(STARTS / 2);
  }

  /** Returns the per cent of a core that it takes in the minute that begins after this time. */
  private static double atRest(MeasuredProcess process, Duration after) {
    process.runFor(after);
    Duration before = process.processorTime();
    process.runFor(REST);
    return 100.0 * process.processorTime().minus(before).toMillis() / REST.toMillis();
  }

  private static Duration timeUntil(MeasuredProcess process, BooleanSupplier done) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(5))
        .pollInterval(Duration.ofMillis(50))
        .failFast(() -> !process.isRunning())
        .until(done::getAsBoolean);
    return process.age();
  }

  private static void print(String row) {
    System.out.println("benchmark: " + row);
  }

  /** Lets nearly a third of the clusters accept connections and never answer. */
  private String whileOthersHang(int size) throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 4096, InetAddress.getLoopbackAddress())) {
      String nowhere =
          env.workload
              .kubeconfig()
              .replace(env.workload.url(), "https://127.0.0.1:" + silent.getLocalPort());
      int hanging = size * 3 / 10;
      fleet.redirect(size - hanging, size, nowhere);
      clearStatus();
      try (MeasuredProcess operator = MeasuredProcess.operator(folder, env)) {
        Figures figures = Figures.of(operator, () -> seen() == size - hanging);
        return figures.row(size, "operator, " + hanging + " hang", latencies());
      }
    }
  }

  private MeasuredProcess informers(int size) throws IOException {
    Path kubeconfig = Files.writeString(folder.resolve("workload"), env.workload.kubeconfig());
    List<String> command = new ArrayList<>();
    command.add(ServerBinaries.folder("informers").resolve("informers").toString());
    command.addAll(Collections.nCopies(size, kubeconfig.toString()));
    return MeasuredProcess.start(folder.resolve("informers.log"), Map.of(), command);
  }

  /** Lets one Machine after the other fail, each in another cluster. */
  private String latencies() {
    List<Long> times = new ArrayList<>();
    for (int i = 0; i < FAILURES; i++) {
      int cluster = failed++;
      fleet.fail(cluster, 0);
      TestEnvironment.waiting().until(() -> isProposed(cluster));
      times.add(Duration.between(failedAt(cluster).at(), last(created()).at()).toMillis());
    }
    Collections.sort(times);
    return "P50 %d ms, longest %d ms".formatted(times.get(FAILURES / 2), times.get(FAILURES - 1));
  }

  /** Lets a second Machine fail in each cluster, and waits until both are proposed. */
  private void openProposals() {
    for (int i = failed - FAILURES; i < failed; i++) {
      fleet.fail(i, 1);
    }
    TestEnvironment.waiting().until(() -> proposed() == 2 * FAILURES);
  }

  private long proposed() {
    return env.remediations().stream().filter(r -> r.status().phase() == Phase.Proposed).count();
  }

  /** Asks the API server. To read the whole audit log again and again would slow it down. */
  private boolean isProposed(int cluster) {
    return env.remediations().stream()
        .anyMatch(r -> r.getMetadata().getName().contains(LargeFleet.name(cluster)));
  }

  /** Removes what has failed and what was proposed, because the next operator would look at it. */
  private void repair() {
    for (int i = 0; i < failed; i++) {
      fleet.repair(i, 0);
      fleet.repair(i, 1);
    }
    env.management.client().resources(Remediation.class).inAnyNamespace().delete();
  }

  private List<AuditEntry> created() {
    return env.management.audit().stream()
        .filter(e -> e.verb().equals("create") && e.resource().equals("remediations"))
        .toList();
  }

  private AuditEntry failedAt(int cluster) {
    return last(
        env.management.audit().stream()
            .filter(e -> e.resource().equals("machines") && e.subresource().equals("status"))
            .filter(e -> e.namespace().equals(LargeFleet.name(cluster)))
            .toList());
  }

  private static AuditEntry last(List<AuditEntry> entries) {
    return entries.get(entries.size() - 1);
  }

  private long seen() {
    return policies.getStore().list().stream()
        .flatMap(policy -> policy.status().clusters().stream())
        .filter(c -> c.state().equals("Healthy") || c.state().equals("Degraded"))
        .count();
  }

  /** Otherwise the next operator seems to have seen all clusters before it has started. */
  private void clearStatus() {
    env.management
        .client()
        .resources(ClusterPolicy.class)
        .inNamespace(DeployedManifests.NAMESPACE)
        .withName("fleet")
        .editStatus(
            policy -> {
              policy.setStatus(null);
              return policy;
            });
    TestEnvironment.waiting().until(() -> seen() == 0);
  }

  private static boolean isSynced() {
    try {
      return Files.readString(folder.resolve("informers.log")).contains("synced");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
