package io.nephio.recovery.execute;

import static io.fabric8.kubernetes.client.utils.KubernetesResourceUtil.getOrCreateAnnotations;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import java.util.Optional;
import java.util.function.Function;

/**
 * A patch that also sets an annotation with the name of its remediation. The one cannot exist
 * without the other, so the annotation proves the change.
 */
record MarkingPatch(PatchContext context, String annotation) {

  /** Returns a server-side apply that takes over the fields of other managers. */
  static MarkingPatch applying(String manager, String annotation) {
    PatchContext.Builder apply =
        new PatchContext.Builder().withPatchType(PatchType.SERVER_SIDE_APPLY);
    return new MarkingPatch(apply.withFieldManager(manager).withForce(true).build(), annotation);
  }

  /** Checks the field manager too, because anybody can copy an annotation. */
  boolean isOn(HasMetadata object, String remediation) {
    return remediation.equals(getOrCreateAnnotations(object).get(annotation))
        && object.getMetadata().getManagedFields().stream().anyMatch(this::isByIt);
  }

  private boolean isByIt(ManagedFieldsEntry fields) {
    return context.getFieldManager().equals(fields.getManager())
        && (context.getPatchType() != PatchType.SERVER_SIDE_APPLY
            || "Apply".equals(fields.getOperation()));
  }

  /** Returns whether the object that a record names has been changed. */
  ExecutionProgress progress(KubernetesClient client, LedgerEntry entry) {
    return object(client, entry).filter(w -> isOn(w, entry.name())).isPresent()
        ? new ExecutionProgress.Happened()
        : new ExecutionProgress.NotStarted();
  }

  /**
   * Changes the object that a record names.
   *
   * @param patch returns the patch for the object that was read; it must hold for that version
   *     alone
   */
  ActionOutcome apply(
      KubernetesClient client,
      LedgerEntry entry,
      Fence fence,
      Function<GenericKubernetesResource, Object> patch) {
    Optional<GenericKubernetesResource> object = object(client, entry);
    Optional<String> broken = fence.broken();
    if (object.isEmpty() || broken.isPresent()) {
      return new ActionOutcome.Safe(broken.orElse("the object is gone"));
    }
    String change = client.getKubernetesSerialization().asJson(patch.apply(object.get()));
    try {
      resource(client, Ledger.manifest(entry.spec())).patch(context, change);
      return new ActionOutcome.Done();
    } catch (KubernetesClientException e) {
      return ApiErrorOutcome.of(e, "the object", "the change");
    }
  }

  /** Counts an object of the same name with another uid as missing. */
  private static Optional<GenericKubernetesResource> object(
      KubernetesClient client, LedgerEntry entry) {
    ObjectRef named = Ledger.manifest(entry.spec());
    return Optional.ofNullable(resource(client, named).get())
        .filter(o -> named.uid().isEmpty() || o.getMetadata().getUid().equals(named.uid()));
  }

  private static Resource<GenericKubernetesResource> resource(
      KubernetesClient client, ObjectRef object) {
    return client
        .genericKubernetesResources(object.apiVersion(), object.kind())
        .inNamespace(object.namespace())
        .withName(object.name());
  }
}
