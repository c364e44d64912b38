package io.nephio.recovery.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.Remediation;
import io.nephio.recovery.deploy.DeployedManifests;
import io.nephio.recovery.servers.FaultProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures how long the operator takes when very many Machines fail at once. */
class MassFailureBenchmark {
  private static final int FORTY = 40;
  private static final int HUNDRED = 100;
  private static final int LIMIT = 50;

  /**
   * Number of failures in each cluster before the measurement. An operator in production has not
   * just been started either.
   */
  private static final int WARM_UP = 10;

  @TempDir private static Path folder;
  @AutoClose private TestEnvironment env = new TestEnvironment();
  private final RequestRecorder recorder = new RequestRecorder();
  @AutoClose private FaultProxy proxy = FaultProxy.to(env.gitea.url(), recorder);

  @Test
  void aHundredOfTenRepositoriesThoughGiteaIsStartedAgain() {
    long start = System.nanoTime();
    MassFailureIT.proposeDuringRestart(env, proxy.url(), 10);
    report("100 remediations of 10 repositories", start);
  }

  /** One policy covers a hundred clusters. The limit is reached, by those that failed first. */
  @Test
  void oneMachineInEachOfAHundredClusters() {
    LargeFleet fleet = new LargeFleet(env.capi, env.workload);
    fleet.createContents(0);
    fleet.grow(HUNDRED);
    String namespace = DeployedManifests.NAMESPACE;
    env.applyPolicy(
        namespace,
        "fleet",
        "clusterNamespaces: ['*']\nmaxOpenPullRequests: " + LIMIT + "\n",
        "shortInterval: 30s\nlongInterval: 5m\n");
    env.start(proxy.url());
    MassFailure.waiting()
        .until(() -> env.readPolicy(namespace, "fleet").status().clusters().size() == HUNDRED);
    long start = System.nanoTime();
    List<String> failed = fleet.failAll(1);
    report("100 Machines of 100 clusters have failed", start);
    MassFailure.waiting().until(() -> inPhase(Phase.Proposed).size() == LIMIT);
    report(LIMIT + " of them are proposed", start);
    TestEnvironment.waiting()
        .during(Duration.ofSeconds(5))
        .until(() -> env.remediations().size() == LIMIT);
    assertThat(inPhase(Phase.Proposed)).doesNotHaveDuplicates().isSubsetOf(failed);
    assertThat(failed.subList(0, LIMIT / 2)).isSubsetOf(inPhase(Phase.Proposed));
  }

  private List<String> inPhase(Phase phase) {
    return env.remediations().stream()
        .filter(r -> r.status().phase() == phase)
        .map(r -> r.spec().cluster().name())
        .toList();
  }

  /**
   * Compares the operator, run as its image does, with one push of all branches and a call for each
   * pull request, before and after it.
   */
  @Test
  void fortyOfOneRepositoryTakeLittleLongerThanByHand() throws IOException {
    long earlier = fortyByHand("earlier");
    MassFailure storm =
        MassFailure.create(env, "forty", Collections.nCopies(FORTY / 10, "nephio/forty"), 10);
    MassFailure before =
        MassFailure.create(
            env, "before", Collections.nCopies(FORTY / 10, "nephio/before"), WARM_UP);
    long took;
    try (MeasuredProcess operator = MeasuredProcess.operator(folder, env);
        var ledger =
            env.management.client().resources(Remediation.class).inAnyNamespace().inform()) {
      before.start();
      MassFailure.waiting().until(() -> before.proposed() == WARM_UP * FORTY / 10);
      before.deleteObjects();
      TestEnvironment.waiting().until(() -> clustersSeen("forty") == FORTY / 10);
      storm.start();
      Duration processor = operator.processorTime();
      long start = System.nanoTime();
      MassFailure.waiting()
          .pollInterval(Duration.ofMillis(50))
          .until(() -> proposed(ledger) == FORTY);
      took = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      processor = operator.processorTime().minus(processor);
      System.out.println("benchmark: forty took " + took + " ms, and " + processor + " of a core");
    }
    long byHand = (earlier + fortyByHand("later")) / 2;
    System.out.println("benchmark: the same by hand: " + byHand + " ms");
    assertThat(took).isLessThan(byHand * 13 / 10);
    assertThat(storm.pullRequests()).hasSize(FORTY);
  }

  /** Counts in a watch: to list once a second would end the measurement up to a second late. */
  private static long proposed(SharedIndexInformer<Remediation> ledger) {
    return ledger.getStore().list().stream()
        .filter(r -> r.status().phase() == Phase.Proposed)
        .filter(r -> r.status().proposal().repository().equals("nephio/forty"))
        .count();
  }

  private long fortyByHand(String name) {
    String repository = "nephio/" + name;
    env.createRepository(repository);
    return ManualProposal.in(folder, env.gitea, repository)
        .propose(IntStream.range(0, FORTY).mapToObj(i -> "by-hand-" + i).toList());
  }

  private long clustersSeen(String name) {
    return IntStream.range(0, FORTY / 10)
        .filter(i -> !env.readPolicy(name + i, "fleet").status().clusters().isEmpty())
        .count();
  }

  private long report(String what, long start) {
    long took = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    System.out.println("benchmark: " + what + ": " + took + " ms\n" + recorder.summary());
    return took;
  }
}
