package dev.warren.engine.task;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlValues;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tasks that have a {@code publish_at}, without reading those of other queues.
 * Thread-safe; blocks.
 *
 * <p>The index of a queue's tasks has their priority before their time, so a statement takes one
 * priority. PostgreSQL has the partial index {@code task_due}. The others have {@code
 * task_due_rank}, whose rank is null for priority 0, and -1 for the tasks that an engine runs.
 */
public final class WaitingRows {
  /** The tasks of all queues. */
  public static final PagedIndex<OffsetDateTime> BY_TIME =
      PagedIndex.ofTimes("task {onlyIndex task_publish_at}", "true", "publish_at");

  /** Higher than any task's. */
  public static final int ABOVE_ALL_PRIORITIES = 256;

  private static final String BY_RANK = "task {onlyIndex task_due_rank}";
  private static final int PLANS = -1;

  private final Database database;

  public WaitingRows(Database database) {
    this.database = database;
  }

  /** Returns the next lower priority that a task of this queue may have, or 0. */
  public int priorityBelow(String queue, int priority) {
    String sql =
        database.isPostgres()
            ? "select coalesce(priority, 0) from task where queue = :queue and publish_at is not null and coalesce(priority, 0) between 1 and :max order by 1 desc limit 1"
            : "select due_rank from "
                + BY_RANK
                + " where due_rank between 1 and :max order by due_rank desc limit 1";
    return database
        .standalone(sql)
        .param("queue", queue)
        .param("max", priority - 1)
        .query(Integer.class)
        .optional()
        .orElse(0);
  }

  /**
   * Returns what follows {@code from} in a query for the tasks of {@code :queue} that have a
   * priority. It ends with its conditions.
   */
  public String withPriority(int priority) {
    if (database.isPostgres()) {
      return "task where queue = :queue and coalesce(priority, 0) = " + priority;
    }
    return BY_RANK
        + " where queue = :queue and due_rank "
        + (priority == 0 ? "is null" : "= " + priority);
  }

  /**
   * Counts tasks of a queue, up to a maximum.
   *
   * @param dueBy gives the latest {@code publish_at} that counts for a priority, or null for none
   */
  public long count(String queue, IntFunction<@Nullable Instant> dueBy, long max) {
    long count = 0;
    int priority = ABOVE_ALL_PRIORITIES;
    while (priority > 0 && count < max) {
      priority = priorityBelow(queue, priority);
      count += count(queue, priority, dueBy.apply(priority), max - count);
    }
    return database.isPostgres() ? count : count + count(queue, PLANS, dueBy.apply(0), max - count);
  }

  private long count(String queue, int priority, @Nullable Instant dueBy, long max) {
    if (dueBy == null || max == 0) {
      return 0;
    }
    return database
        .standalone(
            "select count(*) from (select 1 from %s and publish_at %s and publish_at <= :due limit :max) due"
                .formatted(withPriority(priority), SqlValues.IS_SET))
        .param("queue", queue)
        .param("due", SqlValues.time(dueBy))
        .param("max", max)
        .query(Long.class)
        .single();
  }
}
