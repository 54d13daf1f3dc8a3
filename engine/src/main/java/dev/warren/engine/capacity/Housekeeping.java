package dev.warren.engine.capacity;

import dev.warren.engine.store.ResultStore;
import dev.warren.engine.store.StoreUnavailableException;
import dev.warren.rabbit.connection.Threads;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts unfinished tasks and deletes old ones, a few rows at a time so that no other transaction
 * waits for long. A job that has more to do takes its next turn without a pause. Several producers
 * may do so on the same database.
 */
public final class Housekeeping implements AutoCloseable {

  private static final Duration COUNT_EVERY = Duration.ofSeconds(5);
  private static final Duration PRUNE_EVERY = Duration.ofSeconds(30);

  /** Every group whose request is still arriving is younger than this. */
  private static final Duration OPEN_GROUP = Duration.ofHours(1);

  private static final int PRUNE_AT_ONCE = 1000;
  private static final Logger log = LoggerFactory.getLogger(Housekeeping.class);

  private final ResultStore store;
  private final TaskCapacity capacity;
  private final FinishedBytes finished;
  private final List<Predicate<Instant>> others;
  private final Duration retention;
  private final Clock clock;
  private final ScheduledExecutorService thread = Threads.scheduler("warren-housekeeping");

  /**
   * @param others delete what else is old at a timestamp, some rows at a time, and return whether
   *     more are left
   */
  public Housekeeping(
      ResultStore store,
      TaskCapacity capacity,
      FinishedBytes finished,
      List<Predicate<Instant>> others,
      Duration retention,
      Clock clock) {
    this.store = store;
    this.capacity = capacity;
    this.finished = finished;
    this.others = List.copyOf(others);
    this.retention = retention;
    this.clock = clock;
  }

  /** Starts with a count, so that the limit applies to the first request. */
  public void start() {
    capacity.count();
    Duration period = retention.compareTo(PRUNE_EVERY) < 0 ? retention : PRUNE_EVERY;
    every(COUNT_EVERY, whole(capacity::count));
    every(period, this::prune);
    every(PRUNE_EVERY, whole(finished::bound));
    others.forEach(other -> every(period, () -> other.test(clock.instant())));
  }

  @Override
  public void close() {
    thread.shutdown(); // an interrupt in the middle of a write would close H2's file
  }

  private static BooleanSupplier whole(Runnable work) {
    return () -> {
      work.run();
      return false;
    };
  }

  /**
   * @param work returns whether it has more to do
   */
  private void every(Duration period, BooleanSupplier work) {
    Threads.later(thread, period.toMillis(), () -> turn(period, work));
  }

  private void turn(Duration period, BooleanSupplier work) {
    if (!thread.isShutdown()) {
      Threads.later(thread, guarded(work) ? 0 : period.toMillis(), () -> turn(period, work));
    }
  }

  private static boolean guarded(BooleanSupplier work) {
    try {
      return work.getAsBoolean();
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; housekeeping continues later", e);
    } catch (Throwable e) {
      log.error("Housekeeping failed; retrying later", e);
    }
    return false;
  }

  private boolean prune() {
    Instant now = clock.instant();
    int deleted = store.prune(now.minus(retention), now.minus(OPEN_GROUP), PRUNE_AT_ONCE);
    if (deleted > 0) {
      log.debug("Deleted {} tasks that finished more than {} ago", deleted, retention);
    }
    return deleted == PRUNE_AT_ONCE;
  }
}
