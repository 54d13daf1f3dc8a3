package dev.warren.engine.schedule;

import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.result.CancelStatements;
import dev.warren.engine.schedule.ScheduleRun.Kind;
import dev.warren.engine.schedule.ScheduleRun.RunKey;
import dev.warren.engine.schedule.ScheduleStore.Fired;
import dev.warren.engine.schedule.ScheduleStore.LockedSchedule;
import dev.warren.engine.schedule.ScheduleStore.ScheduleChange;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.TaskRows;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Changes schedules, whose rows it locks before. */
record ScheduleChanges(Database database, TaskInserts inserts, CancelStatements cancels) {

  private static final int MOST_RUNS = 1000;

  /** Surplus runs are removed once in this many changes. */
  private static final int TRIM_EACH = 50;

  /** In the order of the index, so that a pass does not sort all schedules that are due. */
  private static final String DUE =
      "select * from schedule {onlyIndex schedule_next_at} where status = 'ACTIVE' and next_at <= :now and held_since is %s"
          + " {indexOrder next_at} limit :limit for update skip locked";

  private static final String WAITING =
      "select * from schedule {onlyIndex schedule_buffered} where buffered >= 1 and status = 'ACTIVE' and not exists (select 1"
          + " from task where schedule_id = schedule.id and "
          + ScheduleSituations.UNFINISHED
          + ") limit :limit for update skip locked";

  private static final String BACKFILLED =
      "select * from schedule {index primary} where id in (select distinct schedule_id from schedule_run"
          + " where outcome = 'BUFFERED' and kind = 'BACKFILL') and not exists (select 1"
          + " from task where schedule_id = schedule.id and "
          + ScheduleSituations.UNFINISHED
          + ") limit :limit for update skip locked";

  /** A run, with its schedule. */
  private record RunOf(String schedule, ScheduleRun run) {}

  /** The key of a run, with its schedule. */
  private record RunKeyOf(String schedule, RunKey key) {}

  int change(String id, Function<@Nullable LockedSchedule, @Nullable ScheduleChange> decide) {
    return database.write(() -> {
      List<StoredSchedule> found =
          database
              .sql("select * from schedule {index primary} where id = :id for update")
              .param("id", id)
              .query(ScheduleRows::schedule)
              .list();
      LockedSchedule locked =
          found.isEmpty() ? null : new ScheduleSituations(database).of(found).get(0);
      ScheduleChange change = decide.apply(locked);
      return change == null ? 0 : write(id, locked != null, change);
    });
  }

  private int write(String id, boolean exists, ScheduleChange change) {
    StoredSchedule schedule = change.schedule();
    if (schedule == null) {
      database.sql("{deleteFrom schedule, primary} where id = :id").param("id", id).update();
      database
          .sql(
              "{deleteFrom schedule_run, primary} where schedule_id = :id and outcome = 'BUFFERED'")
          .param("id", id)
          .update();
    } else if (exists) {
      database.batch(ScheduleRows.UPDATE, List.of(schedule), ScheduleRows::bind);
    } else if (database
        .changed(ScheduleRows.INSERT, List.of(schedule), ScheduleRows::bind)
        .isEmpty()) {
      throw Database.lostRace("another caller has created the schedule meanwhile");
    }
    return writeRuns(Map.of(id, change));
  }

  Fired fire(Instant now, int limit, Function<List<LockedSchedule>, List<ScheduleChange>> decide) {
    if (database.idle().isIdle()) {
      return new Fired(0, 0, 0);
    }
    Fired fired =
        database.write(() -> {
          Map<String, StoredSchedule> found = new LinkedHashMap<>();
          lock(DUE.formatted("null"), now, limit, found);
          if (found.size() < limit) { // those that wait for room must not crowd out the others
            lock(DUE.formatted("not null"), now, limit - found.size(), found);
          }
          lock(WAITING, now, limit, found);
          lock(BACKFILLED, now, limit, found);
          return found.isEmpty()
              ? new Fired(0, 0, 0)
              : fire(now, List.copyOf(found.values()), decide);
        });
    if (fired.found() > 0) {
      FailPoint.S0_COMMITTED.hit();
    }
    return fired;
  }

  private void lock(String sql, Instant now, int limit, Map<String, StoredSchedule> found) {
    database
        .sql(sql)
        .param("now", SqlValues.time(now))
        .param("limit", limit)
        .query(ScheduleRows::schedule)
        .list()
        .forEach(schedule -> found.putIfAbsent(schedule.id(), schedule));
  }

  private Fired fire(
      Instant now,
      List<StoredSchedule> found,
      Function<List<LockedSchedule>, List<ScheduleChange>> decide) {
    Map<String, ScheduleChange> changes = new LinkedHashMap<>();
    for (ScheduleChange change : decide.apply(new ScheduleSituations(database).of(found))) {
      changes.put(Objects.requireNonNull(change.schedule()).id(), change);
    }
    database.batch(
        ScheduleRows.UPDATE_PROGRESS,
        changes.values().stream().map(change -> Objects.requireNonNull(change.schedule())).toList(),
        ScheduleRows::bindProgress);
    cancels.cancelNow(cancelledBy(changes), now);
    int tasks = writeRuns(changes);
    FailPoint.S0_BEFORE_COMMIT.hit();
    return new Fired(found.size(), changes.size(), tasks);
  }

  private List<UUID> cancelledBy(Map<String, ScheduleChange> changes) {
    List<String> cancelling =
        changes.entrySet().stream()
            .filter(one -> one.getValue().cancelsRunning())
            .map(Map.Entry::getKey)
            .toList();
    return cancelling.isEmpty()
        ? List.of()
        : database
            .sql(
                "select id from task where schedule_id {in :ids} and finished_at is null"
                    + " and cancel_requested = false")
            .param("ids", SqlValues.texts(cancelling))
            .query(UUID.class)
            .list();
  }

  /** Writes runs with their tasks, and returns how many tasks were added. */
  private int writeRuns(Map<String, ScheduleChange> changes) {
    List<RunKeyOf> replaced = new ArrayList<>();
    List<RunOf> runs = new ArrayList<>();
    List<NewRow> tasks = new ArrayList<>();
    changes.forEach((id, change) -> {
      change.replaced().forEach(key -> replaced.add(new RunKeyOf(id, key)));
      change.runs().forEach(run -> runs.add(new RunOf(id, run)));
      tasks.addAll(change.tasks());
    });
    database.batch(
        "{deleteFrom schedule_run, primary} where schedule_id = ? and tick = ? and kind = ?",
        replaced,
        (to, run) -> to.text(run.schedule).timestamp(run.key.tick()).text(run.key.kind().name()));
    Map<UUID, RunOf> recorded = new HashMap<>();
    Set<UUID> ran = new HashSet<>(); // tasks of earlier runs, which may have been pruned
    for (RunOf run : addRuns(runs, ran)) {
      if (run.run.task() != null) {
        recorded.put(run.run.task(), run);
      }
    }
    tasks.removeIf(row -> ran.contains(row.task().id()));
    int added = addTasks(tasks, recorded);
    trimRuns(
        changes.keySet().stream()
            .filter(id -> ThreadLocalRandom.current().nextInt(TRIM_EACH) == 0)
            .toList());
    return added;
  }

  /** Adds the runs that are not there yet, and returns them. */
  private List<RunOf> addRuns(List<RunOf> runs, Set<UUID> ran) {
    if (runs.isEmpty()) {
      return runs;
    }
    Set<RunKeyOf> known = new HashSet<>();
    database
        .sql(
            "select schedule_id, tick, kind, task_id from schedule_run where schedule_id {in :ids}"
                + " and tick between :first and :last")
        .param("ids", SqlValues.texts(runs.stream().map(RunOf::schedule).distinct().toList()))
        .param("first", SqlValues.time(Collections.min(ticks(runs))))
        .param("last", SqlValues.time(Collections.max(ticks(runs))))
        .query(row -> {
          ran.add(SqlValues.id(row, "task_id"));
          known.add(
              new RunKeyOf(
                  TaskRows.text(row, "schedule_id"),
                  new RunKey(
                      TaskRows.instant(row, "tick"), Kind.valueOf(TaskRows.text(row, "kind")))));
        });
    List<RunOf> added =
        runs.stream()
            .filter(of -> !known.contains(new RunKeyOf(of.schedule, of.run.key())))
            .toList();
    database.batch(
        ScheduleRows.INSERT_RUN,
        added,
        (to, run) -> ScheduleRows.bindRun(to, run.schedule, run.run));
    return added;
  }

  private static List<Instant> ticks(List<RunOf> runs) {
    return runs.stream().map(of -> of.run.tick()).toList();
  }

  /** Adds the tasks whose runs are new. */
  private int addTasks(List<NewRow> tasks, Map<UUID, RunOf> recorded) {
    List<NewRow> added =
        inserts.addMissing(
            tasks.stream().filter(row -> recorded.containsKey(row.task().id())).toList());
    added.forEach(row -> recorded.remove(row.task().id()));
    database.batch(
        "update schedule_run {index primary} set outcome = 'DUPLICATE'"
            + " where schedule_id = ? and tick = ? and kind = ?",
        List.copyOf(recorded.values()),
        (to, run) -> to.text(run.schedule).timestamp(run.run.tick()).text(run.run.kind().name()));
    return added.size();
  }

  /** Call it under the schedule's lock. */
  @Nullable Earlier submit(String schedule, ScheduleRun run, NewRow task, Runnable check) {
    Earlier earlier = inserts.addNow(List.of(task)).get(0);
    if (earlier == null) {
      check.run();
      addRuns(List.of(new RunOf(schedule, run)), new HashSet<>());
    }
    return earlier;
  }

  private void trimRuns(List<String> schedules) {
    database.batch(
        "{deleteFrom schedule_run, primary} where schedule_id = ? and outcome <> 'BUFFERED' and tick <"
            + " (select tick from (select tick from schedule_run where schedule_id = ? order by tick desc"
            + " limit 1 offset "
            + MOST_RUNS
            + ") last_kept)",
        schedules,
        (to, id) -> to.text(id).text(id));
  }
}
