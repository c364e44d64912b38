package io.nephio.recovery.validation;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats text from other sources for messages: on one line and truncated. */
final class QuotedText {
  private static final int MAX_LENGTH = 80;

  /** For lists and maps, which people copy as a whole. */
  private static final int MAX_FLOW = 200;

  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\x00-\\x1F\\x7F\\x85\\u2028\\u2029\\p{Cn}\\p{Cs}]");

  /** A text with a letter or a percent sign, which can be no number. */
  private static final Pattern PLAIN =
      Pattern.compile("(?=.*[A-Za-z%])[A-Za-z0-9][A-Za-z0-9_./%@+-]*");

  private static final Set<String> WORDS_OF_YAML =
      Set.of("true", "false", "yes", "no", "on", "off", "y", "n", "null");

  private QuotedText() {}

  static String truncated(@Nullable Object value) {
    String text =
        value instanceof Double number && number.longValue() == number
            ? String.valueOf(number.longValue())
            : String.valueOf(value);
    if (text.length() < MAX_LENGTH) {
      return UNPRINTABLE.matcher(text).replaceAll(" ");
    }
    boolean pair = Character.isHighSurrogate(text.charAt(MAX_LENGTH - 1));
    return UNPRINTABLE.matcher(text.substring(0, MAX_LENGTH + (pair ? 1 : 0))).replaceAll(" ")
        + "…";
  }

  static boolean isDigits(String text) {
    return text.matches("[0-9]+");
  }

  /** Writes a value as it can stand in YAML, a text with quotes only where it needs them. */
  static String shown(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return flow("[", list.stream().map(QuotedText::shown), "]");
    }
    if (value instanceof Map<?, ?> map) {
      return flow(
          "{",
          map.entrySet().stream().map(e -> shown(e.getKey()) + ": " + shown(e.getValue())),
          "}");
    }
    return value instanceof String text && !isPlain(text)
        ? "'" + truncated(text) + "'"
        : truncated(value);
  }

  private static String flow(String open, Stream<String> items, String close) {
    String text = items.collect(Collectors.joining(", ", open, ""));
    return (text.length() > MAX_FLOW ? open + "…" : text) + close;
  }

  private static boolean isPlain(String text) {
    return PLAIN.matcher(text).matches() && !WORDS_OF_YAML.contains(text.toLowerCase(Locale.ROOT));
  }
}
