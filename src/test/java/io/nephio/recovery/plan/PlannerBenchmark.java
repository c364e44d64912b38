package io.nephio.recovery.plan;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.silent;
import static io.nephio.recovery.facts.FleetSample.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.facts.ClusterResourcesSample;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.ledger.Ledger;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures how long it takes to judge and plan a large cluster when half of it fails. The result is
 * the median CPU time of the thread, after some runs that warm up the JIT compiler.
 */
class PlannerBenchmark {
  private static final int WARM_UP = 10;
  private static final int RUNS = 21;
  private static final Duration LIMIT = Duration.ofMillis(100);

  /**
   * Failures in the same second count as a network failure. Failures far apart open the breaker.
   *
   * @param spread seconds between two failures
   * @param pods number of pods that crash on every failing Node
   */
  @ParameterizedTest(name = "{0} of {1}, {2} s apart, {3} pods on each")
  @CsvSource({"1000, 2000, 0, 0", "1000, 2000, 400, 0", "1000, 2000, 0, 2", "1000, 2000, 400, 2"})
  void aMassFailureIsOneDecisionAtOnce(int down, int all, int spread, int pods) {
    Fleet fleet = fleet(down, all, spread, pods);
    ThreadMXBean clock = ManagementFactory.getThreadMXBean();
    long[] nanos = new long[RUNS];
    for (int i = -WARM_UP; i < RUNS; i++) {
      long start = clock.getCurrentThreadCpuTime();
      Plan plan = TestPlans.plan(TestPolicies.policy(""), fleet, Ledger.empty(), NOW);
      if (i >= 0) {
        nanos[i] = clock.getCurrentThreadCpuTime() - start;
      }
      assertThat(plan.decisions()).singleElement().isInstanceOf(Decision.Manual.class);
    }
    Arrays.sort(nanos);
    Duration median = Duration.ofNanos(nanos[RUNS / 2]);
    System.out.printf(
        "%d of %d, %d s apart, %d pods on each: median %.1f ms, slowest %.1f ms%n",
        down, all, spread, pods, median.toNanos() / 1e6, nanos[RUNS - 1] / 1e6);
    assertThat(median).isLessThan(LIMIT);
  }

  private static Fleet fleet(int down, int all, int spread, int pods) {
    List<Machine> machines = new ArrayList<>();
    List<Node> nodes = new ArrayList<>();
    ClusterResourcesSample inside = contents();
    for (int i = 0; i < all; i++) {
      String name = "w" + i;
      machines.add(
          worker(name).ownedByDeployment("md-" + i % 10).failureDomain("zone-" + i % 3).machine());
      if (i < down) {
        Instant since = ago("PT1H").minusSeconds((long) i * spread);
        nodes.add(silent(name, since));
        for (int p = 0; p < pods; p++) {
          inside.pods(
              pod("p-" + i + "-" + p)
                  .ownedBy("StatefulSet", "s" + i)
                  .on(name)
                  .crashing(ago("PT30M")));
        }
      }
    }
    return new Fleet(
        List.of(
            cluster("c").machines(machines).nodes(nodes).contents(inside.contents()).cluster()));
  }
}
