package dev.warren.cli.command;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the name that a mistyped one was meant to be. */
public final class NearestName {

  private NearestName() {}

  /** Returns nothing if the name is known, or if more than a third of it would have to change. */
  public static Optional<String> among(List<String> known, String typed) {
    if (known.contains(typed)) {
      return Optional.empty();
    }
    return known.stream()
        .min(Comparator.comparingInt(name -> distance(name, typed)))
        .filter(name -> distance(name, typed) <= Math.max(2, typed.length() / 3));
  }

  /** The prefix of a name may have been left out. */
  private static int distance(String known, String typed) {
    String name = known.toLowerCase(Locale.ROOT);
    String given = typed.toLowerCase(Locale.ROOT);
    return Math.min(
        edits(name, given), 1 + edits(name.substring(name.lastIndexOf('.') + 1), given));
  }

  /** Levenshtein's distance. */
  private static int edits(String from, String to) {
    int[] row = IntStream.rangeClosed(0, to.length()).toArray();
    for (int i = 0; i < from.length(); i++) {
      int diagonal = row[0]++;
      for (int j = 1; j < row.length; j++) {
        int replaced = diagonal + (from.charAt(i) == to.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[to.length()];
  }
}
