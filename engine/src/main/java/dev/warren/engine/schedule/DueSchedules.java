package dev.warren.engine.schedule;

import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.schedule.Firing.Decision;
import dev.warren.engine.schedule.Firing.Situation;
import dev.warren.engine.schedule.ScheduleRun.Kind;
import dev.warren.engine.schedule.ScheduleRun.Outcome;
import dev.warren.engine.schedule.ScheduleRun.RunKey;
import dev.warren.engine.schedule.ScheduleStore.Fired;
import dev.warren.engine.schedule.ScheduleStore.LockedSchedule;
import dev.warren.engine.schedule.ScheduleStore.ScheduleChange;
import dev.warren.engine.schedule.StoredSchedule.Progress;
import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.logging.OncePerMinute;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the ticks that are due. Each pass is one transaction, and any number of producers may run
 * passes at the same time. Blocks for the database.
 */
public final class DueSchedules {

  static final int MOST_IN_A_PASS = 500;

  /** A pass with this many tasks leaves the other schedules to the next one. */
  private static final int MOST_TASKS = 10_000;

  private static final Logger log = LoggerFactory.getLogger(DueSchedules.class);

  private final ScheduleStore store;
  private final ScheduleReader reader;
  private final TickTasks tasks;
  private final TaskCapacity capacity;

  private final ScheduleMeters meters;
  private final Clock clock;
  private final OncePerMinute logLimit = new OncePerMinute();

  /*
   * @param clock the database's clock
   */
  public DueSchedules(
      ScheduleStore store,
      ScheduleReader reader,
      TickTasks tasks,
      TaskCapacity capacity,
      ScheduleMeters meters,
      Clock clock) {
    this.store = store;
    this.reader = reader;
    this.tasks = tasks;
    this.capacity = capacity;

    this.meters = meters;
    this.clock = clock;
  }

  /** Runs one pass; returns whether more schedules may be due right now. */
  boolean handleSome() {
    Instant now = clock.instant();
    List<Handled> handled = new ArrayList<>();
    Fired fired =
        store.fire(
            now,
            MOST_IN_A_PASS,
            found -> {
              handled.clear(); // after a conflict, the store asks again
              return new Pass(now, handled).decide(found);
            });
    handled.forEach(this::report);

    boolean isComplete = fired.found() < MOST_IN_A_PASS && fired.tasks() < MOST_TASKS;
    return !isComplete && fired.changed() > 0;
  }

  private record Handled(ScheduleDefinition schedule, Decision decision) {}

  private void report(Handled handled) {
    String id = handled.schedule.id();
    meters.record(handled.schedule, handled.decision);
    for (ScheduleRun run : handled.decision.runs()) {
      if (run.outcome() == Outcome.MISSED && logLimit.tryAcquire(id)) {
        log.info(
            "Schedule {} missed its ticks from {} to {}; reason: {}",
            id,
            run.tick(),
            run.until(),
            run.reason());
      }
    }
  }

  /** The decisions of one pass, which share the room in the store. */
  private final class Pass {
    private final Instant now;
    private final List<Handled> handled;
    private int added;

    Pass(Instant now, List<Handled> handled) {
      this.now = now;
      this.handled = handled;
    }

    List<ScheduleChange> decide(List<LockedSchedule> found) {
      List<ScheduleChange> changes = new ArrayList<>();
      for (LockedSchedule locked : found) {
        if (added >= MOST_TASKS) {
          break;
        }
        ScheduleChange change = change(locked);
        if (change != null) {
          changes.add(change);
        }
      }
      return changes;
    }

    /** Returns null if the schedule stays as it is. */
    private @Nullable ScheduleChange change(LockedSchedule locked) {
      StoredSchedule before = locked.schedule();
      try {
        ScheduleDefinition schedule = reader.stored(before);
        if (before.status() != Status.ACTIVE) {
          ScheduleChange past = backfilled(locked, schedule, ScheduleChange.to(before));
          return past.tasks().isEmpty() ? null : past;
        }
        Situation situation = new Situation(locked.isRunning(), locked.buffered());
        Progress progress =
            FixedDelay.applied(
                schedule,
                before.progress(),
                () -> locked.isRunning() ? now : store.lastEnd(before.id()),
                now);
        Decision decision =
            Firing.decide(schedule.ticks(), schedule.policy(), progress, situation, now);
        List<NewRow> rows = tasks(schedule, before.progress(), decision);
        String failures = rows.isEmpty() ? null : failures(schedule, before);
        if (failures != null) {
          return paused(before, failures);
        }
        if (!rows.isEmpty() && !hasRoom(rows.size())) {
          return held(before);
        }
        added += rows.size();
        handled.add(new Handled(schedule, decision));
        ScheduleChange change =
            new ScheduleChange(
                before.at(decision.progress()),
                decision.unbuffered().stream().map(tick -> new RunKey(tick, Kind.TICK)).toList(),
                decision.runs(),
                rows,
                decision.cancelsRunning());
        return rows.isEmpty() ? backfilled(locked, schedule, change) : change;
      } catch (StoreUnavailableException e) {
        throw e; // the next poll tries again
      } catch (RuntimeException e) {
        if (before.status() != Status.ACTIVE) {
          if (logLimit.tryAcquire(before.id())) {
            log.error("Failed to continue the backfill of schedule {}", before.id(), e);
          }
          return null;
        }
        log.error("Failed to handle schedule {}; it is paused", before.id(), e);
        return paused(before, "it cannot be handled: " + e.getMessage());
      }
    }

    /** Adds the next tick of a backfill to a change without tasks, if it is that tick's turn. */
    private ScheduleChange backfilled(
        LockedSchedule locked, ScheduleDefinition schedule, ScheduleChange change) {
      ScheduleRun waiting = locked.backfill();
      if (waiting == null || locked.isRunning() || !hasRoom(1)) {
        return change;
      }
      added++;
      Instant tick = waiting.tick();
      UUID task = ScheduleRuns.taskId(schedule, tick, waiting.reason() != null, now);
      List<RunKey> replaced = new ArrayList<>(change.replaced());
      replaced.add(waiting.key());
      List<ScheduleRun> runs = new ArrayList<>(change.runs());
      runs.add(ScheduleRun.of(tick, Kind.BACKFILL, now, Outcome.FIRED, task));
      NewRow row = tasks.task(schedule, task, tick, schedule.ticks().previous(tick), now, null);
      return new ScheduleChange(change.schedule(), replaced, runs, List.of(row), false);
    }

    private List<NewRow> tasks(ScheduleDefinition schedule, Progress before, Decision decision) {
      List<NewRow> rows = new ArrayList<>();
      Instant previous = before.lastTick();
      for (ScheduleRun run : decision.runs()) {
        if (run.outcome() == Outcome.FIRED && run.task() != null) {
          Instant submitted = now.plus(rows.size(), ChronoUnit.MICROS); // keeps their order
          rows.add(tasks.task(schedule, run.task(), run.tick(), previous, submitted, null));
          previous = run.tick();
        }
      }
      return rows;
    }

    private @Nullable String failures(ScheduleDefinition schedule, StoredSchedule before) {
      Integer most = schedule.policy().pauseAfterFailures();
      UUID last =
          most == null
              ? null
              : store.lastOfFailures(schedule.id(), most, before.progress().activeSince());
      return last == null
          ? null
          : "the last %d tasks failed, the latest is %s".formatted(most, last);
    }

    private boolean hasRoom(int rows) {
      try {
        capacity.require(added + rows);
        return true;
      } catch (NotAcceptedException e) {
        if (logLimit.tryAcquire("full")) {
          log.warn("Ticks of schedules wait for room in the store: {}", e.getMessage());
        }
        return false;
      }
    }

    /** The schedule waits for room. */
    private @Nullable ScheduleChange held(StoredSchedule before) {
      Progress is = before.progress();
      return is.heldSince() != null
          ? null
          : ScheduleChange.to(before.at(is.since(is.activeSince(), now)));
    }

    private ScheduleChange paused(StoredSchedule before, String note) {
      log.warn("Schedule {} is paused: {}", before.id(), note);
      return ScheduleChange.to(before.paused(note));
    }
  }
}
