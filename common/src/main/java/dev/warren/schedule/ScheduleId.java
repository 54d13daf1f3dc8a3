package dev.warren.schedule;

import java.util.Locale;
import java.util.regex.Pattern;

/** The ids of schedules. */
public final class ScheduleId {

  /** {@code preview} and {@code calendar} are paths of the REST API. */
  private static final Pattern FORM = Pattern.compile("(?!(preview|calendar)$)[a-z0-9._-]{1,200}");

  /** What an id must be, for messages. */
  public static final String RULE =
      "must have 1 to 200 characters a-z, 0-9, '.', '_', '-', and not be preview or calendar";

  private ScheduleId() {}

  /** Whether a schedule can have this id. */
  public static boolean isValid(String id) {
    return FORM.matcher(id).matches();
  }

  /** Returns the id of a task's schedule that has none of its own. */
  public static String ofTask(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9._-]", "-");
  }

  /**
   * Returns an id.
   *
   * @throws IllegalArgumentException if no schedule can have it
   */
  public static String require(String id) {
    if (!isValid(id)) {
      throw new IllegalArgumentException("the id of a schedule %s: '%s'".formatted(RULE, id));
    }
    return id;
  }
}
