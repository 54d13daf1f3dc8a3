package dev.warren.engine.schedule;

import dev.warren.engine.accept.Submitted;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.schedule.ScheduleForecast.BackfillView;
import dev.warren.engine.schedule.SchedulePolicy.Overlap;
import dev.warren.engine.schedule.ScheduleRun.Kind;
import dev.warren.engine.schedule.ScheduleRun.Outcome;
import dev.warren.engine.schedule.ScheduleRun.RunKey;
import dev.warren.engine.schedule.ScheduleStore.LockedSchedule;
import dev.warren.engine.schedule.ScheduleStore.ScheduleChange;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs schedules on demand: now, or for past ticks. Thread-safe; blocks for the database. */
public record ScheduleRuns(
    ScheduleStore store,
    Schedules schedules,
    ScheduleReader reader,
    TickTasks tasks,
    TaskCapacity capacity,
    Clock clock) {

  private static final int MOST_TICKS = 1000;

  /**
   * Submits the task of a schedule now, whatever its status and its other tasks are.
   *
   * @throws NotAcceptedException if the store is full, or the key was used before
   */
  public Submitted runNow(String id, @Nullable Idempotency idempotency, Runnable check) {
    StoredSchedule stored = schedules.find(id);
    capacity.require(1);
    Instant now = DatabaseTime.micros(clock.instant());
    UUID task = StoreIds.next(now.toEpochMilli());
    NewRow row =
        tasks.task(
            reader.stored(stored), task, now, stored.progress().lastTick(), now, idempotency);
    Earlier earlier =
        store.submit(id, ScheduleRun.of(now, Kind.MANUAL, now, Outcome.MANUAL, task), row, check);
    return earlier == null ? new Submitted(row.task(), false) : earlier.answer(row);
  }

  /**
   * Past ticks to run.
   *
   * @param from the first possible tick
   * @param to the last possible tick
   * @param isDryRun only counts them
   * @param again also those that have run
   */
  public record Backfill(Instant from, Instant to, boolean isDryRun, boolean again) {}

  /**
   * Runs past ticks, oldest first: each after the end of the one before, unless they may overlap.
   *
   * @throws RefusalException {@code too-many-ticks}
   */
  public BackfillView backfill(String id, Backfill request) {
    ScheduleDefinition schedule = reader.stored(schedules.find(id));
    List<Instant> ticks = schedule.ticks().next(request.from().minusNanos(1), MOST_TICKS + 1);
    ticks.removeIf(tick -> tick.isAfter(request.to()));
    if (ticks.size() > MOST_TICKS) {
      throw new RefusalException(
          Refusal.TOO_MANY_TICKS,
          "a call can run %d ticks; the %dth is %s"
              .formatted(MOST_TICKS, MOST_TICKS, ticks.get(MOST_TICKS - 1)));
    }
    int toRun = toRun(schedule, ticks, request.again()).size();
    if (request.isDryRun() || toRun == 0) {
      return new BackfillView(ticks.size(), toRun, 0, request.isDryRun());
    }
    capacity.require(schedule.policy().overlap() == Overlap.ALLOW ? toRun : 1);
    List<Instant> accepted = new ArrayList<>();
    store.change(
        id,
        locked -> {
          if (locked == null) {
            throw Schedules.unknown(id);
          }
          accepted.clear(); // after a conflict, the store asks again
          accepted.addAll(toRun(schedule, ticks, request.again()));
          return backfill(locked, schedule, accepted, request.again());
        });
    return new BackfillView(ticks.size(), accepted.size(), accepted.size(), false);
  }

  private List<Instant> toRun(ScheduleDefinition schedule, List<Instant> ticks, boolean again) {
    if (again || ticks.isEmpty()) {
      return ticks;
    }
    Set<Instant> handled =
        store.handled(
            schedule.id(),
            ticks.stream().collect(Collectors.toMap(schedule.ticks()::taskId, tick -> tick)));
    return ticks.stream().filter(tick -> !handled.contains(tick)).toList();
  }

  private ScheduleChange backfill(
      LockedSchedule locked, ScheduleDefinition schedule, List<Instant> ticks, boolean again) {
    Instant now = clock.instant();
    List<ScheduleRun> runs = new ArrayList<>();
    List<NewRow> rows = new ArrayList<>();
    boolean mayOverlap = schedule.policy().overlap() == Overlap.ALLOW;
    boolean isIdle = !locked.isRunning() && locked.backfill() == null;
    for (Instant tick : ticks) {
      if (mayOverlap || (isIdle && rows.isEmpty())) {
        UUID task = taskId(schedule, tick, again, now);
        Instant submitted = now.plus(rows.size(), ChronoUnit.MICROS); // keeps their order
        runs.add(ScheduleRun.of(tick, Kind.BACKFILL, now, Outcome.FIRED, task));
        rows.add(
            tasks.task(schedule, task, tick, schedule.ticks().previous(tick), submitted, null));
      } else {
        runs.add(
            new ScheduleRun(
                tick, Kind.BACKFILL, now, Outcome.BUFFERED, again ? "again" : null, null, 1, tick));
      }
    }
    List<RunKey> replaced = again ? runs.stream().map(ScheduleRun::key).toList() : List.of();
    return new ScheduleChange(locked.schedule(), replaced, runs, rows, false);
  }

  /** The id of the task of a past tick. */
  static UUID taskId(ScheduleDefinition schedule, Instant tick, boolean again, Instant now) {
    return again ? StoreIds.next(now.toEpochMilli()) : schedule.ticks().taskId(tick);
  }
}
