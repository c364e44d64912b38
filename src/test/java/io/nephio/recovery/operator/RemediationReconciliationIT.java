package io.nephio.recovery.operator;

import static io.nephio.recovery.facts.FleetSample.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.Remediation;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationSpec.MachineRef;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.api.RemediationStatus.Approval;
import io.nephio.recovery.api.RemediationStatus.Execution;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.git.CallListener;
import io.nephio.recovery.observe.live.FleetWatcher;
import io.nephio.recovery.plan.LedgerEntries;
import io.nephio.recovery.pullrequests.GitSessionProvider;
import io.nephio.recovery.servers.ClusterApi;
import io.nephio.recovery.servers.KubeApiServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests ledger entries that the operator did not write itself, without a Git server. */
class RemediationReconciliationIT {
  @AutoClose private static KubeApiServer server;
  @AutoClose private static Connections connections;
  @AutoClose private static FleetWatcher fleet;
  @AutoClose private static GitSessionProvider git;
  private static LedgerStore ledger;
  private static RemediationReconciliation pass;
  private static int count;

  @BeforeAll
  static void start() {
    server = KubeApiServer.start("management");
    ClusterApi.install(server);
    List.of("clusterpolicies", "remediations")
        .forEach(kind -> server.apply(Path.of("crds/" + kind + ".recovery.nephio.io.yaml")));
    KubernetesClient client = server.client();
    connections = new Connections(client);
    fleet = new FleetWatcher(connections, () -> {}, InstantSource.system());
    Settings settings = Settings.of(Map.of("GIT_SERVER_URL", "http://127.0.0.1:1"));
    git = new GitSessionProvider(client, settings.git(), CallListener.NONE);
    ledger = new LedgerStore(client, settings.shard());
    pass =
        new RemediationReconciliation(
            SharedServices.of(client, settings, connections, fleet, git, () -> NOW),
            new RemediationEvents(
                new EventRecorder(client, "op-0", () -> NOW),
                new Metrics(new SimpleMeterRegistry()),
                new ReconcileTrigger<>("changes", Duration.ZERO, known -> Stream.empty())),
            () -> true);
    TestEnvironment.waiting().ignoreExceptions().until(() -> ledger.read().entries().isEmpty());
  }

  @ParameterizedTest(name = "{0} without {1}")
  @CsvSource({
    "Approved, approval, Refused",
    "Executing, approval, Unknown",
    "Executing, execution, Unknown",
    "Verifying, execution, Unknown",
  })
  void aPhaseWithoutItsFactsIsForAPersonAndNothingIsDone(Phase phase, String missing, Phase end) {
    RemediationStatus status = RemediationStatus.empty().with(phase, "", "");
    if (!missing.equals("approval")) {
      status =
          status.withApproval(new Approval("alice", NOW, "merge", NOW.plusSeconds(600), List.of()));
    } else if (phase == Phase.Executing) {
      status = status.withExecution(new Execution(NOW, null, null, false, null));
    }
    Remediation remediation = create(status);

    run(remediation);

    RemediationStatus after = read(remediation).status();
    assertThat(after.phase()).isEqualTo(end);
    assertThat(after.reason()).isEqualTo("LedgerCorrupt");
    assertThat(after.message()).isEqualTo("the ledger says " + phase + " but has no " + missing);
  }

  /** Nothing is left to uncordon in a cluster that no longer exists. */
  @Test
  void aDrainOfAClusterThatIsGoneEnds() {
    RemediationSpec drain =
        LedgerEntries.spec(
            Action.DrainNode,
            spec().cluster(),
            new RemediationSpec.Target("v1", "Node", null, "n1", "node-uid-n1"),
            null,
            null);
    Remediation remediation =
        create(
            drain,
            RemediationStatus.empty()
                .with(Phase.Executing, "", "")
                .withApproval(
                    new Approval("alice", NOW.minusSeconds(1800), "merge", NOW, List.of()))
                .withExecution(new Execution(NOW.minusSeconds(1800), null, null, true, null)));

    TestEnvironment.waiting()
        .until(
            () -> {
              run(remediation);
              return read(remediation).status().phase() == Phase.Unknown;
            });
  }

  @Test
  void whatIsDeletedByHandIsForgotten() {
    Remediation remediation = create(RemediationStatus.empty());
    server.client().resource(remediation).delete();

    assertThat(run(remediation)).isEmpty();
  }

  @Test
  void whoeverLosesTheRaceHasWrittenNothing() {
    Remediation read = create(RemediationStatus.empty());
    RemediationStatus first = RemediationStatus.empty().with(Phase.Healed, "First", "");

    assertThat(ledger.write(read, first)).isPresent();
    assertThat(ledger.write(read, RemediationStatus.empty().with(Phase.Failed, "Second", "")))
        .isEmpty();
    assertThat(read(read).status().reason()).isEqualTo("First");
  }

  /** The API server accepts long texts, because the API records cut them. */
  @Test
  void whatOthersSayIsNeverTooLongToBeWritten() {
    Remediation read = create(RemediationStatus.empty());
    RemediationStatus blocked =
        new io.nephio.recovery.lifecycle.StatusTransitions(RemediationStatus.empty(), NOW)
            .blocked("GitRefused", "🔥".repeat(100_000), NOW.plusSeconds(1))
            .orElseThrow()
            .with(Phase.Detected, "r".repeat(10_000), "\u0000é".repeat(10_000));

    assertThat(ledger.write(read, blocked)).isPresent();
  }

  /** The API server counts the bytes of a note. */
  @ParameterizedTest
  @CsvSource({"a, 980", "é, 480", "電, 320", "🔥, 500"})
  void aLongNoteIsCutAndItsEventWritten(String letter, int length) {
    Remediation about = create(RemediationStatus.empty());

    new EventRecorder(server.client(), "op-0", () -> NOW)
        .record(about, EventRecorder.Type.Normal, "Long", "Plan", letter.repeat(2_000));

    assertThat(server.client().events().v1().events().inNamespace("default").list().getItems())
        .filteredOn(event -> event.getNote().startsWith(letter.repeat(9)))
        .singleElement()
        .satisfies(
            event -> assertThat(event.getNote()).hasSizeBetween(length - 1, length).endsWith("…"));
  }

  private static Optional<Duration> run(Remediation remediation) {
    return pass.run(remediation);
  }

  private static Remediation read(Remediation remediation) {
    return ledger.get("default", remediation.getMetadata().getName()).orElseThrow();
  }

  private static Remediation create(RemediationStatus status) {
    return create(spec(), status);
  }

  private static Remediation create(RemediationSpec spec, RemediationStatus status) {
    Remediation remediation = new Remediation();
    remediation.setMetadata(
        new ObjectMetaBuilder().withNamespace("default").withName("one-" + count++).build());
    remediation.setSpec(spec);
    Remediation created = server.client().resource(remediation).create();
    assertThat(ledger.write(created, status)).isPresent();
    return read(created);
  }

  private static RemediationSpec spec() {
    RemediationSpec original = LedgerEntries.worker(RemediationStatus.empty()).spec();
    return LedgerEntries.spec(
        original.action(),
        original.cluster(),
        original.target(),
        new MachineRef("default", "m1", "machine-uid-m1"),
        original.owner());
  }
}
