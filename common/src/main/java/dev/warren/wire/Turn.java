package dev.warren.wire;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A key and limits: those with which an engine has admitted a task, or those that a worker demands
 * for it.
 *
 * @param key empty if there is none
 * @param limits sorted names
 * @param cost what a rate counts; 0 if none is given, which counts as 1
 */
public record Turn(String key, List<String> limits, int cost) {

  /** The header of an admitted task. */
  public static final String HEADER = "warren_turn";

  /** The type of the error of a task that a worker does not run without its turn. */
  public static final String NEEDED = "LimitNotHeld";

  /** The form of a limit's name. */
  public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

  public static final String NAME_RULE =
      "1 to 64 letters, digits, '_', '.' and '-' that begin with a letter or a digit";
  public static final int MOST_LIMITS = 5;
  public static final int LONGEST_KEY = 200;
  public static final int MAX_COST = 999_999_999;

  private static final Pattern WITH_COST = Pattern.compile("(.*)\\*([0-9]{1,9})");

  public Turn {
    limits = limits.stream().distinct().sorted().toList();
  }

  public Turn(String key, List<String> limits) {
    this(key, limits, 0);
  }

  /** Reads a {@link #text}; anything else is a turn without key and limits. */
  public static Turn read(@Nullable Object text) {
    String[] parts = String.valueOf(text).split(" ", 2);
    if (parts.length < 2) {
      return new Turn("", List.of());
    }
    Matcher costly = WITH_COST.matcher(parts[0]);
    return costly.matches()
        ? new Turn(parts[1], names(costly.group(1)), Integer.parseInt(costly.group(2)))
        : new Turn(parts[1], names(parts[0]));
  }

  /** The names in a list with commas. */
  public static List<String> names(String list) {
    return list.isEmpty() ? List.of() : List.of(list.split(",", -1));
  }

  public String text() {
    return String.join(",", limits) + (cost == 0 ? "" : "*" + cost) + " " + key;
  }

  /** Returns how many tokens of a rate the task takes. */
  public int tokens() {
    return Math.max(1, cost);
  }

  /** Whether a store can hold it, with the limits of a caller and those of the task's code. */
  public boolean fits() {
    return limits.size() <= 2 * MOST_LIMITS
        && limits.stream().allMatch(NAME.asMatchPredicate())
        && key.codePointCount(0, key.length()) <= LONGEST_KEY;
  }

  /** Whether a task with this turn may run where another one is demanded. */
  public boolean covers(Turn demanded) {
    return limits.containsAll(demanded.limits)
        && (demanded.cost == 0 || demanded.cost == cost)
        && (demanded.key.isEmpty() || demanded.key.equals(key));
  }
}
