package dev.warren.process;

import dev.warren.QueueStatus;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.wire.TaskMessage;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/**
 * One caller's way to tasks that run on this machine without a broker: in its own process, or in
 * that of its parent. The replies go to the listener with which the port was opened. Thread-safe.
 */
public interface TaskPort {
  /** Returns the address that a task needs for its reply to reach the listener. */
  String replyQueue();

  /**
   * Puts a task into a queue.
   *
   * @param task as a worker reads it, so that the caller's objects may change
   * @param bytes the size of its arguments
   * @param waitsForRoom whether to wait without a limit while the queue is full
   * @throws QueueFullException if the queue is full, and the call does not wait
   */
  void submit(String queue, TaskMessage task, int bytes, boolean waitsForRoom)
      throws InterruptedException;

  /** Tells a parent that its child submits more tasks until a map has ended. */
  default void submitsUntil(CompletableFuture<?> end) {}

  /** Cancels tasks. Never blocks, and never throws. */
  void revoke(Collection<String> ids);

  /**
   * Returns the size, the bound and the number of slots of a queue.
   *
   * @throws NoSuchQueueException if the queue was that of a pool that has ended
   */
  QueueStatus status(String queue);

  /** Ends the replies. The tasks go on. */
  void close();
}
