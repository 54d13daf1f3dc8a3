package dev.warren.producer.group;

import dev.warren.engine.result.Watch;
import dev.warren.engine.task.TaskGroup;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes the changes of a group to the one thread that waits for them. A slow thread misses
 * intermediate changes, but never the last one. Thread-safe.
 */
final class LatestGroup implements Watch.Listener<TaskGroup> {

  /** The latest change; an empty one only wakes the thread. The watch notifies one at a time. */
  private final BlockingQueue<Optional<TaskGroup>> latest = new ArrayBlockingQueue<>(1);

  private volatile boolean over; // written by the watch, after its last change

  @Override
  public void onChange(TaskGroup group, boolean isLast) {
    latest.clear();
    latest.add(Optional.of(group));
  }

  @Override
  public void onEnd() {
    over = true;
    latest.offer(Optional.empty());
  }

  /** Whether the watch has ended before the group, and no change is left to take. */
  boolean isOver() {
    return over && latest.stream().allMatch(Optional::isEmpty);
  }

  /** Takes the latest change; waits for one, and returns null if none arrives in time. */
  @Nullable TaskGroup next(Duration timeout) throws InterruptedException {
    Optional<TaskGroup> next = latest.poll(over ? 0 : timeout.toNanos(), TimeUnit.NANOSECONDS);
    return next == null ? null : next.orElse(null);
  }
}
