package dev.warren.engine.store;

import dev.warren.engine.store.ResultStore.Cancelled;
import dev.warren.engine.store.ScheduleRun.RunKey;
import dev.warren.engine.store.StoredSchedule.Status;
import dev.warren.engine.store.SubmissionStore.Earlier;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The schedules in the database, shared by all producers. The rules of the {@link TaskStore} apply.
 *
 * <ol>
 *   <li><b>I1</b> Each change of a schedule locks its row first. So a tick has one outcome,
 *       whichever producer handles it.
 *   <li><b>I2</b> The outcome of a tick, its task and the progress of the schedule are written in
 *       one transaction.
 * </ol>
 */
public interface ScheduleStore {

  /** The schedule as it is now; empty if it is unknown. */
  Optional<StoredSchedule> find(String id);

  /**
   * Schedules, sorted by id.
   *
   * @param text only those whose id or task contains it, or null
   * @param status only those with it, or null
   * @param after only those with greater ids, or null
   */
  List<StoredSchedule> list(
      @Nullable String text, @Nullable Status status, @Nullable String after, int limit);

  /** How many schedules there are. */
  int count();

  /**
   * The runs of a schedule, newest first.
   *
   * @param before only those behind this one in the list, or null
   */
  List<RunOfTask> runs(String id, @Nullable RunKey before, int limit);

  /** The latest run of each schedule that has one. */
  Map<String, RunOfTask> latestRuns(Collection<String> ids);

  /**
   * A run with the state of its task.
   *
   * @param state null without a task, or if the task has been pruned
   */
  record RunOfTask(ScheduleRun run, @Nullable TaskState state) {}

  /**
   * Whether the last tasks of a schedule have all failed. Cancelled and expired ones do not count.
   *
   * @param since only tasks that were submitted later count
   * @return the id of the last one; null if one has succeeded, or if there are fewer
   */
  @Nullable UUID lastOfFailures(String schedule, int failures, Instant since);

  /** How the tasks of each of these schedules fare. */
  Map<String, Standing> standings(Collection<String> ids);

  /**
   * How the tasks of a schedule fare.
   *
   * @param last the task that ended last; null if there is none. Cancelled tasks do not count
   * @param waiting the oldest task that no worker has begun, or null
   */
  record Standing(@Nullable TaskOfSchedule last, @Nullable TaskOfSchedule waiting) {}

  /** A task of a schedule, in brief. */
  record TaskOfSchedule(
      UUID id, TaskState state, String queue, Instant submittedAt, @Nullable String errorType) {}

  /**
   * The ticks among these that have run, or wait for their turn.
   *
   * @param ticks at least one, by the ids of their tasks
   */
  Set<Instant> handled(String schedule, Map<UUID, Instant> ticks);

  /**
   * A schedule whose row is locked.
   *
   * @param isRunning whether one of its tasks is unfinished
   * @param buffered the ticks that wait for the end of a task, oldest first
   * @param backfill the oldest run of a backfill that waits for its turn, or null
   */
  record LockedSchedule(
      StoredSchedule schedule,
      boolean isRunning,
      List<Instant> buffered,
      @Nullable ScheduleRun backfill) {}

  /**
   * What a transaction writes.
   *
   * @param schedule the new state; null deletes the schedule
   * @param replaced runs that are removed before others are added
   * @param runs outcomes of ticks
   * @param tasks the tasks of these runs. A task that exists already, or whose run does, is not
   *     added, and its run is a {@link ScheduleRun.Outcome#DUPLICATE}
   * @param cancelsRunning whether the unfinished tasks are cancelled
   */
  record ScheduleChange(
      @Nullable StoredSchedule schedule,
      List<RunKey> replaced,
      List<ScheduleRun> runs,
      List<NewRow> tasks,
      boolean cancelsRunning) {

    /** A change that concerns no tick. */
    public static ScheduleChange to(@Nullable StoredSchedule schedule) {
      return new ScheduleChange(schedule, List.of(), List.of(), List.of(), false);
    }
  }

  /**
   * Locks a schedule, and changes it.
   *
   * @param decide gets the schedule, or null if it is unknown, and returns the change, or null for
   *     none. It may be called again after a conflict with another transaction
   * @return how many tasks were added
   */
  int change(String id, Function<@Nullable LockedSchedule, @Nullable ScheduleChange> decide);

  /**
   * Locks schedules that are due, or have ticks that can stop waiting, and changes them. Skips
   * those that another transaction has locked.
   *
   * @param limit the most schedules of each of these two kinds
   * @param decide returns the change of each schedule that it handles
   */
  Fired fire(Instant now, int limit, Function<List<LockedSchedule>, List<ScheduleChange>> decide);

  /**
   * The effect of {@link #fire}.
   *
   * @param found how many schedules were due
   * @param changed how many of them were handled
   * @param tasks how many tasks were added
   * @param cancelled the tasks that were cancelled
   */
  record Fired(int found, int changed, int tasks, List<Cancelled> cancelled) {}

  /**
   * Adds a task that a caller asked for, with its run.
   *
   * @return the earlier request with the idempotency key of the task; null if the task was added
   */
  @Nullable Earlier submit(String schedule, ScheduleRun run, NewRow task);

  /** Schedules whose next tick was computed with older time-zone data. */
  List<StoredSchedule> outdated(String timeZoneData, int limit);

  /**
   * The schedules that have missed ticks since a timestamp although they were not paused, and when
   * that was noticed first.
   */
  Map<String, Instant> missed(Instant since, int limit);

  /** Deletes old runs; returns how many. */
  int pruneRuns(Instant before, int limit);
}
