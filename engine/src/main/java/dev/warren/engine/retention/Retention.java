package dev.warren.engine.retention;

import dev.warren.Signal;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.flow.TurnRequests;
import dev.warren.engine.flow.TurnRequests.Kind;
import dev.warren.engine.flow.TurnRequests.Request;
import dev.warren.engine.flow.TurnRows;
import dev.warren.engine.output.OutputWrites;
import dev.warren.engine.retention.Retention.Removed;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.TaskRows;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Deletes old tasks and groups. Several producers may do so at a time: each locks a batch, and
 * skips the rows that another one has locked.
 */
public final class Retention {

  /** One statement checks groups until they have this many parts. */
  private static final int PARTS_LOOKED_AT = 100_000;

  private static final int GROUPS = 200;
  private static final int BATCH = 1000;
  private static final int MAX_STEPS = 5_000;

  private static final int SLICE = 100_000;
  static final PagedIndex<OffsetDateTime> FINISHED =
      PagedIndex.ofTimes("task {onlyIndex task_finished_at}", "true", "finished_at");

  private static final OffsetDateTime BEFORE_ALL = OffsetDateTime.parse("1969-01-01T00:00Z");
  private static final OffsetDateTime AFTER_ALL = OffsetDateTime.parse("9999-12-31T12:00Z");

  // With "offset 0", PostgreSQL looks each task up. It might otherwise hash all of the other table.

  /**
   * Of a finished task: later tasks of its key wait until somebody retries or skips it. Or it has
   * carried a signal that its receiver may still leave to the next.
   */
  static final String IS_STILL_NEEDED =
      " (task.flow is not null and case when task.state <> 'SUCCEEDED'"
          + " then exists (select 1 from turn u join lane l on l.id = u.lane_id where u.task_id = task.id and l.waiting > 0 limit 1 offset 0)"
          + " when task.task = '"
          + Signal.TASK
          + "' and task.group_id is null then exists (select 1 from task_signal s join task r on r.id = s.task_id"
          + " where s.task_id = {asUuid case when length(task.result) = 38 and task.task = '"
          + Signal.TASK
          + "' then substring(task.result from 2 for 36) end}"
          + " and s.signal_key = task.id and s.signal_value is not null and r.finished_at is null) else false end)";

  private static final String IS_SETTLED =
      "exists (select 1 from error_group e where e.fingerprint = %s"
          + " and (e.status = 'RESOLVED' or e.status = 'IGNORED' and e.ignored_until is null))";

  /**
   * Of a task: it has failed, and nobody has retried it, or resolved or ignored its error. For a
   * chunk, that is the error of each item.
   */
  static final String IS_OPEN_FAILURE =
      (" (task.state = 'FAILED' and task.retried_as is null and not %s"
              + " and (not exists (select 1 from item_error i where i.task_id = task.id limit 1 offset 0)"
              + " or exists (select 1 from item_error i where i.task_id = task.id and not %s limit 1 offset 0)))")
          .formatted(
              IS_SETTLED.formatted("task.error_fingerprint"),
              IS_SETTLED.formatted("i.fingerprint"));

  /**
   * Of a task. For a plain {@code is null}, H2 would read all tasks through the index of groups.
   */
  static final String IS_IN_NO_GROUP = "{filter group_id is null}";

  private static final String OLD_TASKS =
      "select id from task {onlyIndex task_finished_at} where finished_at >= {epoch} and finished_at < :before and %s and {filter not %s and not %s and not %s} {indexOrder finished_at} limit :limit for update skip locked"
          .formatted(IS_IN_NO_GROUP, IS_STILL_NEEDED, IS_OPEN_FAILURE, holdsKey("task.id", ":now"));

  private final Database database;
  private final AfterCommit afterCommit;
  private final int slice;

  /**
   * Earlier tasks have no contents left to remove. Written by the thread that counts and removes.
   */
  private volatile OffsetDateTime emptyBefore = BEFORE_ALL;

  @Autowired
  public Retention(Database database, AfterCommit after) {
    this(database, after, SLICE);
  }

  public Retention(Database database, AfterCommit afterCommit, int slice) {
    this.afterCommit = afterCommit;
    this.database = database;
    this.slice = slice;
  }

  /**
   * Deletes unneeded tasks that finished before a timestamp, with their attempts, idempotency keys
   * and groups, and groups that were opened before a timestamp and never sealed.
   *
   * @param singleBefore the timestamp for the tasks that belong to no group
   * @param limit the most tasks to delete
   * @return how many tasks were deleted, or {@code limit} if more may be left: call again then
   */
  public int prune(
      Instant singleBefore, Instant finishedBefore, Instant openBefore, Instant now, int limit) {
    int pruned = database.write(() -> pruneTasks(singleBefore, now, limit));
    database.write(() -> dropOpenGroups(openBefore));
    Place checked = new Place(Instant.EPOCH, new UUID(0, 0));
    while (pruned < limit) {
      int room = limit - pruned;
      Integer parts = database.<@Nullable Integer>write(() -> pruneParts(room));
      if (parts != null) {
        pruned += parts;
      } else {
        Place after = checked;
        checked = database.<@Nullable Place>write(() -> dropGroups(finishedBefore, now, after));
        if (checked == null) {
          break;
        }
      }
    }
    return pruned;
  }

  /**
   * Bytes of the arguments, results, traces and logs of finished tasks. It reads them in slices, so
   * that no statement times out in a large store.
   */
  public long finishedBytes() {
    return database.readCached("finished bytes", this::sumOfSlices);
  }

  private long sumOfSlices() {
    long bytes = 0;
    OffsetDateTime empty = BEFORE_ALL;
    for (OffsetDateTime after = BEFORE_ALL; !after.equals(AFTER_ALL); ) {
      OffsetDateTime until = FINISHED.endOfPage(database, after, AFTER_ALL, slice);
      bytes +=
          database
              .sql("select coalesce(sum(content_bytes + result_bytes), 0) from " + FINISHED.rows())
              .param("after", after)
              .param("until", until)
              .query((row, index) -> row.getLong(1))
              .single();
      empty = bytes == 0 && !until.equals(AFTER_ALL) ? until : empty;
      after = until;
    }
    emptyBefore = empty;
    return bytes;
  }

  /**
   * Removes arguments, results, traces and logs, those of the tasks that finished first, until
   * enough bytes are free. The tasks stay: one that succeeded then has no result.
   */
  public Removed removeContents(long bytes, int limit) {
    Removed removed = null;
    while (removed == null) {
      removed = database.<@Nullable Removed>write(() -> removeOldest(bytes, limit));
    }
    return removed;
  }

  /** Returns null if it has only removed some chunks. */
  private @Nullable Removed removeOldest(long bytes, int limit) {
    Map<UUID, Long> oldest = new LinkedHashMap<>();
    List<OffsetDateTime> ends = new ArrayList<>();
    database
        .sql(
            "select id, finished_at, content_bytes + result_bytes as bytes from task {onlyIndex task_finished_at}"
                + " where finished_at >= :from and content_bytes + result_bytes > 0 and {filter not"
                + IS_STILL_NEEDED
                + " and not"
                + IS_OPEN_FAILURE
                + "} {indexOrder finished_at} limit :limit for update skip locked")
        .param("from", emptyBefore)
        .param("limit", limit)
        .query(row -> {
          ends.add(SqlValues.time(row, "finished_at"));
          oldest.put(TaskRows.uuid(row, "id"), row.getLong("bytes"));
        });
    emptyBefore = ends.isEmpty() ? emptyBefore : ends.get(0);
    ToLongFunction<UUID> size = id -> oldest.getOrDefault(id, 0L);
    List<UUID> ids = SqlValues.reaching(List.copyOf(oldest.keySet()), size, bytes);
    List<UUID> some = nextSlice(ids);
    if (some.isEmpty() && !ids.isEmpty()) {
      return null;
    }
    removeContentsOf(some);
    return new Removed(some.size(), some.stream().mapToLong(size).sum());
  }

  /**
   * Returns the first of these tasks that one transaction can remove. While they have many chunks,
   * it removes some of those instead, and returns none. The steps of a task go together, because a
   * retry would repeat the missing ones.
   */
  private List<UUID> nextSlice(List<UUID> ids) {
    List<UUID> some = ids;
    while (some.size() > 1 && hasManySteps(some)) {
      some = some.subList(0, some.size() / 2);
    }
    return some.isEmpty() || OutputWrites.removeSomeContents(database, some) ? List.of() : some;
  }

  private boolean hasManySteps(List<UUID> ids) {
    return database
        .sql("select 1 from task_step where task_id {in :ids} limit 1 offset " + MAX_STEPS, ids)
        .query(Integer.class)
        .optional()
        .isPresent();
  }

  /**
   * As {@link #remove}, in a transaction of bounded size. Returns {@code limit} if tasks are left.
   */
  int removeSlice(List<UUID> ids, int limit) {
    List<UUID> some = nextSlice(ids);
    int removed = remove(some);
    return some.size() < ids.size() ? limit : removed;
  }

  /**
   * Removes all that callers and workers have written into finished parts. Their groups keep their
   * counts. Within a transaction.
   */
  public void emptyParts(List<UUID> parts) {
    removeContentsOf(parts);
    update("{deleteFrom task_attempt, primary} where task_id {in :ids}", parts);
    update("{deleteFrom task_label, task_label_task} where task_id {in :ids}", parts);
    update("{deleteFrom item_error, primary} where task_id {in :ids}", parts);
    update(
        "update task {index primary} set error_type = case when state <> 'SUCCEEDED' then '"
            + ItemOutcomes.REMOVED.type()
            + "' end, error_message = null, error_fingerprint = null, labels = null, headers = null, flow = null where id {in :ids}",
        parts);
  }

  private void removeContentsOf(List<UUID> ids) {
    update("{deleteFrom task_content, primary} where task_id {in :ids}", ids);
    update("{deleteFrom task_log, primary} where task_id {in :ids}", ids);
    TaskRows.removeSteps(database, ids);
    OutputWrites.removeContents(database, ids);
    update(
        "update task {index primary} set result = null, error_trace = null, content_bytes = 0, result_bytes = 0"
            + " where id {in :ids}",
        ids);
  }

  private void dropOpenGroups(Instant openBefore) {
    database
        .sql(
            "update task_group {index task_group_stage} set stage = 'DROPPED' where stage = 'OPEN'"
                + " and submitted_at < :before")
        .param("before", SqlValues.time(openBefore))
        .update();
  }

  private record OldGroup(Place place, int parts) {}

  /**
   * Drops the next groups whose last part is old enough. A group is deleted as a whole.
   *
   * @return the last group that was checked; null if none was left
   */
  private @Nullable Place dropGroups(Instant finishedBefore, Instant now, Place after) {
    List<OldGroup> next =
        database
            .sql(
                """
                select id, submitted_at, items / greatest(chunk_size, 1) as parts from task_group
                where stage = 'RELEASED' and submitted_at < :before
                  and submitted_at >= :time and (submitted_at > :time or id > :after)
                order by stage, submitted_at, id limit :limit
                """)
            .param("before", SqlValues.time(finishedBefore))
            .param("time", SqlValues.time(after.submittedAt()))
            .param("after", after.id())
            .param("limit", GROUPS)
            .query((row, index) ->
                new OldGroup(
                    new Place(TaskRows.instant(row, "submitted_at"), TaskRows.uuid(row, "id")),
                    row.getInt("parts")))
            .list();
    if (next.isEmpty()) {
      return null;
    }
    List<UUID> ids =
        SqlValues.reaching(next, OldGroup::parts, PARTS_LOOKED_AT).stream()
            .map(group -> group.place().id())
            .toList();
    List<UUID> old =
        database
            .sql(
                """
                select g.id from task_group g
                where g.id {in :ids} and not %s and not exists (
                  select 1 from task where group_id = g.id
                    and (finished_at is null or finished_at >= :before or %s or %s))
                """
                    .formatted(holdsKey("g.id", ":now"), IS_STILL_NEEDED, IS_OPEN_FAILURE))
            .param("now", SqlValues.time(now))
            .param("before", SqlValues.time(finishedBefore))
            .param("ids", SqlValues.ids(ids))
            .query(UUID.class)
            .list();
    update("update task_group {index primary} set stage = 'DROPPED' where id {in :ids}", old);
    return next.get(ids.size() - 1).place();
  }

  private int pruneTasks(Instant finishedBefore, Instant now, int limit) {
    return removeSlice(
        database
            .sql(OLD_TASKS)
            .param("now", SqlValues.time(now))
            .param("before", SqlValues.time(finishedBefore))
            .param("limit", limit)
            .query(UUID.class)
            .list(),
        limit);
  }

  /** Returns how many parts of dropped groups it has deleted; null if there is no such group. */
  private @Nullable Integer pruneParts(int limit) {
    List<UUID> dropped =
        database
            .sql(
                "select id from task_group {index task_group_stage} where stage = 'DROPPED' order by stage, id limit :limit"
                    + " for update skip locked")
            .param("limit", GROUPS)
            .query(UUID.class)
            .list();
    return dropped.isEmpty() ? null : removeParts(dropped, limit);
  }

  /** Removes a group that is DROPPED. */
  public void removeGroup(UUID group) {
    while (database.write(() -> removeParts(List.of(group), BATCH)) == BATCH) {
      // continue with the next batch
    }
  }

  private int removeParts(List<UUID> groups, int limit) {
    List<UUID> parts =
        database
            .sql(
                "select id from task {index task_part} where group_id {in :groups} limit :limit for update")
            .param("groups", SqlValues.ids(groups))
            .param("limit", limit)
            .query(UUID.class)
            .list();
    if (parts.size() < limit) {
      remove(groups);
    }
    return remove(parts);
  }

  /** Returns the condition that a task or group has a unique key whose window has not ended. */
  static String holdsKey(String id, String now) {
    return "exists (select 1 from task_key k where k.task_id = %s and k.held_until > %s limit 1 offset 0)"
        .formatted(id, now);
  }

  private int update(String sql, List<UUID> ids) {
    return database.sql(sql).param("ids", SqlValues.ids(ids)).update();
  }

  /** Deletes tasks, or a group, with the rows that belong to them. */
  public int remove(List<UUID> ids) {
    if (ids.isEmpty()) {
      return 0;
    }
    update("{deleteFrom task_content, primary} where task_id {in :ids}", ids);
    update("{deleteFrom task_attempt, primary} where task_id {in :ids}", ids);
    update("{deleteFrom task_log, primary} where task_id {in :ids}", ids);
    TaskRows.removeSteps(database, ids);
    OutputWrites.removeContents(database, ids);
    update("{deleteFrom idempotency, idempotency_task} where task_id {in :ids}", ids);
    update("{deleteFrom task_key, task_key_task} where task_id {in :ids}", ids);
    update("{deleteFrom task_alias, task_alias_task} where task_id {in :ids}", ids);
    TurnRequests.add(
        database,
        afterCommit,
        new TurnRows(database)
            .of(ids).stream().map(turn -> Request.of(turn.task(), Kind.REVIEW, null)).toList());
    update("{deleteFrom task_group, primary} where id {in :ids}", ids);
    return update("{deleteFrom task, primary} where id {in :ids}", ids);
  }

  /** From how many tasks something was removed, and how much. */
  public record Removed(int tasks, long bytes) {}
}
