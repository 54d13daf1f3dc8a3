package dev.warren.engine.claim;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlList;
import dev.warren.engine.db.SqlStatement;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCache;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.WaitingRows;
import dev.warren.wire.TaskError;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * The statement that claims due tasks. Thread-safe; blocks, and throws {@link
 * dev.warren.engine.db.StoreUnavailableException}. Unless that is certain, rows may be claimed.
 *
 * <p>A claimed row is handed out, as one that a broker has: {@code publish_at} is null, and {@code
 * heard_at} is the time since which it was due.
 */
public record DueTasks(Database database) {

  /** A claim ends with the task that reaches this many bytes of arguments. */
  static final int MAX_BYTES = 4_000_000;

  private static final int MAX_WOKEN = 500;

  private static final String IS_CLAIMED =
      "owner = :owner, heard_at = publish_at, publish_at = null, accepted = true,"
          + " due_at = case when error_type = '%s' then due_at end"
              .formatted(TaskError.NOT_REGISTERED);

  private static final String QUEUED = "case when state = 'SCHEDULED' then 'QUEUED' else state end";

  /** For such a row, the claim rule needs nothing but the task's name. */
  private static final String IS_FIRST =
      "dispatch is null and attempts = 0 and expires is null and error_type is null and not cancel_requested";

  private static final String IS_WANTED =
      "task not in %s and not queue || ' ' || task {in %%s}".formatted(TaskRows.PLANS);

  private static final String CLAIMED =
      TaskRows.COLUMNS
          + ", heard_at, content_bytes,"
          + " (select args from task_content where task_id = task.id) as args,"
          + " (select kwargs from task_content where task_id = task.id) as kwargs";

  /**
   * Each parameter that the planner would look at is in a subquery, so that it keeps one plan. The
   * recursion finds the priorities that wait, and ends with 0.
   */
  private static final String ON_POSTGRES =
      """
      update task set %1$s,
        (state, attempts, worker, started_at, dispatch, run_state, stepless, durable_state, application, app_version) = (
          select 'STARTED', 1, :worker, :now::timestamptz, 0, :run, true, case when parent_id is not null then :childState end, null, null
            where %2$s and task = any((select :plain)::varchar[])
          union all select 'STARTED', 1, :worker, :now::timestamptz, 0, :run, false, :durableState, :application, :version
            where %2$s and task = any((select :durable)::varchar[])
          union all select %3$s, attempts, worker, started_at, dispatch, run_state, stepless, durable_state, application, app_version
          limit 1)
      where ctid = any(array(
        select row_id from (
          select row_id, sum(bytes) over (rows unbounded preceding) - bytes as bytes_before
          from unnest((select :queues)::varchar[], (select :shares)::int[], (select :cursors)::timestamptz[]) as lane (name, share, since),
          lateral (
            with recursive level (rank) as (
              select 256
              union all select coalesce((select coalesce(priority, 0) from task
                where queue = lane.name and publish_at is not null and coalesce(priority, 0) between 1 and level.rank - 1
                order by 1 desc limit 1), 0) from level where rank > 0)
            select due.* from level, lateral (
              select ctid as row_id, content_bytes as bytes from task
              where queue = lane.name and coalesce(priority, 0) = level.rank
                and publish_at between lane.since and (select :now::timestamptz) and %4$s
              order by publish_at limit lane.share for update skip locked) as due
            where level.rank < 256 limit lane.share) as of_lane
          limit (select :limit::int)) as picked
        where bytes_before < %5$d))
      returning xmin, %6$s
      """
          .formatted(
              IS_CLAIMED,
              IS_FIRST,
              QUEUED,
              IS_WANTED.formatted("(select :elsewhere)::varchar[]"),
              MAX_BYTES,
              CLAIMED);

  /** It reads in the order of the index, because InnoDB would lock all rows that it has to sort. */
  private static final String PICK =
      "select id, content_bytes from %s and publish_at between :since and :now and "
          + IS_WANTED.formatted(":elsewhere")
          + " {indexOrder publish_at} limit :limit for update skip locked";

  private static final PagedIndex<OffsetDateTime> RETRYING = TaskRows.inState(TaskState.RETRYING);

  private static final String START =
      """
      update task {index primary} set %s, state = 'STARTED', attempts = 1, worker = :worker, started_at = :now,
        run_state = :run, dispatch = 0, stepless = (task {in :plain}),
        durable_state = case when task {in :durable} then :durableState
          when parent_id is not null then :childState end,
        application = case when task {in :durable} then :application end,
        app_version = case when task {in :durable} then :version end
      where id {in :ids} and %s and (task {in :plain} or task {in :durable})
      """
          .formatted(IS_CLAIMED, IS_FIRST);

  private static final Comparator<Row> ORDER =
      Comparator.comparingInt((Row row) -> -row.priority()).thenComparing(Row::dueSince);

  /**
   * The tasks of one queue that a claim may take.
   *
   * @param share the most of them
   * @param since no task that was due earlier is looked for
   */
  record Lane(String queue, int share, Instant since) {}

  /**
   * What a claim asks for.
   *
   * @param lanes in the order in which they give tasks
   * @param elsewhere queue and name, joined by a space, of the tasks that other workers should run
   */
  record Request(
      long owner,
      List<Lane> lanes,
      int limit,
      Set<String> elsewhere,
      FirstAttempts first,
      Instant now) {}

  /**
   * The first attempts that begin with the claim.
   *
   * @param plain the names of such tasks, as is {@code durable}
   * @param run a durable task as the claim rule leaves it
   * @param child what that rule leaves in a child without steps
   */
  record FirstAttempts(
      Set<String> plain, Set<String> durable, StoredTask run, DurableState child) {}

  /** A claimed task, with its arguments as JSON. */
  record Row(
      StoredTask task,
      String args,
      String kwargs,
      Instant dueSince,
      long bytes,
      boolean isCancelled) {

    int priority() {
      return Objects.requireNonNullElse(task.options().priority(), 0);
    }
  }

  private record Picked(UUID id, long bytes) {}

  /** Returns the claimed tasks, those with a higher priority first. */
  List<Row> claim(Request request) {
    List<Row> rows =
        new ArrayList<>(
            database.isPostgres()
                ? database.read(() -> claimAtOnce(request))
                : database.write(() -> claimInSteps(request)));
    rows.sort(ORDER);
    return rows;
  }

  private List<Row> claimAtOnce(Request request) {
    TaskCache cache = new TaskCache(database);
    return withFirstAttempts(database.sql(ON_POSTGRES), request)
        .param("queues", column(request.lanes, Lane::queue))
        .param("shares", column(request.lanes, Lane::share))
        .param("cursors", column(request.lanes, Lane::since))
        .param("elsewhere", SqlValues.texts(request.elsewhere))
        .param("limit", request.limit)
        .query((result, index) -> {
          Row row = row(result, index);
          cache.claimed(row.task, row.isCancelled, TaskRows.text(result, "xmin"));
          return row;
        })
        .list();
  }

  private static SqlStatement withFirstAttempts(SqlStatement statement, Request request) {
    StepState steps = request.first.run.steps();
    return statement
        .param("owner", request.owner)
        .param("worker", request.first.run.worker(), Types.VARCHAR)
        .param("now", SqlValues.time(request.now))
        .param("run", steps.run().text(), Types.VARCHAR)
        .param("durableState", steps.durable().text(), Types.VARCHAR)
        .param("childState", request.first.child.text(), Types.VARCHAR)
        .param("application", steps.durable().application(), Types.VARCHAR)
        .param("version", steps.durable().version(), Types.VARCHAR)
        .param("plain", SqlValues.texts(request.first.plain))
        .param("durable", SqlValues.texts(request.first.durable));
  }

  private static SqlList column(List<Lane> lanes, Function<Lane, Object> value) {
    return SqlValues.texts(lanes.stream().map(value).map(Object::toString).toList());
  }

  /** Where an update cannot return its rows. */
  private List<Row> claimInSteps(Request request) {
    List<Picked> picked = new ArrayList<>();
    WaitingRows waiting = new WaitingRows(database);
    for (Lane lane : request.lanes) {
      int end = Math.min(request.limit, picked.size() + lane.share);
      int priority = WaitingRows.ABOVE_ALL_PRIORITIES;
      while (priority > 0 && picked.size() < end) {
        priority = waiting.priorityBelow(lane.queue, priority);
        picked.addAll(pick(waiting.withPriority(priority), request, lane, end - picked.size()));
      }
    }
    if (picked.isEmpty()) {
      return List.of();
    }
    List<UUID> ids =
        SqlValues.reaching(picked, Picked::bytes, MAX_BYTES).stream().map(Picked::id).toList();
    int started = withFirstAttempts(database.sql(START, ids), request).update();
    if (started < ids.size()) {
      database
          .sql(
              "update task {index primary} set %s, state = %s where id {in :ids} and publish_at is not null"
                  .formatted(IS_CLAIMED, QUEUED),
              ids)
          .param("owner", request.owner)
          .update();
    }
    return database
        .sql("select " + CLAIMED + " from task where id {in :ids} order by id", ids)
        .query(DueTasks::row)
        .list();
  }

  private List<Picked> pick(String rows, Request request, Lane lane, int limit) {
    return database
        .sql(PICK.formatted(rows))
        .param("queue", lane.queue)
        .param("since", SqlValues.time(lane.since))
        .param("now", SqlValues.time(request.now))
        .param("elsewhere", SqlValues.texts(request.elsewhere))
        .param("limit", limit)
        .query((row, index) -> new Picked(TaskRows.uuid(row, "id"), row.getLong(2)))
        .list();
  }

  private static Row row(ResultSet row, int index) throws SQLException {
    return new Row(
        TaskRows.task(row, index),
        TaskRows.text(row, "args"),
        TaskRows.text(row, "kwargs"),
        TaskRows.instant(row, "heard_at"),
        row.getLong("content_bytes"),
        row.getBoolean("cancel_requested"));
  }

  /** Ends the pause of the tasks that wait for a worker with one of these names. */
  void wakeUnknown(Set<String> names, Instant now) {
    RETRYING.forEachPage(
        database,
        "select id from " + RETRYING.rows() + " and error_type = :unknown and task {in :names}",
        page -> {
          List<UUID> ids =
              page.param("unknown", TaskError.NOT_REGISTERED)
                  .param("names", SqlValues.texts(names))
                  .query(UUID.class)
                  .list();
          SqlValues.slices(ids, MAX_WOKEN).forEach(some -> database.write(() -> wake(some, now)));
        });
  }

  private void wake(List<UUID> ids, Instant now) {
    List<UUID> waiting =
        database
            .sql(
                "select id from task {index primary} where id {in :ids} and state = 'RETRYING' and error_type = :unknown"
                    + " and publish_at > :now for update skip locked",
                ids)
            .param("now", SqlValues.time(now))
            .param("unknown", TaskError.NOT_REGISTERED)
            .query(UUID.class)
            .list();
    database.batchAtOnce(
        "update task {index primary} set publish_at = ? where id = ?",
        waiting,
        (to, id) -> to.timestamp(now).id(id));
    database
        .sql(
            "update turn_request {index turn_request_task} set due_at = :now where task_id {in :ids} and due_at > :now and kind = 'TURN'",
            ids)
        .param("now", SqlValues.time(now))
        .update();
  }
}
