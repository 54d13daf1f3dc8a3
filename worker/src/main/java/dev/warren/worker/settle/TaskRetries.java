package dev.warren.worker.settle;

import dev.warren.logging.OncePerMinute;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.codec.Timestamps;
import dev.warren.wire.step.EndNote;
import dev.warren.wire.step.Life;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.RetryPolicy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries a failed task after the back-off that its {@link RetryPolicy} has chosen. The broker
 * holds the task until then, or the store if the task has a {@link RetryBudget}. Thread-safe; never
 * blocks.
 */
final class TaskRetries {

  private static final Logger log = LoggerFactory.getLogger(TaskRetries.class);

  /** Header with the errors of earlier attempts. */
  private static final String ERRORS = "warren_errors";

  private static final int MOST_ERRORS = 5;
  private static final int LONGEST_ERROR = 300;

  private final Replies replies;
  private final TaskDelays delays;
  private final DeadLetterPublisher deadLetters;
  private final Clock clock;
  private final TaskEvents events;
  private final FailureLog failures = new FailureLog(new OncePerMinute());

  TaskRetries(
      Replies replies,
      TaskDelays delays,
      DeadLetterPublisher deadLetters,
      Clock clock,
      TaskEvents events) {
    this.replies = replies;
    this.delays = delays;
    this.deadLetters = deadLetters;
    this.clock = clock;
    this.events = events;
  }

  /**
   * Schedules the next attempt. The caller gets the time of the retry first: a caller that does not
   * know it would take the silent task for lost.
   */
  void schedule(Delivery delivery, TaskMessage task, Outcome outcome, @Nullable Instant startedAt) {
    Duration wait = outcome.retryAfter() == null ? Duration.ZERO : outcome.retryAfter();
    Instant eta = clock.instant().plus(wait);
    String error = FailureLog.line(outcome.error());
    boolean snoozes = EndNote.in(outcome.value()) == EndNote.SNOOZED;
    if (RetryBudget.of(task.headers()) != null) {
      failures.retriedByStore(task, outcome, eta);
      events.ended(delivery.queue(), task, outcome, startedAt);
      delivery.ackAfter(
          replies.end(
              delivery, task, TaskReport.of(TaskStatus.FAILURE, outcome, startedAt).dueAt(eta)));
      return;
    }
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put("retries", task.retries() + 1);
    headers.put("eta", Timestamps.forCelery(eta));
    if (snoozes) {
      headers.put(RetryBudget.SNOOZES, RetryBudget.snoozes(task) + 1);
    }
    if (!delivery.canBeCopied(headers)) {
      log.warn(
          "task {} {} cannot run again: {}", task.task(), task.id(), DeadLetterPublisher.NO_ROOM);
      deadLetters.failed(delivery, task, DeadLetterPublisher.TOO_LARGE, outcome, startedAt);
      return;
    }
    headers.put(ERRORS, errors(delivery, error));
    TraceHeaders.link(headers, task.headers(), delivery.message().headers());
    if (!delivery.canBeCopied(headers)) {
      headers.keySet().removeAll(List.of(ERRORS, TraceHeaders.PREVIOUS));
    }
    if (failures.isWorthALine(task, outcome)) {
      log.info(
          "task {} {} {}, and runs again at {}: {}",
          task.task(),
          task.id(),
          FailureLog.verb(outcome),
          eta,
          error);
    }
    events.ended(delivery.queue(), task, outcome, startedAt);
    TaskReport report = TaskReport.of(TaskStatus.RETRY, outcome, startedAt).dueAt(eta);
    delivery.willComeAgain();
    delivery.ackAfter(
        replies
            .announceConfirmed(delivery, task, report)
            .thenCompose(reported -> delays.publish(delivery, eta, headers)));
  }

  /**
   * Tells the store of a task that a stop has ended its attempt. Returns the headers of the next
   * attempt, which uses up no retry.
   */
  Map<String, Object> interrupted(
      Delivery delivery, TaskMessage task, Outcome outcome, @Nullable Instant startedAt) {
    if (Life.of(task.headers()) == null || !delivery.isOpen() || !delivery.canBeCopied()) {
      return Map.of();
    }
    var unused =
        replies.announceConfirmed(
            delivery, task, TaskReport.of(TaskStatus.RETRY, outcome, startedAt));
    return Map.of(
        "retries", task.retries() + 1, RetryBudget.SNOOZES, RetryBudget.snoozes(task) + 1);
  }

  /** The errors of the last attempts, for an operator who reads the dead-letter queue. */
  private static List<String> errors(Delivery delivery, String latest) {
    List<String> errors = new ArrayList<>();
    if (delivery.message().headers().get(ERRORS) instanceof List<?> earlier) {
      earlier.forEach(one -> errors.add(truncate(String.valueOf(one))));
    }
    errors.add(truncate(latest));
    return errors.subList(Math.max(0, errors.size() - MOST_ERRORS), errors.size());
  }

  private static String truncate(String text) {
    return text.length() <= LONGEST_ERROR ? text : text.substring(0, LONGEST_ERROR) + "…";
  }
}
