package dev.warren.wire;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A key and limits: those with which an engine has admitted a task, or those that a worker demands
 * for it.
 *
 * @param key empty if there is none
 * @param limits sorted names
 */
public record Turn(String key, List<String> limits) {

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

  public Turn {
    limits = limits.stream().distinct().sorted().toList();
  }

  /** Reads a {@link #text}; anything else is a turn without key and limits. */
  public static Turn read(@Nullable Object text) {
    String[] parts = String.valueOf(text).split(" ", 2);
    return parts.length < 2 ? new Turn("", List.of()) : new Turn(parts[1], names(parts[0]));
  }

  /** The names in a list with commas. */
  public static List<String> names(String list) {
    return list.isEmpty() ? List.of() : List.of(list.split(",", -1));
  }

  public String text() {
    return String.join(",", limits) + " " + key;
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
        && (demanded.key.isEmpty() || demanded.key.equals(key));
  }
}
