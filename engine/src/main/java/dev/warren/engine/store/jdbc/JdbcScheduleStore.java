package dev.warren.engine.store.jdbc;

import dev.warren.engine.store.NewRow;
import dev.warren.engine.store.ScheduleRun;
import dev.warren.engine.store.ScheduleRun.RunKey;
import dev.warren.engine.store.ScheduleStore;
import dev.warren.engine.store.ScheduleStore.Fired;
import dev.warren.engine.store.ScheduleStore.LockedSchedule;
import dev.warren.engine.store.ScheduleStore.RunOfTask;
import dev.warren.engine.store.ScheduleStore.ScheduleChange;
import dev.warren.engine.store.StoredSchedule;
import dev.warren.engine.store.StoredSchedule.Status;
import dev.warren.engine.store.SubmissionStore.Earlier;
import dev.warren.engine.store.TaskState;
import dev.warren.engine.store.series.TaskCounts;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The schedules in H2 or PostgreSQL. {@link ScheduleChanges} writes them. Thread-safe. */
final class JdbcScheduleStore implements ScheduleStore {

  private static final String RUNS =
      "select r.*, t.state from schedule_run r left join task t on t.id = r.task_id where ";

  private final Database database;
  private final ScheduleChanges changes;

  JdbcScheduleStore(DataSource source, TaskCounts counts) {
    this.database = new Database(source, counts);
    this.changes = new ScheduleChanges(database);
  }

  @Override
  public Optional<StoredSchedule> find(String id) {
    return database.read(
        () ->
            database
                .sql("select * from schedule where id = :id")
                .param("id", id)
                .query(ScheduleRows::schedule)
                .optional());
  }

  @Override
  public List<StoredSchedule> list(
      @Nullable String text, @Nullable Status status, @Nullable String after, int limit) {
    return database.read(
        () ->
            database
                .sql(
                    "select * from schedule where true"
                        + (text == null
                            ? ""
                            : " and (position(:text in id) > 0 or position(:text in task) > 0)")
                        + (status == null ? "" : " and status = :status")
                        + (after == null ? "" : " and id > :after")
                        + " order by id limit :limit")
                .param("text", text)
                .param("status", status == null ? null : status.name())
                .param("after", after)
                .param("limit", limit)
                .query(ScheduleRows::schedule)
                .list());
  }

  @Override
  public int count() {
    return database.read(
        () -> database.sql("select count(*) from schedule").query(Integer.class).single());
  }

  @Override
  public List<RunOfTask> runs(String id, @Nullable RunKey before, int limit) {
    return database.read(
        () ->
            database
                .sql(
                    RUNS
                        + "r.schedule_id = :id"
                        + (before == null
                            ? ""
                            : " and r.tick <= :tick and (r.tick < :tick or r.kind < :kind)")
                        + " order by r.tick desc, r.kind desc limit :limit")
                .param("id", id)
                .param("tick", before == null ? null : SqlValues.time(before.tick()))
                .param("kind", before == null ? null : before.kind().name())
                .param("limit", limit)
                .query(ScheduleRows::run)
                .list());
  }

  @Override
  public Map<String, RunOfTask> latestRuns(Collection<String> ids) {
    Map<String, RunOfTask> latest = new HashMap<>();
    database.read(
        () -> {
          database
              .sql(
                  RUNS
                      + "(r.schedule_id, r.tick) in (select schedule_id, max(tick)"
                      + " from schedule_run where schedule_id = any(:ids) group by schedule_id)")
              .param("ids", SqlValues.texts(ids))
              .query(
                  row -> {
                    latest.put(TaskRows.text(row, "schedule_id"), ScheduleRows.run(row, 0));
                  });
          return null;
        });
    return latest;
  }

  @Override
  public Map<String, Standing> standings(Collection<String> ids) {
    Map<String, TaskOfSchedule> last =
        oneOfEach(ids, "finished_at is not null and state <> 'REVOKED' order by finished_at desc");
    Map<String, TaskOfSchedule> waiting =
        oneOfEach(ids, "finished_at is null and started_at is null order by submitted_at");
    Map<String, Standing> standings = new HashMap<>();
    ids.forEach(id -> standings.put(id, new Standing(last.get(id), waiting.get(id))));
    return standings;
  }

  private Map<String, TaskOfSchedule> oneOfEach(Collection<String> ids, String first) {
    Map<String, TaskOfSchedule> found = new HashMap<>();
    database.read(
        () -> {
          List<UUID> tasks =
              database
                  .sql(
                      "select (select id from task where schedule_id = s.id and "
                          + first
                          + " limit 1) from schedule s where s.id = any(:ids)")
                  .param("ids", SqlValues.texts(ids))
                  .query(UUID.class)
                  .list()
                  .stream()
                  .filter(Objects::nonNull)
                  .toList();
          database
              .sql(
                  "select id, schedule_id, state, queue, submitted_at, error_type from task where id = any(:ids)")
              .param("ids", SqlValues.ids(tasks))
              .query(
                  row -> {
                    found.put(
                        TaskRows.text(row, "schedule_id"),
                        new TaskOfSchedule(
                            TaskRows.uuid(row, "id"),
                            TaskState.valueOf(TaskRows.text(row, "state")),
                            TaskRows.text(row, "queue"),
                            TaskRows.present(TaskRows.timestamp(row, "submitted_at")),
                            row.getString("error_type")));
                  });
          return null;
        });
    return found;
  }

  @Override
  public Set<Instant> handled(String schedule, Map<UUID, Instant> ticks) {
    Set<Instant> handled = new HashSet<>();
    database.read(
        () -> {
          database
              .sql("select id from task where id = any(:ids)")
              .param("ids", SqlValues.ids(List.copyOf(ticks.keySet())))
              .query(UUID.class)
              .list()
              .forEach(task -> handled.add(ticks.get(task)));
          database
              .sql(
                  "select tick from schedule_run where schedule_id = :id and tick between :first and :last"
                      + " and kind <> 'MANUAL' and outcome in ('FIRED', 'BUFFERED', 'DUPLICATE')")
              .param("id", schedule)
              .param("first", SqlValues.time(Collections.min(ticks.values())))
              .param("last", SqlValues.time(Collections.max(ticks.values())))
              .query(
                  row -> {
                    handled.add(TaskRows.present(TaskRows.timestamp(row, "tick")));
                  });
          return null;
        });
    return handled;
  }

  private record Ended(UUID id, TaskState state) {}

  @Override
  public @Nullable UUID lastOfFailures(String schedule, int failures, Instant since) {
    List<Ended> last =
        database.read(
            () ->
                database
                    .sql(
                        "select id, state from task where schedule_id = :schedule"
                            + " and finished_at is not null and state in ('SUCCEEDED', 'FAILED')"
                            + " and submitted_at > :since order by finished_at desc limit :limit")
                    .param("schedule", schedule)
                    .param("since", SqlValues.time(since))
                    .param("limit", failures)
                    .query(
                        (row, index) ->
                            new Ended(
                                TaskRows.uuid(row, "id"),
                                TaskState.valueOf(TaskRows.text(row, "state"))))
                    .list());
    return last.size() == failures
            && last.stream().allMatch(task -> task.state() == TaskState.FAILED)
        ? last.get(0).id()
        : null;
  }

  @Override
  public int change(
      String id, Function<@Nullable LockedSchedule, @Nullable ScheduleChange> decide) {
    return changes.change(id, decide);
  }

  @Override
  public Fired fire(
      Instant now, int limit, Function<List<LockedSchedule>, List<ScheduleChange>> decide) {
    return changes.fire(now, limit, decide);
  }

  @Override
  public @Nullable Earlier submit(String schedule, ScheduleRun run, NewRow task) {
    return changes.submit(schedule, run, task);
  }

  @Override
  public List<StoredSchedule> outdated(String timeZoneData, int limit) {
    return database.read(
        () ->
            database
                .sql(
                    "select * from schedule where time_zone_data < :version order by id"
                        + " limit :limit")
                .param("version", timeZoneData)
                .param("limit", limit)
                .query(ScheduleRows::schedule)
                .list());
  }

  @Override
  public Map<String, Instant> missed(Instant since, int limit) {
    Map<String, Instant> missed = new TreeMap<>();
    database.read(
        () -> {
          database
              .sql(
                  "select schedule_id, min(fired_at) as noticed_at from schedule_run"
                      + " where fired_at >= :since and outcome = 'MISSED'"
                      + " and (reason is null or reason <> 'paused')"
                      + " group by schedule_id order by schedule_id limit :limit")
              .param("since", SqlValues.time(since))
              .param("limit", limit)
              .query(
                  row -> {
                    missed.put(
                        TaskRows.text(row, "schedule_id"),
                        TaskRows.present(TaskRows.timestamp(row, "noticed_at")));
                  });
          return null;
        });
    return missed;
  }

  @Override
  public int pruneRuns(Instant before, int limit) {
    return database.write(
        () ->
            database
                .sql(
                    "delete from schedule_run where (schedule_id, tick, kind) in (select"
                        + " schedule_id, tick, kind from schedule_run where fired_at < :before"
                        + " and outcome <> 'BUFFERED' order by fired_at limit :limit)")
                .param("before", SqlValues.time(before))
                .param("limit", limit)
                .update());
  }
}
