package dev.warren.engine.dispatch;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.PagedIndex;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.dispatch.OutboxClaims.Silent;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.Claim.Lease;
import dev.warren.engine.task.CountedTask;
import dev.warren.engine.task.Relatives;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCache;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.engine.task.WaitingRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Provides tasks for publishing, and records which the broker has.
 *
 * <ol>
 *   <li><b>I1</b> {@code publish_at} is the outbox. It is null if the broker has the message, the
 *       task is finished, or its group is not released.
 *   <li><b>I2</b> A lease is a {@code publish_at} in the future. Only its holder knows the exact
 *       end. Each operation on a lease names that end, and has no effect on the lease of another
 *       producer.
 *   <li><b>I3</b> An engine never claims a task whose lease it {@linkplain #hold holds}, even if
 *       that lease has run out. So a late renewal or mark causes no second message.
 * </ol>
 */
public final class OutboxClaims {

  /** The most bytes of arguments that are claimed at a time, unless a single task has more. */
  private static final long MOST_CLAIMED_BYTES = 4_000_000;

  /** A producer that does not know the column {@code content_bytes} leaves its default of 4. */
  private static final String DUE =
      "select id, publish_at, case when content_bytes <> 4 then content_bytes else"
          + " (select octet_length(args) + octet_length(kwargs) from task_content"
          + " where task_id = task.id) end as bytes from task {onlyIndex %s}"
          + " where %s%s"
          + " {indexOrder publish_at} limit :limit for update skip locked";

  private static final String UNTIL_NOW = "publish_at > :from and publish_at <= :to";
  private static final String IN_PAGE = PagedIndex.range("publish_at", ":from", ":to");

  /** The most tasks of other queues that one statement passes over. */
  private static final int PAGE_ROWS = 2000;

  private static final String SILENT =
      """
      select id, heard_at, generation, state from task {onlyIndex task_heard_at}
      where queue = :queue and heard_at %s and heard_at < :before and publish_at is null
      order by queue, heard_at limit :limit
      """
          .formatted(SqlValues.IS_SET);

  private static final String BY_TIME = "task_publish_at";
  private static final int MOST_SCANS = 1000;

  private final Database database;
  private final AfterCommit after;
  private final Relatives relatives;

  /** By the queues that a search leaves out, or by its only queue. */
  private final Map<Object, DueScan> scans = new ConcurrentHashMap<>();

  /** The leases from their publish until the store has the broker's answer (I3). */
  private final Set<Lease> publishing = ConcurrentHashMap.newKeySet();

  /** A task that can be claimed. */
  private record Due(UUID id, Instant publishAt, long bytes) {}

  /** Claimed tasks. No other due task has an earlier {@code publish_at} than {@code reached}. */
  private record Claimed(List<Claim> claims, Instant reached) {}

  public OutboxClaims(Database database, AfterCommit after, Relatives relatives) {
    this.database = database;
    this.after = after;
    this.relatives = relatives;
  }

  /**
   * Claims tasks whose {@code publish_at} has passed, the earliest first; fewer than {@code limit}
   * if their arguments are large. Claimed tasks are accepted.
   *
   * @param leaseUntil no other producer claims them before
   * @param except queues to skip
   */
  public List<Claim> claimDue(Instant now, Instant leaseUntil, int limit, Set<String> except) {
    return except.isEmpty()
        ? claimAll(DUE.formatted(BY_TIME, UNTIL_NOW, ""), null, now, leaseUntil, limit)
        : claimInPages(
            " and not queue {in :queue}",
            SqlValues.texts(except),
            scan(Set.copyOf(except)),
            now,
            leaseUntil,
            limit);
  }

  /** As {@link #claimDue}, for the tasks that the engine runs itself. */
  List<Claim> claimDuePlans(Instant now, Instant leaseUntil, int limit, Set<String> except) {
    String isPlan = database.isPostgres() ? " and task in " + TaskRows.PLANS : " and due_rank = -1";
    String sql = DUE.formatted("task_due_rank", UNTIL_NOW, isPlan + " and not queue {in :queue}");
    return claimAll(sql, SqlValues.texts(except), now, leaseUntil, limit);
  }

  /** As {@link #claimDue}, for one queue. */
  public List<Claim> claimDueOf(String queue, Instant now, Instant leaseUntil, int limit) {
    return claimInPages(" and queue = :queue", queue, scan(queue), now, leaseUntil, limit);
  }

  private DueScan scan(Object queues) {
    if (scans.size() > MOST_SCANS) {
      scans.clear(); // each then reads all once more
    }
    return scans.computeIfAbsent(queues, first -> new DueScan());
  }

  /** Keeps this engine from claiming a task under this lease, until {@link #release}. */
  void hold(Lease lease) {
    publishing.add(lease);
  }

  /** Lets this engine claim a task again when its lease ends. {@link #sent} does that, too. */
  void release(Lease lease) {
    publishing.remove(lease);
  }

  private List<Claim> claimAll(
      String sql, @Nullable Object queue, Instant now, Instant leaseUntil, int limit) {
    return database.idle().isIdle()
        ? List.of()
        : claim(sql, queue, Instant.EPOCH, now, leaseUntil, limit).claims();
  }

  /** Claims from the first page that has tasks of the wanted queues. */
  private List<Claim> claimInPages(
      String condition, Object queue, DueScan scan, Instant now, Instant leaseUntil, int limit) {
    if (database.idle().isIdle()) {
      return List.of();
    }
    String sql = DUE.formatted(BY_TIME, IN_PAGE, condition);
    OffsetDateTime last = SqlValues.time(now);
    OffsetDateTime from = SqlValues.time(scan.from(now));
    while (true) {
      OffsetDateTime to = WaitingRows.BY_TIME.endOfPage(database, from, last, PAGE_ROWS);
      Claimed claimed = claim(sql, queue, from.toInstant(), to.toInstant(), leaseUntil, limit);
      scan.reached(claimed.reached()); // not before the commit
      if (!claimed.claims().isEmpty()
          || !claimed.reached().equals(to.toInstant())
          || !to.isBefore(last)) {
        return claimed.claims();
      }
      from = to;
    }
  }

  private Claimed claim(
      String sql, @Nullable Object queue, Instant from, Instant to, Instant leaseUntil, int limit) {
    Instant until = DatabaseTime.micros(leaseUntil);
    return database.write(() -> {
      List<Due> due =
          database
              .sql(sql)
              .param("from", SqlValues.time(from))
              .param("to", SqlValues.time(to))
              .param("queue", queue)
              .param("limit", limit)
              .query(OutboxClaims::due)
              .list();
      List<Due> free = due.stream().filter(task -> !isHeld(task)).toList();
      List<Due> fitting = SqlValues.fitting(free, Due::bytes, MOST_CLAIMED_BYTES);
      if (free.size() < due.size()) {
        // A held task may be released, so the scan stays before it.
        return new Claimed(leased(fitting, until), due.getFirst().publishAt());
      }
      boolean isAll = due.size() < limit && fitting.size() == due.size();
      return new Claimed(
          leased(fitting, until), isAll ? to : fitting.get(fitting.size() - 1).publishAt());
    });
  }

  private boolean isHeld(Due task) {
    return publishing.contains(new Lease(task.id(), task.publishAt()));
  }

  private List<Claim> leased(List<Due> due, Instant until) {
    Map<UUID, Instant> since = due.stream().collect(Collectors.toMap(Due::id, Due::publishAt));
    return new TaskReads(database)
        .leased(due.stream().map(Due::id).toList(), until).stream()
            .map(claim -> claim.withDueSince(since.get(claim.task().id())))
            .toList();
  }

  private static Due due(ResultSet row, int index) throws SQLException {
    return new Due(
        TaskRows.uuid(row, "id"), TaskRows.instant(row, "publish_at"), row.getLong("bytes"));
  }

  /**
   * Extends leases, and returns those that were still held, with their new end. Leaves locked rows
   * out, because the other leases would run out during the wait for one.
   */
  public List<Lease> renew(Collection<Lease> leases, Instant leaseUntil) {
    Instant until = DatabaseTime.micros(leaseUntil);
    return database.write(() -> move(leases, until, " skip locked")).stream()
        .map(id -> new Lease(id, until))
        .toList();
  }

  /**
   * Makes tasks due again later, because their queue is full or the broker is unavailable. Leases
   * that are no longer held are skipped.
   */
  public void postpone(Collection<Lease> leases, Instant until) {
    Instant due = Claim.asPostponement(until);
    database.writeAroundLocks(skips -> move(leases, due, skips ? " skip locked" : ""));
  }

  /**
   * Takes two statements by id for all leases. An update for each lease that names its end may be
   * planned on the index of the outbox, where all leases of a claim have the same key.
   */
  private List<UUID> move(Collection<Lease> leases, Instant until, String how) {
    List<UUID> ids = lockLeased(leases, how);
    if (!ids.isEmpty()) {
      database
          .sql("update task {index primary} set publish_at = :until where id {in :ids}", ids)
          .param("until", SqlValues.time(until))
          .update();
    }
    return ids;
  }

  /**
   * The broker has these tasks: SCHEDULED → QUEUED. Leases that are no longer held are skipped. A
   * short task has replied by now, and so costs no statement.
   */
  public void sent(Collection<Lease> leases, Instant now) {
    TaskCache cache = new TaskCache(database);
    Set<Lease> held =
        leases.stream()
            .filter(lease -> !cache.hasJustStartedOrEnded(lease.id()))
            .map(lease -> new Lease(lease.id(), DatabaseTime.micros(lease.until())))
            .collect(Collectors.toSet());
    if (!held.isEmpty() && database.tryOptimistically(() -> sentCached(held, now)).isEmpty()) {
      database.writeAroundLocks(skips -> sent(held, now, skips ? " skip locked" : ""));
    }
    leases.forEach(this::release);
  }

  /**
   * Keeps the tasks cached: they are not SCHEDULED, so the mark changes nothing that the cache has.
   * A row whose lease is over keeps its version, so its next write takes a transaction.
   */
  private List<StoredTask> sentCached(Set<Lease> leases, Instant now) {
    List<StoredTask> tasks =
        new TaskReads(database)
            .lock(leases.stream().map(Lease::id).toList()).stream()
                .map(TaskReads.Locked::task)
                .toList();
    database.batchAtOnce(
        "update task {index primary} set publish_at = null, heard_at = ?, accepted = true where id = ? and publish_at is not distinct from ?",
        List.copyOf(leases),
        (to, lease) -> to.timestamp(now).id(lease.id()).timestamp(lease.until()));
    new TaskCache(database).wrote(tasks);
    return tasks;
  }

  /**
   * Locks the rows that still have these leases, and returns their ids. The expression keeps the
   * planner from the index of the outbox, which has all leases.
   */
  private List<UUID> lockLeased(Collection<Lease> leases, String how) {
    Set<Lease> wanted =
        leases.stream()
            .map(lease -> new Lease(lease.id(), DatabaseTime.micros(lease.until())))
            .collect(Collectors.toSet());
    return database
        .sql(
            "select id, publish_at from task {index primary} where id {in :ids} and {filter publish_at is not null} order by id for update"
                + how,
            leases.stream().map(Lease::id).toList())
        .query((row, index) ->
            new Lease(TaskRows.uuid(row, "id"), TaskRows.instant(row, "publish_at")))
        .list()
        .stream()
        .filter(wanted::contains)
        .map(Lease::id)
        .toList();
  }

  private List<UUID> sent(Set<Lease> leases, Instant now, String how) {
    List<UUID> held = lockLeased(leases, how);
    if (!held.isEmpty()) {
      database.rowCache().evict(held);
      database
          .sql(
              """
              update task {index primary} set publish_at = null, heard_at = :now, accepted = true,
                due_at = case when state = 'RETRYING' and error_type = 'NotRegistered' then due_at end,
                state = case when state = 'SCHEDULED' then 'QUEUED' else state end
              where id {in :ids}
              """,
              held)
          .param("now", SqlValues.time(now))
          .update();
    }
    return held;
  }

  /**
   * Tasks of a queue that the broker has and of which no reply has arrived since a timestamp, the
   * longest silent first.
   */
  public List<Silent> silent(String queue, Instant before, int limit) {
    if (database.idle().isDrained()) {
      return List.of();
    }
    return database
        .standalone(SILENT)
        .param("queue", queue)
        .param("before", SqlValues.time(before))
        .param("limit", limit)
        .query(OutboxClaims::silent)
        .list();
  }

  private static Silent silent(ResultSet row, int index) throws SQLException {
    UUID id = TaskRows.uuid(row, "id");
    return new Silent(
        id,
        StoreIds.inMessage(id, row.getInt("generation")),
        TaskRows.instant(row, "heard_at"),
        TaskRows.text(row, "state").equals("RETRYING"));
  }

  /**
   * Puts lost tasks back into the outbox. Tasks that have finished or replied meanwhile are
   * skipped.
   *
   * @return the ids of the tasks that will be published again
   */
  public Set<UUID> republish(Collection<Silent> lost, Instant now) {
    List<Silent> sorted = lost.stream().sorted(Comparator.comparing(Silent::id)).toList();
    return database.write(() -> {
      Set<UUID> again = new HashSet<>();
      database
          .changed(
              "update task {index primary} set publish_at = ?, stepless = (dispatch is null or stepless),"
                  + " dispatch = coalesce(dispatch, 0) + 1, run_state = null, wait_reason = null"
                  + " where id = ? and {filter heard_at = ? and publish_at is null}",
              sorted,
              (to, task) -> to.timestamp(now).id(task.id()).timestamp(task.since()))
          .forEach(task -> again.add(task.id()));
      again.removeAll(revokeCancelled(again, now));
      after.count(new TaskReads(database).counted(again, TaskOutcome.LOST));
      after.wakeRelay();
      return again;
    });
  }

  /**
   * Ends those of some lost tasks that were cancelled while they ran, and need no replay. Of the
   * others, only the children end. Call it in a transaction.
   */
  List<UUID> revokeCancelled(Collection<UUID> lost, Instant now) {
    TaskReads reads = new TaskReads(database);
    Set<UUID> replayed = reads.withEffects(lost);
    for (TaskReads.Locked row : reads.lock(replayed)) {
      if (row.cancelRequested()) {
        relatives.cancelChildren(row.task(), now);
      }
    }
    List<UUID> revoked =
        database.changed(
            """
            update task {index primary} set state = 'REVOKED', finished_at = ?, heard_at = null, due_at = null,
              publish_at = null, error_type = ?, error_message = ?, error_trace = null,
              progress_current = null, progress_total = null,
              content_bytes = content_bytes + %s, repair_since = null
            where id = ? and cancel_requested = true
            """
                .formatted(TaskRows.STEP_BYTES),
            lost.stream().filter(id -> !replayed.contains(id)).toList(),
            (to, id) ->
                to.timestamp(now)
                    .text(TaskStateMachine.CANCELLED.type())
                    .text(TaskStateMachine.CANCELLED.message())
                    .id(id));
    List<StoredTask> ended = reads.findAll(revoked);
    after.count(ended.stream().map(task -> CountedTask.of(task, TaskOutcome.REVOKED)).toList());
    after.changed(ended);
    relatives.changed(ended, now);
    return revoked;
  }

  /**
   * A task that was sent and is not finished.
   *
   * @param messageId the id in its message
   * @param since when it was sent, or its last reply arrived
   * @param isRetrying whether it waits for another attempt, which a worker may have delayed
   */
  public record Silent(UUID id, UUID messageId, Instant since, boolean isRetrying) {}
}
