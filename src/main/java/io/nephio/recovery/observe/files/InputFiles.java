package io.nephio.recovery.observe.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Reads files, directory trees and standard input, as named on the command line. */
public record InputFiles(InputStream standardInput) {
  private static final String STANDARD_INPUT = "-";

  private static final int MAX_BYTES = 1 << 30;
  private static final int HEAD_BYTES = 4096;
  private static final Pattern API_VERSION =
      Pattern.compile("(?m)^[\\s\\-{]*\"?apiVersion\"?\\s*:");

  /** Reads what kubectl has printed. */
  ParsedObjects read(List<String> paths) {
    return read(paths, ParsedObjects::parse);
  }

  /** Reads what people write, with all fields, as {@code recovery validate} does. */
  ParsedObjects readManifests(List<String> paths) {
    return read(paths, ParsedObjects::parseManifests);
  }

  private ParsedObjects read(List<String> paths, BiFunction<String, byte[], ParsedObjects> parser) {
    ParsedObjects all = new ParsedObjects();
    paths.forEach(path -> all.add(read(path, parser)));
    return all;
  }

  private ParsedObjects read(String path, BiFunction<String, byte[], ParsedObjects> parser) {
    try {
      if (path.equals(STANDARD_INPUT)) {
        return file("standard input", bytes(standardInput), parser);
      }
      Path place = Path.of(path);
      return Files.isDirectory(place)
          ? directory(path, place.toRealPath(), parser)
          : file(path, bytes(place), parser);
    } catch (NoSuchFileException | InvalidPathException e) {
      return ParsedObjects.problem(path + ": no such file or directory");
    } catch (IOException e) {
      return ParsedObjects.problem(path + ": cannot be read: " + e.getMessage());
    } catch (OutOfMemoryError e) {
      return ParsedObjects.problem(
          path + ": too much for the memory of this program: give it more with java -Xmx8g");
    }
  }

  private static ParsedObjects file(
      String name, byte[] bytes, BiFunction<String, byte[], ParsedObjects> parser) {
    ParsedObjects documents = text(name, bytes, parser);
    if (documents.isEmpty() && documents.problems().isEmpty()) {
      documents.problems().add(name + ": no Kubernetes object in it");
    }
    return documents;
  }

  private static ParsedObjects text(
      String name, byte[] bytes, BiFunction<String, byte[], ParsedObjects> parser) {
    try {
      return parser.apply(name, TextDecoder.utf8(unpacked(bytes)));
    } catch (CharacterCodingException e) {
      return ParsedObjects.problem(
          name + ": " + ForeignFormat.of(bytes).orElse("neither UTF-8 nor UTF-16 text"));
    } catch (IOException e) {
      return ParsedObjects.problem(name + ": cannot be unpacked: " + e.getMessage());
    }
  }

  private static byte[] unpacked(byte[] bytes) throws IOException {
    if (bytes.length < 2 || bytes[0] != 0x1F || bytes[1] != (byte) 0x8B) {
      return bytes;
    }
    try (InputStream unpacked = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      return bytes(unpacked);
    }
  }

  private static byte[] bytes(Path file) throws IOException {
    return Files.size(file) > MAX_BYTES ? tooLong() : Files.readAllBytes(file);
  }

  private static byte[] bytes(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(MAX_BYTES + 1);
    return bytes.length > MAX_BYTES ? tooLong() : bytes;
  }

  private static byte[] tooLong() throws IOException {
    throw new IOException("it is longer than 1 GiB; leave out kinds, or give several files");
  }

  /** Skips files without objects, because a dump also contains logs and other text. */
  private static ParsedObjects directory(
      String name, Path directory, BiFunction<String, byte[], ParsedObjects> parser)
      throws IOException {
    ParsedObjects all = new ParsedObjects();
    try (Stream<Path> tree = Files.walk(directory)) {
      for (Path file : tree.filter(InputFiles::mayHoldObjects).sorted().toList()) {
        String shown = Path.of(name).resolve(directory.relativize(file)).toString();
        byte[] bytes = bytes(file);
        ParsedObjects found = text(shown, bytes, parser);
        if (!startsLikeObject(bytes)) {
          found.problems().clear();
        }
        all.add(found);
      }
    }
    if (all.isEmpty()) {
      all.problems().add(name + ": no Kubernetes object in any .yaml, .yml or .json file of it");
    }
    return all;
  }

  /**
   * Returns whether the file starts like an object. If such a file cannot be parsed, it is
   * truncated or corrupt, and skipping it would hide its objects.
   */
  private static boolean startsLikeObject(byte[] bytes) {
    String start =
        new String(bytes, 0, Math.min(bytes.length, HEAD_BYTES), StandardCharsets.ISO_8859_1)
            .replace("\0", "");
    return API_VERSION.matcher(start).find();
  }

  private static boolean mayHoldObjects(Path file) {
    String name =
        String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT).replaceFirst("[.]gz$", "");
    return Files.isRegularFile(file)
        && (name.endsWith(".yaml") || name.endsWith(".yml") || name.endsWith(".json"));
  }
}
