package dev.warren.engine.db;

import dev.warren.rabbit.connection.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Knows when the engine's loops would find nothing in a store on PostgreSQL, so that they need not
 * ask. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> The store is idle only for {@link #VALID_FOR} after a probe has found no other
 *       engine, and nothing that becomes due within that time.
 *   <li><b>I2</b> Each row that this engine changes ends that, before any loop is woken.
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
  private static final String IS_BUSY =
      """
      exists (select 1 from pg_stat_activity where datname = current_database() and pid not in (:own)
        and application_name = '%1$s')
      or current_setting('application_name') <> '%1$s'
      or exists (select 1 from task where publish_at <= {soon})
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
          .formatted(DatabaseSettings.APPLICATION_NAME)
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

  private static final Logger log = LoggerFactory.getLogger(IdleState.class);

  private final JdbcClient client;
  private final @Nullable PostgresConnections postgres;

  // Guarded by this.
  private @Nullable Map<String, Object> cache; // null unless the last probe has found it idle
  private Deadline valid = Deadline.in(Duration.ZERO);
  private Deadline settled = Deadline.in(AFTER_CHANGE);
  private long changes;
  private boolean wasAging;

  private Deadline retry = Deadline.in(Duration.ZERO); // used by the thread that probes

  IdleState(JdbcClient client, @Nullable PostgresConnections postgres) {
    this.client = client;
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
    changes++;
    cache = null;
    settled = Deadline.in(AFTER_CHANGE);
  }

  /**
   * Runs an update only if the store is idle, which the same statement finds out. Blocks.
   *
   * @param update of one row; ends with a conjunction of conditions
   * @return whether the row was updated
   */
  public boolean probe(String update, Map<String, ?> parameters) {
    long before;
    synchronized (this) {
      if (postgres == null || postgres.isPooled() || !settled.hasPassed() || !retry.hasPassed()) {
        return false;
      }
      before = changes;
    }
    Deadline end = Deadline.in(VALID_FOR);
    Optional<Boolean> isAging = Optional.empty();
    try {
      isAging =
          client
              .sql(update + " and not (" + IS_BUSY + ") returning " + IS_AGING)
              .params(parameters)
              .param("own", postgres.serverProcesses())
              .query(Boolean.class)
              .optional();
    } catch (DataAccessException e) { // a locked table must not hold up each renewal of the lease
      retry = Deadline.in(AFTER_FAILURE);
      log.debug("Failed to find out whether the store is idle; the loops keep polling", e);
    }
    synchronized (this) {
      if (isAging.isEmpty() || changes != before) {
        cache = null;
      } else if (cache() == null || isAging.get() || wasAging) {
        cache = new ConcurrentHashMap<>();
      }
      valid = end;
      wasAging = isAging.orElse(true);
    }
    return isAging.isPresent();
  }
}
