package io.nephio.recovery.observe.live;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Bytes in Protocol Buffers, of which more may follow. */
final class ProtobufInput {
  /** An API server accepts no object of this size. */
  private static final int MAX_FIELD = 1 << 24;

  private byte[] bytes = new byte[1 << 14];
  private int position;
  private int limit;

  /** Appends what has arrived. */
  void append(ByteBuffer more) {
    System.arraycopy(bytes, position, bytes, 0, limit - position);
    limit -= position;
    position = 0;
    if (bytes.length < limit + more.remaining()) {
      bytes = Arrays.copyOf(bytes, 2 * (limit + more.remaining()));
    }
    int size = more.remaining();
    more.get(bytes, limit, size);
    limit += size;
  }

  int position() {
    return position;
  }

  void position(int next) {
    position = next;
  }

  /** Skips so many bytes. Returns false if they have not all arrived. */
  boolean skip(int size) {
    boolean there = limit - position >= size;
    position += there ? size : 0;
    return there;
  }

  /** Reads an integer. Returns -1 if it has not arrived completely. */
  long integer() {
    long value = 0;
    for (int shift = 0; position < limit; shift += 7) {
      byte next = bytes[position++];
      value |= (long) (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
    return -1;
  }

  /** Reads the length of a field. Returns whether all of it has arrived. */
  boolean hasField() throws IOException {
    int start = position;
    long length = integer();
    boolean there = length >= 0 && length <= limit - position;
    position = start;
    if (length > MAX_FIELD) {
      throw new IOException("an object is too large");
    }
    return there;
  }

  /** Reads the length of a field that has arrived. Returns where the field ends. */
  int end() throws IOException {
    long length = integer();
    if (length < 0 || length > limit - position) {
      throw new IOException("the answer is not in Protocol Buffers");
    }
    return position + (int) length;
  }

  /** Returns null for an empty text, which JSON leaves out. */
  @Nullable String text() throws IOException {
    int end = end();
    int start = position;
    position = end;
    return start == end ? null : new String(bytes, start, end - start, StandardCharsets.UTF_8);
  }

  /**
   * Reads a time: seconds, then nanoseconds. Returns null for an empty one, which stands for an
   * absent time.
   */
  @Nullable Instant time() throws IOException {
    int end = end();
    if (position == end) {
      return null;
    }
    long seconds = 0;
    long nanos = 0;
    while (position < end) {
      long tag = integer();
      long value = integer();
      seconds = tag == 8 ? value : seconds;
      nanos = tag == 16 ? value : nanos;
    }
    return Instant.ofEpochSecond(seconds, nanos);
  }

  /** Skips the value of a field. */
  void skipValue(int wireType) throws IOException {
    switch (wireType) {
      case 0 -> integer();
      case 1 -> position += 8;
      case 2 -> position = end();
      case 5 -> position += 4;
      default -> throw new IOException("the answer is not in Protocol Buffers");
    }
  }
}
