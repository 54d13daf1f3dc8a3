package dev.warren.client.submit;

import dev.warren.WarrenException.PoolTerminatedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.client.result.PendingResult;
import dev.warren.concurrent.Threads;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows each task of a client until the broker has accepted it, because its caller may never read
 * its handle. A task that is never accepted is counted, and the log has one warning a minute.
 * Thread-safe.
 */
public final class Acceptances {

  private static final Logger log = LoggerFactory.getLogger(Acceptances.class);
  private static final Duration QUIET = Duration.ofMinutes(1);
  private static final Duration CHECK = Duration.ofMillis(2);

  private final ScheduledExecutorService timer;
  private final AtomicLong awaited = new AtomicLong();
  private long unaccepted; // guarded by this
  private long logged; // guarded by this
  private String latest = ""; // guarded by this
  private boolean isQuiet; // guarded by this

  public Acceptances(ScheduledExecutorService timer) {
    this.timer = timer;
  }

  /**
   * Follows a task. Call it once for each.
   *
   * @param isAwaited whether {@link #await} waits for it; not for a task that may wait for room
   */
  void follow(PendingResult<?> handle, boolean isAwaited) {
    if (isAwaited) {
      awaited.incrementAndGet();
    }
    var _ =
        handle
            .acceptedFuture()
            .whenComplete((done, failure) -> {
              if (failure != null
                  && !(failure instanceof TaskRevokedException
                      || failure instanceof PoolTerminatedException)) {
                failed("%s (%s): %s".formatted(handle.id(), handle.task(), failure.getMessage()));
              }
              if (isAwaited) {
                awaited.decrementAndGet();
              }
            });
  }

  private synchronized void failed(String what) {
    unaccepted++;
    latest = what;
    if (!isQuiet) {
      report();
    }
  }

  /** Logs the tasks that were not accepted since the last warning, if there are any. */
  public synchronized void report() {
    isQuiet = unaccepted > logged;
    if (isQuiet) {
      log.warn("Tasks were not accepted, {} in all; the latest is {}", unaccepted, latest);
      logged = unaccepted;
      Threads.later(timer, QUIET.toMillis(), this::report);
    }
  }

  /** How many tasks were never accepted. */
  public synchronized long unaccepted() {
    return unaccepted;
  }

  /**
   * Waits for the broker's answers, until none has come for a time or the thread is interrupted.
   */
  public void await(Duration silence) {
    long least = Long.MAX_VALUE;
    Deadline deadline = Deadline.NEVER;
    for (long left = awaited.get();
        left > 0 && !deadline.hasPassed() && !Thread.currentThread().isInterrupted();
        left = awaited.get()) {
      if (left < least) {
        least = left;
        deadline = Deadline.in(silence);
      }
      LockSupport.parkNanos(CHECK.toNanos());
    }
  }
}
