package dev.warren.worker.settle;

import dev.warren.rabbit.connection.OncePerMinute;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.codec.OneLine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the failures of tasks. The first failure of a task with an exception type is a warning with
 * the stack trace. Further failures within a minute are one line each at level INFO.
 *
 * <p>The logger is {@value #LOGGER}: set its level to ERROR to log no failures. Thread-safe.
 */
final class FailureLog {

  static final String LOGGER = "dev.warren.worker.failures";

  private static final Logger log = LoggerFactory.getLogger(LOGGER);

  /** The kinds of failures: a task's name and an exception type. */
  private final OncePerMinute kinds;

  FailureLog(OncePerMinute kinds) {
    this.kinds = kinds;
  }

  /** Logs a task that failed for good. */
  void failed(TaskMessage task, @Nullable TaskError error) {
    String type = error == null ? "" : error.type();
    String line = line(error);
    String trace = error == null ? null : error.trace();
    if (trace != null && kinds.tryAcquire(task.task() + " " + type)) {
      log.warn("task {} {} failed: {}\n{}", task.task(), task.id(), line, trace.stripTrailing());
    } else {
      log.info("task {} {} failed: {}", task.task(), task.id(), line);
    }
  }

  /** An error's type and message in one line; empty without an error. */
  static String line(@Nullable TaskError error) {
    return error == null ? "" : OneLine.of(error.type() + ": " + error.message());
  }
}
