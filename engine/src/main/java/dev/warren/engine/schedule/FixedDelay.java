package dev.warren.engine.schedule;

import dev.warren.engine.schedule.StoredSchedule.Progress;
import dev.warren.schedule.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * An interval that counts from the end of a schedule's last task. A tick that is due too early
 * moves to a later time, so the end of a task needs to tell no schedule.
 */
final class FixedDelay {

  /** The member beside {@code every} that asks for this. */
  static final String MEMBER = "afterEnd";

  private FixedDelay() {}

  /**
   * Moves a due tick to now, or to the first second at which the delay may have passed. Other
   * schedules keep their progress.
   *
   * @param lastEnd when the last task ended: now if one is unfinished, and null if there is none
   */
  static Progress applied(
      ScheduleDefinition schedule,
      Progress before,
      Supplier<@Nullable Instant> lastEnd,
      Instant now) {
    JsonNode time = schedule.fields().path("when").path(0);
    Duration delay = time.has(MEMBER) ? DurationText.parse(time.path("every").asString("")) : null;
    if (delay == null || before.nextAt() == null || before.nextAt().isAfter(now)) {
      return before;
    }
    Instant end = lastEnd.get();
    Instant earliest =
        end != null && end.plus(delay).isAfter(now)
            ? Ticks.roundedUp(end.plus(delay))
            : now.truncatedTo(ChronoUnit.SECONDS);
    Instant tick = schedule.ticks().allows(earliest) ? earliest : schedule.ticks().next(earliest);
    return new Progress(
        tick,
        tick,
        before.lastTick(),
        before.fired(),
        before.buffered(),
        before.activeSince(),
        before.heldSince());
  }
}
