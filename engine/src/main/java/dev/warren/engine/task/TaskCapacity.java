package dev.warren.engine.task;

import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.NotAcceptedException.Reason;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the unfinished tasks in the database (I8). It adds the tasks of this producer to a
 * periodic count. Tasks of other producers appear at the next count, so together they may exceed
 * the limit for that time. Thread-safe and non-blocking, except {@link #count}.
 */
public final class TaskCapacity {

  /** Counting takes at most 1/n of the time, where n is this value. */
  private static final int SHARE = 20;

  private final TaskReads store;
  private final long most;
  private final AtomicLong unfinished = new AtomicLong();
  private long countAgainAt = System.nanoTime(); // written by the thread that counts

  public TaskCapacity(TaskReads store, AfterCommit after, long most) {
    this.store = store;
    this.most = most;
    after.onAdded(this::added);
  }

  /**
   * Checks that there is room for more tasks.
   *
   * @throws NotAcceptedException if there is not
   */
  public void require(int more) {
    if (unfinished.get() + more > most) {
      throw new NotAcceptedException(
          Reason.STORE_FULL,
          "%d tasks are unfinished; the limit is %d (warren.producer.max-tasks)"
              .formatted(unfinished.get(), most));
    }
  }

  /** How many more tasks there is room for; 0 or less if the store is full. */
  public long room() {
    return most - unfinished.get();
  }

  /** Adds tasks to the count; a negative number removes them. */
  public void added(int tasks) {
    unfinished.addAndGet(tasks);
  }

  /** Counts again, unless the last count was slow and recent. Not thread-safe. */
  public void count() {
    long began = System.nanoTime();
    if (began - countAgainAt < 0) {
      return;
    }
    long before = unfinished.get();
    try {
      unfinished.addAndGet(
          store.countUnfinished() - before); // keeps the tasks that were added meanwhile
      long now = System.nanoTime();
      countAgainAt = now + SHARE * (now - began);
    } catch (StoreUnavailableException e) {
      // the last count stays
    }
  }

  /** The last count, and the changes since. */
  public long unfinished() {
    return unfinished.get();
  }
}
