package io.nephio.recovery.observe.files;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.nephio.recovery.observe.FieldFilter;
import io.nephio.recovery.yaml.YamlLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON values one after the other, without unused fields. Nine tenths of a dump are pod
 * templates, environments and managed fields, and building them would be most of the work. Only
 * observation times are kept from unused fields, because they date the input.
 */
record FilteringJsonReader(JsonParser parser) {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(YamlLimits.DUMP.depth())
                  .maxStringLength(YamlLimits.DUMP.characters())
                  .build())
          .build();

  /**
   * Reads all values.
   *
   * @throws IOException if any of the bytes are not JSON
   */
  static List<Object> read(byte[] bytes, int offset) throws IOException {
    List<Object> values = new ArrayList<>();
    try (JsonParser parser = FACTORY.createParser(bytes, offset, bytes.length - offset)) {
      FilteringJsonReader stream = new FilteringJsonReader(parser);
      while (parser.nextToken() != null) {
        Object value = stream.value(FieldFilter.UNKNOWN);
        if (value != null) {
          values.add(value);
        }
      }
    }
    return values;
  }

  /** Reads a value from its first token; the parser then stands at its last token. */
  private @Nullable Object value(FieldFilter filter) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> object(filter);
      case START_ARRAY -> array(filter);
      case VALUE_STRING -> parser.getText();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
      default -> null;
    };
  }

  private Map<String, Object> object(FieldFilter given) throws IOException {
    FieldFilter filter = given;
    Map<String, Object> fields = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      Object value =
          switch (filter.decide(name)) {
            case DROP -> skip();
            case SKIM -> observationTimes(name);
            case KEEP -> value(filter.ofValue(name));
          };
      if (value != null && fields.put(name, value) != null) {
        throw new JsonParseException(parser, "duplicate key " + name);
      }
      if (filter.problem(name, value).isPresent()) {
        throw new JsonParseException(parser, "the reader of YAML tells it with its line");
      }
      filter = filter.after(name, value);
    }
    return fields;
  }

  private List<Object> array(FieldFilter filter) throws IOException {
    List<Object> items = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      Object item = value(filter);
      if (item != null) {
        items.add(item);
      }
    }
    return items;
  }

  private @Nullable Object skip() throws IOException {
    parser.skipChildren();
    return null;
  }

  /** Returns only the observation times in the value, or null if it has none. */
  private @Nullable Object observationTimes(String name) throws IOException {
    return switch (parser.currentToken()) {
      case VALUE_STRING -> ObservationTime.OBSERVED.contains(name) ? parser.getText() : null;
      case START_OBJECT -> timesInObject();
      case START_ARRAY -> timesInArray(name);
      default -> null;
    };
  }

  private @Nullable Map<String, Object> timesInObject() throws IOException {
    Map<String, Object> times = null;
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      Object value = observationTimes(name);
      if (value != null) {
        times = times == null ? new LinkedHashMap<>() : times;
        times.put(name, value);
      }
    }
    return times;
  }

  private @Nullable List<Object> timesInArray(String name) throws IOException {
    List<Object> times = null;
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      Object value = observationTimes(name);
      if (value != null) {
        times = times == null ? new ArrayList<>() : times;
        times.add(value);
      }
    }
    return times;
  }
}
