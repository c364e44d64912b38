package io.nephio.recovery.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Annotates one manifest in a file and leaves every other byte as it is: comments, quotes,
 * indentation, line ends. People review the change as a diff of a few lines; they would not review
 * a rewritten file.
 *
 * <p>The positions reported by the parser tell where to edit, but they are not trusted. The result
 * is parsed again and compared with the expected tree. Any difference is a refusal.
 */
public final class AnnotationEditor {
  private static final int LONGEST = 1 << 20;

  private AnnotationEditor() {}

  /**
   * Sets annotations.
   *
   * @param document index of the manifest in the file, from 0, as {@link Yaml#read} counts
   */
  public static EditResult annotate(String text, int document, List<Annotation> annotations) {
    try {
      check(text);
      List<@Nullable Object> meant = values(text);
      if (document >= meant.size()) {
        throw new UneditableYamlException("it has no manifest number " + (document + 1));
      }
      String edited = text;
      for (Annotation annotation : annotations) {
        edited = AnnotationInserter.set(edited, document, annotation);
        meant.set(document, withValue(meant.get(document), annotation.path(), annotation.value()));
      }
      if (!values(edited).equals(meant)) {
        throw new UneditableYamlException(
            "it is written in a form in which the change came out wrong");
      }
      return new EditResult.Edited(edited);
    } catch (UneditableYamlException e) {
      return new EditResult.Refused(String.valueOf(e.getMessage()));
    } catch (InvalidYamlException e) {
      return new EditResult.Refused(
          text.contains("{{")
              ? "it is a template ({{ }}), not a manifest"
              : "it cannot be read: " + e.text());
    }
  }

  private static void check(String text) {
    if (text.length() > LONGEST) {
      throw new UneditableYamlException("it is longer than " + LONGEST + " characters");
    }
    if (text.indexOf('\ufffd') >= 0) {
      throw new UneditableYamlException("it is not UTF-8");
    }
    if (text.replace("\r\n", "").contains("\r")) {
      throw new UneditableYamlException("a carriage return stands in it without a line feed");
    }
  }

  private static List<@Nullable Object> values(String text) {
    List<@Nullable Object> values = new ArrayList<>();
    Yaml.read(text, YamlLimits.OBJECTS).forEach(document -> values.add(document.value()));
    return values;
  }

  /** Copies the maps on the path, because aliases may share them with other places. */
  private static Object withValue(@Nullable Object at, List<String> path, String value) {
    if (path.isEmpty()) {
      return value;
    }
    Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
    if (at instanceof Map<?, ?> map) {
      copy.putAll(map);
    }
    copy.put(path.get(0), withValue(copy.get(path.get(0)), path.subList(1, path.size()), value));
    return copy;
  }
}
