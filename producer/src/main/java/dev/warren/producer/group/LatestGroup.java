package dev.warren.producer.group;

import dev.warren.engine.result.Watch;
import dev.warren.engine.task.TaskGroup;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Passes the changes of a group to the one thread that waits for them. A slow thread misses
 * intermediate changes, but never the last one. Thread-safe.
 */
final class LatestGroup implements Watch.Listener<TaskGroup> {

  private final Lock lock = new ReentrantLock(); // a monitor would pin the carrier thread
  private final Condition changed = lock.newCondition();
  private @Nullable TaskGroup latest; // guarded by the lock, as over
  private boolean over;

  @Override
  public void onChange(TaskGroup group, boolean isLast) {
    signal(group, false);
  }

  @Override
  public void onEnd() {
    signal(null, true);
  }

  private void signal(@Nullable TaskGroup group, boolean isOver) {
    lock.lock();
    try {
      latest = group == null ? latest : group;
      over |= isOver;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Whether the watch has ended before the group, and no change is left to take. */
  boolean isOver() {
    lock.lock();
    try {
      return over && latest == null;
    } finally {
      lock.unlock();
    }
  }

  /** Takes the latest change; waits for one, and returns null if none arrives in time. */
  @Nullable TaskGroup next(Duration timeout) throws InterruptedException {
    lock.lock();
    try {
      long left = timeout.toNanos();
      while (latest == null && !over && left > 0) {
        left = changed.awaitNanos(left);
      }
      TaskGroup next = latest;
      latest = null;
      return next;
    } finally {
      lock.unlock();
    }
  }
}
