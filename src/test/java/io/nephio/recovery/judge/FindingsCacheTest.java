package io.nephio.recovery.judge;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.contents;
import static io.nephio.recovery.facts.FleetSample.pod;
import static io.nephio.recovery.facts.FleetSample.ready;
import static io.nephio.recovery.facts.FleetSample.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterResourcesSample;
import io.nephio.recovery.facts.FleetSample;
import io.nephio.recovery.facts.PodSample;
import io.nephio.recovery.judge.FindingsCache.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Looks twice at a cluster, and tells whether it was judged twice. */
class FindingsCacheTest {

  static Stream<Arguments> cases() {
    PodSample healthy = pod("p").on("w1");
    PodSample crashing = pod("p").on("w1").crashing(ago("PT1H"));
    PodSample between = pod("p").betweenCrashes(ago("PT1H"), 5, ago("PT2M"));
    return Stream.of(
        arguments("a healthy pod stays healthy", of(healthy), of(healthy), "PT24H", false),
        arguments("another pod fails", of(healthy), of(crashing), "PT1S", true),
        arguments("it goes on to fail", of(crashing), of(crashing), "PT24H", false),
        arguments("a Lease is renewed", of(healthy), renewed(healthy), "PT1S", false),
        arguments("it may crash again", of(between), of(between), "PT7M59S", false),
        arguments("it has run for long enough", of(between), of(between), "PT8M", true),
        arguments("the clock goes back", of(healthy), of(healthy), "PT-1S", true),
        arguments("its grace period lasts", ending(), ending(), "PT29S", false),
        arguments("its grace period ends", ending(), ending(), "PT30S", true));
  }

  private static ClusterResourcesSample of(PodSample pod) {
    return contents().pods(pod).lease("w1", ago("PT5S"));
  }

  private static ClusterResourcesSample renewed(PodSample pod) {
    return contents().pods(pod).lease("w1", NOW);
  }

  private static ClusterResourcesSample ending() {
    PodSample pod = pod("p").ownedBy("StatefulSet", "db").unready(ago("PT1M"));
    return contents()
        .workloads(workload("StatefulSet", "db").ready(0, 1))
        .pods(pod.terminating(NOW.plusSeconds(30)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cases")
  void judgesAgainWhatMayHaveChanged(
      String name,
      ClusterResourcesSample first,
      ClusterResourcesSample second,
      Duration later,
      boolean again) {
    FindingsCache cache = new FindingsCache();
    AtomicInteger judged = new AtomicInteger();

    find(cache, cluster(first), NOW, judged);
    List<Finding> findings = find(cache, cluster(second), NOW.plus(later), judged);

    assertThat(judged.get() == 2).isEqualTo(again);
    assertThat(findings)
        .isEqualTo(find(new FindingsCache(), cluster(second), NOW.plus(later), judged));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a Ready Node renews its Lease,  true,  PT0S, PT1S, 1",
    "its Lease is listed as expired, true,  PT1M, PT1S, 2",
    "its Lease runs out,             true,  PT5S, PT1M, 2",
    "a silent Node renews its Lease, false, PT0S, PT1S, 2"
  })
  void judgesNodesAgainOnlyForALeaseThatMatters(
      String name, boolean isReady, String renewed, Duration later, int times) {
    FindingsCache cache = new FindingsCache();
    AtomicInteger judged = new AtomicInteger();
    var node = isReady ? ready("w1") : FleetSample.silent("w1", ago("PT1H"));
    Function<String, Cluster> withLease =
        age ->
            FleetSample.cluster("c")
                .nodes(node)
                .contents(contents().lease("w1", ago(age)).contents())
                .cluster();

    find(cache, Part.MACHINES, withLease.apply("PT5S"), NOW, judged);
    find(cache, Part.MACHINES, withLease.apply(renewed), NOW.plus(later), judged);

    assertThat(judged).hasValue(times);
  }

  @Test
  void forgetsClustersThatAreGone() {
    FindingsCache cache = new FindingsCache();
    AtomicInteger judged = new AtomicInteger();
    Cluster cluster = cluster(of(pod("p").on("w1")));

    find(cache, cluster, NOW, judged);
    cache.retain(Set.of(cluster.ref()));
    find(cache, cluster, NOW, judged);
    assertThat(judged).hasValue(1);
    cache.retain(Set.of());
    find(cache, cluster, NOW, judged);
    assertThat(judged).hasValue(2);
  }

  private static Cluster cluster(ClusterResourcesSample inside) {
    return FleetSample.cluster("c").nodes(ready("w1")).contents(inside.contents()).cluster();
  }

  private static List<Finding> find(
      FindingsCache cache, Cluster cluster, Instant now, AtomicInteger judged) {
    return find(cache, Part.PODS, cluster, now, judged);
  }

  private static List<Finding> find(
      FindingsCache cache, Part part, Cluster cluster, Instant now, AtomicInteger judged) {
    return cache.findings(
        part,
        new ClusterContext(cluster, ClusterPolicySpec.defaults(), FailureHistory.EMPTY, now),
        context -> {
          judged.incrementAndGet();
          return Stream.of(new PodJudge(context).judge(), new WorkloadJudge(context).judge())
              .flatMap(List::stream)
              .toList();
        });
  }
}
