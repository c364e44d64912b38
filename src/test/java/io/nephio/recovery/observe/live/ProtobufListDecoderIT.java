package io.nephio.recovery.observe.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.nephio.recovery.facts.Pod;
import io.nephio.recovery.observe.ClusterResourcesMapper;
import io.nephio.recovery.observe.MachineMapper;
import io.nephio.recovery.servers.KubeApiServer;
import io.nephio.recovery.yaml.Unstructured;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lists the same objects in JSON and in Protocol Buffers. Together they have every field. */
class ProtobufListDecoderIT {
  private static final String RUNNING =
      """
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: default
        name: running
        labels: {app: web, pod-template-hash: 5f7c9, canary: ""}
        annotations: {kubernetes.io/config.mirror: abc}
        finalizers: [example.com/wait]
        ownerReferences:
        - {apiVersion: v1, kind: ConfigMap, name: other, uid: u1}
        - {apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u2, controller: true}
      spec:
        nodeName: n1
        containers: [{name: web, image: web}, {name: slow, image: slow}]
        initContainers: [{name: prepare, image: prepare}]
        volumes:
        - {name: scratch, emptyDir: {}}
        - {name: memory, emptyDir: {medium: Memory}}
        - {name: settings, configMap: {name: settings}}
      status:
        phase: Running
        conditions:
        - {type: PodScheduled, status: "True", lastTransitionTime: "2026-12-01T00:00:00Z"}
        - type: Ready
          status: "False"
          reason: ContainersNotReady
          message: "unready: wéb"
          lastTransitionTime: "2026-12-01T00:00:01Z"
        initContainerStatuses:
        - name: prepare
          ready: true
          restartCount: 0
          image: prepare
          imageID: ""
          state:
            terminated:
              exitCode: 0
              reason: Completed
              startedAt: "2026-12-01T00:00:02Z"
              finishedAt: "2026-12-01T00:00:03Z"
        containerStatuses:
        - name: web
          ready: false
          restartCount: 300
          image: web
          imageID: ""
          state: {waiting: {reason: CrashLoopBackOff, message: back-off}}
          lastState: {terminated: {exitCode: -1, reason: Error, message: "dial tcp db:1: connection refused"}}
        - name: slow
          ready: false
          started: false
          restartCount: 0
          image: slow
          imageID: ""
          state: {running: {startedAt: "2026-12-01T00:00:02Z"}}
      """;
  private static final String EVICTED =
      """
      apiVersion: v1
      kind: Pod
      metadata: {namespace: default, name: evicted}
      spec: {containers: [{name: web, image: web}]}
      status: {phase: Failed, reason: Evicted, message: The node was low on resource}
      """;

  private static final String NODE =
      """
      apiVersion: v1
      kind: Node
      metadata:
        name: n1
        labels: {zone: a}
        annotations: {example.com/note: kept}
        finalizers: [example.com/wait]
      spec:
        providerID: metal3://host
        unschedulable: true
        taints:
        - {key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: "2026-12-01T00:00:00Z"}
      status:
        images: [{names: [web], sizeBytes: 1}]
        conditions:
        - type: Ready
          status: Unknown
          reason: NodeStatusUnknown
          message: Kubelet stopped posting node status.
          lastHeartbeatTime: "2026-12-01T00:00:00Z"
          lastTransitionTime: "2026-12-01T00:00:01Z"
        nodeInfo:
          machineID: m1
          systemUUID: s1
          bootID: b1
          kernelVersion: ""
          osImage: ""
          containerRuntimeVersion: ""
          kubeletVersion: ""
          kubeProxyVersion: ""
          operatingSystem: ""
          architecture: ""
      """;
  private static final String CRD =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com, finalizers: [example.com/wait]}
      spec:
        group: example.com
        scope: Namespaced
        names: {plural: widgets, singular: widget, kind: Widget, listKind: WidgetList}
        versions:
        - name: v1
          served: true
          storage: true
          schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      """;

  private static final String LEASE =
      """
      apiVersion: coordination.k8s.io/v1
      kind: Lease
      metadata: {namespace: kube-node-lease, name: n1}
      spec:
        holderIdentity: n1
        leaseDurationSeconds: 30
        renewTime: "2026-12-01T00:00:00.123456Z"
      """;

  private static KubeApiServer server;

  /** A kind that is listed in Protocol Buffers, and how many objects of this test it has. */
  enum Kind {
    PODS("/api/v1/pods", "v1", "Pod", 2),
    NODES("/api/v1/nodes", "v1", "Node", 1),
    CRDS(
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
        "apiextensions.k8s.io/v1",
        "CustomResourceDefinition",
        1),
    LEASES(
        "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases",
        "coordination.k8s.io/v1",
        "Lease",
        1);

    private final String path;
    private final String apiVersion;
    private final String kind;
    private final int count;

    Kind(String path, String apiVersion, String kind, int count) {
      this.path = path;
      this.apiVersion = apiVersion;
      this.kind = kind;
      this.count = count;
    }

    Object fact(Unstructured item) {
      return switch (this) {
        case PODS -> ClusterResourcesMapper.pod(item);
        case NODES -> MachineMapper.node(item);
        case CRDS -> ClusterResourcesMapper.crd(item);
        case LEASES -> ClusterResourcesMapper.lease(item).orElseThrow();
      };
    }
  }

  @BeforeAll
  static void createObjects() {
    server = KubeApiServer.start("workload");
    for (String yaml : List.of(RUNNING, EVICTED, NODE)) {
      Resource<HasMetadata> object = server.client().resource(yaml);
      object.create();
      object
          .subresource("status")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              yaml.replaceFirst("(?s)\nspec:.*?\n(?=status:)", "\n"));
    }
    server.client().resource(LEASE).create();
    server.client().resource(CRD).create();
    server
        .client()
        .resource(CRD)
        .waitUntilCondition(ProtobufListDecoderIT::isEstablished, 1, TimeUnit.MINUTES);
    for (String yaml : List.of(RUNNING, NODE, CRD)) {
      server.client().resource(yaml).delete();
    }
  }

  private static boolean isEstablished(HasMetadata crd) {
    return Serialization.asJson(crd).contains("Established");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @EnumSource
  void bothFormatsGiveTheSameFacts(Kind kind) throws IOException {
    Decoded json = decode(kind, request(server, kind, "application/json", ""), 1_000);
    // The server itself writes in the meantime, and each write changes the version of the list.
    String sameState =
        "&resourceVersionMatch=Exact&resourceVersion="
            + json.list().text("metadata", "resourceVersion");
    byte[] bytes = request(server, kind, "application/vnd.kubernetes.protobuf", sameState);

    assertThat(bytes).startsWith('k', '8', 's');
    assertThat(json.facts()).hasSize(kind.count);
    for (int piece : List.of(1, 7, 1_000, 100_000)) {
      Decoded protobuf = decode(kind, bytes, piece);
      assertThat(protobuf.facts()).as("in pieces of " + piece).isEqualTo(json.facts());
      for (String field : List.of("resourceVersion", "continue")) {
        assertThat(protobuf.list().text("metadata", field))
            .isEqualTo(json.list().text("metadata", field));
      }
    }
  }

  /** Otherwise a field of a fact could be missing in one of the formats, and no test would tell. */
  @ParameterizedTest
  @EnumSource
  void theObjectsOfThisTestHaveEveryField(Kind kind) throws Exception {
    List<?> facts = decode(kind, request(server, kind, "application/json", ""), 1_000).facts();

    assertHaveEveryField(facts.get(0).getClass(), facts);
    if (kind == Kind.PODS) {
      assertHaveEveryField(
          Pod.Container.class,
          facts.stream().flatMap(p -> ((Pod) p).containers().stream()).toList());
    }
  }

  private static void assertHaveEveryField(Class<?> type, List<?> facts) throws Exception {
    for (RecordComponent field : type.getRecordComponents()) {
      List<Object> values = new ArrayList<>();
      for (Object fact : facts) {
        values.add(field.getAccessor().invoke(fact));
      }
      assertThat(values)
          .as(field.getName())
          .anyMatch(v -> !List.of("", false, 0, Optional.empty(), List.of(), Map.of()).contains(v));
    }
  }

  record Decoded(List<?> facts, Unstructured list) {}

  static byte[] request(KubeApiServer server, Kind kind, String mediaType, String version) {
    HttpClient http = server.client().getHttpClient();
    return http.sendAsync(
            http.newHttpRequestBuilder()
                .uri(server.url() + kind.path + "?limit=500" + version)
                .header("Accept", mediaType)
                .build(),
            byte[].class)
        .join()
        .body();
  }

  static Decoded decode(Kind kind, byte[] bytes, int piece) throws IOException {
    List<Object> facts = new ArrayList<>();
    List<Unstructured> lists = new ArrayList<>();
    Consumer<Unstructured> items = item -> facts.add(kind.fact(item));
    BytesDecoder decoder =
        new ProtobufListDecoder(
            kind.apiVersion,
            kind.kind,
            ProtobufKinds.find(kind.apiVersion, kind.kind).orElseThrow(),
            new ObjectDecoder(kind.apiVersion, kind.kind, items, lists::add),
            items,
            lists::add);
    for (int at = 0; at < bytes.length; at += piece) {
      decoder.decode(ByteBuffer.wrap(bytes, at, Math.min(piece, bytes.length - at)));
    }
    assertThat(lists).hasSize(1);
    return new Decoded(facts, lists.get(0));
  }
}
