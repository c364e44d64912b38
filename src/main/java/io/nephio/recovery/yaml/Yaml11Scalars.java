package io.nephio.recovery.yaml;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves plain scalars like the tools that send YAML to the API server (kubectl, Flux, Config
 * Sync). They all use Go's YAML 1.1 library, where {@code yes} and {@code on} are booleans and
 * {@code 0o17} and {@code 1_000} are numbers, while times stay strings.
 */
final class Yaml11Scalars {
  /**
   * Accepts digits with a point or an exponent, but not the hexadecimal fractions and type suffixes
   * of Java.
   */
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?+(?:[0-9]++[.]?+[0-9]*+|[.][0-9]++)(?:[eE][-+]?+[0-9]++)?+");

  private Yaml11Scalars() {}

  static @Nullable Object resolve(String text) {
    if (text.isEmpty()) {
      return null;
    }
    return switch (text) {
      case "~", "null", "Null", "NULL" -> null;
      case "true", "True", "TRUE", "y", "Y", "yes", "Yes", "YES", "on", "On", "ON" -> true;
      case "false", "False", "FALSE", "n", "N", "no", "No", "NO", "off", "Off", "OFF" -> false;
      default -> mayBeNumber(text.charAt(0)) ? number(text) : text;
    };
  }

  private static boolean mayBeNumber(char first) {
    return (first >= '0' && first <= '9') || first == '+' || first == '-' || first == '.';
  }

  private static Object number(String text) {
    String digits = text.indexOf('_') < 0 ? text : text.replace("_", "");
    Object integer = integer(digits);
    if (integer != null) {
      return integer;
    }
    if (DECIMAL.matcher(digits).matches()) {
      double decimal = Double.parseDouble(digits);
      return Double.isInfinite(decimal) ? text : decimal; // 1e400 is a text
    }
    return switch (text) {
      case ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF" -> Double.POSITIVE_INFINITY;
      case "-.inf", "-.Inf", "-.INF" -> Double.NEGATIVE_INFINITY;
      case ".nan", ".NaN", ".NAN" -> Double.NaN;
      default -> text;
    };
  }

  private static @Nullable Object integer(String text) {
    boolean negative = text.startsWith("-");
    String digits = negative || text.startsWith("+") ? text.substring(1) : text;
    int radix = 10;
    if (digits.length() > 1 && digits.charAt(0) == '0') {
      char mark = Character.toLowerCase(digits.charAt(1));
      radix = mark == 'x' ? 16 : mark == 'b' ? 2 : 8;
      digits = digits.substring(mark == 'x' || mark == 'b' || mark == 'o' ? 2 : 1);
    }
    if (digits.isEmpty() || !allDigits(digits, radix)) {
      return null;
    }
    try {
      return Long.parseLong(negative ? "-" + digits : digits, radix);
    } catch (NumberFormatException tooLarge) {
      return radix == 10 ? Double.valueOf(text) : null;
    }
  }

  private static boolean allDigits(String text, int radix) {
    return text.chars().allMatch(c -> c <= 'f' && Character.digit(c, radix) >= 0);
  }
}
