package io.nephio.recovery.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the windows of a project, for the Application smf at half past ten on a Saturday in UTC.
 */
class SyncWindowsTest {
  private static final Instant SATURDAY = Instant.parse("2026-12-19T22:30:00Z");

  private static final GenericKubernetesResource SMF =
      Serialization.unmarshal(
          """
          apiVersion: argoproj.io/v1alpha1
          kind: Application
          metadata: {namespace: argocd, name: smf}
          spec: {destination: {server: "https://10.0.0.7:6443", namespace: core}}
          """,
          GenericKubernetesResource.class);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the schedule is cron's
          deny 0 22 * * * 1h           | true
          deny 0 22 * * * 30m          | false
          deny 0 22 * * * 30m1s        | true
          deny 0 23 * * * 1h           | false
          deny 0 0 * * * 24h           | true
          deny */15 * * * * 1m         | true
          deny */20 * * * * 1m         | false
          deny 0-40/10 22-23 * * * 5m  | true
          deny 0 20,22 * * * 1h        | true
          deny 0 22 * * 6 1h           | true
          deny 0 22 * * SAT 1h         | true
          deny 0 22 * * mon-fri 1h     | false
          deny 0 22 * * fri 25h        | true
          deny 0 22 19 12 * 1h         | true
          deny 0 22 19 nov ? 1h        | false
          deny 0 22 1 * sat 1h         | true
          deny 0 22 1 * * 1h           | false
          deny 0 0 1 1 * 8760h         | true
          # without an open one that allows it, it may not sync
          allow 0 22 * * * 1h          | false
          allow 0 2 * * * 1h           | true
          allow 0 2 * * * 1h; allow 0 22 * * * 1h | false
          allow 0 22 * * * 1h; deny 0 22 * * * 1h | true
          # Argo CD syncs nothing if it cannot read one
          deny at night 1h             | true
          """)
  void theyAreClosed(String windows, boolean closed) {
    assertThat(areClosed(windows, "applications: ['*']")).isEqualTo(closed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          applications: [smf]                           | true
          applications: ['s*']                          | true
          applications: [amf]                           | false
          namespaces: [core]                            | true
          clusters: ['https://10.0.0.*']                | true
          clusters: [in-cluster]                        | false
          applications: [amf], namespaces: [core]       | true
          applications: [amf], namespaces: [core], andOperator: true | false
          applications: [smf], namespaces: [core], andOperator: true | true
          applications: [smf], timeZone: Europe/Berlin  | false
          applications: [smf], timeZone: Atlantis       | true
          """)
  void aWindowIsForSomeOnly(String fields, boolean closed) {
    assertThat(areClosed("deny 0 22 * * * 1h", fields)).isEqualTo(closed);
  }

  private static boolean areClosed(String windows, String fields) {
    String list =
        windows.replaceAll(
            "(\\w+) ([^;]+) (\\w+)(; |$)",
            "{kind: $1, schedule: '$2', duration: $3, " + fields.replace("$", "") + "},");
    return new SyncWindows(SMF)
        .areClosed(
            Serialization.unmarshal(
                "apiVersion: argoproj.io/v1alpha1\nkind: AppProject\nspec: {syncWindows: ["
                    + list
                    + "]}",
                GenericKubernetesResource.class),
            SATURDAY);
  }
}
