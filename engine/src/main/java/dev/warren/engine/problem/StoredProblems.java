package dev.warren.engine.problem;

import static dev.warren.engine.problem.FoundProblem.counted;
import static dev.warren.engine.problem.FoundProblem.waiting;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.history.TaskSeries;
import dev.warren.engine.schedule.ScheduleHealth;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.engine.schedule.StoredSchedule;
import dev.warren.engine.task.TaskRows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the problems that only the database knows. It reads no task but those that need a repair,
 * or have failed lately. Blocks, and throws {@link dev.warren.engine.db.StoreUnavailableException}.
 */
record StoredProblems(
    FlowReads flow,
    Repairs repairs,
    ScheduleStore schedules,
    TaskSeries series,
    Database database) {

  private static final Duration MISSED_WITHIN = Duration.ofHours(1);
  private static final Duration LATE = Duration.ofMinutes(1);
  private static final Duration FAILED_WITHIN = Duration.ofMinutes(5);
  private static final Duration LONG_CLOSED = Duration.ofMinutes(5);
  private static final Duration LONG_SNOOZING = Duration.ofHours(1);
  private static final int MIN_SNOOZES = 5;
  private static final int MAX_SCHEDULED_NAMES = 200;
  private static final int FEWEST_FAILURES = 20;
  private static final double FAILED_SHARE = 0.05;

  /** In a storm of failures, it looks for retries only among some of them. */
  private static final String EXCUSED =
      """
      select t.task, count(*) as tasks from error_group g join task t on t.error_fingerprint = g.fingerprint
      where g.error_type = 'DoNotRetry' and t.finished_at >= :since group by t.task
      union all
      select task, count(retried_as) from (
        select t.task, t.retried_as from error_group g join task t on t.error_fingerprint = g.fingerprint
        where g.error_type <> 'DoNotRetry' and t.finished_at >= :since limit 20000) failed group by task
      union all
      select t.task, count(distinct t.id) from error_group g join item_error i on i.fingerprint = g.fingerprint
        join task t on t.id = i.task_id
      where i.finished_at >= :since and t.retried_as is not null group by t.task
      """;

  /**
   * One reading.
   *
   * @param stoppedKeys also those beyond the list
   * @param schedules one for each task name, which only the workers can judge
   */
  record Reading(List<FoundProblem> problems, long stoppedKeys, List<StoredSchedule> schedules) {}

  Reading read(Instant now) {
    List<FoundProblem> found = new ArrayList<>();
    List<FlowReads.KeyBacklog> stopped = flow.longest(null, true, ProblemList.MOST_OF_A_CAUSE);
    stopped.forEach(key -> found.add(stopped(key)));
    flow.paused(now, ProblemList.MOST_OF_A_CAUSE).forEach(limit -> found.add(paused(limit, now)));
    flow.closedSince(now.minus(LONG_CLOSED), now).forEach(one -> found.add(closed(one)));
    repairs
        .snoozing(now.minus(LONG_SNOOZING), MIN_SNOOZES)
        .forEach(some -> found.add(snoozing(some, now)));
    repairs.needed(now).forEach(needed -> found.add(repair(needed)));
    List<TaskSeries.Ends> ends = series.ends(now.minus(FAILED_WITHIN));
    if (!failures(ends, now).isEmpty()) {
      found.addAll(failures(withoutExcused(ends, now), now));
    }
    repairs.retrying().forEach(some -> addRetrying(found, some, ends, now));
    addSchedules(found, now);
    return new Reading(
        found,
        stopped.size() < ProblemList.MOST_OF_A_CAUSE ? stopped.size() : flow.stoppedKeys(),
        schedules.firstOfEachTask(MAX_SCHEDULED_NAMES));
  }

  /**
   * A task that throws DoNotRetry has done what its code intends. For one that was retried, its
   * retry counts. The counts begin up to 30 s early.
   */
  private List<TaskSeries.Ends> withoutExcused(List<TaskSeries.Ends> ends, Instant now) {
    Map<String, Long> excused =
        database
            .standalone(EXCUSED)
            .param("since", SqlValues.time(now.minus(FAILED_WITHIN).minusSeconds(30)))
            .query((row, index) -> Map.entry(TaskRows.text(row, "task"), row.getLong("tasks")))
            .list()
            .stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum));
    return ends.stream()
        .map(one -> {
          long count = Math.min(one.failed(), excused.getOrDefault(one.task(), 0L));
          return new TaskSeries.Ends(one.task(), one.failed() - count, one.succeeded() + count);
        })
        .toList();
  }

  private static FoundProblem closed(FlowReads.Closed closed) {
    String limit = closed.gate().limit();
    String key = closed.gate().key();
    long tasks = closed.waiting();
    String detail =
        "No task has got through%s since its partner refused one, and %s behind it"
            .formatted(key == null ? "" : " limit " + limit, waiting(tasks));
    return key == null
        ? new FoundProblem(Cause.LIMIT_CLOSED, limit, tasks, detail, closed.since())
        : new FoundProblem(Cause.KEY_CLOSED, key, tasks, detail, closed.since(), limit);
  }

  private static FoundProblem snoozing(Repairs.Retrying some, Instant now) {
    String detail =
        counted(some.tasks(), "of its tasks keeps", "of its tasks keep")
            + " snoozing after more than an hour";
    return new FoundProblem(Cause.TASKS_SNOOZING, some.task(), some.tasks(), detail, now);
  }

  private static FoundProblem stopped(FlowReads.KeyBacklog key) {
    String detail =
        "It has stopped at failed task %s; %s in queue %s"
            .formatted(key.stoppedBy(), waiting(key.waiting()), key.queue());
    return new FoundProblem(
        Cause.KEY_STOPPED,
        key.key(),
        key.waiting() + 1,
        detail,
        Objects.requireNonNull(key.stoppedAt()));
  }

  private static FoundProblem paused(FlowReads.Paused paused, Instant now) {
    long tasks = paused.waiting();
    return paused.key() == null
        ? new FoundProblem(
            Cause.LIMIT_PAUSED,
            paused.limit(),
            tasks,
            "It is paused, and %s behind it".formatted(waiting(tasks)),
            now)
        : new FoundProblem(
            Cause.KEY_PAUSED,
            paused.key(),
            tasks,
            "Limit %s is 0 for it, and %s".formatted(paused.limit(), waiting(tasks)),
            now,
            paused.limit());
  }

  private static FoundProblem repair(Repairs.Needed needed) {
    long tasks = needed.count();
    if (needed.state().equals("HELD")) {
      String detail = counted(tasks, "of its tasks waits", "of its tasks wait") + " for a repair";
      return new FoundProblem(Cause.TASKS_HELD, needed.task(), tasks, detail, needed.since());
    }
    boolean hasFailed = needed.state().equals("FAILED");
    Cause cause = hasFailed ? Cause.UNDO_FAILED : Cause.UNDO_LATE;
    String what =
        hasFailed
            ? counted(tasks, "undo has failed", "undos have failed")
            : counted(tasks, "undo waits", "undos wait")
                + " for a child or a transaction that does not end";
    return new FoundProblem(cause, null, tasks, what, needed.since());
  }

  /** By name; or over all names, if none stands out. */
  static List<FoundProblem> failures(List<TaskSeries.Ends> ends, Instant now) {
    List<FoundProblem> found = new ArrayList<>();
    ends.forEach(one -> addFailing(found, one.task(), one.failed(), one.succeeded(), now));
    if (found.isEmpty()) {
      addFailing(
          found,
          null,
          ends.stream().mapToLong(TaskSeries.Ends::failed).sum(),
          ends.stream().mapToLong(TaskSeries.Ends::succeeded).sum(),
          now);
    }
    return found;
  }

  private static void addFailing(
      List<FoundProblem> found, @Nullable String task, long failed, long succeeded, Instant now) {
    if (failed >= FEWEST_FAILURES && failed > FAILED_SHARE * (failed + succeeded)) {
      String detail =
          "%d of %d tasks have failed in the last %d minutes"
              .formatted(failed, failed + succeeded, FAILED_WITHIN.toMinutes());
      Cause cause = task == null ? Cause.MANY_FAILING : Cause.TASKS_FAILING;
      found.add(new FoundProblem(cause, task, failed, detail, now));
    }
  }

  private static void addRetrying(
      List<FoundProblem> found, Repairs.Retrying some, List<TaskSeries.Ends> ends, Instant now) {
    long succeeded =
        ends.stream()
            .filter(one -> one.task().equals(some.task()))
            .mapToLong(TaskSeries.Ends::succeeded)
            .sum();
    if (some.failures() >= FEWEST_FAILURES
        && some.failures() > FAILED_SHARE * (some.failures() + succeeded)) {
      String detail =
          "%s for a retry, after %d failed attempts"
              .formatted(waiting(some.tasks()), some.failures());
      found.add(new FoundProblem(Cause.TASKS_RETRYING, some.task(), some.tasks(), detail, now));
    }
  }

  private void addSchedules(List<FoundProblem> found, Instant now) {
    int most = ProblemList.MOST_OF_A_CAUSE;
    schedules
        .missed(now.minus(MISSED_WITHIN), most)
        .forEach((id, since) ->
            found.add(new FoundProblem(Cause.SCHEDULE_MISSED, id, 1, "It missed a tick", since)));
    schedules
        .standings(schedules.failing(most))
        .forEach((id, standing) -> {
          ScheduleHealth health = ScheduleHealth.of(standing, now);
          if (health.level() == ScheduleHealth.Level.FAILING) {
            String detail = Objects.requireNonNull(health.problem());
            found.add(new FoundProblem(Cause.SCHEDULE_FAILING, id, 1, detail, now));
          }
        });
    for (StoredSchedule late : schedules.late(now.minus(LATE), most)) {
      Instant due = Objects.requireNonNull(late.progress().nextAt());
      found.add(new FoundProblem(Cause.SCHEDULE_LATE, late.id(), 1, "Its tick has not fired", due));
    }
    for (StoredSchedule one : schedules.pausedOrOrphaned(now, 2 * most)) {
      if (one.status() == StoredSchedule.Status.PAUSED) {
        String detail = "It is paused" + (one.note() == null ? "" : ": " + one.note());
        found.add(new FoundProblem(Cause.SCHEDULE_PAUSED, one.id(), 1, detail, now));
      } else {
        String detail = "It still fires, but no worker declares it any more";
        Instant since = Objects.requireNonNull(one.declaration()).seenAt();
        found.add(new FoundProblem(Cause.SCHEDULE_ORPHANED, one.id(), 1, detail, since));
      }
    }
  }
}
