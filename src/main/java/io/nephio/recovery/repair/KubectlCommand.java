package io.nephio.recovery.repair;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.nephio.recovery.facts.ObjectRef;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A call of kubectl by which a person does without a merge what the operator does after one. Each
 * change names the uid of its object, so the API server refuses it for a later one of that name.
 *
 * @param management whether it goes to the management cluster
 * @param input what kubectl reads from standard input; empty if it reads nothing
 */
public record KubectlCommand(boolean management, List<String> arguments, String input) {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

  public KubectlCommand {
    arguments = List.copyOf(arguments);
  }

  static KubectlCommand of(String... arguments) {
    return new KubectlCommand(false, List.of(arguments), "");
  }

  KubectlCommand inManagement() {
    return new KubectlCommand(true, arguments, input);
  }

  static KubectlCommand apply(Map<String, ?> object) {
    return of("apply", "--filename=-").reading(object);
  }

  /** Names kind and object in one word, which kubectl never takes for a flag. */
  static KubectlCommand on(ObjectRef object, String verb, String... flags) {
    int slash = object.apiVersion().indexOf('/');
    String group = slash < 0 ? "" : "." + object.apiVersion().substring(0, slash);
    String resource = object.kind().toLowerCase(Locale.ROOT) + group + "/" + object.name();
    List<String> arguments = new ArrayList<>(List.of(verb, resource));
    if (object.namespace() != null) {
      arguments.add("--namespace=" + object.namespace());
    }
    arguments.addAll(List.of(flags));
    return new KubectlCommand(false, arguments, "");
  }

  /** Merges these fields into an object. Without any, it only compares the uid. */
  static KubectlCommand patch(ObjectRef object, Map<String, ?> metadata, Map<String, ?> spec) {
    Map<String, Object> identified = new TreeMap<>(metadata);
    identified.put("uid", object.uid());
    Map<String, ?> change =
        spec.isEmpty()
            ? Map.of("metadata", identified)
            : Map.of("metadata", identified, "spec", spec);
    return on(object, "patch", "--type=merge", "--patch=" + json(change));
  }

  /** Deletes an object. The verb {@code delete} itself cannot compare a uid. */
  static KubectlCommand delete(ObjectRef object, String plural) {
    return of("delete", "--raw=" + path(object, "apis", plural), "--filename=-")
        .reading(Map.of("apiVersion", "v1", "kind", "DeleteOptions", "preconditions", uid(object)));
  }

  /** Deletes a pod as its PodDisruptionBudget allows. */
  static KubectlCommand evict(ObjectRef pod) {
    Map<String, ?> eviction =
        Map.of(
            "apiVersion",
            "policy/v1",
            "kind",
            "Eviction",
            "metadata",
            Map.of("name", pod.name(), "namespace", String.valueOf(pod.namespace())),
            "deleteOptions",
            Map.of("preconditions", uid(pod)));
    return of("create", "--raw=" + path(pod, "api", "pods") + "/eviction", "--filename=-")
        .reading(eviction);
  }

  private static Map<String, ?> uid(ObjectRef object) {
    return Map.of("uid", object.uid());
  }

  private static String path(ObjectRef object, String root, String plural) {
    return "/%s/%s/namespaces/%s/%s/%s"
        .formatted(
            root,
            object.apiVersion(),
            encoded(String.valueOf(object.namespace())),
            plural,
            encoded(object.name()));
  }

  private static String encoded(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8);
  }

  private KubectlCommand reading(Map<String, ?> object) {
    return new KubectlCommand(management, arguments, json(object));
  }

  private static String json(Map<String, ?> object) {
    try {
      return JSON.writeValueAsString(object);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("maps of texts can always be written", e);
    }
  }
}
