package io.nephio.recovery.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.facts.BareMetalHost;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.FleetSample;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.observe.ClusterObjects.Contract;
import io.nephio.recovery.plan.TestPlans;
import io.nephio.recovery.plan.TestPolicies;
import io.nephio.recovery.yaml.Unstructured;
import io.nephio.recovery.yaml.Yaml;
import io.nephio.recovery.yaml.YamlLimits;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BareMetalHostReaderTest {
  private static final String HOST =
      """
      apiVersion: metal3.io/v1alpha1
      kind: BareMetalHost
      metadata: {namespace: metal3, name: rack1-7, annotations: {baremetalhost.metal3.io/status: '{}'}}
      spec:
        online: true
        bmc: {address: "redfish://10.0.0.7", credentialsName: rack1-7-bmc}
        consumerRef: {kind: Metal3Machine, namespace: default, name: m1}
      status:
        operationalStatus: OK
        poweredOn: true
        provisioning: {state: provisioned}
      """;

  @ParameterizedTest
  @EnumSource(Contract.class)
  void aMachineLeadsToItsHostInBothContracts(Contract contract) {
    Cluster cluster =
        ClusterObjects.of(contract, "w1 metal3 rack1-7; w1 since 48h; node w1 Ready=Unknown@1h");

    assertThat(cluster.clusterApi().hosts().items())
        .extracting(host -> host.ref() + " of " + host.metal3Machine())
        .containsExactly("BareMetalHost default/rack1-7 of of-rack1-7");
    assertThat(
            TestPlans.plan(
                    TestPolicies.policy(""),
                    new Fleet(List.of(cluster)),
                    Ledger.empty(),
                    FleetSample.NOW)
                .proposals())
        .extracting(p -> p.plannedAction().action() + " " + p.plannedAction().target())
        .containsExactly("RebootMachine Node w1");
  }

  /** Without a Metal3Machine nobody asks for kinds that the server does not have. */
  @ParameterizedTest
  @EnumSource(Contract.class)
  void otherInfrastructureHasNoHosts(Contract contract) {
    assertThat(ClusterObjects.of(contract, "").clusterApi().hosts())
        .isEqualTo(new Listing.Read<>(List.of()));
  }

  /** Each line has a part of the host, its replacement, and why it is not rebooted. */
  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      nullValues = "",
      textBlock =
          """
          online: true            | online: true            |
          online: true            | online: false           | it is switched off on purpose (spec.online is false)
          poweredOn: true         | poweredOn: false        | it is off, and Metal3 is to switch it on
          baremetalhost.metal3.io/status | baremetalhost.metal3.io/paused | it is annotated baremetalhost.metal3.io/paused
          baremetalhost.metal3.io/status | reboot.metal3.io | it is being rebooted (reboot.metal3.io)
          operationalStatus: OK   | operationalStatus: servicing | its operational status is servicing
          state: provisioned      | state: deprovisioning   | its state is deprovisioning
          state: provisioned      | state: externally provisioned |
          state: provisioned      | state: available        | it is not provisioned
          credentialsName: rack1-7-bmc | credentialsName: "" | it has no power management (spec.bmc)
          online: true            | disablePowerOff: true, online: true | switching it off is disabled (spec.disablePowerOff)
          operationalStatus: OK   | errorType: power management error | Metal3 reports: power management error
          operationalStatus: OK   | conditions: [{type: Manageable, status: "False", reason: PowerFailure}] | Metal3 reports: PowerFailure
          operationalStatus: OK   | conditions: [{type: Manageable, status: "True", reason: Manageable}] |
          """)
  void whetherItCanBeRebootedIsReadFromTheHost(String written, String instead, String why) {
    String yaml = HOST.replace(written, instead.replace(", online", "\n  online"));
    BareMetalHost host = host(yaml);

    assertThat(host.heldReason().or(host::busyReason).or(host::powerProblem).orElse(null))
        .isEqualTo(why);
    assertThat(host.metal3Machine()).isEqualTo("m1");
    assertThat(BareMetalHostReader.isUsedBy(host, "m1")).isTrue();
    assertThat(BareMetalHostReader.isUsedBy(host, "m2")).isFalse();
  }

  /** While errors come and go, the time of the last change tells nothing about its power. */
  @ParameterizedTest
  @CsvSource({"0, 2026-03-01T11:50:00Z", "3,"})
  void aChangeWithoutErrorsTellsWhenItWasSwitchedOn(int errors, Instant changed) {
    String yaml = HOST + "  lastUpdated: 2026-03-01T11:50:00Z\n  errorCount: " + errors + "\n";

    assertThat(host(yaml).changed()).isEqualTo(Optional.ofNullable(changed));
  }

  private static BareMetalHost host(String yaml) {
    return BareMetalHostReader.host(
        new Unstructured((Map<?, ?>) Yaml.read(yaml, YamlLimits.OBJECTS).get(0).value()));
  }
}
