package dev.warren.engine.bulk;

import dev.warren.concurrent.BackgroundLoop;
import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.bulk.BulkOperation.State;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.logging.OncePerMinute;
import dev.warren.schedule.Hash;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes bulk operations, on one thread with one database connection. All producers do so, and
 * take turns: each batch locks its operation. Thread-safe.
 */
public final class BulkLoop implements AutoCloseable {

  /** This many operations run at a time; the others wait for them. */
  private static final int MOST_AT_A_TIME = 4;

  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(3);
  private static final Logger log = LoggerFactory.getLogger(BulkLoop.class);

  private volatile int highestRate = BulkOperation.HIGHEST_RATE;
  private final BulkOperations operations;
  private final Erasure erasure;
  private final Consumer<List<StoredTask>> revoke;

  private final TaskCapacity capacity;

  private final Clock clock;
  private final OncePerMinute logLimit = new OncePerMinute();
  private final BackgroundLoop loop = new BackgroundLoop("warren-bulk", this::round);

  /**
   * @param revoke asks workers to stop tasks; must not block
   * @param clock the database's clock
   */
  BulkLoop(
      BulkOperations operations,
      Erasure erasure,
      Consumer<List<StoredTask>> revoke,
      TaskCapacity capacity,
      Clock clock) {
    this.operations = operations;
    this.erasure = erasure;
    this.revoke = revoke;

    this.capacity = capacity;

    this.clock = clock;
  }

  void start() {
    loop.start();
  }

  /** Begins the next round now, because there is a new operation. Never blocks. */
  public void wake() {
    loop.wake();
  }

  /** Lets a batch that has begun finish, and begins no other. */
  @Override
  public void close() {
    loop.finish(CLOSE_LIMIT);
  }

  private void round() {
    Instant next = clock.instant().plus(POLL);
    try {
      for (BulkOperation operation : running()) {
        Instant dueAt = operation.progress().dueAt();
        if (!loop.isStopping() && !dueAt.isAfter(clock.instant())) {
          dueAt = advanceOrWait(operation);
        }
        next = dueAt.isBefore(next) ? dueAt : next;
      }
    } catch (StoreUnavailableException e) {
      report(e);
    }
    loop.sleepAfterRound(Duration.between(clock.instant(), next));
  }

  /** Retries that wait for room do not delay a cancellation that makes room. */
  private List<BulkOperation> running() {
    List<BulkOperation> all = operations.running(MOST_AT_A_TIME, null);
    return all.stream().anyMatch(BulkLoop::isRetry) && !hasRoom()
        ? operations.running(MOST_AT_A_TIME, Action.RETRY)
        : all;
  }

  private static boolean isRetry(BulkOperation operation) {
    return operation.order().action() == Action.RETRY;
  }

  /** A batch that the database cannot handle does not stop the other operations. */
  private Instant advanceOrWait(BulkOperation operation) {
    try {
      return advance(operation);
    } catch (StoreUnavailableException e) {
      report(e);
      return clock.instant().plus(POLL);
    }
  }

  private void report(StoreUnavailableException e) {
    if (logLimit.tryAcquire("database")) {
      log.warn("Bulk operations wait for the database: {}", e.getMessage());
    }
  }

  /** Handles the next batch; returns when another one may begin. */
  Instant advance(BulkOperation operation) {
    Instant now = clock.instant();
    if (isRetry(operation) && !hasRoom()) {
      return now.plus(POLL);
    }
    try {
      Optional<BulkOperation> batch =
          operation.order().action() == Action.ERASE
              ? erasure.advance(operation, filter(operation), now)
              : operations.advance(
                  operation.id(),
                  filter(operation),
                  now,
                  (task, content) ->
                      Resubmission.row(newId(operation.id(), task.id()), task, content, now),
                  revoke);
      if (batch.isEmpty()) {
        return now.plus(POLL); // another producer handles it, or it waits for workers
      }
      FailPoint.BULK_COMMITTED.hit();
      committed(batch.get());
      return batch.get().progress().dueAt();
    } catch (StoreUnavailableException e) {
      throw e; // the next round tries again
    } catch (RuntimeException e) {
      log.error("Bulk operation {} has failed; its remaining tasks stay", operation.id(), e);
      operations.end(operation.id(), State.FAILED, String.valueOf(e.getMessage()), now);
      return now.plus(POLL);
    }
  }

  private void committed(BulkOperation operation) {
    if (operation.state() == State.DONE) {
      log.info(
          "Bulk operation {} is done: {} of {} tasks, skipped {}",
          operation.id(),
          operation.progress().done(),
          operation.matches().value(),
          operation.progress().skipped());
    }
  }

  /** The id depends on nothing else, so a task has one successor for each operation. */
  static UUID newId(UUID operation, UUID task) {
    return Hash.uuid(operation, task.toString());
  }

  private static TaskFilter filter(BulkOperation operation) {
    return new TaskFilterReader("filter", operation.order().asOf())
        .read(operation.order().filter());
  }

  /** A full store delays an operation. If it skipped tasks, nobody would know which to repeat. */
  private boolean hasRoom() {
    try {
      capacity.require(1);
      return true;
    } catch (NotAcceptedException e) {
      if (logLimit.tryAcquire("full")) {
        log.warn("Bulk operations wait for room in the store: {}", e.getMessage());
      }
      return false;
    }
  }

  /** Returns the rate of an operation whose caller waits for it. */
  public int highestRate() {
    return highestRate;
  }

  /** Lets such operations run at any rate, because the time of a test stands still. */
  public void liftHighestRate() {
    highestRate = Integer.MAX_VALUE;
  }
}
