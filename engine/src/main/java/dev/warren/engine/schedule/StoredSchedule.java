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
   */
  public record Definition(String task, String json, String timeZoneData) {}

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
      @Nullable Instant heldSince) {}

  /**
   * How the code of workers declares a schedule.
   *
   * @param json all fields, a JSON object
   * @param build when that code was built
   * @param seenAt when a live worker last declared it
   * @param isBinding whether callers must not replace it
   */
  public record Declaration(String json, Instant build, Instant seenAt, boolean isBinding) {
    /** A schedule that no worker has declared for this long is orphaned. */
    public static final Duration ORPHANED_AFTER = Duration.ofDays(7);
  }

  /** The number of a change, and when the schedule was created and changed. */
  public record Revision(long number, Instant createdAt, Instant updatedAt) {}
}
