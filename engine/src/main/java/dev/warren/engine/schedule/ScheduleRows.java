package dev.warren.engine.schedule;

import dev.warren.engine.db.ParameterBinder;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.schedule.ScheduleRun.Kind;
import dev.warren.engine.schedule.ScheduleRun.Outcome;
import dev.warren.engine.schedule.ScheduleStore.RunOfTask;
import dev.warren.engine.schedule.StoredSchedule.Declaration;
import dev.warren.engine.schedule.StoredSchedule.Definition;
import dev.warren.engine.schedule.StoredSchedule.Progress;
import dev.warren.engine.schedule.StoredSchedule.Revision;
import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Maps schedules and their runs to rows. */
final class ScheduleRows {

  static final String INSERT =
      """
      insert into schedule (task, definition, time_zone_data, from_java, declared, build, declared_at, binding,
        application, version, created_at, updated_at, status, note, next_tick, next_at, last_tick, fired,
        buffered, active_since, held_since, id)
      values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
      {ifAbsent id}
      """;

  static final String UPDATE =
      """
      update schedule {index primary} set task = ?, definition = ?, time_zone_data = ?, from_java = ?, declared = ?, build = ?,
        declared_at = ?, binding = ?, application = ?, version = ?, created_at = ?, updated_at = ?,
        status = ?, note = ?, next_tick = ?, next_at = ?, last_tick = ?, fired = ?, buffered = ?,
        active_since = ?, held_since = ?
      where id = ?
      """;

  /** Writes the columns that a tick changes. */
  static final String UPDATE_PROGRESS =
      """
      update schedule {index primary} set status = ?, note = ?, next_tick = ?, next_at = ?, last_tick = ?,
        fired = ?, buffered = ?, active_since = ?, held_since = ?
      where id = ?
      """;

  static final String INSERT_RUN =
      """
      insert into schedule_run (schedule_id, tick, kind, fired_at, outcome, reason, task_id, ticks,
        last_tick)
      values (?, ?, ?, ?, ?, ?, ?, ?, ?)
      """;

  private ScheduleRows() {}

  /** For {@link #INSERT} and {@link #UPDATE}. */
  static void bind(ParameterBinder to, StoredSchedule schedule) throws SQLException {
    Definition definition = schedule.definition();
    Declaration declaration = schedule.declaration();
    Revision revision = schedule.revision();
    to.text(definition.task()).text(definition.json()).text(definition.timeZoneData());
    to.flag(definition.isFromJava());
    to.text(declaration == null ? null : declaration.json());
    to.timestamp(declaration == null ? null : declaration.build());
    to.timestamp(declaration == null ? null : declaration.seenAt());
    to.flag(declaration != null && declaration.isBinding());
    to.text(declaration == null ? null : declaration.application());
    to.number(revision.number()).timestamp(revision.createdAt()).timestamp(revision.updatedAt());
    bindProgress(to, schedule);
  }

  /** For {@link #UPDATE_PROGRESS}. */
  static void bindProgress(ParameterBinder to, StoredSchedule schedule) throws SQLException {
    Progress progress = schedule.progress();
    to.text(schedule.status().name()).text(schedule.note());
    to.timestamp(progress.nextTick()).timestamp(progress.nextAt()).timestamp(progress.lastTick());
    to.count(progress.fired()).count(progress.buffered());
    to.timestamp(progress.activeSince()).timestamp(progress.heldSince()).text(schedule.id());
  }

  static void bindRun(ParameterBinder to, String schedule, ScheduleRun run) throws SQLException {
    to.text(schedule).timestamp(run.tick()).text(run.kind().name()).timestamp(run.at());
    to.text(run.outcome().name()).text(run.reason()).id(run.task());
    to.count(run.count()).timestamp(run.until());
  }

  static StoredSchedule schedule(ResultSet row, int index) throws SQLException {
    return new StoredSchedule(
        TaskRows.text(row, "id"),
        new Definition(
            TaskRows.text(row, "task"),
            TaskRows.text(row, "definition"),
            TaskRows.text(row, "time_zone_data"),
            row.getBoolean("from_java")),
        Status.valueOf(TaskRows.text(row, "status")),
        row.getString("note"),
        new Progress(
            TaskRows.timestamp(row, "next_tick"),
            TaskRows.timestamp(row, "next_at"),
            TaskRows.timestamp(row, "last_tick"),
            row.getInt("fired"),
            row.getInt("buffered"),
            TaskRows.instant(row, "active_since"),
            TaskRows.timestamp(row, "held_since")),
        declaration(row),
        new Revision(
            row.getLong("version"),
            TaskRows.instant(row, "created_at"),
            TaskRows.instant(row, "updated_at")));
  }

  private static @Nullable Declaration declaration(ResultSet row) throws SQLException {
    String declared = row.getString("declared");
    return declared == null
        ? null
        : new Declaration(
            declared,
            TaskRows.instant(row, "build"),
            TaskRows.instant(row, "declared_at"),
            row.getBoolean("binding"),
            row.getString("application"));
  }

  static RunOfTask run(ResultSet row, int index) throws SQLException {
    String state = row.getString("state");
    return new RunOfTask(
        new ScheduleRun(
            TaskRows.instant(row, "tick"),
            Kind.valueOf(TaskRows.text(row, "kind")),
            TaskRows.instant(row, "fired_at"),
            Outcome.valueOf(TaskRows.text(row, "outcome")),
            row.getString("reason"),
            SqlValues.id(row, "task_id"),
            row.getObject("ticks", Integer.class),
            TaskRows.instant(row, "last_tick")),
        state == null ? null : TaskState.valueOf(state));
  }
}
