package dev.warren.engine.schedule;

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
}
