package dev.warren.engine.schedule;

import dev.warren.engine.schedule.StoredSchedule.Progress;
import dev.warren.engine.schedule.StoredSchedule.Revision;
import dev.warren.engine.schedule.StoredSchedule.Status;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** New states of stored schedules. */
final class StoredSchedules {

  private StoredSchedules() {}

  static StoredSchedule with(
      StoredSchedule before, Status status, @Nullable String note, Progress progress) {
    return new StoredSchedule(
        before.id(),
        before.definition(),
        status,
        note,
        progress,
        before.declaration(),
        before.revision());
  }

  /** An active schedule that has come so far. Without further ticks it is done. */
  static StoredSchedule at(StoredSchedule before, Progress progress) {
    return with(before, status(progress), null, progress);
  }

  static Status status(Progress progress) {
    return progress.nextTick() == null && progress.buffered() == 0 ? Status.DONE : Status.ACTIVE;
  }

  /** The schedule with a new revision number, which no earlier schedule of this id had. */
  static StoredSchedule revised(StoredSchedule schedule, Instant now) {
    Revision before = schedule.revision();
    return new StoredSchedule(
        schedule.id(),
        schedule.definition(),
        schedule.status(),
        schedule.note(),
        schedule.progress(),
        schedule.declaration(),
        new Revision(Math.max(before.number() + 1, now.toEpochMilli()), before.createdAt(), now));
  }

  /** The progress of a schedule whose next tick is the first one after a timestamp. */
  static Progress after(Instant timestamp, ScheduleDefinition schedule, Progress before) {
    Integer limit = schedule.policy().limit();
    boolean isExhausted = limit != null && before.fired() + before.buffered() >= limit;
    Instant next = isExhausted ? null : schedule.ticks().next(timestamp);
    return new Progress(
        next,
        next == null ? null : schedule.ticks().fireTime(next),
        before.lastTick(),
        before.fired(),
        before.buffered(),
        before.activeSince(),
        null);
  }
}
