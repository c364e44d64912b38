package io.nephio.recovery.facts;

/** The controller of an object, which creates a new one when the object is gone. */
public record Owner(String apiVersion, String kind, String namespace, String name) {

  public static Owner of(ObjectRef ref) {
    return new Owner(ref.apiVersion(), ref.kind(), String.valueOf(ref.namespace()), ref.name());
  }

  /** Returns a reference without a uid, because an owner is known by its name. */
  public ObjectRef ref() {
    return new ObjectRef(apiVersion, kind, namespace, name, "");
  }

  /** The API group of a custom resource has a dot, that of a built-in workload has none. */
  public boolean isCustomResource() {
    return apiVersion.contains(".");
  }
}
