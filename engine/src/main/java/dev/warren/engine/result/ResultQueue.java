package dev.warren.engine.result;

import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.TaskReads;
import dev.warren.wire.WireFormat;
import org.jspecify.annotations.Nullable;

/**
 * The queue of results. All producers of a database share one queue, which no other producer
 * consumes. Thread-safe; blocks for the database until the name is known.
 */
public final class ResultQueue {

  private final TaskReads store;
  private volatile @Nullable String name;

  public ResultQueue(TaskReads store) {
    this.store = store;
  }

  /**
   * The name of the queue.
   *
   * @throws StoreUnavailableException if the name is unknown and the database is unavailable
   */
  public String name() {
    String known = name;
    if (known == null) {
      known = WireFormat.STORE_REPLIES + store.storeId();
      name = known;
    }
    return known;
  }

  /** The name, or null while the database is unavailable. */
  @Nullable String nameIfKnown() {
    try {
      return name();
    } catch (StoreUnavailableException e) {
      return null;
    }
  }
}
