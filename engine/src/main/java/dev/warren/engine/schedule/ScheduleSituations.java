package dev.warren.engine.schedule;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.schedule.ScheduleStore.LockedSchedule;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.TaskError;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads what a decision about locked schedules depends on. */
record ScheduleSituations(Database database) {

  /**
   * A task that holds up its schedule. One that waits under a former name, which no worker knows,
   * does not: the name has been corrected.
   */
  static final String UNFINISHED =
      "finished_at is null and (task.task = schedule.task or coalesce(task.error_type, '') <> '"
          + TaskError.NOT_REGISTERED
          + "')";

  /** Adds what a decision about schedules depends on. */
  List<LockedSchedule> of(List<StoredSchedule> schedules) {
    Collection<String> ids = schedules.stream().map(StoredSchedule::id).toList();
    Set<String> running =
        database
            .sql(
                "select id from schedule where id {in :ids} and exists (select 1 from task where schedule_id = schedule.id and "
                    + UNFINISHED
                    + ")")
            .param("ids", SqlValues.texts(ids))
            .query(String.class)
            .set();
    Map<String, List<Instant>> buffered =
        schedules.stream().anyMatch(schedule -> schedule.progress().buffered() > 0)
            ? buffered(ids)
            : Map.of();
    Map<String, ScheduleRun> backfills = backfills(ids);
    return schedules.stream()
        .map(schedule ->
            new LockedSchedule(
                schedule,
                running.contains(schedule.id()),
                buffered.getOrDefault(schedule.id(), List.of()),
                backfills.get(schedule.id())))
        .toList();
  }

  private Map<String, ScheduleRun> backfills(Collection<String> ids) {
    return database
        .sql(
            "select r.*, {asText null} as state from schedule_run r"
                + " where outcome = 'BUFFERED' and kind = 'BACKFILL' and schedule_id {in :ids} order by tick desc")
        .param("ids", SqlValues.texts(ids))
        .query(
            TaskRows.mapBy(
                "schedule_id", String.class, (row, index) -> ScheduleRows.run(row, 0).run()));
  }

  private Map<String, List<Instant>> buffered(Collection<String> ids) {
    Map<String, List<Instant>> buffered = new HashMap<>();
    database
        .sql(
            "select schedule_id, tick from schedule_run where schedule_id {in :ids}"
                + " and outcome = 'BUFFERED' and kind = 'TICK' order by tick")
        .param("ids", SqlValues.texts(ids))
        .query(row -> {
          buffered
              .computeIfAbsent(TaskRows.text(row, "schedule_id"), id -> new ArrayList<>())
              .add(TaskRows.instant(row, "tick"));
        });
    return buffered;
  }
}
