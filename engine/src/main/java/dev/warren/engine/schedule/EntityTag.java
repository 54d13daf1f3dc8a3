package dev.warren.engine.schedule;

import java.util.Arrays;

/**
 * The entity tag of a schedule, which changes with its definition and its status.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9110#field.etag">RFC 9110: ETag</a>
 */
public final class EntityTag {

  private EntityTag() {}

  public static String of(StoredSchedule schedule) {
    return "\"" + schedule.revision().number() + "\"";
  }

  /** Whether the value of an {@code If-Match} header allows a change. */
  static boolean matches(String match, StoredSchedule schedule) {
    return Arrays.stream(match.split(","))
        .map(String::strip)
        .anyMatch(tag -> tag.equals("*") || tag.equals(of(schedule)));
  }
}
