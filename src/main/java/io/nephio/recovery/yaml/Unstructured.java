package io.nephio.recovery.yaml;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads fields of a parsed object. A missing field and a field of another type both count as
 * absent: people write these files, and the two contracts of Cluster API use different paths.
 */
public record Unstructured(Map<?, ?> fields) {

  private static final Pattern SAVED_TIME =
      Pattern.compile(
          "([0-9]{4}-[0-9]{2}-[0-9]{2})[Tt ]([0-9:]{8}(?:[.][0-9]{1,9})?)"
              + " ?(Z|[+-][0-9]{2}(?::?[0-9]{2})?)?(?: UTC)?");

  /** Reads numbers and booleans as strings too, because an unquoted name may look like one. */
  public Optional<String> string(String... path) {
    Object value = get(path);
    return isScalar(value) ? Optional.of(String.valueOf(value)) : Optional.empty();
  }

  public static boolean isScalar(@Nullable Object value) {
    return value instanceof String || value instanceof Number || value instanceof Boolean;
  }

  public String text(String... path) {
    Object value = get(path);
    return isScalar(value) ? String.valueOf(value) : "";
  }

  /** Reads quoted booleans too, because programs that save a dump again may quote them. */
  public Optional<Boolean> bool(String... path) {
    String text = text(path);
    boolean value = text.equalsIgnoreCase("true");
    return value || text.equalsIgnoreCase("false") ? Optional.of(value) : Optional.empty();
  }

  /** Returns the objects in a list. */
  public List<Unstructured> list(String... path) {
    List<Unstructured> objects = new ArrayList<>();
    if (get(path) instanceof List<?> items) {
      for (Object item : items) {
        if (item instanceof Map<?, ?> map) {
          objects.add(new Unstructured(map));
        }
      }
    }
    return objects;
  }

  /** Returns the scalars in a list. */
  public List<String> texts(String... path) {
    List<String> texts = new ArrayList<>();
    if (get(path) instanceof List<?> items) {
      for (Object item : items) {
        if (isScalar(item)) {
          texts.add(String.valueOf(item));
        }
      }
    }
    return texts;
  }

  /** Returns an empty tree if there is no object at the path. */
  public Unstructured tree(String... path) {
    return get(path) instanceof Map<?, ?> map ? new Unstructured(map) : new Unstructured(Map.of());
  }

  public boolean has(String... path) {
    return get(path) != null;
  }

  /** Returns the scalar entries of an object, such as labels. */
  public Map<String, String> map(String... path) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (get(path) instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        if (entry.getKey() != null && isScalar(entry.getValue())) {
          texts.put(entry.getKey().toString().intern(), String.valueOf(entry.getValue()));
        }
      }
    }
    return Map.copyOf(texts);
  }

  public Optional<Instant> instant(String... path) {
    return get(path) instanceof Instant time
        ? Optional.of(time)
        : string(path).flatMap(Unstructured::time);
  }

  public String kind() {
    return text("kind");
  }

  public String apiVersion() {
    return text("apiVersion");
  }

  public String name() {
    return text("metadata", "name");
  }

  public String namespace() {
    return text("metadata", "namespace");
  }

  /** Returns whether the object has the kind and the API group, in any version. */
  public boolean is(String group, String kind) {
    return kind().equals(kind)
        && (group.isEmpty() ? !apiVersion().contains("/") : apiVersion().startsWith(group + "/"));
  }

  /** Wraps a parsed map; empty for any other value. */
  public static Optional<Unstructured> of(@Nullable Object value) {
    return value instanceof Map<?, ?> map ? Optional.of(new Unstructured(map)) : Optional.empty();
  }

  /**
   * The format of nearly all times. It has its own parser, because parsing is most of the work on a
   * large dump.
   */
  private static boolean isPlain(String text) {
    String form = "0000-00-00T00:00:00Z";
    for (int i = 0; i < form.length(); i++) {
      char c = text.charAt(i);
      if (form.charAt(i) == '0' ? c < '0' || c > '9' : c != form.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Parses a time in the format of Kubernetes, or as programs write it that read a dump and save it
   * again: with a space, or without an offset, which YAML takes for UTC. Empty for any other text.
   */
  public static Optional<Instant> time(String text) {
    try {
      if (text.length() == 20 && isPlain(text)) {
        return Optional.of(
            LocalDateTime.of(
                    digits(text, 0, 4),
                    digits(text, 5, 7),
                    digits(text, 8, 10),
                    digits(text, 11, 13),
                    digits(text, 14, 16),
                    digits(text, 17, 19))
                .toInstant(ZoneOffset.UTC));
      }
      Matcher saved = SAVED_TIME.matcher(text);
      if (!saved.matches()) {
        return Optional.empty();
      }
      String offset = saved.group(3) == null ? "Z" : saved.group(3).replace(":", "");
      return Optional.of(
          LocalDateTime.parse(saved.group(1) + "T" + saved.group(2))
              .toInstant(ZoneOffset.of(offset)));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static int digits(String text, int from, int to) {
    return Integer.parseInt(text, from, to, 10);
  }

  /** Returns the value at a path as it was parsed; null if there is none. */
  public @Nullable Object get(String... path) {
    Object value = fields;
    for (String key : path) {
      value = value instanceof Map<?, ?> map ? map.get(key) : null;
    }
    return value;
  }

  /** Returns the value of a key or at an index; null if there is none. */
  public static @Nullable Object child(@Nullable Object parent, Object step) {
    if (parent instanceof List<?> list && step instanceof Integer index) {
      return index < list.size() ? list.get(index) : null;
    }
    return parent instanceof Map<?, ?> map ? map.get(step) : null;
  }

  /** Passes on every scalar in the tree with its key. */
  public void forEachScalar(BiConsumer<String, Object> told) {
    forEachScalar("", fields, told);
  }

  private static void forEachScalar(
      String key, @Nullable Object value, BiConsumer<String, Object> told) {
    if (value instanceof Map<?, ?> map) {
      map.forEach((k, v) -> forEachScalar(String.valueOf(k), v, told));
    } else if (value instanceof List<?> list) {
      list.forEach(item -> forEachScalar(key, item, told));
    } else if (value != null) {
      told.accept(key, value);
    }
  }
}
