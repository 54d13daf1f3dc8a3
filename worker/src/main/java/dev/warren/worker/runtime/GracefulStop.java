package dev.warren.worker.runtime;

import dev.warren.time.Deadline;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.Source;
import dev.warren.worker.job.UnsettledJobs;
import dev.warren.worker.slot.Slots;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The graceful shutdown of a worker. Each step has a bound and a line in the log:
 *
 * <ol>
 *   <li>It cancels the consumers: no new task comes.
 *   <li>It requeues delivered tasks that have not begun, without a lost attempt.
 *   <li>Running tasks have {@code drain-timeout} to end; the worker sends their replies and
 *       acknowledges them. Ended tasks wait for publisher confirms no longer than the publish
 *       timeout. After that the broker redelivers them.
 *   <li>It interrupts tasks that still run, and requeues them when they end. It also requeues tasks
 *       that ignore the interrupt, and leaves them behind.
 * </ol>
 */
final class GracefulStop {

  private static final Logger log = LoggerFactory.getLogger(GracefulStop.class);

  private static final Duration GRACE_AFTER_INTERRUPT = Duration.ofSeconds(5);
  private static final Duration REQUEUE_TIMEOUT = Duration.ofSeconds(2);

  /** Thousands of tasks take longer to requeue, and a stop waits so long while it advances. */
  private static final Duration MAX_AFTER_INTERRUPT = Duration.ofSeconds(10);

  private final JobLifecycle lifecycle;
  private final Slots slots;
  private final Source source;
  private final UnsettledJobs unsettled;
  private final Duration drainTimeout;
  private final Duration publishTimeout;
  private volatile Deadline drain = Deadline.NEVER; // written by the thread that stops

  GracefulStop(JobLifecycle lifecycle, Source source, Duration publishTimeout) {
    this.lifecycle = lifecycle;
    this.slots = lifecycle.slots();
    this.source = source;
    this.unsettled = lifecycle.unsettled();
    this.drainTimeout = lifecycle.properties().drainTimeout();
    this.publishTimeout = publishTimeout;
  }

  /** Notes that the application begins to stop. Its web server finishes its requests first. */
  void expect() {
    drain = Deadline.in(drainTimeout);
  }

  /** A task that has begun since {@link #expect} still gets the whole timeout. */
  private long nanosLeft() {
    long whole = TimeUnit.NANOSECONDS.convert(drainTimeout);
    long ofNewest = Math.max(0, whole - slots.threads().newestAge().toNanos());
    return Math.max(ofNewest, Math.min(whole, drain.leftNanos()));
  }

  /**
   * Stops taking tasks, and ends the tasks in this worker. Blocks.
   *
   * @param queues the task queues, for the log
   */
  public void run(List<String> queues) throws InterruptedException {
    source.stop();
    log.info("stopping 1/4: consumers of '{}' are cancelled", String.join("', '", queues));
    log.info("stopping 2/4: requeued {} tasks that had not begun", source.giveBackWaiting());
    slots.batches().waitNoMore();
    lifecycle.running().abandonExiting();
    log.info(
        "stopping 3/4: {} tasks run and have {} s to end",
        slots.threads().running(),
        Math.round(nanosLeft() / 1e9));
    int left =
        unsettled.awaitSettled(
            drainTimeout, publishTimeout, slots.threads()::running, () -> nanosLeft() == 0);
    int interrupted = left > 0 ? slots.threads().running() : 0; // a slot outlasts its ack
    if (interrupted > 0) {
      left = interrupt();
    } else {
      if (left > 0) {
        log.warn(
            "stopping 4/4: {} tasks have ended, but the broker has not confirmed their replies"
                + " within {}",
            left,
            publishTimeout.compareTo(drainTimeout) < 0 ? publishTimeout : drainTimeout);
      }
      slots.interrupt(Duration.ZERO);
    }
    log.info(
        "stopping 4/4: done; {} unsettled tasks return to their queue; {} were interrupted, to run again",
        left,
        interrupted);
  }

  private int interrupt() throws InterruptedException {
    log.warn(
        "stopping 4/4: interrupting {} tasks that did not end in time", slots.threads().running());
    Deadline end = Deadline.in(MAX_AFTER_INTERRUPT);
    slots.interrupt(GRACE_AFTER_INTERRUPT);
    int left = awaitRequeued(end);
    if (left > 0) {
      lifecycle.abandonRunning();
      left = awaitRequeued(end);
    }
    return left;
  }

  private int awaitRequeued(Deadline end) throws InterruptedException {
    int before;
    int left = unsettled.unsettled().size();
    do {
      before = left;
      left =
          unsettled.awaitSettled(
              REQUEUE_TIMEOUT, REQUEUE_TIMEOUT, slots.threads()::running, () -> false);
    } while (left > 0 && left < before && !end.hasPassed());
    return left;
  }
}
