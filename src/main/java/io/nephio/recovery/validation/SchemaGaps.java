package io.nephio.recovery.validation;

import io.nephio.recovery.yaml.Unstructured;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what the CRD of an earlier release lacks. An API server with that CRD refuses such a field,
 * or drops it without a word.
 */
public record SchemaGaps(List<String> found) {

  /**
   * Returns the missing fields by their path, and the missing values, like {@code
   * spec.action=DrainNode}.
   *
   * @param served the schema of this kind that an API server has, as OpenAPI
   */
  public static List<String> of(String kind, Unstructured served) {
    SchemaGaps gaps = new SchemaGaps(new ArrayList<>());
    gaps.compare("", ResourceKinds.schema(kind), served);
    return gaps.found;
  }

  private void compare(String path, Schema ours, Unstructured served) {
    List<String> values = served.texts("enum");
    for (String value : ours.bounds().enumValues()) {
      if (!values.contains(value)) {
        found.add(path + "=" + value);
      }
    }
    ours.properties()
        .forEach(
            (name, field) -> {
              String at = path.isEmpty() ? name : path + "." + name;
              if (served.has("properties", name)) {
                compare(at, field, served.tree("properties", name));
              } else {
                found.add(at);
              }
            });
    if (ours.items() != null) {
      compare(path, ours.items(), served.tree("items"));
    }
  }
}
