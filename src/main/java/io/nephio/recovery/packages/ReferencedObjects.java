package io.nephio.recovery.packages;

import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.yaml.Unstructured;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists what else decides how the pods of a manifest behave: the ConfigMaps that they use, and the
 * configuration that Nephio's operators put into them.
 */
record ReferencedObjects(@Nullable String namespace, List<ObjectRef> found) {
  private static final Set<String> CONFIG_MAPS =
      Set.of("configMap", "configMapRef", "configMapKeyRef");

  static List<ObjectRef> of(ObjectRef object, Map<?, ?> manifest) {
    ReferencedObjects objects = new ReferencedObjects(object.namespace(), new ArrayList<>());
    Unstructured spec = new Unstructured(manifest).tree("spec");
    objects.collect("", spec.tree("template", "spec").fields());
    spec.list("parametersRefs")
        .forEach(ref -> objects.add(ref.apiVersion(), ref.kind(), ref.text("name")));
    return objects.found.stream().distinct().toList();
  }

  private void collect(String key, @Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      if (CONFIG_MAPS.contains(key)) {
        add("v1", "ConfigMap", new Unstructured(map).text("name"));
      }
      map.forEach((name, field) -> collect(String.valueOf(name), field));
    } else if (value instanceof List<?> list) {
      list.forEach(item -> collect("", item));
    }
  }

  private void add(String apiVersion, String kind, String name) {
    found.add(new ObjectRef(apiVersion, kind, namespace, name, ""));
  }
}
