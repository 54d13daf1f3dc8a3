package dev.warren.engine.load;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlStatement;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.WaitingRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Counts what waits in the outbox, for the load of queues. Thread-safe; blocks for a statement, and
 * throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <p>Counts in a database that has its tables.
 */
public record Backlogs(Database database) {

  static final Duration SOON = Duration.ofMinutes(1);

  /**
   * A task with a later {@code publish_at} is being published now. One that a full queue has
   * refused has an earlier one.
   */
  private static final Duration NEXT_ATTEMPT = Duration.ofSeconds(1);

  private static final String IS_DUE =
      "(due_at is null or due_at <= :now) and publish_at <= :attempt";

  /**
   * A task that has been due for this long counts also while it is being published. A full queue is
   * offered a few such tasks several times a second, and refuses them.
   */
  private static final Duration WAITED = Duration.ofSeconds(1);

  private static final String COUNTS =
      """
      select queue,
        count(case when %s or coalesce(due_at, submitted_at) <= :waited then 1 end) as due,
        count(case when due_at > :now and due_at <= :soon then 1 end) as soon,
        count(case when due_at > :now then 1 end) as later,
        min(case when %s then coalesce(due_at, submitted_at) end) as oldest
      from %s group by queue
      """
          .formatted(IS_DUE, IS_DUE, WaitingRows.BY_TIME.rows());

  private static final String OLDEST =
      """
      select case when eta > submitted_at then eta else submitted_at end as due from task {onlyIndex task_heard_at}
      where queue = :queue and publish_at is null and heard_at %s and state = 'QUEUED'
      order by queue, heard_at limit 1
      """
          .formatted(SqlValues.IS_SET);

  private static final PagedIndex<OffsetDateTime> REQUESTS =
      PagedIndex.ofTimes("turn_request {onlyIndex turn_request_due}", "true", "due_at");

  /**
   * The request of a task that was cancelled stays until it is due. Such tasks have no queue here.
   */
  private static final String DELAYED_TURNS =
      """
      select queue, count(case when due_at <= :soon then 1 end) as soon, count(*) as later
      from (select (select queue from task where task.id = task_id and finished_at is null) as queue, due_at
        from %s and kind = 'TURN') requests
      group by queue
      """
          .formatted(REQUESTS.rows());

  private static final String LATER =
      "select count(*) from (select 1 from task {onlyIndex task_heard_at} where queue = :queue and heard_at > :than"
          + " and publish_at is null and state = 'QUEUED' limit :most) later";

  private static final int MOST_COUNTED = 10_000;

  /**
   * The tasks that the broker does not have yet, by queue. Queues without such tasks are left out.
   */
  public Map<String, Backlog> byQueue(Instant now) {
    return database.readCached(
        "backlogs",
        () -> {
          Map<String, Backlog> backlogs = new HashMap<>();
          WaitingRows.BY_TIME.forEachPage(
              database,
              COUNTS,
              page ->
                  addTo(
                      backlogs,
                      page.param("now", SqlValues.time(now))
                          .param("attempt", SqlValues.time(now.plus(NEXT_ATTEMPT)))
                          .param("waited", SqlValues.time(now.minus(WAITED)))
                          .param("soon", SqlValues.time(now.plus(SOON)))));
          addTurns(backlogs, now);
          return Map.copyOf(backlogs);
        });
  }

  /** As {@link #byQueue}, but only the tasks that wait for their turn. */
  Map<String, Backlog> turns(Instant now) {
    return database.readCached(
        "backlogs of turns",
        () -> {
          Map<String, Backlog> backlogs = new HashMap<>();
          addTurns(backlogs, now);
          return Map.copyOf(backlogs);
        });
  }

  /**
   * A task that a limit holds back needs no slot, so it is no load. The others add no age: they are
   * no lag of the outbox, and those before them have it in {@link #oldestPublished}.
   */
  private void addTurns(Map<String, Backlog> backlogs, Instant now) {
    REQUESTS.forEachPage(
        database,
        SqlValues.time(now),
        DELAYED_TURNS,
        page ->
            page.param("soon", SqlValues.time(now.plus(SOON)))
                .query(row -> {
                  String queue = row.getString("queue");
                  if (queue != null) {
                    backlogs.merge(
                        queue,
                        new Backlog(0, row.getLong("soon"), row.getLong("later"), null),
                        Backlog::plus);
                  }
                }));
    new FlowReads(database)
        .admissible(now)
        .forEach(
            (queue, tasks) -> backlogs.merge(queue, new Backlog(tasks, 0, 0, null), Backlog::plus));
  }

  /** Runs a query of counts by queue, and adds them to those of earlier pages. */
  static void addTo(Map<String, Backlog> all, SqlStatement counts) {
    counts
        .query(TaskRows.mapBy("queue", String.class, Backlogs::backlog))
        .forEach((queue, more) -> all.merge(queue, more, Backlog::plus));
  }

  private static Backlog backlog(ResultSet row, int index) throws SQLException {
    return new Backlog(
        row.getLong("due"),
        row.getLong("soon"),
        row.getLong("later"),
        TaskRows.timestamp(row, "oldest"));
  }

  /** Since when the oldest task is due that was published to a queue and has not begun. */
  public Optional<Instant> oldestPublished(String queue) {
    return database.readCached(
        "oldest of " + queue,
        () ->
            database
                .sql(OLDEST)
                .param("queue", queue)
                .query((row, index) -> TaskRows.instant(row, "due"))
                .optional());
  }

  /** As {@link FlowReads#held}. */
  public FlowReads.Held held(StoredTask task, Instant now) {
    return new FlowReads(database).held(task, now);
  }

  /** Where an unfinished task waits; empty if it has finished. */
  public Optional<TaskPlace> place(UUID task, String queue) {
    return database
        .standalone(
            "select publish_at, heard_at from task where id = :id"
                + " and (publish_at is not null or heard_at is not null)")
        .param("id", task)
        .query((row, index) -> place(row, queue))
        .optional();
  }

  private TaskPlace place(ResultSet row, String queue) throws SQLException {
    Instant next = TaskRows.timestamp(row, "publish_at");
    if (next != null) {
      return new TaskPlace(
          false,
          next,
          new WaitingRows(database).count(queue, _ -> next.minusNanos(1000), MOST_COUNTED),
          0);
    }
    Instant heard = TaskRows.instant(row, "heard_at");
    return new TaskPlace(true, heard, 0, countLater(queue, heard));
  }

  private long countLater(String queue, Instant than) {
    return database
        .sql(LATER)
        .param("queue", queue)
        .param("than", SqlValues.time(than))
        .param("most", MOST_COUNTED)
        .query(Long.class)
        .single();
  }
}
