package dev.warren.engine.schedule;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What became of a tick of a schedule, or of several in a row that did not fire.
 *
 * @param tick the tick, or the first one; for {@link Kind#MANUAL} the time of the call
 * @param at when that was decided
 * @param reason why it did not fire: overlap, buffer-full, late, window, limit or paused. For a
 *     backfill that waits: again, if the tick is to run once more. Else null
 * @param task the task of the tick, or null
 * @param count how many ticks it stands for; null if they were too many to be counted
 * @param until the last of them
 */
public record ScheduleRun(
    Instant tick,
    Kind kind,
    Instant at,
    Outcome outcome,
    @Nullable String reason,
    @Nullable UUID task,
    @Nullable Integer count,
    Instant until) {

  /** What has caused a run. With schedule and tick it identifies the run. */
  public enum Kind {
    /** The time. */
    TICK,
    /** A call that asked for past ticks. */
    BACKFILL,
    /** A call that asked for a run now. */
    MANUAL
  }

  /** Identifies a run of a schedule. */
  public record RunKey(Instant tick, Kind kind) {}

  public RunKey key() {
    return new RunKey(tick, kind);
  }

  /** What became of a tick. */
  public enum Outcome {
    /** Its task was submitted. */
    FIRED,
    /** It passed while no producer could fire it, or while the schedule was paused. */
    MISSED,
    /** A task of the schedule was unfinished. */
    SKIPPED,
    /** It waits for the end of an unfinished task. */
    BUFFERED,
    /** Its task existed already. */
    DUPLICATE,
    /** A caller asked for it. */
    MANUAL
  }

  /** A run of one tick with a task. */
  public static ScheduleRun of(Instant tick, Kind kind, Instant at, Outcome outcome, UUID task) {
    return new ScheduleRun(tick, kind, at, outcome, null, task, 1, tick);
  }

  /** A tick without a task. */
  public static ScheduleRun without(
      Instant tick, Instant at, Outcome outcome, @Nullable String reason) {
    return new ScheduleRun(tick, Kind.TICK, at, outcome, reason, null, 1, tick);
  }
}
