package dev.warren.worker.settle;

import dev.warren.transport.DeadLetter;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.Turn;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Timestamps;
import dev.warren.wire.step.GiveBack;
import dev.warren.wire.step.Life;
import dev.warren.worker.job.FailureLog;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.TaskReport;
import dev.warren.worker.outcome.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Delays a task that cannot run yet. The broker holds a copy in its delay levels, and the worker
 * acknowledges the delivery after the publisher confirm of that copy. Thread-safe; never blocks.
 */
record TaskDelays(
    Republisher republisher, Replies replies, DeadLetterPublisher deadLetters, Clock clock) {

  private static final Duration FARTHEST = Duration.ofDays(90);
  private static final String ERRORS = "warren_errors";
  private static final int MAX_ERRORS = 5;
  private static final int MAX_ERROR_LENGTH = 300;

  /** Delays an unknown task. Its caller hears of that once, and after each claim. */
  void deferUnknown(
      Delivery delivery, TaskMessage task, Instant since, Duration wait, TaskError why) {
    if (holdsPermits(delivery, task)) {
      giveBack(delivery, task, wait, why);
      return;
    }
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put(WireFormat.UNKNOWN_SINCE, since.toString());
    boolean isReportDue =
        delivery.message().headers().get(WireFormat.UNKNOWN_REPORTED) == null
            && !clock.instant().isBefore(since.plus(JobLifecycle.UNKNOWN_QUIET));
    if (isReportDue) {
      headers.put(WireFormat.UNKNOWN_REPORTED, true);
    }
    if (isReportDue || delivery.hasClaimed()) { // each claim has shown the task as running
      replies.announce(delivery, task, new TaskReport(TaskStatus.RETRY, null, why, null));
    }
    defer(delivery, task, wait, headers);
  }

  /**
   * Publishes the next attempt. The caller gets its time first: a caller that does not know it
   * would take the silent task for lost.
   */
  void retry(Delivery delivery, TaskMessage task, TaskMessage next, TaskReport why) {
    Map<String, Object> headers = attempt(next);
    headers.put(ERRORS, errors(delivery, FailureLog.line(why.error())));
    TraceHeaders.link(headers, task.headers(), delivery.message().headers());
    if (!delivery.canBeCopied(headers)) {
      headers.keySet().removeAll(List.of(ERRORS, TraceHeaders.PREVIOUS));
    }
    delivery.willComeAgain();
    delivery.ackAfter(
        replies
            .announceConfirmed(delivery, task, why)
            .thenCompose(told ->
                republisher.delay(
                    delivery, bounded(Duration.between(clock.instant(), next.eta())), headers)));
  }

  /** Returns the headers that make a copy the next attempt. */
  static Map<String, Object> attempt(TaskMessage next) {
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put("retries", next.retries());
    headers.put("eta", Timestamps.forCelery(Objects.requireNonNull(next.eta())));
    if (RetryBudget.snoozes(next) > 0) {
      headers.put(RetryBudget.SNOOZES, RetryBudget.snoozes(next));
    }
    return headers;
  }

  /** The errors of the last attempts, for an operator who reads the dead-letter queue. */
  private static List<String> errors(Delivery delivery, String latest) {
    List<?> earlier =
        delivery.message().headers().get(ERRORS) instanceof List<?> all ? all : List.of();
    return Stream.concat(earlier.stream(), Stream.of(latest))
        .skip(Math.max(0, earlier.size() + 1 - MAX_ERRORS))
        .map(one -> Outcome.text(String.valueOf(one), MAX_ERROR_LENGTH))
        .toList();
  }

  /** The next worker defers a task again whose time is farther away. */
  private static Duration bounded(Duration wait) {
    return Collections.min(List.of(wait, FARTHEST));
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
  private void giveBack(Delivery delivery, TaskMessage task, Duration wait, TaskError why) {
    TaskReport report =
        new TaskReport(TaskStatus.RETRY, null, why, null).dueAt(clock.instant().plus(wait));
    delivery.willComeAgain();
    delivery.ackAfter(replies.announceConfirmed(delivery, task, report));
  }

  /** Delays a task with additional headers. Dead-letters it if the copy has no room for them. */
  void delay(Delivery delivery, Duration wait, Map<String, Object> headers) {
    if (delivery.canBeCopied(headers)) {
      delivery.willComeAgain();
      delivery.ackAfter(republisher.delay(delivery, bounded(wait), headers));
    } else {
      deadLetters.invalid(delivery, DeadLetter.TOO_LARGE, DeadLetter.NO_ROOM);
    }
  }
}
