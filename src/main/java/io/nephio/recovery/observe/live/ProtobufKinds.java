package io.nephio.recovery.observe.live;

import java.util.Map;
import java.util.Optional;

/**
 * The kinds that are listed in Protocol Buffers, with the fields that facts need. A cluster has
 * many pods, the images of a Node are a long list, the schema of a CRD is longer than all else, and
 * Leases are listed again and again.
 *
 * <p>The numbers of the fields are those of Kubernetes' own definitions, and never change.
 */
final class ProtobufKinds {
  private static final ProtobufMessage OWNER =
      new ProtobufMessage()
          .text(1, "kind")
          .text(3, "name")
          .text(5, "apiVersion")
          .bool(6, "controller");
  private static final ProtobufMessage METADATA =
      new ProtobufMessage()
          .text(1, "name")
          .text(3, "namespace")
          .text(5, "uid")
          .time(8, "creationTimestamp")
          .time(9, "deletionTimestamp")
          .map(11, "labels")
          .map(12, "annotations")
          .list(13, "ownerReferences", OWNER);
  private static final ProtobufMessage VOLUME =
      new ProtobufMessage()
          .text(1, "name")
          .inline(
              2,
              new ProtobufMessage()
                  .message(2, "emptyDir", new ProtobufMessage().text(1, "medium")));
  private static final ProtobufMessage CONDITION =
      new ProtobufMessage()
          .text(1, "type")
          .text(2, "status")
          .time(4, "lastTransitionTime")
          .text(5, "reason")
          .text(6, "message");
  private static final ProtobufMessage CONTAINER_STATE =
      new ProtobufMessage()
          .message(1, "waiting", new ProtobufMessage().text(1, "reason").text(2, "message"))
          .message(2, "running", new ProtobufMessage())
          .message(
              3,
              "terminated",
              new ProtobufMessage()
                  .integer(1, "exitCode")
                  .text(3, "reason")
                  .text(4, "message")
                  .time(5, "startedAt")
                  .time(6, "finishedAt"));
  private static final ProtobufMessage CONTAINER_STATUS =
      new ProtobufMessage()
          .text(1, "name")
          .message(2, "state", CONTAINER_STATE)
          .message(3, "lastState", CONTAINER_STATE)
          .bool(4, "ready")
          .integer(5, "restartCount")
          .text(6, "image")
          .bool(9, "started");
  private static final ProtobufMessage POD =
      new ProtobufMessage()
          .message(1, "metadata", METADATA)
          .message(2, "spec", new ProtobufMessage().list(1, "volumes", VOLUME).text(10, "nodeName"))
          .message(
              3,
              "status",
              new ProtobufMessage()
                  .text(1, "phase")
                  .list(2, "conditions", CONDITION)
                  .text(4, "reason")
                  .list(8, "containerStatuses", CONTAINER_STATUS)
                  .list(10, "initContainerStatuses", CONTAINER_STATUS));
  private static final ProtobufMessage TAINT =
      new ProtobufMessage().text(1, "key").text(3, "effect").time(4, "timeAdded");
  private static final ProtobufMessage NODE =
      new ProtobufMessage()
          .message(1, "metadata", METADATA)
          .message(
              2,
              "spec",
              new ProtobufMessage()
                  .text(3, "providerID")
                  .bool(4, "unschedulable")
                  .list(5, "taints", TAINT))
          .message(
              3,
              "status",
              new ProtobufMessage()
                  .list(4, "conditions", CONDITION)
                  .message(
                      7,
                      "nodeInfo",
                      new ProtobufMessage().text(2, "systemUUID").text(3, "bootID")));
  private static final ProtobufMessage CRD_CONDITION =
      new ProtobufMessage()
          .text(1, "type")
          .text(2, "status")
          .time(3, "lastTransitionTime")
          .text(4, "reason")
          .text(5, "message");
  private static final ProtobufMessage CRD =
      new ProtobufMessage()
          .message(1, "metadata", METADATA)
          .message(3, "status", new ProtobufMessage().list(1, "conditions", CRD_CONDITION));
  private static final ProtobufMessage LEASE =
      new ProtobufMessage()
          .message(1, "metadata", METADATA)
          .message(
              2,
              "spec",
              new ProtobufMessage().integer(2, "leaseDurationSeconds").time(4, "renewTime"));

  private static final Map<String, ProtobufMessage> TYPES =
      Map.of(
          "v1/Pod",
          POD,
          "v1/Node",
          NODE,
          "apiextensions.k8s.io/v1/CustomResourceDefinition",
          CRD,
          "coordination.k8s.io/v1/Lease",
          LEASE);

  private ProtobufKinds() {}

  /** Returns the type of a kind; empty if it is listed in JSON. */
  static Optional<ProtobufMessage> find(String apiVersion, String kind) {
    return Optional.ofNullable(TYPES.get(apiVersion + "/" + kind));
  }
}
