package dev.warren.queue;

import dev.warren.QueueSettings;
import dev.warren.WarrenException.QueueClosedException;
import dev.warren.WarrenException.TopologyMismatchException;
import org.jspecify.annotations.Nullable;

/**
 * The queues of items on this machine that need no broker, as one process reaches them. An item is
 * the bytes of one packed value. Thread-safe.
 */
public interface ItemPort {
  /**
   * Opens a queue, and creates it if need be.
   *
   * @throws TopologyMismatchException if it exists with another bound, or is a task queue
   */
  End open(String name, QueueSettings settings);

  /** Throws if the queues are out of reach now. Only a test causes that. */
  default void requireReachable() {}

  /**
   * An item that has left its queue, and returns to it unless its end calls {@link End#done}.
   *
   * @param receipt tells it from all other items of the queue
   */
  @SuppressWarnings("ArrayRecordComponent") // nobody changes it
  record Taken(long receipt, byte[] item) {}

  /**
   * One handle of a queue. Its waits are in nanoseconds, and {@link Long#MAX_VALUE} has no limit.
   * After {@link #close} its methods throw {@link QueueClosedException}, also those that wait.
   */
  interface End {
    /** Adds an item. Returns false if there was no room in time. */
    boolean put(byte[] item, long nanos) throws InterruptedException;

    /** Takes the oldest item. Returns null if there was none in time. */
    @Nullable Taken take(long nanos) throws InterruptedException;

    /** Returns a taken item to the front of the queue. */
    void giveBack(long receipt);

    /** Confirms an item for good. */
    void done(long receipt);

    /** Waits until no item waits or is unconfirmed. Returns false if the time passes first. */
    boolean join(long nanos) throws InterruptedException;

    int size();

    /** Removes all items, for all handles. */
    void delete();

    /** Returns the unconfirmed items to the front of the queue. */
    void close();
  }
}
