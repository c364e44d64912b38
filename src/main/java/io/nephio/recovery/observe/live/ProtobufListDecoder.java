package io.nephio.recovery.observe.live;

import io.nephio.recovery.yaml.Unstructured;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Decodes a list in Protocol Buffers while its bytes arrive. There, an unused field costs nothing.
 */
final class ProtobufListDecoder implements BytesDecoder {
  private static final ProtobufMessage LIST_METADATA =
      new ProtobufMessage().text(2, "resourceVersion").text(3, "continue");

  /** Length of the mark that each answer begins with. */
  private static final int MARK = 4;

  /** The field of the answer that has the list. Its fields follow without an end of their own. */
  private static final int LIST = 2 << 3 | 2;

  private static final int LIST_METADATA_FIELD = 1 << 3 | 2;
  private static final int ITEM = 2 << 3 | 2;

  private final ProtobufInput input = new ProtobufInput();
  private final String apiVersion;
  private final String kind;
  private final ProtobufMessage type;
  private final BytesDecoder json;
  private final Consumer<Unstructured> items;
  private final Consumer<Unstructured> list;
  private boolean begun;
  private boolean isJson;
  private boolean inList;

  /**
   * Creates a decoder.
   *
   * @param type type of the items, which do not name their kind themselves
   * @param json decodes the answer of a server that knows only JSON
   * @param items gets each item
   * @param list gets the list without its items
   */
  ProtobufListDecoder(
      String apiVersion,
      String kind,
      ProtobufMessage type,
      BytesDecoder json,
      Consumer<Unstructured> items,
      Consumer<Unstructured> list) {
    this.apiVersion = apiVersion;
    this.kind = kind;
    this.type = type;
    this.json = json;
    this.items = items;
    this.list = list;
  }

  @Override
  public String mediaTypes() {
    return "application/vnd.kubernetes.protobuf, " + json.mediaTypes();
  }

  @Override
  public void decode(ByteBuffer bytes) throws IOException {
    isJson = isJson || (!begun && bytes.hasRemaining() && bytes.get(bytes.position()) == '{');
    if (isJson) {
      json.decode(bytes);
      return;
    }
    input.append(bytes);
    begun = begun || input.skip(MARK);
    while (begun && decodeField()) {}
  }

  /** Returns false if the next field has not arrived completely. */
  private boolean decodeField() throws IOException {
    int start = input.position();
    long tag = input.integer();
    if (!inList && tag == LIST) {
      inList = input.integer() >= 0;
      if (inList) {
        return true;
      }
    } else if (input.hasField()) {
      accept(tag);
      return true;
    }
    input.position(start);
    return false;
  }

  private void accept(long tag) throws IOException {
    if (inList && tag == ITEM) {
      Map<String, Object> item = type.read(input);
      item.put("apiVersion", apiVersion);
      item.put("kind", kind);
      items.accept(new Unstructured(item));
    } else if (inList && tag == LIST_METADATA_FIELD) {
      list.accept(new Unstructured(Map.of("metadata", LIST_METADATA.read(input))));
    } else {
      input.position(input.end());
    }
  }
}
