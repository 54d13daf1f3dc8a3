package dev.warren.control;

import dev.warren.logging.OncePerMinute;
import dev.warren.transport.QueueCounts;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns a client whose tasks wait because nobody listens on their queue, or because no worker knows
 * them. Each cause is logged once a minute. Thread-safe.
 */
public final class WaitingTasksLog {

  private static final Logger log = LoggerFactory.getLogger(WaitingTasksLog.class);

  /** At a start, and after an outage of the broker, workers may connect later than this client. */
  private static final Duration RECONNECT_GRACE = Duration.ofSeconds(15);

  private final OncePerMinute causes = new OncePerMinute();
  private final Predicate<String> isPaused;
  private final LongSupplier nanoTime;
  private final long startNanos;

  /** Creates the log of a client that does not know which queues are paused. */
  public WaitingTasksLog() {
    this(queue -> false, System::nanoTime);
  }

  WaitingTasksLog(Predicate<String> isPaused, LongSupplier nanoTime) {
    this.isPaused = isPaused;
    this.nanoTime = nanoTime;
    this.startNanos = nanoTime.getAsLong();
  }

  /**
   * Records the state of a queue in which tasks have been silent for a while.
   *
   * @param sinceOutage the time since the last outage that this client has seen
   */
  void silent(String queue, int tasks, QueueCounts counts, Duration sinceOutage) {
    if (counts.consumers() == 0
        && counts.ready() > 0
        && sinceOutage.compareTo(RECONNECT_GRACE) > 0
        && nanoTime.getAsLong() - startNanos > RECONNECT_GRACE.toNanos()
        && !isPaused.test(queue)
        && causes.tryAcquire("queue " + queue)) {
      log.warn(
          "{} tasks of this client wait in queue '{}', on which no worker listens. Is a worker for"
              + " this queue running? Resume the queue if it is paused",
          tasks,
          queue);
    }
  }

  /** Notes a task that the workers of its queue do not know. */
  public void unknown(String task, String message) {
    if (causes.tryAcquire("task " + task)) {
      log.warn("task {} waits for a worker that knows it: {}", task, message);
    }
  }
}
