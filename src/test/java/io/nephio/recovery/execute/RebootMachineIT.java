package io.nephio.recovery.execute;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import io.nephio.recovery.plan.LedgerEntries;
import io.nephio.recovery.servers.ClusterApi;
import io.nephio.recovery.servers.FaultProxy;
import io.nephio.recovery.servers.KubeApiServer;
import io.nephio.recovery.servers.Metal3;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the real definition of BareMetalHost. The test plays Metal3's controller. */
class RebootMachineIT {
  private static final String USER = "recovery-operator";
  private static final String LABEL = "recovery.nephio.io/approved";
  private static final String BOOT_ID = "recovery.nephio.io/boot-id";
  private static final String REBOOT = "reboot.metal3.io";
  private static final Fence INTACT = Optional::empty;

  @AutoClose private static KubeApiServer server;
  @AutoClose private static Connections connections;
  private static ClusterApi capi;
  private static Metal3 metal3;
  private static GenericKubernetesResource set;
  private static ActionExecutor reboot;
  private static int count;

  /** The operator's time. */
  private static Instant now = Instant.EPOCH;

  private GenericKubernetesResource machine;
  private GenericKubernetesResource host;
  private LedgerEntry entry;

  @BeforeAll
  static void start() {
    server = KubeApiServer.start("management");
    capi = ClusterApi.install(server);
    metal3 = new Metal3(server);
    set =
        capi.createMachineSet(
            capi.createMachineDeployment(capi.createCluster("edge", "one"), "md", 3));
    connections = new Connections(server.client(USER, "system:masters"));
    reboot = reboot(connections);
  }

  private static ActionExecutor reboot(Connections connections) {
    RemediationSpec spec = LedgerEntries.worker(RemediationStatus.empty()).spec();
    return new ActionExecutors(connections, () -> now, merged -> Optional.empty())
        .of(
            LedgerEntries.spec(
                Action.RebootMachine, spec.cluster(), spec.target(), spec.machine(), spec.owner()))
        .orElseThrow();
  }

  @BeforeEach
  void machine() {
    now = Instant.now().minusSeconds(10);
    machine = capi.createWorkerMachine(set, "m" + count++);
    host = metal3.createHost(machine, "boot-1");
    entry = entry(machine.getMetadata().getUid());
  }

  private LedgerEntry entry(String uid) {
    String name = machine.getMetadata().getName();
    RemediationSpec spec = LedgerEntries.worker(RemediationStatus.empty()).spec();
    return new LedgerEntry(
        "one-" + name + "-1f2e3d4c",
        LedgerEntries.spec(
            Action.RebootMachine,
            spec.cluster(),
            spec.target(),
            new RemediationSpec.MachineRef("edge", name, uid),
            spec.owner()),
        RemediationStatus.empty()
            .withExecution(new RemediationStatus.Execution(now, null, null, false, null)));
  }

  @Test
  void metal3IsAskedOnceAndTheMarkProvesThatTheHostWasOff() {
    assertThat(reboot.progress(entry)).isEqualTo(new ExecutionProgress.NotStarted());
    assertThat(reboot.act(entry, INTACT)).isEqualTo(new ActionOutcome.Asked());

    assertThat(annotations())
        .containsEntry(REBOOT, "{\"mode\":\"hard\"}")
        .containsEntry(BOOT_ID, "boot-1");
    assertThat(metadata().getLabels()).containsEntry(LABEL, entry.name());
    assertThat(reboot.act(entry, INTACT)).isInstanceOf(ActionOutcome.Safe.class);
    assertThat(changes()).containsExactly("patch baremetalhosts");

    reconcileUntil("off");
    assertThat(reboot.progress(entry))
        .isEqualTo(
            new ExecutionProgress.Asked(
                "Metal3 has not switched off BareMetalHost edge/%s yet"
                    .formatted(metadata().getName())));
    metal3.reconcile(host);
    assertThat(reboot.progress(entry)).isEqualTo(new ExecutionProgress.Happened());
    reconcileUntil("on");
    assertThat(reboot.progress(entry)).isEqualTo(new ExecutionProgress.Happened());
  }

  @Test
  void aRequestThatAPersonTakesBackIsNoReboot() {
    reboot.act(entry, INTACT);
    server.client().resource(metal3.read(host)).edit(RebootMachineIT::withoutRequest);

    assertThat(reboot.progress(entry))
        .isEqualTo(
            new ExecutionProgress.Stopped(
                "someone has withdrawn the request to reboot BareMetalHost edge/"
                    + metadata().getName()));
    assertThat(reboot.undo(entry)).hasValueSatisfying(w -> assertThat(w).contains("may still"));
    assertThat(reboot.progress(entry)).isInstanceOf(ExecutionProgress.Withdrawn.class);
  }

  private static GenericKubernetesResource withoutRequest(GenericKubernetesResource host) {
    host.getMetadata().getAnnotations().remove(REBOOT);
    return host;
  }

  @Test
  void afterwardsOnlyTheMarksAreRemoved() {
    reboot.act(entry, INTACT);
    reconcileUntil("off");
    reconcileUntil("on");
    annotate(REBOOT, "");

    assertThat(reboot.cleanUp(entry, true)).isEmpty();

    assertThat(annotations()).containsKey(REBOOT).doesNotContainKey(BOOT_ID);
    assertThat(metadata().getLabels()).isNullOrEmpty();
    assertThat(reboot.cleanUp(entry, true)).as("again").isEmpty();
  }

  @Test
  void aRequestThatIsWithdrawnMayStillHappenForSevenMinutes() {
    reboot.act(entry, INTACT);
    Instant withdrawn = now;

    assertThat(reboot.undo(entry)).get().asString().contains("withdrawn, and may still happen");

    assertThat(annotations()).doesNotContainKey(REBOOT).containsKey(BOOT_ID);
    metal3.reconcile(host);
    now = withdrawn.plus(Duration.ofMinutes(7)).minusSeconds(1);
    assertThat(reboot.undo(entry)).get().asString().contains("withdrawn, and may still happen");
    assertThat(reboot.progress(entry)).isInstanceOf(ExecutionProgress.Withdrawn.class);

    now = withdrawn.plus(Duration.ofMinutes(7));
    assertThat(reboot.undo(entry)).isEmpty();
    assertThat(annotations()).isNullOrEmpty();
    assertThat(reboot.progress(entry)).isEqualTo(new ExecutionProgress.NotStarted());
    assertThat((Boolean) metal3.read(host).get("status", "poweredOn")).isTrue();
  }

  /** Its power management answers only after the withdrawal, and Ironic has kept the order. */
  @ParameterizedTest(name = "noticed when it is {0}")
  @ValueSource(strings = {"off", "on"})
  void aHostThatGoesOffAfterTheWithdrawalIsNoticed(String seen) {
    reboot.act(entry, INTACT);
    metal3.setReachable(host, false);
    metal3.reconcile(host);
    assertThat((String) metal3.read(host).get("status", "operationalStatus")).isEqualTo("OK");
    reboot.undo(entry);
    metal3.reconcile(host);
    assertThat(reboot.progress(entry)).isInstanceOf(ExecutionProgress.Withdrawn.class);

    metal3.setReachable(host, true);
    reconcileUntil("off");
    if (seen.equals("on")) {
      reconcileUntil("on");
    }

    assertThat(reboot.progress(entry)).isEqualTo(new ExecutionProgress.WithdrawnTooLate());
    assertThat(reboot.undo(entry)).get().asString().endsWith("has been switched off anyway");
  }

  @Test
  void whatOthersDoToTheHostAfterTheWithdrawalIsNotOurs() {
    reboot.act(entry, INTACT);
    reboot.undo(entry);
    annotate("reboot.metal3.io/kured", "");
    reconcileUntil("off");

    assertThat(reboot.progress(entry)).isInstanceOf(ExecutionProgress.Withdrawn.class);
  }

  private void reconcileUntil(String power) {
    boolean on = power.equals("on");
    for (int i = 0; i < 5 && !metal3.read(host).get("status", "poweredOn").equals(on); i++) {
      metal3.reconcile(host);
    }
    assertThat((Boolean) metal3.read(host).get("status", "poweredOn")).isEqualTo(on);
  }

  /** The ledger is lost, or the host came from another management cluster. */
  @Test
  void aRequestThatNoRemediationStandsForIsWithdrawn() {
    reboot.act(entry, INTACT);
    LedgerEntry living =
        new LedgerEntry(
            entry.name(), entry.spec(), entry.status().with(Phase.Executing, "Started", ""));

    new AbandonedRequests(server.client(), () -> new Ledger(List.of(living))).withdraw();
    assertThat(annotations()).containsKey(REBOOT);

    new AbandonedRequests(server.client(), Ledger::empty).withdraw();
    assertThat(annotations()).doesNotContainKey(REBOOT);
  }

  @ParameterizedTest
  @CsvSource({
    "baremetalhost.metal3.io/paused, it is annotated baremetalhost.metal3.io/paused",
    "reboot.metal3.io/kured, it is being rebooted (reboot.metal3.io/kured)"
  })
  void aHostThatOthersWorkOnIsLeftAlone(String annotation, String why) {
    annotate(annotation, "");
    assertNothingIsAsked(entry, INTACT, "BareMetalHost edge/" + metadata().getName() + ": " + why);
  }

  @Test
  void theHostOfAnotherMachineOfTheNameIsLeftAlone() {
    assertNothingIsAsked(entry("another-uid"), INTACT, "the Machine is gone");
  }

  @Test
  void aHostThatSaysItIsUsedByAnotherMachineIsLeftAlone() {
    server
        .client()
        .resource(metal3.read(host))
        .edit(
            h -> {
              Map<String, Object> consumer = h.get("spec", "consumerRef");
              consumer.put("name", "another");
              return h;
            });
    assertNothingIsAsked(entry, INTACT, "the Machine has no BareMetalHost");
  }

  @Test
  void behindABrokenFenceNobodyIsAsked() {
    assertNothingIsAsked(
        entry, () -> Optional.of("another process leads"), "another process leads");
  }

  @Test
  void aHostThatChangesBetweenReadAndRequestIsLeftAlone() {
    Fence touching =
        () -> {
          annotate("touched", "x");
          return Optional.empty();
        };
    assertNothingIsAsked(entry, touching, "the BareMetalHost has just changed");
  }

  private void assertNothingIsAsked(LedgerEntry entry, Fence fence, String why) {
    assertThat(reboot.act(entry, fence)).isEqualTo(new ActionOutcome.Safe(why));
    assertThat(reboot.progress(entry)).isEqualTo(new ExecutionProgress.NotStarted());
    assertThat(changes()).isEmpty();
  }

  @Test
  void aRequestWhoseAnswerIsLostIsNotMadeAgain() {
    var cutter =
        new FaultProxy.Interceptor() {
          @Override
          public boolean forwardsResponse(FaultProxy.Request request) {
            return !request.method().equals("PATCH");
          }
        };
    try (FaultProxy line =
            FaultProxy.to(server, server.kubeconfig(USER, "system:masters"), cutter);
        KubernetesClient over =
            new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(line.kubeconfig()))
                .build();
        Connections cut = new Connections(over)) {
      assertThat(reboot(cut).act(entry, INTACT)).isInstanceOf(ActionOutcome.Unknown.class);
    }
    assertThat(reboot.progress(entry)).isInstanceOf(ExecutionProgress.Asked.class);
    assertThat(changes()).containsExactly("patch baremetalhosts");
  }

  private void annotate(String key, String value) {
    server
        .client()
        .resource(metal3.read(host))
        .edit(
            h -> {
              h.getMetadata().getAnnotations().put(key, value);
              return h;
            });
  }

  private ObjectMeta metadata() {
    return metal3.read(host).getMetadata();
  }

  private Map<String, String> annotations() {
    return metadata().getAnnotations();
  }

  /** Returns what the operator has changed about this host. */
  private List<String> changes() {
    return server.audit().stream()
        .filter(e -> e.user().equals(USER) && e.code() < 300)
        .filter(e -> !List.of("get", "list", "watch").contains(e.verb()))
        .filter(e -> e.name().equals(metadata().getName()))
        .map(e -> e.verb() + " " + e.resource())
        .toList();
  }
}
