package dev.warren.engine.schedule;

import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.result.CancelStatements;
import dev.warren.engine.schedule.ScheduleRun.RunKey;
import dev.warren.engine.schedule.ScheduleStore.Fired;
import dev.warren.engine.schedule.ScheduleStore.LockedSchedule;
import dev.warren.engine.schedule.ScheduleStore.RunOfTask;
import dev.warren.engine.schedule.ScheduleStore.ScheduleChange;
import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The schedules in the database, shared by all producers. Thread-safe; blocks for the database.
 *
 * <ol>
 *   <li><b>I1</b> Each change of a schedule locks its row first. So a tick has one outcome,
 *       whichever producer handles it.
 *   <li><b>I2</b> The outcome of a tick, its task and the progress of the schedule are written in
 *       one transaction.
 * </ol>
 */
public final class ScheduleStore {

  private static final int MAX_IDS = 500;
  private static final PagedIndex<String> ALL = PagedIndex.ofNames("schedule");

  private static final String RUNS =
      "select r.*, t.state from schedule_run r left join task t on t.id = r.task_id where ";

  private static final String LAST_ENDED =
      "finished_at is not null and state <> 'REVOKED' order by finished_at desc";

  private final Database database;
  private final ScheduleChanges changes;

  public ScheduleStore(Database database, TaskInserts inserts, CancelStatements cancels) {
    this.database = database;
    this.changes = new ScheduleChanges(database, inserts, cancels);
  }

  /** The schedule as it is now; empty if it is unknown. */
  public Optional<StoredSchedule> find(String id) {
    return select("select * from schedule where id = ?", id).stream().findFirst();
  }

  /**
   * Schedules, sorted by id.
   *
   * @param text only those whose id or task contains it, or null
   * @param status only those with it, or null
   * @param after only those with greater ids, or null
   */
  public List<StoredSchedule> list(
      @Nullable String text, @Nullable Status status, @Nullable String after, int limit) {
    return database
        .standalone(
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
        .list();
  }

  /** Returns up to a thousand schedules whose definition has a text, sorted by id. */
  public List<StoredSchedule> containing(String text) {
    return scan("position(:value in definition) > 0", text, 1000);
  }

  /** Runs work in one transaction, in which nobody else changes a schedule. */
  public <T extends @Nullable Object> T whileLocked(String id, Supplier<T> work) {
    return database.write(() -> {
      database.exists("select 1 from schedule {index primary} where id = ? for update", id);
      return work.get();
    });
  }

  /** Active schedules whose next tick was due before a timestamp, the latest last. */
  public List<StoredSchedule> late(Instant before, int limit) {
    return select(
        "select * from schedule where next_at %s and next_at < ? and status = 'ACTIVE' order by next_at limit ?"
            .formatted(SqlValues.IS_SET),
        SqlValues.time(before),
        limit);
  }

  /** Returns the active schedules that the code of an application has declared. */
  List<StoredSchedule> activeOf(String application) {
    return scan("application = :value and status = 'ACTIVE'", application, Integer.MAX_VALUE);
  }

  /** Paused schedules, and then the active ones that are orphaned at a timestamp. */
  public List<StoredSchedule> pausedOrOrphaned(Instant now, int limit) {
    List<StoredSchedule> found = scan("status = :value", "PAUSED", limit);
    Instant before = now.minus(StoredSchedule.Declaration.ORPHANED_AFTER);
    found.addAll(
        scan(
            "status = 'ACTIVE' and declared_at < :value",
            SqlValues.time(before),
            limit - found.size()));
    return found;
  }

  /** Returns the first active schedule of each task name, the last changed ones first. */
  public List<StoredSchedule> firstOfEachTask(int limit) {
    Map<String, StoredSchedule> byTask = new HashMap<>();
    ALL.forEachPage(
        database,
        "select s.* from (select min(id) as id from %s and {filter status = 'ACTIVE'} group by task) f join schedule s on s.id = f.id"
            .formatted(ALL.rows()),
        page ->
            page.query(TaskRows.mapBy("task", String.class, ScheduleRows::schedule))
                .forEach(byTask::putIfAbsent));
    return byTask.values().stream()
        .sorted(Comparator.comparing((StoredSchedule one) -> one.revision().updatedAt()).reversed())
        .limit(limit)
        .toList();
  }

  /**
   * Returns the first schedules, by id, that meet a condition with the parameter {@code :value}.
   */
  private List<StoredSchedule> scan(String condition, Object value, int limit) {
    List<StoredSchedule> found = new ArrayList<>();
    ALL.forEachPage(
        database,
        "select * from %s and {filter %s} order by id limit :limit"
            .formatted(ALL.rows(), condition),
        page -> {
          if (found.size() < limit) {
            page.param("value", value).param("limit", limit - found.size());
            found.addAll(page.query(ScheduleRows::schedule).list());
          }
        });
    return found;
  }

  private List<StoredSchedule> select(String sql, Object... parameters) {
    return database.standalone(sql).params(parameters).query(ScheduleRows::schedule).list();
  }

  /** How many schedules there are. */
  public int count() {
    LongAdder all = new LongAdder();
    ALL.forEachPage(
        database,
        "select count(*) from " + ALL.rows(),
        page -> all.add(page.query(Long.class).single()));
    return all.intValue();
  }

  /**
   * The runs of a schedule, newest first.
   *
   * @param before only those behind this one in the list, or null
   */
  public List<RunOfTask> runs(String id, @Nullable RunKey before, int limit) {
    return database
        .standalone(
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
        .list();
  }

  /** The latest run of each schedule that has one. */
  public Map<String, RunOfTask> latestRuns(Collection<String> ids) {
    return database
        .standalone(
            RUNS
                + "(r.schedule_id, r.tick) in (select schedule_id, max(tick)"
                + " from schedule_run where schedule_id {in :ids} group by schedule_id)")
        .param("ids", SqlValues.texts(ids))
        .query(TaskRows.mapBy("schedule_id", String.class, ScheduleRows::run));
  }

  /** Returns the ids of active schedules whose last task has failed or expired. */
  public List<String> failing(int limit) {
    SortedSet<String> withFailures = new TreeSet<>();
    for (TaskState state : List.of(TaskState.FAILED, TaskState.EXPIRED)) {
      PagedIndex<OffsetDateTime> tasks = TaskRows.inState(state);
      tasks.forEachPage(
          database,
          "select distinct schedule_id from " + tasks.rows() + " and schedule_id is not null",
          page ->
              withFailures.addAll(
                  page.query((row, index) -> TaskRows.text(row, "schedule_id")).list()));
    }
    return SqlValues.slices(List.copyOf(withFailures), MAX_IDS).stream()
        .flatMap(ids ->
            database
                .standalone(
                    "select id from schedule s where id {in :ids} and {filter status = 'ACTIVE'} and (select state from task where schedule_id = s.id and "
                        + LAST_ENDED
                        + " limit 1) <> 'SUCCEEDED' order by id")
                .param("ids", SqlValues.texts(ids))
                .query((row, index) -> TaskRows.text(row, "id"))
                .list()
                .stream())
        .limit(limit)
        .toList();
  }

  /** How the tasks of each of these schedules fare. */
  public Map<String, Standing> standings(Collection<String> ids) {
    Map<String, TaskOfSchedule> last = oneOfEach(ids, LAST_ENDED);
    Map<String, TaskOfSchedule> waiting =
        oneOfEach(
            ids, ScheduleSituations.UNFINISHED + " and started_at is null order by submitted_at");
    Map<String, Standing> standings = new HashMap<>();
    ids.forEach(id -> standings.put(id, new Standing(last.get(id), waiting.get(id))));
    return standings;
  }

  private Map<String, TaskOfSchedule> oneOfEach(Collection<String> ids, String first) {
    List<UUID> tasks =
        database
            .standalone(
                "select (select id from task where schedule_id = schedule.id and "
                    + first
                    + " limit 1) from schedule where schedule.id {in :ids}")
            .param("ids", SqlValues.texts(ids))
            .query(UUID.class)
            .list()
            .stream()
            .filter(Objects::nonNull)
            .toList();
    return database
        .standalone(
            "select id, schedule_id, state, queue, submitted_at, error_type from task where id {in :ids}")
        .param("ids", SqlValues.ids(tasks))
        .query(
            TaskRows.mapBy(
                "schedule_id",
                String.class,
                (row, index) ->
                    new TaskOfSchedule(
                        TaskRows.uuid(row, "id"),
                        TaskState.valueOf(TaskRows.text(row, "state")),
                        TaskRows.text(row, "queue"),
                        TaskRows.instant(row, "submitted_at"),
                        row.getString("error_type"))));
  }

  /**
   * The ticks among these that have run, or wait for their turn.
   *
   * @param ticks at least one, by the ids of their tasks
   */
  public Set<Instant> handled(String schedule, Map<UUID, Instant> ticks) {
    Set<Instant> handled = new HashSet<>();
    database
        .read(() -> new TaskReads(database).existing(ticks.keySet()))
        .forEach(task -> handled.add(ticks.get(task)));
    database
        .standalone(
            "select tick from schedule_run where schedule_id = :id and tick between :first and :last"
                + " and kind <> 'MANUAL' and outcome in ('FIRED', 'BUFFERED', 'DUPLICATE')")
        .param("id", schedule)
        .param("first", SqlValues.time(Collections.min(ticks.values())))
        .param("last", SqlValues.time(Collections.max(ticks.values())))
        .query(row -> {
          handled.add(TaskRows.instant(row, "tick"));
        });
    return handled;
  }

  /** When a task of a schedule has ended last; null if the store has no such task. */
  @Nullable Instant lastEnd(String schedule) {
    return database
        .standalone(
            "select finished_at from task where schedule_id = :schedule"
                + " and finished_at is not null order by finished_at desc limit 1")
        .param("schedule", schedule)
        .query((row, index) -> TaskRows.instant(row, "finished_at"))
        .optional()
        .orElse(null);
  }

  private record Ended(UUID id, TaskState state) {}

  /**
   * Whether the last tasks of a schedule have all failed. Cancelled and expired ones do not count.
   *
   * @param since only tasks that were submitted later count
   * @return the id of the last one; null if one has succeeded, or if there are fewer
   */
  public @Nullable UUID lastOfFailures(String schedule, int failures, Instant since) {
    List<Ended> last =
        database
            .standalone(
                "select id, state from task where schedule_id = :schedule"
                    + " and finished_at is not null and state in ('SUCCEEDED', 'FAILED')"
                    + " and submitted_at > :since order by finished_at desc limit :limit")
            .param("schedule", schedule)
            .param("since", SqlValues.time(since))
            .param("limit", failures)
            .query((row, index) ->
                new Ended(TaskRows.uuid(row, "id"), TaskState.valueOf(TaskRows.text(row, "state"))))
            .list();
    return last.size() == failures
            && last.stream().allMatch(task -> task.state() == TaskState.FAILED)
        ? last.get(0).id()
        : null;
  }

  /**
   * Locks a schedule, and changes it.
   *
   * @param decide gets the schedule, or null if it is unknown, and returns the change, or null for
   *     none. It may be called again after a conflict with another transaction
   * @return how many tasks were added
   */
  public int change(
      String id, Function<@Nullable LockedSchedule, @Nullable ScheduleChange> decide) {
    return changes.change(id, decide);
  }

  /**
   * Locks schedules that are due, or have ticks that can stop waiting, and changes them. Skips
   * those that another transaction has locked.
   *
   * @param limit the most schedules of each of these two kinds
   * @param decide returns the change of each schedule that it handles
   */
  public Fired fire(
      Instant now, int limit, Function<List<LockedSchedule>, List<ScheduleChange>> decide) {
    return changes.fire(now, limit, decide);
  }

  /**
   * Adds a task that a caller asked for, with its run.
   *
   * @param check may refuse a task that is no repeat. It runs under the schedule's lock
   * @return the earlier request with the idempotency key of the task; null if the task was added
   */
  public @Nullable Earlier submit(String schedule, ScheduleRun run, NewRow task, Runnable check) {
    return whileLocked(schedule, () -> changes.submit(schedule, run, task, check));
  }

  /** Returns when a caller last ran a schedule; empty if no such run is kept. */
  public List<Instant> lastManualRun(String schedule) {
    return database
        .standalone(
            "select tick from schedule_run where schedule_id = :id and kind = 'MANUAL' order by tick desc limit 1")
        .param("id", schedule)
        .query((row, index) -> TaskRows.instant(row, "tick"))
        .list();
  }

  /** Schedules whose next tick was computed with older time-zone data. */
  public List<StoredSchedule> outdated(String timeZoneData, int limit) {
    return scan("time_zone_data < :value", timeZoneData, limit);
  }

  /**
   * The schedules that have missed ticks since a timestamp although they were not paused, and when
   * that was noticed first.
   */
  public Map<String, Instant> missed(Instant since, int limit) {
    Map<String, Instant> missed = new TreeMap<>();
    database
        .standalone(
            "select schedule_id, min(fired_at) as noticed_at from schedule_run"
                + " where fired_at >= :since and outcome = 'MISSED'"
                + " and (reason is null or reason <> 'paused')"
                + " group by schedule_id order by schedule_id limit :limit")
        .param("since", SqlValues.time(since))
        .param("limit", limit)
        .query(row -> {
          missed.put(TaskRows.text(row, "schedule_id"), TaskRows.instant(row, "noticed_at"));
        });
    return missed;
  }

  /** Deletes old runs; returns how many. */
  public int pruneRuns(Instant before, int limit) {
    return database
        .standalone(
            database
                .dialect()
                .deleteSome(
                    "schedule_run", "fired_at < :before and outcome <> 'BUFFERED'", "fired_at"))
        .param("before", SqlValues.time(before))
        .param("limit", limit)
        .update();
  }

  /**
   * A run with the state of its task.
   *
   * @param state null without a task, or if the task has been pruned
   */
  public record RunOfTask(ScheduleRun run, @Nullable TaskState state) {}

  /**
   * How the tasks of a schedule fare.
   *
   * @param last the task that ended last; null if there is none. Cancelled tasks do not count
   * @param waiting the oldest task that no worker has begun, or null
   */
  public record Standing(@Nullable TaskOfSchedule last, @Nullable TaskOfSchedule waiting) {}

  /** A task of a schedule, in brief. */
  public record TaskOfSchedule(
      UUID id, TaskState state, String queue, Instant submittedAt, @Nullable String errorType) {}

  /**
   * A schedule whose row is locked.
   *
   * @param isRunning whether one of its tasks is unfinished
   * @param buffered the ticks that wait for the end of a task, oldest first
   * @param backfill the oldest run of a backfill that waits for its turn, or null
   */
  public record LockedSchedule(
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
  public record ScheduleChange(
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
   * The effect of {@link #fire}.
   *
   * @param found how many schedules were due
   * @param changed how many of them were handled
   * @param tasks how many tasks were added
   */
  public record Fired(int found, int changed, int tasks) {}
}
