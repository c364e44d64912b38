package io.nephio.recovery.validation;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Finds the name that a misspelled one means. */
final class Spelling {
  private static final int FEW = 9;

  private Spelling() {}

  /** Suggests the nearest of the choices, or lists all of them if they are few. */
  static Advice suggestion(String given, Collection<String> choices) {
    String nearest =
        switch (given.toLowerCase(Locale.ROOT)) {
          case "=", "==", "equals" -> "In";
          case "!=" -> "NotIn";
          default -> nearest(given, choices);
        };
    if (choices.contains(nearest)) {
      return Advice.propose(nearest);
    }
    if (choices.contains("None") && List.of("*", "all").contains(given.toLowerCase(Locale.ROOT))) {
      return Advice.remove("an empty list means all");
    }
    return choices.isEmpty() || choices.size() > FEW
        ? Advice.remove("there is no such field")
        : Advice.write(
            choices.size() == 2
                ? String.join(" or ", choices)
                : "one of " + String.join(", ", choices));
  }

  /** Returns the nearest of the choices; "" if none is near. */
  static String nearest(String given, Collection<String> choices) {
    String containing = onlyOneWith(given, choices);
    if (!containing.isEmpty()) {
      return containing;
    }
    String nearest = "";
    int least = Math.max(2, given.length() / 4 + 1);
    for (String choice : choices) {
      int distance = distance(given, choice, least);
      if (distance < least) {
        least = distance;
        nearest = choice;
      }
    }
    return nearest;
  }

  /** Finds the choice for half a name, or for one with another last word: nodeNotReadySeconds. */
  private static String onlyOneWith(String given, Collection<String> choices) {
    String name = given.toLowerCase(Locale.ROOT);
    String stem = given.replaceFirst("[A-Z][a-z]*$", "").toLowerCase(Locale.ROOT);
    for (String part : List.of(name, stem)) {
      List<String> with =
          choices.stream().filter(c -> c.toLowerCase(Locale.ROOT).contains(part)).toList();
      if (part.length() > 3 && with.size() == 1) {
        return with.get(0);
      }
    }
    return "";
  }

  /**
   * Returns the edit distance without regard to case; {@code enough} if the lengths differ by that
   * much.
   */
  static int distance(String one, String other, int enough) {
    String a = one.toLowerCase(Locale.ROOT);
    String b = other.toLowerCase(Locale.ROOT);
    if (Math.abs(a.length() - b.length()) >= enough) {
      return enough;
    }
    int[] row = IntStream.rangeClosed(0, b.length()).toArray();
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int change = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(change, Math.min(row[j], row[j - 1]) + 1);
      }
    }
    return row[b.length()];
  }
}
