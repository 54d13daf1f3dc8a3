package dev.warren.worker.runtime;

import dev.warren.concurrent.Threads;
import dev.warren.time.Deadline;
import dev.warren.worker.claim.StoreSource;
import dev.warren.worker.settle.UnsettledDeliveries;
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

  private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration GRACE_AFTER_INTERRUPT = Duration.ofSeconds(5);
  private static final Duration REQUEUE_TIMEOUT = Duration.ofSeconds(2);

  private final SlotParts slot;
  private final ConsumeParts consume;
  private final UnsettledDeliveries unsettled;
  private final Duration drainTimeout;
  private final Duration publishTimeout;
  private volatile Deadline drain = Deadline.NEVER; // written by the thread that stops

  GracefulStop(WorkerContext context, SlotParts slot, ConsumeParts consume) {
    this.slot = slot;
    this.consume = consume;
    this.unsettled = consume.unsettled();
    this.drainTimeout = context.properties().drainTimeout();
    this.publishTimeout = context.broker().settings().publishTimeout();
  }

  /** Notes that the application begins to stop. Its web server finishes its requests first. */
  void expect() {
    drain = Deadline.in(drainTimeout);
  }

  /** A task that has begun since {@link #expect} still gets the whole timeout. */
  private long nanosLeft() {
    long whole = TimeUnit.NANOSECONDS.convert(drainTimeout);
    long ofNewest = Math.max(0, whole - slot.jobs().threads().newestAge().toNanos());
    return Math.max(ofNewest, Math.min(whole, drain.leftNanos()));
  }

  /**
   * Stops taking tasks, and ends the tasks in this worker. Blocks.
   *
   * @param queues the task queues, for the log
   * @param cancels the actions that end deliveries
   */
  public void run(List<String> queues, Runnable... cancels) throws InterruptedException {
    int givenBack = consume.stopClaiming();
    Threads.bounded("warren-cancel", CANCEL_TIMEOUT, cancels);
    log.info("stopping 1/4: consumers of '{}' are cancelled", String.join("', '", queues));
    log.info(
        "stopping 2/4: requeued {} tasks that had not begun",
        givenBack + slot.slots().requeueWaiting());
    slot.running().abandonExiting();
    log.info(
        "stopping 3/4: {} tasks run and have {} s to end",
        slot.jobs().threads().running(),
        Math.round(nanosLeft() / 1e9));
    int left =
        unsettled.awaitSettled(
            drainTimeout, publishTimeout, slot.jobs().threads()::running, () -> nanosLeft() == 0);
    int interrupted = left > 0 ? slot.jobs().threads().running() : 0; // a slot outlasts its ack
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
      slot.runner().interrupt(Duration.ZERO);
    }
    log.info(
        "stopping 4/4: done; {} unsettled tasks return to their queue; {} were interrupted, to run again",
        left,
        interrupted);
  }

  private int interrupt() throws InterruptedException {
    log.warn(
        "stopping 4/4: interrupting {} tasks that did not end in time",
        slot.jobs().threads().running());
    slot.runner().interrupt(GRACE_AFTER_INTERRUPT);
    int left = awaitRequeued();
    if (left > 0) {
      slot.runner().requeueRunning();
      consume.stored().ifPresent(StoreSource::giveBackRunning);
      left = awaitRequeued();
    }
    return left;
  }

  private int awaitRequeued() throws InterruptedException {
    return unsettled.awaitSettled(
        REQUEUE_TIMEOUT, REQUEUE_TIMEOUT, slot.jobs().threads()::running, () -> false);
  }
}
