package dev.warren.engine.db;

import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows when the engine's loops would find nothing in a store on PostgreSQL, so that they need not
 * ask. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> The store is idle only for {@link #VALID_FOR} after a probe has found nothing
 *       that becomes due within that time. On RabbitMQ it must also find no other engine.
 *   <li><b>I2</b> Each row that this engine changes ends that, before any loop is woken. Without
 *       RabbitMQ, so do the changes of other instances, which their leases count.
 *   <li><b>I3</b> A loop that skips its query has its condition in {@link #IS_BUSY}.
 * </ol>
 */
public final class IdleState {

  private static final Duration VALID_FOR = Duration.ofSeconds(3);
  private static final Duration AFTER_CHANGE = Duration.ofMillis(500);
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);

  /**
   * Other engines show by the name of their connections. Where the user chooses that name, any
   * connection may be an engine's.
   */
  private static final String HAS_OTHER_ENGINES =
      """
      exists (select 1 from pg_stat_activity where datname = current_database() and pid <> all('{%%s}')
        and application_name = '%1$s')
      or current_setting('application_name') <> '%1$s'
      """
          .formatted(DatabaseSettings.APPLICATION_NAME);

  private static final String IS_BUSY =
      """
      exists (select 1 from task where publish_at <= {soon})
      or exists (select 1 from task where reply_at is not null and finished_at is not null)
      or exists (select 1 from lane_set)
      or exists (select 1 from turn where admitted = true)
      or exists (select 1 from turn_request where due_at <= {soon})
      or exists (select 1 from lane where not_before <= {soon})
      or exists (select 1 from schedule where status = 'ACTIVE' and next_at <= {soon})
      or exists (select 1 from schedule where status = 'ACTIVE' and buffered > 0)
      or exists (select 1 from schedule_run where outcome = 'BUFFERED' and kind = 'BACKFILL')
      or exists (select 1 from task_group where stage = 'SEALED')
      or exists (select 1 from bulk_operation where state = 'RUNNING')
      or exists (select 1 from queue_pause where since > now() - interval '10 seconds')
      """
          .replace("{soon}", "now() + interval '%d seconds'".formatted(VALID_FOR.toSeconds() + 1));

  /** Whether time alone may change gauges and problems. Each interval errs towards yes. */
  private static final String IS_AGING =
      """
      exists (select 1 from task where state in ('SCHEDULED', 'QUEUED', 'STARTED', 'RETRYING'))
      or exists (select 1 from task where repair_since is not null)
      or exists (select 1 from task_series where step = 5 and summed in (true, false)
        and bucket > extract(epoch from now())::bigint - 600 and outcome = 'FAILED')
      or exists (select 1 from schedule_run where outcome = 'MISSED' and fired_at > now() - interval '2 hours')
      or exists (select 1 from schedule where status = 'ACTIVE' and declared_at < now() - interval '1 day')
      """;

  // The answers of a probe.
  private static final int BUSY = 0;
  private static final int AGING = 1;
  private static final String ANSWER =
      "case when %s then 0 when " + IS_AGING + " then 1 else 2 end";

  private static final Logger log = LoggerFactory.getLogger(IdleState.class);

  private final @Nullable PostgresConnections postgres;

  // Guarded by this.
  private @Nullable Map<String, Object> cache; // null unless the last probe has found it idle
  private Deadline valid = Deadline.in(Duration.ZERO);
  private Deadline settled = Deadline.in(AFTER_CHANGE);
  private long changes;
  private long ownChanges;
  private boolean wasAging;

  private Deadline retry = Deadline.in(Duration.ZERO);

  IdleState(@Nullable PostgresConnections postgres) {
    this.postgres = postgres;
  }

  /** Returns whether a search for due work would find none. Never blocks. */
  public boolean isIdle() {
    return cache() != null;
  }

  /** Returns whether the store is idle, and has no unfinished task either. Never blocks. */
  public synchronized boolean isDrained() {
    return isIdle() && !wasAging;
  }

  /** Reads from the database, but only once while the store stays idle. */
  @SuppressWarnings("unchecked") // each key has one caller
  public <T> T cached(String key, Supplier<T> read) {
    Map<String, Object> values = cache();
    if (values == null) {
      return read.get();
    }
    T value = (T) values.get(key);
    if (value == null) {
      value = read.get();
      values.put(key, value);
    }
    return value;
  }

  private synchronized @Nullable Map<String, Object> cache() {
    return valid.hasPassed() ? null : cache;
  }

  /** Notes that rows may have changed. */
  synchronized void changed() {
    ownChanges++;
    changedElsewhere();
  }

  /** Returns a number that grows with each change by this engine. */
  public synchronized long changes() {
    return ownChanges;
  }

  /** Notes that another engine has changed rows. */
  public synchronized void changedElsewhere() {
    changes++;
    cache = null;
    settled = Deadline.in(AFTER_CHANGE);
  }

  /**
   * Lets a statement that runs anyway find out whether the store is idle. Blocks.
   *
   * @param statement gets an SQL expression to select
   * @param answer returns the value of that expression
   */
  public <T> T probe(Function<String, T> statement, ToIntFunction<T> answer) {
    return probe(IS_BUSY, statement, answer);
  }

  /** As {@link #probe}, for an engine that learns nothing of the changes of others. */
  public <T> T probeAlone(Function<String, T> statement, ToIntFunction<T> answer) {
    List<Integer> own = postgres == null ? List.of() : postgres.serverProcesses();
    String processes = own.stream().map(String::valueOf).collect(Collectors.joining(","));
    return probe(HAS_OTHER_ENGINES.formatted(processes) + " or " + IS_BUSY, statement, answer);
  }

  /** Returns whether a probe would ask anything now. */
  public synchronized boolean mayBeIdle() {
    return postgres != null && !postgres.isPooled() && settled.hasPassed() && retry.hasPassed();
  }

  private <T> T probe(String isBusy, Function<String, T> statement, ToIntFunction<T> answer) {
    long before;
    boolean asks;
    synchronized (this) {
      before = changes;
      asks = mayBeIdle();
    }
    Deadline end = Deadline.in(VALID_FOR);
    T result;
    try {
      result = statement.apply(asks ? ANSWER.formatted(isBusy) : String.valueOf(BUSY));
    } catch (StoreUnavailableException e) { // a locked table must not hold up each renewal
      log.debug("Failed to find out whether the store is idle; the loops keep polling", e);
      synchronized (this) {
        retry = asks ? Deadline.in(AFTER_FAILURE) : retry;
        cache = null;
      }
      throw e;
    }
    int found = answer.applyAsInt(result);
    synchronized (this) {
      if (found == BUSY || changes != before) {
        cache = null;
      } else if (cache() == null || found == AGING || wasAging) {
        cache = new ConcurrentHashMap<>();
      }
      valid = end;
      wasAging = found <= AGING;
    }
    return result;
  }
}
