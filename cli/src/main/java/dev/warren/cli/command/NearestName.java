package dev.warren.cli.command;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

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

  /** Levenshtein's distance, in which two swapped letters count once. */
  private static int edits(String from, String to) {
    int[][] cost = new int[from.length() + 1][to.length() + 1];
    for (int i = 0; i <= from.length(); i++) {
      for (int j = 0; j <= to.length(); j++) {
        if (i == 0 || j == 0) {
          cost[i][j] = i + j;
          continue;
        }
        int replaced = cost[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        cost[i][j] = Math.min(replaced, 1 + Math.min(cost[i - 1][j], cost[i][j - 1]));
        if (i > 1
            && j > 1
            && from.charAt(i - 1) == to.charAt(j - 2)
            && from.charAt(i - 2) == to.charAt(j - 1)) {
          cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
        }
      }
    }
    return cost[from.length()][to.length()];
  }
}
