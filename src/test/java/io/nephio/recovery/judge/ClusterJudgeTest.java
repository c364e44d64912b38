package io.nephio.recovery.judge;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static io.nephio.recovery.facts.FleetSample.ago;
import static io.nephio.recovery.facts.FleetSample.cluster;
import static io.nephio.recovery.facts.FleetSample.condition;
import static io.nephio.recovery.facts.FleetSample.conditionWithoutTime;
import static io.nephio.recovery.facts.FleetSample.kubeadmControlPlane;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.facts.ClusterApiResources;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.ControlPlaneSample;
import io.nephio.recovery.facts.InfraCluster;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.ObjectRef;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ClusterJudgeTest {
  private static final Instant LATER = NOW.plusSeconds(7200);

  @ParameterizedTest
  @CsvSource({"PT0S, false", "PT9M59S, false", "PT10M, true", "PT11M, true"})
  void anUnreachableClusterIsDueAfterControlPlaneTimeout(String since, boolean due) {
    assertThat(
            judge(cluster("c").connectivity(new Connectivity.Unreachable(ago(since), "timeout"))))
        .singleElement()
        .satisfies(f -> assertThat(f.reason()).isEqualTo(Reason.ClusterUnreachable))
        .satisfies(f -> assertThat(f.message()).contains("timeout"))
        .satisfies(f -> assertThat(f.isDue(NOW)).isEqualTo(due));
  }

  static Stream<Arguments> dueAtOnce() {
    return Stream.of(
        arguments(
            cluster("c").connectivity(new Connectivity.CredentialProblem(NOW, "401")),
            Reason.CredentialProblem,
            NOW),
        arguments(
            cluster("c").infrastructure(condition("InfraReady", Status.False, ago("PT1M"))),
            Reason.InfraUnready,
            ago("PT1M")),
        arguments(
            cluster("c").infrastructure(conditionWithoutTime("InfraReady", Status.False)),
            Reason.InfraUnready,
            NOW),
        arguments(
            cluster("c").infrastructure(condition("InfraReady", Status.False, LATER)),
            Reason.InfraUnready,
            NOW),
        arguments(
            cluster("c").connectivity(new Connectivity.CredentialProblem(LATER, "x509")),
            Reason.CredentialProblem,
            NOW));
  }

  @ParameterizedTest
  @MethodSource("dueAtOnce")
  void refusalsAndInfrastructureNeedNoThreshold(
      ClusterSample cluster, Reason reason, Instant since) {
    assertThat(judge(cluster))
        .singleElement()
        .satisfies(f -> assertThat(f.reason()).isEqualTo(reason))
        .satisfies(f -> assertThat(f.since()).isEqualTo(since))
        .satisfies(f -> assertThat(f.isDue(NOW)).isTrue());
  }

  static Stream<Arguments> nothingProven() {
    return Stream.of(
        arguments(cluster("c")),
        arguments(cluster("c").connectivity(new Connectivity.NotTried())),
        arguments(cluster("c").infrastructure(condition("InfraReady", Status.True, NOW))),
        arguments(cluster("c").infrastructure(condition("InfraReady", Status.Unknown, NOW))),
        arguments(
            cluster("c").connectivity(new Connectivity.Unreachable(ago("PT1H"), "")).paused()),
        arguments(
            cluster("c").connectivity(new Connectivity.Unreachable(ago("PT1H"), "")).deleting()));
  }

  @ParameterizedTest
  @MethodSource("nothingProven")
  void unknownIsNotFailed(ClusterSample cluster) {
    assertThat(judge(cluster)).isEmpty();
  }

  private static InfraCluster infra(Boolean provisioned, Condition... ready) {
    return new InfraCluster(
        new ObjectRef("infrastructure.cluster.x-k8s.io/v1", "DevCluster", "default", "i", ""),
        Optional.ofNullable(provisioned),
        Stream.of(ready).findFirst());
  }

  static Stream<Arguments> infrastructures() {
    Condition bad = condition("Ready", Status.False, ago("PT5M"));
    Condition well = condition("Ready", Status.True, ago("PT5M"));
    Condition unknown = condition("Ready", Status.Unknown, ago("PT5M"));
    return Stream.of(
        arguments("not looked at", kubeadmControlPlane(), ""),
        arguments("provisioned", kubeadmControlPlane().infra(infra(true)), ""),
        arguments("provisioned and Ready", kubeadmControlPlane().infra(infra(true, well)), ""),
        arguments("its provider does not tell", kubeadmControlPlane().infra(infra(null)), ""),
        arguments("nobody knows", kubeadmControlPlane().infra(infra(true, unknown)), ""),
        arguments(
            "provisioned, and broken",
            kubeadmControlPlane().infra(infra(true, bad)),
            "InfraUnready c 5m Due"),
        arguments("the ref leads nowhere", kubeadmControlPlane().infra(), "InfraUnready c 0m Due"),
        arguments(
            "no more provisioned",
            kubeadmControlPlane().infra(infra(false)),
            "InfraUnready c 0m Due"),
        arguments(
            "being made for the first time",
            kubeadmControlPlane().neverInitialized().infra(infra(false, bad)),
            "InfraUnready c 5m Pending, ControlPlaneUnhealthy kcp 2880m Due"),
        arguments(
            "being made for too long",
            kubeadmControlPlane()
                .neverInitialized()
                .infra(infra(false, condition("Ready", Status.False, ago("PT10M")))),
            "InfraUnready c 10m Due, ControlPlaneUnhealthy kcp 2880m Due"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("infrastructures")
  void theInfraClusterTellsWhereTheClusterDoesNot(
      String what, ControlPlaneSample around, String found) {
    assertThat(FindingText.describe(cluster("c").clusterApi(around.clusterApi())))
        .as(what)
        .isEqualTo(found);
  }

  static Stream<Arguments> probes() {
    Condition lost = condition("RemoteConnectionProbe", Status.False, ago("PT20M"));
    Condition lately = condition("RemoteConnectionProbe", Status.False, ago("PT9M"));
    Condition unknown = condition("RemoteConnectionProbe", Status.Unknown, ago("PT20M"));
    Connectivity notTried = new Connectivity.NotTried();
    return Stream.of(
        arguments(notTried, true, lost, "ClusterUnreachable c 20m Due"),
        arguments(notTried, true, lately, "ClusterUnreachable c 9m Pending"),
        arguments(notTried, true, unknown, ""),
        arguments(notTried, false, lost, ""),
        arguments(new Connectivity.Reached(), true, lost, ""),
        arguments(
            new Connectivity.Unreachable(ago("PT1M"), "timeout"),
            true,
            lost,
            "ClusterUnreachable c 1m Pending"));
  }

  /**
   * The probe of Cluster API counts only if the operator did not try itself. A cluster that never
   * answered is still being created.
   */
  @ParameterizedTest(name = "{0}, initialized {1}: {2}")
  @MethodSource("probes")
  void theProbeOfClusterApiCountsForWhoDidNotTry(
      Connectivity connectivity, boolean initialized, Condition probe, String found) {
    ClusterApiResources says =
        new ClusterApiResources(
            Optional.of(ago("PT48H")),
            List.of(probe),
            Optional.of(initialized),
            "",
            new Listing.NotRead<>(),
            new Listing.NotRead<>(),
            new Listing.NotRead<>(),
            new Listing.NotRead<>(),
            new Listing.NotRead<>(),
            new Listing.NotRead<>(),
            List.of(),
            List.of());
    assertThat(FindingText.describe(cluster("c").connectivity(connectivity).clusterApi(says)))
        .isEqualTo(found);
  }

  private static List<Finding> judge(ClusterSample cluster) {
    return TestFindings.of(cluster.cluster(), ClusterPolicySpec.defaults(), NOW);
  }
}
