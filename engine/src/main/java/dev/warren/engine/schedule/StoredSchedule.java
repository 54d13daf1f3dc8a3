package dev.warren.engine.schedule;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A schedule as the database has it.
 *
 * @param definition its fields, a JSON object
 * @param note why it is paused, or null
 * @param declaration how code declares it; null if no code does
 * @param revision identifies this state of the definition, and grows with each change
 */
public record StoredSchedule(
    String id,
    Definition definition,
    Status status,
    @Nullable String note,
    Progress progress,
    @Nullable Declaration declaration,
    Revision revision) {

  StoredSchedule with(Status next, @Nullable String why, Progress reached) {
    return new StoredSchedule(id, definition, next, why, reached, declaration, revision);
  }

  StoredSchedule with(Definition other) {
    return new StoredSchedule(id, other, status, note, progress, declaration, revision);
  }

  StoredSchedule with(Declaration other) {
    return new StoredSchedule(id, definition, status, note, progress, other, revision);
  }

  StoredSchedule paused(@Nullable String why) {
    return with(Status.PAUSED, why, progress);
  }

  /** Returns the schedule at this progress: active, or done. */
  StoredSchedule at(Progress reached) {
    return with(reached.status(), null, reached);
  }

  /** Returns the schedule with a revision number that no earlier schedule of this id had. */
  StoredSchedule revised(Instant now) {
    long number = Math.max(revision.number + 1, now.toEpochMilli());
    Revision next = new Revision(number, revision.createdAt, now);
    return new StoredSchedule(id, definition, status, note, progress, declaration, next);
  }

  /**
   * Returns the entity tag, which changes with the definition and the status.
   *
   * @see <a href="https://www.rfc-editor.org/rfc/rfc9110#field.etag">RFC 9110: ETag</a>
   */
  public String entityTag() {
    return "\"" + revision.number + "\"";
  }

  /** Whether a schedule fires. */
  public enum Status {
    ACTIVE,
    PAUSED,
    /** It has no further ticks. */
    DONE
  }

  /**
   * What a schedule does, and when.
   *
   * @param task the task's name
   * @param json all fields, a JSON object
   * @param timeZoneData the version of the time-zone data that {@code nextTick} was computed with
   * @param isFromJava whether a Java program has put its call
   */
  public record Definition(String task, String json, String timeZoneData, boolean isFromJava) {}

  /**
   * How far a schedule is.
   *
   * @param nextTick the first tick that is not handled; null if there is none
   * @param nextAt when it fires
   * @param lastTick the latest tick that fired, or null
   * @param fired how many ticks have fired
   * @param buffered how many ticks wait for the end of a task
   * @param activeSince when it was created or resumed: earlier failures do not pause it
   * @param heldSince since when {@code nextTick} waits for room in the store, or null
   */
  public record Progress(
      @Nullable Instant nextTick,
      @Nullable Instant nextAt,
      @Nullable Instant lastTick,
      int fired,
      int buffered,
      Instant activeSince,
      @Nullable Instant heldSince) {

    Status status() {
      return nextTick == null && buffered == 0 ? Status.DONE : Status.ACTIVE;
    }

    /** Moves on to the first tick after a timestamp, unless the schedule's limit is reached. */
    Progress after(Instant timestamp, ScheduleDefinition schedule) {
      Integer limit = schedule.policy().limit();
      boolean isExhausted = limit != null && fired + buffered >= limit;
      Instant next = isExhausted ? null : schedule.ticks().next(timestamp);
      Instant at = next == null ? null : schedule.ticks().fireTime(next);
      return new Progress(next, at, lastTick, fired, buffered, activeSince, null);
    }

    Progress since(Instant active, @Nullable Instant held) {
      return new Progress(nextTick, nextAt, lastTick, fired, buffered, active, held);
    }
  }

  /**
   * How the code of workers declares a schedule.
   *
   * @param json all fields, a JSON object
   * @param build when that code was built
   * @param seenAt when a live worker last declared it
   * @param isBinding whether callers must not replace it
   * @param application that has this code; null if it is not known
   */
  public record Declaration(
      String json, Instant build, Instant seenAt, boolean isBinding, @Nullable String application) {
    /** A schedule that no worker has declared for this long is orphaned. */
    public static final Duration ORPHANED_AFTER = Duration.ofDays(7);
  }

  /** The number of a change, and when the schedule was created and changed. */
  public record Revision(long number, Instant createdAt, Instant updatedAt) {}
}
