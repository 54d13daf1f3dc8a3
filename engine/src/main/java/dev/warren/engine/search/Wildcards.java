package dev.warren.engine.search;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Patterns in which {@code *} stands for any text. */
@NullMarked
final class Wildcards {
  private Wildcards() {}

  /**
   * Returns a regular expression that never backtracks over a star: each inner part takes its first
   * occurrence for good.
   */
  static String regex(String pattern) {
    String[] parts = pattern.split("\\*+", -1);
    StringBuilder regex = new StringBuilder("(?s)\\A").append(Pattern.quote(parts[0]));
    for (int i = 1; i < parts.length; i++) {
      regex.append(
          (i < parts.length - 1 ? "(?>.*?%s)" : ".*%s").formatted(Pattern.quote(parts[i])));
    }
    return regex.append("\\z").toString();
  }
}
