package dev.warren.engine.retention;

import dev.warren.engine.retention.Retention.Removed;
import dev.warren.time.Deadline;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the size of the arguments, results and traces of finished tasks. It removes those of the
 * tasks that finished first; the tasks themselves stay until {@code retention}.
 */
public final class FinishedBytes {

  private static final int AT_ONCE = 1000;

  /** A count may take this long, and beyond that 1/{@link #SHARE} of the time. */
  private static final Duration QUICK = Duration.ofMillis(300);

  private static final int SHARE = 100;
  private static final Logger log = LoggerFactory.getLogger(FinishedBytes.class);

  private final Retention store;
  private final long most;
  private Deadline countAgain = Deadline.in(Duration.ZERO);
  private volatile long bytes; // written by the thread that calls bound()

  public FinishedBytes(Retention store, long most) {
    this.store = store;
    this.most = most;
  }

  /** The size at the last count. */
  public long bytes() {
    return bytes;
  }

  /**
   * Counts, unless the last count was slow and recent, and removes what exceeds the limit. Blocks
   * for the database. Not thread-safe.
   */
  void bound() {
    if (!countAgain.hasPassed()) {
      return;
    }
    long began = System.nanoTime();
    bytes = store.finishedBytes();
    countAgain =
        Deadline.in(Duration.ofNanos(System.nanoTime() - began).minus(QUICK).multipliedBy(SHARE));
    int tasks = 0;
    while (bytes > most) {
      Removed removed = store.removeContents(bytes - most, AT_ONCE);
      if (removed.tasks() == 0) {
        break; // another producer removes them
      }
      tasks += removed.tasks();
      bytes -= removed.bytes();
    }
    if (tasks > 0) {
      log.info(
          "Removed arguments and results of {} finished tasks: more than {} bytes"
              + " (warren.producer.max-finished-bytes)",
          tasks,
          most);
    }
  }
}
