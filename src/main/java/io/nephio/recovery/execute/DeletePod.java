package io.nephio.recovery.execute;

import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.clusters.ApiErrors;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes a pod by eviction, so that its controller creates a new one. Implements section D of the
 * recovery flow. Creates an event on the pod right before. The event has a fixed name, so that
 * repeated attempts create only one.
 */
record DeletePod(TargetClusters clusters) implements TargetAction {
  private static final Logger LOG = LoggerFactory.getLogger(DeletePod.class);
  private static final DateTimeFormatter MICROS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);
  private static final int LONGEST_NAME = 200;

  @Override
  public ExecutionProgress progress(KubernetesClient client, LedgerEntry entry) {
    return find(client, Ledger.target(entry.spec()))
        .<ExecutionProgress>map(p -> new ExecutionProgress.NotStarted())
        .orElseGet(ExecutionProgress.Happened::new);
  }

  /** Returns the pod with the uid of the record, unless it is being deleted. */
  static Optional<Pod> find(KubernetesClient client, ObjectRef named) {
    Pod found = client.pods().inNamespace(named.namespace()).withName(named.name()).get();
    return Optional.ofNullable(found)
        .filter(p -> p.getMetadata().getUid().equals(named.uid()) && !p.isMarkedForDeletion());
  }

  @Override
  public ActionOutcome act(KubernetesClient client, LedgerEntry entry, Fence fence) {
    Optional<Pod> pod = find(client, Ledger.target(entry.spec()));
    if (pod.isEmpty()) {
      return new ActionOutcome.Safe("the pod is gone");
    }
    Eviction eviction = new Eviction(client);
    ActionOutcome answer = eviction.dryRun(pod.get());
    if (!(answer instanceof ActionOutcome.Done)) {
      return answer;
    }
    Optional<String> broken = fence.broken();
    if (broken.isPresent()) {
      return new ActionOutcome.Safe(broken.get());
    }
    createEvent(client, entry, pod.get(), clusters.now());
    broken = fence.broken();
    return broken.isPresent() ? new ActionOutcome.Safe(broken.get()) : eviction.evict(pod.get());
  }

  /** Creates the event. A failure is only logged. */
  private static void createEvent(
      KubernetesClient client, LedgerEntry entry, Pod pod, Instant now) {
    String name = pod.getMetadata().getName();
    String cut = name.substring(0, Math.min(name.length(), LONGEST_NAME));
    var event =
        new EventBuilder()
            .withNewMetadata()
            .withNamespace(pod.getMetadata().getNamespace())
            .withName(cut + "." + entry.spec().fingerprint() + "-a" + entry.spec().attempt())
            .endMetadata()
            .withEventTime(new MicroTime(MICROS.format(now)))
            .withReportingController(WellKnownNames.REPORTING_CONTROLLER)
            .withReportingInstance(entry.name())
            .withType("Warning")
            .withReason("PersistentCrashLoop")
            .withAction("DeletePod")
            .withNote("Deleting pod to force recreate")
            .withNewRegarding()
            .withApiVersion("v1")
            .withKind("Pod")
            .withNamespace(pod.getMetadata().getNamespace())
            .withName(name)
            .withUid(pod.getMetadata().getUid())
            .endRegarding()
            .build();
    try {
      client.events().v1().events().resource(event).create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != ApiErrorOutcome.CONFLICT) {
        LOG.warn("no event on pod {}: {}", name, ApiErrors.text(e));
      }
    }
  }
}
