package dev.warren.worker.local;

import dev.warren.Progress;
import dev.warren.WarrenException.EncodingException;
import dev.warren.logging.OncePerMinute;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.PackedValues;
import dev.warren.wire.step.EndNote;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.ChunkOutcome;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.settle.FailureLog;
import dev.warren.worker.settle.UnknownTaskWait;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settles a task from a queue in memory according to its outcome: replies, or brings it again.
 * Thread-safe.
 */
final class LocalSettlement {
  private static final Logger log = LoggerFactory.getLogger(LocalSettlement.class);
  private static final Duration NOT_STARTED_PAUSE = Duration.ofMillis(200);

  private final TaskQueues queues;
  private final LocalReplies replies;
  private final WireFormat wire;
  private final WorkerProperties properties;
  private final FailureLog failures = new FailureLog(new OncePerMinute());

  LocalSettlement(MemorySource source, WireFormat wire, WorkerProperties properties) {
    this.queues = source.queues();
    this.replies = source.replies();
    this.wire = wire;
    this.properties = properties;
  }

  /**
   * @param startedAt when the task began to run; null if it did not
   */
  void settle(TaskQueue.Entry entry, Outcome outcome, @Nullable Instant startedAt) {
    TaskMessage task = entry.task();
    switch (outcome.kind()) {
      case SUCCEEDED -> succeeded(entry, outcome.value(), startedAt);
      case FAILED, GAVE_UP -> failed(entry, outcome);
      case EXPIRED, REVOKED -> end(entry, TaskStatus.REVOKED, outcome);
      case UNKNOWN_TASK -> unknown(entry, outcome);
      case ABANDONED, SUSPENDED -> queues.giveBack(List.of(entry));
      case NOT_STARTED -> queues.delay(entry, NOT_STARTED_PAUSE);
      case REPLACED -> replies.replace(entry.queue().name, task, outcome.value());
      case RETRY -> retry(entry, outcome);
      case LOST -> lost(entry, outcome);
    }
  }

  private void succeeded(TaskQueue.Entry entry, @Nullable Object value, @Nullable Instant began) {
    Instant now = Instant.now();
    if (value instanceof ChunkOutcome chunk) {
      failures.itemEnded(entry.task(), chunk);
      List<ChunkReport> reports = chunk.reports();
      reports.subList(0, reports.size() - 1).forEach(part -> report(entry, result(part)));
      reply(entry, result(reports.get(reports.size() - 1)), began, now);
    } else if (value instanceof PackedValues packed) {
      reply(entry, packed.get(0), began, now);
    } else {
      try {
        PackedValues copy = wire.pack();
        copy.append("the result", value);
        reply(entry, copy.get(0), began, now);
      } catch (EncodingException e) {
        failed(entry, Outcome.failedAs("ResultNotEncodable", String.valueOf(e.getMessage())));
      }
    }
  }

  /** Ends a task with a value that nobody else has. */
  void reply(TaskQueue.Entry entry, Object result, @Nullable Instant began, Instant ended) {
    TaskMessage task = entry.task();
    replies.end(
        entry.queue().name,
        task,
        new ReplyMessage(task.id(), TaskStatus.SUCCESS, result, null, null, 0, began, ended));
  }

  /** Tells the caller of a chunk how far it is. */
  void cut(TaskQueue.Entry entry, ChunkOutcome chunk) {
    report(entry, result(chunk.interim()));
  }

  void progressed(TaskQueue.Entry entry, Progress progress) {
    report(
        entry,
        wire.mapper()
            .createObjectNode()
            .put("current", progress.current())
            .put("total", progress.total()));
  }

  /** The caller finds the blobs of a result in its JSON. */
  private Object result(ChunkReport report) {
    return wire.payloads().hasCodecs()
        ? wire.mapper().readTree(wire.mapper().writeValueAsBytes(report.json()))
        : report;
  }

  private void report(TaskQueue.Entry entry, Object progress) {
    TaskMessage task = entry.task();
    replies.send(
        task.replyTo(),
        new ReplyMessage(task.id(), TaskStatus.PROGRESS, progress, null, null, 0, null, null));
  }

  private void failed(TaskQueue.Entry entry, Outcome outcome) {
    failures.failed(entry.task(), outcome.error());
    end(entry, TaskStatus.FAILURE, outcome);
  }

  private void end(TaskQueue.Entry entry, TaskStatus status, Outcome outcome) {
    TaskMessage task = entry.task();
    replies.end(entry.queue().name, task, LocalReplies.failure(task.id(), status, outcome.error()));
  }

  private void retry(TaskQueue.Entry entry, Outcome outcome) {
    TaskMessage task = entry.task();
    Duration wait = Objects.requireNonNullElse(outcome.retryAfter(), Duration.ZERO);
    TaskMessage again = task.retriedTimes(task.retries() + 1);
    if (EndNote.in(outcome.value()) == EndNote.SNOOZED) {
      again = again.withHeader(RetryBudget.SNOOZES, RetryBudget.snoozes(task) + 1);
    } else {
      failures.retried(task, outcome);
    }
    replies.send(
        task.replyTo(), LocalReplies.failure(task.id(), TaskStatus.RETRY, outcome.error()));
    queues.delay(entry.with(again), wait);
  }

  private void lost(TaskQueue.Entry entry, Outcome outcome) {
    TaskMessage task = entry.task();
    int times = task.lostAttempts() + 1;
    if (times >= properties.maxLostAttempts()) {
      failed(entry, outcome.lostForGood(times).withoutOutput());
    } else {
      failures.lost(task, outcome);
      queues.giveBack(List.of(entry.with(task.withLostAttempts(times))));
    }
  }

  /** Another worker of this process may know the task, or may yet start. */
  private void unknown(TaskQueue.Entry entry, Outcome outcome) {
    Instant now = Instant.now();
    Instant since = Objects.requireNonNullElse(entry.unknownSince(), now);
    if (!now.isBefore(since.plus(properties.unknownTaskTtl()))) {
      failed(entry, outcome);
      return;
    }
    TaskMessage task = entry.task();
    if (entry.unknownSince() == null) {
      log.warn(
          "task {} {} waits for a worker that knows it: {}",
          ChunkMessage.called(task),
          task.id(),
          FailureLog.line(outcome.error()));
    }
    queues.delay(
        new TaskQueue.Entry(entry.queue(), task, entry.bytes(), since),
        UnknownTaskWait.pause(Duration.between(since, now)));
  }
}
