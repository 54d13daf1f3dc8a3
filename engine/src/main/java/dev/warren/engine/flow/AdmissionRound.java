package dev.warren.engine.flow;

import dev.warren.engine.FailPoint;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.Dialect;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.flow.TurnRequests.Request;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Admits tasks: one transaction that frees permits, fills lanes, and puts the next tasks into the
 * outbox. Thread-safe; blocks, and throws {@link dev.warren.engine.db.StoreUnavailableException}.
 *
 * <ol>
 *   <li><b>I1</b> The rounds of all engines follow each other, under one lock. Submissions and
 *       replies never take that lock.
 *   <li><b>I2</b> A task gets its permit and its place in the outbox together.
 *   <li><b>I3</b> A round reads the admitted tasks, and a bounded number of requests and lanes. It
 *       reads no waiting task that it does not admit.
 * </ol>
 */
public final class AdmissionRound {

  private static final int MOST_REQUESTS = 1000;
  private static final int MOST_ADMITTED = 500;

  /** The relay claims larger tasks, because it bounds the memory for them. */
  private static final int MOST_LEASED_BYTES = 8192;

  private static final String NEXT =
      """
      select
        coalesce((select due_at from turn_request order by due_at, seq limit 1), :never) as request_at,
        coalesce((select not_before from lane where not_before %s order by not_before limit 1), :never) as lane_at
      """
          .formatted(SqlValues.IS_SET);

  /**
   * Most rows of these tables are dead. Only a plain index scan marks their entries, so that the
   * next one skips them. Planning a statement anew would take longer than running it.
   */
  private static final String PLAIN_INDEX_SCANS =
      "set_config('enable_bitmapscan', 'off', true), set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true), set_config('plan_cache_mode', 'force_generic_plan', true)";

  /** The server ends the session of an engine that freezes with the lock, so the others go on. */
  private static final Duration MAX_STANDSTILL = Duration.ofMillis(1500);

  /**
   * Another engine's round does most of this one's work, so a queue for the lock would be waste.
   */
  private static final Duration WHILE_BUSY = Duration.ofMillis(50);

  private static final Duration NEVER = Duration.ofDays(1);

  private final Database database;
  private final TurnRows turns;
  private final LimitRows limits;
  private final AfterCommit after;
  private final long maxStandstillMillis;

  /**
   * What the queues take.
   *
   * @param window how many admitted tasks of a queue may wait for a slot
   * @param lease the end of a lease for a task that the caller publishes; null leaves it to the
   *     relay
   * @param isStopped whether no task of a queue can start, so that none may hold a permit
   * @param canRecall whether a queue's workers leave a message alone that the store has made void
   */
  public record Queues(
      ToIntFunction<String> window,
      Function<String, @Nullable Instant> lease,
      Predicate<String> isStopped,
      Predicate<String> canRecall,
      WorkerLiveness workers) {}

  /**
   * What a round has done.
   *
   * @param claims the tasks that the caller is to publish
   * @param freed how many permits were freed, by queue
   * @param next when another round has work, unless tasks change before
   * @param awaitsStarts whether the start of a task may admit another one
   */
  public record Admitted(
      List<Claim> claims, Map<String, Integer> freed, Instant next, boolean awaitsStarts) {}

  /** When the first request is due, and when the first resting lane wakes. */
  private record Timers(Instant request, Instant lane) {
    Instant first() {
      return request.isBefore(lane) ? request : lane;
    }
  }

  private record Parked(UUID id, String queue, long bytes) {}

  @Autowired
  public AdmissionRound(Database database, AfterCommit after) {
    this(database, after, MAX_STANDSTILL);
  }

  AdmissionRound(Database database, AfterCommit after, Duration maxStandstill) {
    this.maxStandstillMillis = maxStandstill.toMillis();
    this.database = database;
    this.after = after;
    this.turns = new TurnRows(database);
    this.limits = new LimitRows(database, after);
  }

  /** Waits for the lock. A slow machine may take its time, because nothing repeats this change. */
  static void lock(Database database) {
    lock(database, PLAIN_INDEX_SCANS, "");
  }

  /** Returns false if another engine has the lock. */
  boolean lockForRound() {
    if (database.dialect() == Dialect.MYSQL) { // it holds until the transaction ends
      database.sql("set wait_timeout = " + Math.ceilDiv(maxStandstillMillis, 1000)).update();
    }
    String standstill =
        ", set_config('idle_in_transaction_session_timeout', '"
            + maxStandstillMillis
            + "ms', true)";
    return lock(database, PLAIN_INDEX_SCANS + standstill, " skip locked");
  }

  private static boolean lock(Database database, String settings, String mode) {
    String sql = "select %s from admission_lock {index primary} where one = 1 for update%s";
    return database.exists(
        sql.formatted(
            database.isPostgres() ? settings : "one",
            database.dialect() == Dialect.H2 ? "" : mode));
  }

  /** When a round may have work. Takes no lock. */
  public Instant next(Instant now) {
    if (database.idle().isIdle()) {
      return now.plus(NEVER);
    }
    return database.read(() ->
        database.exists(
                "select 1 from admission_lock where exists (select 1 from lane_set) or exists (select 1 from turn where admitted = true)")
            ? now
            : timers(now).first());
  }

  private Timers timers(Instant now) {
    return database
        .sql(NEXT)
        .param("never", SqlValues.time(now.plus(NEVER)))
        .query((row, index) ->
            new Timers(TaskRows.instant(row, "request_at"), TaskRows.instant(row, "lane_at")))
        .single();
  }

  /** Runs a round, unless another engine is in one. */
  public Admitted run(Clock clock, Queues queues) {
    return database.write(() -> {
      if (!lockForRound()) {
        return new Admitted(List.of(), Map.of(), clock.instant().plus(WHILE_BUSY), true);
      }
      Instant now = DatabaseTime.micros(clock.instant());
      // First, so that the permit of a task that asks again is seen as free.
      List<Request> requests = TurnRequests.due(database, now, MOST_REQUESTS);
      Gates gates = limits.gates(now);
      LaneRows lanes = new LaneRows(database);
      TurnChanges changes = new TurnChanges(database, lanes, gates, now);
      changes.countPermits(true, queues.isStopped, queues.workers);
      // After the permits, because a task that has just ended may close its limit.
      Timers timers = timers(now);
      if (!changes.freed().isEmpty() && !timers.request.isAfter(TurnRequests.FIRST)) {
        requests = TurnRequests.withClosings(database, requests, MOST_REQUESTS);
      }
      changes.take(requests);
      changes.holdWithdrawn(queues.isStopped);
      if (!timers.lane.isAfter(now)) {
        lanes.wake(now);
      }
      boolean hasDue = changes.write();
      TurnRequests.delete(database, requests);
      changes.recallStranded(queues.canRecall, after);

      Choice choice =
          new Choice(
              gates,
              new HeadCosts(turns),
              lanes::ready,
              queue -> queues.window.applyAsInt(queue) - changes.unstarted(queue));
      List<LaneSet> startable =
          lanes.sets().stream()
              .filter(set -> set.limits.isEmpty() || !queues.isStopped.test(set.queue))
              .toList();
      List<UUID> admitted = heads(choice.of(startable, MOST_ADMITTED));
      turns.admit(admitted, now);
      lanes.write();
      lanes.writeSets();
      limits.write(gates, now);
      List<Parked> parked = lockParked(admitted);
      List<Claim> claims = publish(parked, queues, now);
      // Another engine's round may have admitted more than its own workers can claim.
      boolean hasClaimable = changes.hasUnstarted(queue -> queues.lease.apply(queue) == null);
      if (hasDue || hasClaimable || claims.size() < parked.size()) {
        after.wakeRelay();
      }
      if (!timers.first().isAfter(now) || changes.hasSetTimers()) {
        timers = timers(now);
      }
      Instant next = choice.hasMore() || parked.size() < admitted.size() ? now : timers.first();
      FailPoint.ADMISSION_BEFORE_COMMIT.hit();
      return new Admitted(
          claims,
          changes.freed(),
          choice.next() != null && choice.next().isBefore(next) ? choice.next() : next,
          choice.awaitsStarts());
    });
  }

  private List<UUID> heads(Map<Lane, Integer> chosen) {
    Map<UUID, String> firsts =
        turns.heads(
            chosen.entrySet().stream()
                .filter(one -> one.getValue() == 1)
                .map(one -> one.getKey().id)
                .toList(),
            "task_id");
    List<UUID> heads = new ArrayList<>();
    chosen.forEach((lane, count) -> {
      List<UUID> its =
          count > 1
              ? turns.heads(lane.id, count)
              : Stream.ofNullable(firsts.get(lane.id)).map(UUID::fromString).toList();
      heads.addAll(its);
      if (lane.isOrdered && !its.isEmpty()) {
        lane.holder = its.get(0);
      }
    });
    return heads;
  }

  /** The others have finished meanwhile, and the next round frees their permits. */
  private List<Parked> lockParked(List<UUID> ids) {
    Map<UUID, Parked> parked = new HashMap<>();
    if (!ids.isEmpty()) {
      database
          .sql(
              "select id, queue, content_bytes, finished_at is null and %s as parked from task {index primary} where id {in :ids} order by id for update"
                  .formatted(TaskRows.PARKED))
          .param("ids", SqlValues.ids(ids))
          .query(row -> {
            UUID id = TaskRows.uuid(row, "id");
            if (row.getBoolean("parked")) {
              parked.put(
                  id, new Parked(id, TaskRows.text(row, "queue"), row.getLong("content_bytes")));
            }
          });
    }
    return ids.stream().map(parked::get).filter(Objects::nonNull).toList();
  }

  private List<Claim> publish(List<Parked> parked, Queues queues, Instant now) {
    List<UUID> leased = new ArrayList<>();
    List<UUID> due = new ArrayList<>();
    Instant until = now;
    for (Parked task : parked) {
      Instant lease = task.bytes <= MOST_LEASED_BYTES ? queues.lease.apply(task.queue) : null;
      (lease == null ? due : leased).add(task.id);
      until = lease == null ? until : lease;
    }
    database.batchAtOnce(
        "update task {index primary} set publish_at = ? where id = ?",
        due,
        (to, id) -> to.timestamp(now).id(id));
    return new TaskReads(database).leased(leased, DatabaseTime.micros(until));
  }

  /** Lets the ordered key of a failed task go on. Returns whether that task had stopped it. */
  public boolean skip(UUID failed, Instant now) {
    return database.write(() -> {
      lock(database);
      LaneRows lanes = new LaneRows(database);
      TurnChanges changes = new TurnChanges(database, lanes, limits.gates(now), now);
      boolean hadStopped = changes.skip(failed);
      changes.write();
      lanes.writeSets();
      after.wakeAdmission(false);
      return hadStopped;
    });
  }
}
