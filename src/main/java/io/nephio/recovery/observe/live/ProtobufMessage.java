package io.nephio.recovery.observe.live;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A type of message in Protocol Buffers, with the fields that are read. All others are skipped. */
final class ProtobufMessage {
  private static final ProtobufMessage ENTRY =
      new ProtobufMessage().text(1, "key").text(2, "value");

  private final @Nullable Field[] fields = new Field[32];

  /** Reads one field, and adds it to those that were read before. */
  private interface Field {
    void read(ProtobufInput input, Map<String, Object> values) throws IOException;
  }

  ProtobufMessage text(int number, String name) {
    return field(number, (input, values) -> put(values, name, input.text()));
  }

  ProtobufMessage integer(int number, String name) {
    return field(number, (input, values) -> values.put(name, input.integer()));
  }

  ProtobufMessage bool(int number, String name) {
    return field(number, (input, values) -> values.put(name, input.integer() != 0));
  }

  ProtobufMessage time(int number, String name) {
    return field(number, (input, values) -> put(values, name, input.time()));
  }

  ProtobufMessage message(int number, String name, ProtobufMessage type) {
    return field(number, (input, values) -> values.put(name, type.read(input)));
  }

  /** Adds a message whose fields belong to this one in JSON. */
  ProtobufMessage inline(int number, ProtobufMessage type) {
    return field(number, (input, values) -> values.putAll(type.read(input)));
  }

  @SuppressWarnings("unchecked")
  ProtobufMessage list(int number, String name, ProtobufMessage type) {
    return field(
        number,
        (input, values) ->
            ((List<Object>) values.computeIfAbsent(name, n -> new ArrayList<>()))
                .add(type.read(input)));
  }

  /** Adds a map of texts, which is a list of messages with a key and a value. */
  @SuppressWarnings("unchecked")
  ProtobufMessage map(int number, String name) {
    return field(
        number,
        (input, values) -> {
          Map<String, Object> entry = ENTRY.read(input);
          ((Map<Object, Object>) values.computeIfAbsent(name, n -> new HashMap<>()))
              .put(entry.get("key"), entry.getOrDefault("value", ""));
        });
  }

  private ProtobufMessage field(int number, Field field) {
    fields[number] = field;
    return this;
  }

  private static void put(Map<String, Object> values, String name, @Nullable Object value) {
    if (value != null) {
      values.put(name, value);
    }
  }

  /** Reads a message with its length. */
  Map<String, Object> read(ProtobufInput input) throws IOException {
    Map<String, Object> values = new HashMap<>(8);
    int end = input.end();
    while (input.position() < end) {
      int tag = (int) input.integer();
      int number = tag >>> 3;
      Field field = number < fields.length ? fields[number] : null;
      if (field == null) {
        input.skipValue(tag & 7);
      } else {
        field.read(input, values);
      }
    }
    // A broken field may claim to be longer than its message.
    input.position(end);
    return values;
  }
}
