package dev.warren.worker.job;

import dev.warren.logging.OncePerMinute;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.codec.OneLine;
import dev.warren.worker.outcome.ChunkOutcome;
import dev.warren.worker.outcome.Outcome;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the failures of tasks. The first failure of a task with an exception type is a warning with
 * the stack trace. Further failures within a minute are one line each at level INFO.
 *
 * <p>The logger is {@value #LOGGER}: set its level to ERROR to log no failures. Thread-safe.
 */
public final class FailureLog {

  static final String LOGGER = "dev.warren.worker.failures";

  private static final Logger log = LoggerFactory.getLogger(LOGGER);

  /** The kinds of failures: a task's name and an exception type. */
  private final OncePerMinute kinds;

  public FailureLog(OncePerMinute kinds) {
    this.kinds = kinds;
  }

  /** Logs a task that failed for good. */
  public void failed(TaskMessage task, @Nullable TaskError error) {
    String type = error == null ? "" : error.type();
    String line = line(error);
    String trace = error == null ? null : error.trace();
    if (trace != null && kinds.tryAcquire(ChunkMessage.called(task) + " " + type)) {
      log.warn(
          "task {} {} failed: {}\n{}",
          ChunkMessage.called(task),
          task.id(),
          line,
          trace.stripTrailing());
    } else {
      log.info("task {} {} failed: {}", ChunkMessage.called(task), task.id(), line);
    }
  }

  /** An error's type and message in one line; empty without an error. */
  public static String line(@Nullable TaskError error) {
    return error == null ? "" : OneLine.of(error.type() + ": " + error.message());
  }

  /** Logs that a stored task is held, or waits in its store until a time. */
  public void retriedByStore(TaskMessage task, Outcome.Retry outcome, Instant dueAt) {
    String error = line(outcome.error());
    if (outcome.isHeld()) {
      log.warn("task {} {} is held until it is repaired: {}", task.task(), task.id(), error);
    } else if (isWorthALine(task, outcome)) {
      log.info(
          "task {} {} {}, and the store sends it again at {}: {}",
          ChunkMessage.called(task),
          task.id(),
          verb(outcome),
          dueAt,
          error);
    }
  }

  /** Logs that a task has lost its child process, and runs again. */
  public void lost(TaskMessage task, Outcome outcome) {
    log.warn(
        "task {} {} runs again: {}", ChunkMessage.called(task), task.id(), line(outcome.error()));
  }

  /** Logs that a direct task runs again. */
  void retried(TaskMessage task, Outcome.Retry retry, Instant dueAt) {
    if (!isWorthALine(task, retry)) {
      return;
    }
    log.info(
        "task {} {} {}, and runs again at {}: {}",
        ChunkMessage.called(task),
        task.id(),
        verb(retry),
        dueAt,
        line(retry.error()));
  }

  /**
   * A partner that refuses makes thousands of tasks snooze, so a name logs one of them a minute.
   */
  private boolean isWorthALine(TaskMessage task, Outcome.Retry retry) {
    return !retry.isSnooze()
        || log.isDebugEnabled()
        || kinds.tryAcquire(ChunkMessage.called(task) + " " + TaskError.SNOOZE);
  }

  private static String verb(Outcome.Retry retry) {
    return retry.isSnooze()
        ? "snoozes"
        : retry.error().continuesChunk() ? "reports its finished items" : "failed";
  }

  /** Logs the end of the item at which a pool's chunk has stopped, unless that is no failure. */
  void itemEnded(TaskMessage task, ChunkOutcome chunk) {
    switch (chunk.next()) {
      case Outcome.Failed item -> failed(task, item.error());
      case Outcome.Lost item -> lost(task, item);
      case Outcome.Retry item when !item.isSnooze() ->
          retried(task, item, Instant.now().plus(item.after()));
      case null, default -> {}
    }
  }
}
