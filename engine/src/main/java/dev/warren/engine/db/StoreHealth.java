package dev.warren.engine.db;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.concurrent.Threads;
import dev.warren.logging.OncePerMinute;
import dev.warren.sql.DatabaseErrors;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.dao.DataAccessException;

/**
 * Checks that the database accepts a write to the store's tables within 2 s, and logs why it does
 * not. Concurrent callers share one statement, so that a database that hangs blocks one thread and
 * one connection. Thread-safe.
 */
public final class StoreHealth implements HealthIndicator, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(StoreHealth.class);
  private static final Duration CHECK = Duration.ofSeconds(5);
  private static final long ANSWER_MILLIS = 2000;

  private final Database database;
  private final AtomicReference<@Nullable FutureTask<Boolean>> asking = new AtomicReference<>();

  private final HikariDataSource pool;
  private final IdleState idle;
  private final CommitGate gate;
  private final SerialScheduler timer = new SerialScheduler("warren-store-check");
  private final OncePerMinute logLimit = new OncePerMinute();
  private volatile @Nullable String refusal; // written by the one thread that asks
  private volatile @Nullable Deadline due; // the same; null between checks

  public StoreHealth(HikariDataSource pool, Database database) {
    this.idle = database.idle();
    this.gate = database.gate();
    this.pool = pool;
    this.database = database;
  }

  /**
   * Also checks while nobody asks for the health, unless an idle store's probe has just written.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // a check logs its own failure
  void start() {
    timer.every(
        CHECK,
        () -> {
          if (refusal != null || !idle.isIdle()) {
            question();
          }
        });
  }

  /** Why the database refused the last check; null if it accepted it. Never blocks. */
  public @Nullable String refusal() {
    return refusal;
  }

  /** Whether the database refused the last check, or is late with its answer. Never blocks. */
  public boolean isAway() {
    Deadline answer = due;
    return refusal != null || (answer != null && answer.hasPassed());
  }

  @Override
  public void close() {
    timer.close();
  }

  @Override
  public Health health() {
    try {
      question().get(ANSWER_MILLIS, TimeUnit.MILLISECONDS);
      return Health.up().build();
    } catch (TimeoutException e) {
      return Health.down().withDetail("database", "does not answer").build();
    } catch (ExecutionException e) {
      return Health.down(e.getCause() == null ? e : e.getCause()).build();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Health.unknown().build();
    }
  }

  private FutureTask<Boolean> question() {
    FutureTask<Boolean> mine = new FutureTask<>(this::ask);
    FutureTask<Boolean> asked =
        asking.updateAndGet(known -> known == null || known.isDone() ? mine : known);
    if (mine.equals(asked)) {
      Threads.named("warren-store-health").newThread(mine).start();
    }
    return asked == null ? mine : asked;
  }

  private boolean ask() {
    due = Deadline.in(Duration.ofMillis(ANSWER_MILLIS));
    try {
      database.requireWritable();
      gate.requireOpen();
    } catch (StoreUnavailableException e) {
      refused(e);
      throw e;
    } catch (DataAccessException e) {
      refused(e.getMostSpecificCause());
      throw e;
    } finally {
      due = null;
    }
    if (refusal != null) {
      log.info("The database accepts writes again");
    }
    refusal = null;
    return true;
  }

  private void refused(Throwable cause) {
    boolean isReadOnly = DatabaseErrors.isReadOnly(cause);
    String why = isReadOnly ? "The database is read-only" : "The database accepts no writes";
    refusal = why;
    if (logLimit.tryAcquire(why)) {
      log.warn(
          "{} ({}); tasks are refused, and results wait until it is back", why, cause.getMessage());
    }
    if (isReadOnly) { // after a failover, only a new connection reaches the new primary
      pool.getHikariPoolMXBean().softEvictConnections();
    }
  }
}
