package dev.warren.queue;

import dev.warren.QueueSettings;
import dev.warren.WarrenException.TopologyMismatchException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The queues of items that live in this process, by name. Thread-safe. */
public final class MemoryQueues implements ItemPort {

  private final Predicate<String> isTaskQueue;
  private final Map<String, MemoryQueue> queues = new HashMap<>(); // guarded by this

  public MemoryQueues(Predicate<String> isTaskQueue) {
    this.isTaskQueue = isTaskQueue;
  }

  @Override
  public synchronized MemoryQueue.Handle open(String name, QueueSettings settings) {
    if (isTaskQueue.test(name)) {
      throw new TopologyMismatchException(
          "'%s' is a task queue; give the queue of items another name".formatted(name));
    }
    queues.values().removeIf(MemoryQueue::isGone);
    int bound = ItemQueue.bound(settings);
    MemoryQueue queue =
        queues.computeIfAbsent(name, key -> new MemoryQueue(name, bound, settings.expiry()));
    if (settings.maxLength() != null && queue.bound() != bound) {
      throw new TopologyMismatchException(
          "queue '%s' exists with %s, but was opened with %s; use the same in all places"
              .formatted(name, describe(queue.bound()), describe(bound)));
    }
    return queue.open();
  }

  private static String describe(int bound) {
    return bound == Integer.MAX_VALUE ? "no bound" : "a bound of " + bound;
  }

  /** Returns how many running tasks wait for room or for an item. */
  public synchronized int waitingTasks() {
    return queues.values().stream().mapToInt(MemoryQueue::waitingTasks).sum();
  }

  /** Returns a number that grows with each item that is put or taken. */
  public synchronized long moves() {
    return queues.values().stream().mapToLong(MemoryQueue::moves).sum();
  }

  /** Drops the items that wait, and the queues that have no handle. */
  public synchronized void clear() {
    queues.values().removeIf(MemoryQueue::clear);
  }

  /** Closes all handles, also those of child processes. */
  public synchronized void closeHandles() {
    queues.values().forEach(MemoryQueue::closeHandles);
  }
}
