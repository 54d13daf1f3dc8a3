package dev.warren.worker.settle;

import dev.warren.logging.OncePerMinute;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.step.EndNote;
import dev.warren.worker.execute.ChunkOutcome;
import dev.warren.worker.execute.Outcome;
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

  /** Logs that a task has failed, and will be retried. */
  public void retried(TaskMessage task, Outcome outcome) {
    if (!isWorthALine(task, outcome)) {
      return;
    }
    log.info(
        "task {} {} failed, and runs again in {}: {}",
        ChunkMessage.called(task),
        task.id(),
        outcome.retryAfter(),
        line(outcome.error()));
  }

  /** Logs that a stored task is held, or waits in its store until a time. */
  public void retriedByStore(TaskMessage task, Outcome outcome, Instant dueAt) {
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

  /**
   * A partner that refuses makes thousands of tasks snooze, so a name logs one of them a minute.
   */
  boolean isWorthALine(TaskMessage task, Outcome retry) {
    return EndNote.in(retry.value()) != EndNote.SNOOZED
        || log.isDebugEnabled()
        || kinds.tryAcquire(ChunkMessage.called(task) + " " + TaskError.SNOOZE);
  }

  /** Says why a task runs again. */
  static String verb(Outcome retry) {
    boolean yields = retry.error() != null && retry.error().continuesChunk();
    return EndNote.in(retry.value()) == EndNote.SNOOZED
        ? "snoozes"
        : yields ? "reports its finished items" : "failed";
  }

  /** Logs that a task has lost its child process, and runs again. */
  public void lost(TaskMessage task, Outcome outcome) {
    log.warn(
        "task {} {} runs again: {}", ChunkMessage.called(task), task.id(), line(outcome.error()));
  }

  /** Logs the end of the item at which a pool's chunk has stopped, unless that is no failure. */
  public void itemEnded(TaskMessage task, ChunkOutcome chunk) {
    Outcome item = chunk.next();
    Outcome.Kind kind = item == null ? null : item.kind();
    if (item != null && kind == Outcome.Kind.FAILED) {
      failed(task, item.error());
    } else if (item != null && kind == Outcome.Kind.LOST) {
      lost(task, item);
    } else if (item != null && kind == Outcome.Kind.RETRY && EndNote.in(item.value()) == null) {
      retried(task, item);
    }
  }
}
