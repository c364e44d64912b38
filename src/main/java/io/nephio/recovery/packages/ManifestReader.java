package io.nephio.recovery.packages;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.yaml.InvalidYamlException;
import io.nephio.recovery.yaml.Unstructured;
import io.nephio.recovery.yaml.Yaml;
import io.nephio.recovery.yaml.YamlDocument;
import io.nephio.recovery.yaml.YamlLimits;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the objects in a file that a remediation can edit or apply again: workloads, what Nephio's
 * operators make workloads of, the configuration of both, and CRDs.
 */
public final class ManifestReader {
  private static final YamlLimits FILE = new YamlLimits(1 << 20, 100, 200_000);

  private static final Set<String> KINDS =
      Set.of(
          "Deployment",
          "StatefulSet",
          "DaemonSet",
          "CustomResourceDefinition",
          "NFDeployment",
          "NFConfig",
          "Config",
          "ConfigMap");

  /** The marker between two YAML documents. No value can contain such a line. */
  private static final Pattern MARKER =
      Pattern.compile("(?md)^(?:---|\\.\\.\\.)(?=\\s|\\z)(?:[ \\t]*\\r?\\n)?");

  private static final ObjectMapper JSON = new ObjectMapper();

  private ManifestReader() {}

  /**
   * An object in a file.
   *
   * @param document index of its YAML document in the file, from 0
   * @param listed whether it is an item of a List
   */
  public record Entry(
      String group, String kind, String namespace, String name, int document, boolean listed) {

    /**
     * Compares group, kind, namespace and name. A manifest without a namespace may be in any: that
     * is up to whoever applies it, with kustomize or {@code kubectl -n}.
     */
    public boolean mayBe(ObjectRef object) {
      return group.equals(ManifestReader.group(object.apiVersion()))
          && kind.equals(object.kind())
          && name.equals(object.name())
          && (object.namespace() == null
              || namespace.isEmpty()
              || namespace.equals(object.namespace()));
    }

    /** Returns whether the manifest would be the object if nobody gave it another namespace. */
    boolean is(ObjectRef object) {
      return mayBe(object)
          && (object.namespace() == null
              || !namespace.isEmpty()
              || object.namespace().equals("default"));
    }
  }

  /**
   * The objects in a file.
   *
   * @param unreadable why the file cannot be read, if so; there are no entries then
   */
  public record Content(List<Entry> entries, Optional<UnreadableFile> unreadable) {
    public Content {
      entries = List.copyOf(entries);
    }

    /** For a file whose text is not read. */
    public static Content notRead(String why) {
      return new Content(List.of(), Optional.of(new UnreadableFile(why, Optional.empty())));
    }
  }

  /** Does not parse a file that mentions none of the kinds that remediations use. */
  public static Content parse(String text) {
    if (KINDS.stream().noneMatch(text::contains)) {
      return new Content(List.of(), Optional.empty());
    }
    List<Entry> entries = new ArrayList<>();
    try {
      List<YamlDocument> documents = Yaml.read(text, FILE);
      for (int i = 0; i < documents.size(); i++) {
        add(entries, documents.get(i).value(), i, false);
      }
      return new Content(entries, Optional.empty());
    } catch (InvalidYamlException e) {
      return new Content(List.of(), Optional.of(UnreadableFile.of(text, e.text())));
    }
  }

  /**
   * A file that holds an object once, split into its documents.
   *
   * @param start text before the document with the object
   * @param document text of that document
   * @param end text after it
   * @param others texts of all other documents, in their order
   */
  record SplitFile(String start, String document, String end, List<String> others) {

    /** Returns the text of the file with another text in place of the document. */
    String with(String other) {
      return start + other + end;
    }
  }

  /**
   * Returns which entries stand for the object: those that are it, else those that may be it.
   *
   * @param all entries among which to choose
   */
  static Predicate<Entry> standsFor(ObjectRef object, Collection<Entry> all) {
    return all.stream().anyMatch(e -> e.is(object)) ? e -> e.is(object) : e -> e.mayBe(object);
  }

  /** Returns empty unless the file holds the object exactly once. */
  static Optional<SplitFile> split(String text, ObjectRef object) {
    List<String> documents = new ArrayList<>();
    List<Integer> starts = new ArrayList<>(List.of(0));
    Matcher marker = MARKER.matcher(text);
    while (marker.find()) {
      documents.add(text.substring(starts.get(documents.size()), marker.start()));
      starts.add(marker.end());
    }
    documents.add(text.substring(starts.get(documents.size())));
    List<List<Entry>> entries = documents.stream().map(d -> parse(d).entries()).toList();
    Predicate<Entry> held = standsFor(object, entries.stream().flatMap(List::stream).toList());
    List<Integer> holders =
        IntStream.range(0, documents.size())
            .filter(i -> entries.get(i).stream().anyMatch(held))
            .boxed()
            .toList();
    if (holders.size() != 1 || entries.get(holders.get(0)).stream().filter(held).count() != 1) {
      return Optional.empty();
    }
    int holder = holders.get(0);
    int start = starts.get(holder);
    String document = documents.remove(holder);
    return Optional.of(
        new SplitFile(
            text.substring(0, start),
            document,
            text.substring(start + document.length()),
            List.copyOf(documents)));
  }

  /** Returns when the pod template of a workload in a file was last restarted, if ever. */
  static Optional<Instant> restartedAt(String text, ObjectRef workload) {
    Unstructured found = new Unstructured(object(text, workload).orElse(Map.of()));
    Unstructured annotations = found.tree("spec", "template", "metadata", "annotations");
    try {
      return annotations.string(WellKnownNames.RESTARTED_AT).map(Instant::parse);
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** Returns an object in a file as JSON; empty unless the file holds it exactly once. */
  static Optional<String> json(String text, ObjectRef object) {
    Optional<Map<?, ?>> found = object(text, object);
    try {
      return found.isEmpty() ? Optional.empty() : Optional.of(JSON.writeValueAsString(found.get()));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /** Returns an object in a file; empty unless the file holds it exactly once. */
  static Optional<Map<?, ?>> object(String text, ObjectRef object) {
    List<Map<?, ?>> found = new ArrayList<>();
    Predicate<Entry> held = standsFor(object, parse(text).entries());
    try {
      Yaml.read(text, FILE).forEach(document -> collect(found, document.value(), held));
      return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    } catch (InvalidYamlException e) {
      return Optional.empty();
    }
  }

  private static void collect(
      List<Map<?, ?>> found, @Nullable Object value, Predicate<Entry> held) {
    List<Entry> entries = new ArrayList<>();
    add(entries, value, 0, true);
    if (value instanceof Map<?, ?> map && entries.stream().anyMatch(held)) {
      found.add(map);
    } else if (value instanceof Map<?, ?> map && map.get("items") instanceof List<?> items) {
      items.forEach(item -> collect(found, item, held));
    }
  }

  private static void add(
      List<Entry> entries, @Nullable Object value, int document, boolean listed) {
    if (!(value instanceof Map<?, ?> object)) {
      return;
    }
    if (!listed
        && text(object, "kind").endsWith("List")
        && object.get("items") instanceof List<?> l) {
      l.forEach(item -> add(entries, item, document, true));
      return;
    }
    Map<?, ?> metadata = map(object, "metadata");
    String name = text(metadata, "name");
    boolean local = text(map(metadata, "annotations"), WellKnownNames.LOCAL_CONFIG).equals("true");
    if (!name.isEmpty() && !local && KINDS.contains(text(object, "kind"))) {
      entries.add(
          new Entry(
              group(text(object, "apiVersion")),
              text(object, "kind"),
              text(metadata, "namespace"),
              name,
              document,
              listed));
    }
  }

  private static Map<?, ?> map(Map<?, ?> object, String key) {
    return object.get(key) instanceof Map<?, ?> map ? map : Map.of();
  }

  private static String text(Map<?, ?> object, String key) {
    return object.get(key) instanceof String text ? text : "";
  }

  private static String group(String apiVersion) {
    int slash = apiVersion.indexOf('/');
    return slash < 0 ? "" : apiVersion.substring(0, slash);
  }
}
