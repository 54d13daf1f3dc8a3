package dev.warren.worker.settle;

import dev.warren.concurrent.Threads;
import dev.warren.wire.TaskMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Saves the store the STARTED reply of a short task. If the last run of a task took less than
 * {@link #SHORT}, the notice of the next one waits for that long, and is dropped if the task has
 * ended by then. The final reply has the start time too. Thread-safe; never blocks.
 */
final class StartNotices {

  private static final Duration SHORT = Duration.ofMillis(10);

  private final ScheduledExecutorService timer;
  private final Set<String> shortTasks = ConcurrentHashMap.newKeySet();
  private final Map<Delivery, Runnable> waiting = new ConcurrentHashMap<>();
  private final AtomicBoolean isPlanned = new AtomicBoolean();

  StartNotices(ScheduledExecutorService timer) {
    this.timer = timer;
  }

  /** Sends a notice now, soon, or never. */
  void started(Delivery delivery, TaskMessage task, Runnable send) {
    if (!shortTasks.contains(task.task())) {
      send.run();
      return;
    }
    waiting.put(delivery, send);
    if (isPlanned.compareAndSet(false, true)) {
      Threads.later(timer, SHORT.toMillis(), this::sendWaiting);
    }
  }

  private void sendWaiting() {
    isPlanned.set(false);
    for (Delivery delivery : List.copyOf(waiting.keySet())) {
      Runnable send = waiting.remove(delivery);
      if (send != null) {
        send.run();
      }
    }
  }

  /** Drops the notice of a task that has run. Only tasks that the worker knows get that far. */
  void ended(Delivery delivery, TaskMessage task, Duration ranFor) {
    waiting.remove(delivery);
    if (ranFor.compareTo(SHORT) < 0) {
      shortTasks.add(task.task());
    } else {
      shortTasks.remove(task.task());
    }
  }
}
