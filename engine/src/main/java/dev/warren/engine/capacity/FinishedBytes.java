package dev.warren.engine.capacity;

import dev.warren.engine.store.ResultStore;
import dev.warren.engine.store.ResultStore.Removed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the size of the arguments, results and traces of finished tasks. It removes those of the
 * tasks that finished first; the tasks themselves stay until {@code retention}.
 */
public final class FinishedBytes {

  private static final int AT_ONCE = 1000;
  private static final Logger log = LoggerFactory.getLogger(FinishedBytes.class);

  private final ResultStore store;
  private final long most;
  private volatile long bytes; // written by the thread that calls bound()

  public FinishedBytes(ResultStore store, long most) {
    this.store = store;
    this.most = most;
  }

  /** The size at the last count. */
  public long bytes() {
    return bytes;
  }

  /** Counts, and removes what exceeds the limit. Blocks for the database. Not thread-safe. */
  void bound() {
    bytes = store.finishedBytes();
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
