package io.nephio.recovery.observe;

import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.LabelMatcher;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.yaml.Unstructured;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads fields that all Kubernetes objects have in the same place. */
final class ObjectFields {
  private static final AtomicReferenceArray<Object> SHARED = new AtomicReferenceArray<>(1 << 14);

  private ObjectFields() {}

  static ObjectRef namespaced(Unstructured tree) {
    return ref(tree, shared(MachineMapper.namespace(tree)));
  }

  static ObjectRef clusterScoped(Unstructured tree) {
    return ref(tree, null);
  }

  private static ObjectRef ref(Unstructured tree, @Nullable String namespace) {
    return new ObjectRef(
        shared(tree.apiVersion()),
        shared(tree.kind()),
        namespace,
        tree.name(),
        tree.text("metadata", "uid"));
  }

  /**
   * Returns the same value for equal ones that come soon after each other. Most pods of a cluster
   * have their labels, owner and containers in common with others.
   */
  @SuppressWarnings("unchecked")
  static <T> T shared(T value) {
    int place = Math.floorMod(value.hashCode(), SHARED.length());
    Object known = SHARED.get(place);
    if (value.equals(known)) {
      return (T) known;
    }
    SHARED.set(place, value);
    return value;
  }

  static Instant created(Unstructured tree) {
    return tree.instant("metadata", "creationTimestamp").orElse(Instant.EPOCH);
  }

  static boolean deleting(Unstructured tree) {
    return tree.has("metadata", "deletionTimestamp");
  }

  static Optional<Owner> controller(Unstructured tree) {
    for (Unstructured owner : tree.list("metadata", "ownerReferences")) {
      if (owner.bool("controller").orElse(false)) {
        String namespace = MachineMapper.namespace(tree);
        return shared(
            Optional.of(
                new Owner(owner.apiVersion(), owner.kind(), namespace, owner.text("name"))));
      }
    }
    return Optional.empty();
  }

  static int number(Unstructured tree, int otherwise, String... path) {
    return integer(tree, path).orElse(otherwise);
  }

  static Optional<Integer> integer(Unstructured tree, String... path) {
    try {
      return tree.string(path).map(Integer::valueOf);
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  static LabelMatcher selector(Unstructured selector) {
    return new LabelMatcher(
        selector.map("matchLabels"),
        selector.list("matchExpressions").stream()
            .map(
                e ->
                    new LabelMatcher.Requirement(
                        e.text("key"), e.text("operator"), e.texts("values")))
            .toList());
  }

  /**
   * Returns {@code status.conditions}, then the v1beta2 conditions that v1beta1 objects carry. If
   * both have a type, the first one is found, which belongs to the object's own contract.
   */
  static List<Condition> conditions(Unstructured tree) {
    return conditions(
        tree.list("status", "conditions"), tree.list("status", "v1beta2", "conditions"));
  }

  /**
   * Returns the same with the v1beta2 conditions first, because these describe the current state.
   */
  static List<Condition> newestConditions(Unstructured tree) {
    return conditions(
        tree.list("status", "v1beta2", "conditions"), tree.list("status", "conditions"));
  }

  private static List<Condition> conditions(List<Unstructured> first, List<Unstructured> second) {
    return Stream.concat(first.stream(), second.stream())
        .filter(c -> !c.text("type").isEmpty())
        .map(ObjectFields::condition)
        .toList();
  }

  /**
   * Returns whether the object uses the contract in which {@code Available} describes the current
   * state.
   */
  static boolean isV1beta2(Unstructured tree) {
    return tree.has("status", "v1beta2", "conditions")
        || tree.has("status", "initialization")
        || tree.apiVersion().endsWith("/v1beta2");
  }

  /**
   * Returns whether a controller of Cluster API before 1.9 wrote the status. Since then, objects
   * carry the conditions of the v1beta2 contract too. An object without any condition tells
   * nothing.
   */
  static boolean isBeforeV1beta2(Unstructured tree) {
    return !isV1beta2(tree) && !tree.list("status", "conditions").isEmpty();
  }

  static Condition condition(Unstructured tree) {
    return new Condition(
        shared(tree.text("type")),
        switch (tree.text("status")) {
          case "True", "true" -> Condition.Status.True;
          case "False", "false" -> Condition.Status.False;
          default -> Condition.Status.Unknown;
        },
        shared(tree.text("reason")),
        tree.text("message"),
        tree.instant("lastTransitionTime"));
  }
}
