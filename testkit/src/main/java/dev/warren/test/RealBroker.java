package dev.warren.test;

import dev.warren.WorkerPool;
import dev.warren.time.Deadline;
import dev.warren.worker.TaskContext;
import dev.warren.worker.TaskInterceptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Waits for the worker of a test on a real broker. Thread-safe. */
final class RealBroker implements TaskInterceptor {

  /**
   * A task is in no queue and on no thread for a moment, for instance on its way from the store.
   */
  private static final Duration QUIET = Duration.ofMillis(600);

  private static final Duration LONGEST_DRAIN = Duration.ofMinutes(1);
  private static final long PAUSE_MILLIS = 20;

  private final AtomicInteger running = new AtomicInteger();
  private final AtomicLong begun = new AtomicLong();
  private volatile String latest = "none";

  @Override
  public @Nullable Object around(TaskContext context, Callable<@Nullable Object> next)
      throws Exception {
    running.incrementAndGet();
    begun.incrementAndGet();
    latest = context.name();
    try {
      return next.call();
    } finally {
      running.decrementAndGet();
    }
  }

  /** Waits for a time, and then until no task has run or waited in these queues for a moment. */
  void await(Duration time, List<WorkerPool> queues) {
    try {
      Thread.sleep(time.toMillis());
      Deadline patience = Deadline.in(LONGEST_DRAIN);
      Deadline quiet = Deadline.in(QUIET);
      for (long seen = begun.get(); !quiet.hasPassed(); Thread.sleep(PAUSE_MILLIS)) {
        if (running.get() > 0
            || seen != begun.get()
            || queues.stream()
                .map(WorkerPool::queue)
                .anyMatch(queue -> queue.size() + queue.due() > 0)) {
          seen = begun.get();
          quiet = Deadline.in(QUIET);
        }
        if (patience.hasPassed()) {
          throw new AssertionError(
              "the drain has not ended after %d s; the latest task is %s"
                  .formatted(LONGEST_DRAIN.toSeconds(), latest));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting for tasks", e);
    }
  }
}
