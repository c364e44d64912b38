package io.nephio.recovery.observe.files;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.nephio.recovery.observe.FieldFilter;
import io.nephio.recovery.yaml.InvalidYamlException;
import io.nephio.recovery.yaml.Unstructured;
import io.nephio.recovery.yaml.Yaml;
import io.nephio.recovery.yaml.YamlDocument;
import io.nephio.recovery.yaml.YamlLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The objects in YAML or JSON text, with lists resolved into their items, and the problems in the
 * rest.
 */
final class ParsedObjects {
  private final List<ParsedObject> objects = new ArrayList<>();
  private final Set<String> kinds = new HashSet<>();
  private final List<String> problems = new ArrayList<>();
  private boolean holdsObjects;

  List<ParsedObject> objects() {
    return objects;
  }

  /** Returns {@code apiVersion/kind} of every object and of every typed list, even an empty one. */
  Set<String> kinds() {
    return kinds;
  }

  List<String> problems() {
    return problems;
  }

  /** An empty list is content: kubectl prints one if there are no objects. */
  boolean isEmpty() {
    return !holdsObjects;
  }

  void add(ParsedObjects other) {
    objects.addAll(other.objects);
    kinds.addAll(other.kinds);
    problems.addAll(other.problems);
    holdsObjects |= other.holdsObjects;
  }

  /** Parses UTF-8 text: JSON, YAML, or either with the logs of containers in between. */
  static ParsedObjects parse(String file, byte[] text) {
    Optional<String> foreign = ForeignFormat.of(text);
    if (foreign.isPresent()) {
      return problem(file + ": " + foreign.get());
    }
    ParsedObjects documents = json(file, text).orElseGet(() -> dump(file, text));
    if (documents.problems.isEmpty()) {
      return documents;
    }
    ClusterInfoDump dump = ClusterInfoDump.of(new String(text, StandardCharsets.UTF_8));
    if (!dump.hasLogs()) {
      return documents;
    }
    byte[] objects = dump.objects().getBytes(StandardCharsets.UTF_8);
    ParsedObjects between = json(file, objects).orElseGet(() -> dump(file, objects));
    if (dump.cutOff()) {
      between.problems.add(file + ": the logs in it do not end: the file is cut off");
    }
    return between;
  }

  static ParsedObjects problem(String line) {
    ParsedObjects documents = new ParsedObjects();
    documents.problems.add(line);
    return documents;
  }

  /** Parses JSON, complete or truncated. Returns empty if the bytes need another parser. */
  private static Optional<ParsedObjects> json(String file, byte[] bytes) {
    int start = 0;
    while (start < bytes.length && Character.isWhitespace(bytes[start])) {
      start++;
    }
    if (start >= bytes.length || (bytes[start] != '{' && bytes[start] != '[')) {
      return Optional.empty();
    }
    ParsedObjects documents = new ParsedObjects();
    try {
      int index = 0;
      for (Object value : FilteringJsonReader.read(bytes, start)) {
        documents.addDocument(file, ++index, value);
      }
    } catch (StreamConstraintsException e) {
      documents.problems.add(
          "%s: more than %d levels deep, or one value has more than %d characters: not read"
              .formatted(file, YamlLimits.DUMP.depth(), YamlLimits.DUMP.characters()));
    } catch (JsonProcessingException e) {
      boolean atTheEnd = start + e.getLocation().getByteOffset() >= bytes.length;
      if (!atTheEnd && !e.getOriginalMessage().startsWith("Unexpected end-of-input")) {
        return Optional.empty();
      }
      documents.problems.add(
          file + ", line " + e.getLocation().getLineNr() + ": the JSON is cut off in the middle");
    } catch (IOException e) {
      return Optional.empty();
    }
    return Optional.of(documents);
  }

  private static ParsedObjects dump(String file, byte[] text) {
    Reader reader =
        new InputStreamReader(new ByteArrayInputStream(text), StandardCharsets.UTF_8.newDecoder());
    return yaml(file, () -> Yaml.read(reader, FieldFilter.UNKNOWN, ObservationTime.OBSERVED));
  }

  static ParsedObjects parseManifests(String file, byte[] text) {
    return yaml(
        file,
        () ->
            Yaml.read(new String(text, StandardCharsets.UTF_8), YamlLimits.OBJECTS).stream()
                .map(YamlDocument::value)
                .toList());
  }

  private static ParsedObjects yaml(String file, Supplier<List<@Nullable Object>> values) {
    ParsedObjects documents = new ParsedObjects();
    try {
      int index = 0;
      for (Object value : values.get()) {
        documents.addDocument(file, ++index, value);
      }
    } catch (InvalidYamlException e) {
      String line = e.line() == 0 ? "" : ", line " + e.line();
      documents.problems.add(file + line + ": " + e.getMessage());
    }
    return documents;
  }

  private void addDocument(String file, int index, @Nullable Object value) {
    if (value instanceof List<?> items) {
      items.forEach(item -> addDocument(file, index, item instanceof List ? "" : item));
      return;
    }
    Unstructured tree = Unstructured.of(value).orElseGet(() -> new Unstructured(Map.of()));
    ParsedObject object = new ParsedObject(file, index, tree);
    Optional<String> mistake = mistake(tree);
    if (mistake.isPresent()) {
      problems.add(object.position() + ": " + mistake.get());
      return;
    }
    holdsObjects = true;
    String kind = tree.kind();
    if ((kind.endsWith("List") && tree.has("items")) || kind.equals("List")) {
      addItems(file, index, tree);
    } else if (kind.endsWith("List") && tree.name().isEmpty()) {
      // Go prints a list without items as null.
      kinds.add(tree.apiVersion() + "/" + itemKind(tree));
    } else {
      kinds.add(tree.apiVersion() + "/" + kind);
      objects.add(object);
    }
  }

  /** Returns why a document holds nothing that can be used. */
  private static Optional<String> mistake(Unstructured tree) {
    String kind = tree.kind();
    if (kind.isEmpty() && tree.has("apiVersion")) {
      return Optional.of("apiVersion without kind: the file seems to be cut off");
    }
    if (tree.has("items") && !kind.endsWith("List") && tree.name().isEmpty()) {
      return Optional.of(
          "items, and no kind of a list: the file is cut off, or was saved without kinds");
    }
    if (tree.is("", "Status")) {
      return Optional.of("an error of the API server, and no objects");
    }
    if (tree.is("", "Config")) {
      return Optional.of("a kubeconfig, not a dump: give what kubectl get -o yaml prints with it");
    }
    if (kind.isEmpty() && tree.has("metadata")) {
      return Optional.of("an object without a kind");
    }
    return kind.isEmpty() || kind.equals("Table")
        ? Optional.of("not a Kubernetes object; use -o yaml")
        : Optional.empty();
  }

  private void addItems(String file, int index, Unstructured list) {
    String kind = itemKind(list);
    if (!kind.isEmpty()) {
      kinds.add(list.apiVersion() + "/" + kind);
    }
    if (!(list.fields().get("items") instanceof List<?> items)) {
      return;
    }
    for (Object item : items) {
      addDocument(file, index, item instanceof Map<?, ?> map ? withKind(map, list, kind) : item);
    }
  }

  /** Adds the kind, which items of a typed list do not have. */
  private static Object withKind(Map<?, ?> item, Unstructured list, String kind) {
    if (kind.isEmpty() || !new Unstructured(item).kind().isEmpty()) {
      return item;
    }
    Map<Object, @Nullable Object> typed = new LinkedHashMap<>(item);
    typed.put("apiVersion", list.apiVersion());
    typed.put("kind", kind);
    return typed;
  }

  private static String itemKind(Unstructured list) {
    return list.kind().substring(0, list.kind().length() - "List".length());
  }
}
