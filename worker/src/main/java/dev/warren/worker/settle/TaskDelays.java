package dev.warren.worker.settle;

import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.Turn;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.GiveBack;
import dev.warren.wire.step.Life;
import dev.warren.worker.execute.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a task that cannot run yet. The broker holds a copy in its delay levels, and the worker
 * acknowledges the delivery after the publisher confirm of that copy. Thread-safe; never blocks.
 */
final class TaskDelays {

  private static final Logger log = LoggerFactory.getLogger(TaskDelays.class);

  private static final Duration FARTHEST = Duration.ofDays(90);

  private final Republisher republisher;
  private final Replies replies;
  private final DeadLetterPublisher deadLetters;
  private final Duration unknownTaskTtl;
  private final Clock clock;

  TaskDelays(
      Republisher republisher,
      Replies replies,
      DeadLetterPublisher deadLetters,
      Duration unknownTaskTtl,
      Clock clock) {
    this.republisher = republisher;
    this.replies = replies;
    this.deadLetters = deadLetters;
    this.unknownTaskTtl = unknownTaskTtl;
    this.clock = clock;
  }

  /** Delays a task whose {@code eta} is in the future. */
  void delayUntil(Delivery delivery, Instant eta) {
    log.debug("task {} is held until {}", WireFormat.taskId(delivery.message()), eta);
    delay(delivery, until(eta), Map.of());
  }

  /**
   * Delays an unknown task: another worker may know it, now or during a rolling deployment.
   *
   * @return false if the task has waited for too long; the caller must then settle it
   */
  boolean delayUnknown(Delivery delivery, TaskMessage task, Outcome outcome) {
    UnknownTaskWait wait =
        UnknownTaskWait.of(delivery.message(), task, clock.instant(), unknownTaskTtl);
    if (wait == null) {
      return false;
    }
    if (wait.isReportDue()) {
      String why = FailureLog.line(outcome.error());
      log.warn("task {} {} waits for a worker that knows it: {}", task.task(), task.id(), why);
    }
    if (holdsPermits(delivery, task)) {
      giveBack(delivery, task, wait.pause(), outcome.error());
      return true;
    }
    if (wait.isReportDue() || delivery.hasClaimed()) { // each claim has shown the task as running
      replies.announce(
          delivery, task, new TaskReport(TaskStatus.RETRY, null, outcome.error(), null));
    }
    defer(delivery, task, wait.pause(), wait.headers());
    return true;
  }

  /**
   * Delays a task, and tells its admission, which then lets other tasks take its place in the
   * queue.
   */
  void defer(Delivery delivery, TaskMessage task, Duration wait, Map<String, Object> headers) {
    if (holdsPermits(delivery, task)) {
      giveBack(delivery, task, wait, new TaskError(TaskError.DEFERRED, GiveBack.NO_COPY, null));
      return;
    }
    if (delivery.message().headers().containsKey(Turn.HEADER) && Life.of(task.headers()) != null) {
      replies.announce(
          delivery,
          task,
          new TaskReport(TaskStatus.RETRY, null, new TaskError(TaskError.DEFERRED, "", null), null)
              .dueAt(clock.instant().plus(wait)));
    }
    delay(delivery, wait, headers);
  }

  private static boolean holdsPermits(Delivery delivery, TaskMessage task) {
    return Life.of(task.headers()) != null
        && !Turn.read(delivery.message().headers().get(Turn.HEADER)).limits().isEmpty();
  }

  /** Lets the task wait in its store, because a copy on the broker would keep its permits. */
  private void giveBack(
      Delivery delivery, TaskMessage task, Duration wait, @Nullable TaskError why) {
    TaskReport report =
        new TaskReport(TaskStatus.RETRY, null, why, null).dueAt(clock.instant().plus(wait));
    delivery.willComeAgain();
    delivery.ackAfter(replies.announceConfirmed(delivery, task, report));
  }

  /** Delays a task with additional headers. Dead-letters it if the copy has no room for them. */
  void delay(Delivery delivery, Duration wait, Map<String, Object> headers) {
    if (delivery.canBeCopied(headers)) {
      delivery.willComeAgain();
      delivery.ackAfter(republisher.delay(delivery, wait, headers));
    } else {
      deadLetters.invalid(delivery, DeadLetterPublisher.TOO_LARGE, DeadLetterPublisher.NO_ROOM);
    }
  }

  /** Only publishes the copy; the caller settles. Completes after the publisher confirm. */
  CompletableFuture<Void> publish(Delivery delivery, Instant eta, Map<String, Object> headers) {
    return republisher.delay(delivery, until(eta), headers);
  }

  private Duration until(Instant timestamp) {
    Instant now = clock.instant();
    Instant farthest = now.plus(FARTHEST); // the next worker then defers the task again
    return Duration.between(now, timestamp.isAfter(farthest) ? farthest : timestamp);
  }
}
