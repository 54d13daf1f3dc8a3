package dev.warren.worker.log;

import dev.warren.wire.LogLine;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.worker.CaptureLogs;
import dev.warren.worker.outcome.Outcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the latest lines that running tasks log, for callers that want them. Thread-safe.
 *
 * <p>A line belongs to the task that its MDC names, on whatever thread it was logged. Needs
 * Logback: with another logging library there are no lines.
 */
public final class TaskLogs implements AutoCloseable {

  /** Keeps nothing. */
  public static final TaskLogs NONE = new TaskLogs(CaptureLogs.OFF);

  private static final Logger log = LoggerFactory.getLogger(TaskLogs.class);

  private final CaptureLogs capture;
  private final Map<String, TaskLog> running = new ConcurrentHashMap<>(); // by the task's id
  private final @Nullable Runnable detach; // null if nothing is kept

  private TaskLogs(CaptureLogs capture) {
    this.capture = capture;
    this.detach = capture == CaptureLogs.OFF ? null : LogbackAppender.attach(running);
  }

  /** Begins to listen to the application's log, unless that is switched off or impossible. */
  public static TaskLogs of(CaptureLogs capture) {
    return capture == CaptureLogs.OFF || !isLogback() ? NONE : new TaskLogs(capture);
  }

  /** As {@link #of}, and warns if it is impossible. */
  public static TaskLogs orWarning(CaptureLogs capture) {
    if (capture != CaptureLogs.OFF && !isLogback()) {
      log.warn(
          "Callers do not get the logs of tasks, because this application does not log with Logback;"
              + " warren.worker.capture-logs=off hides this warning");
    }
    return of(capture);
  }

  private static boolean isLogback() {
    return LoggerFactory.getILoggerFactory()
        .getClass()
        .getName()
        .equals("ch.qos.logback.classic.LoggerContext");
  }

  /** Begins the log of an attempt; null if its caller does not want one. */
  public @Nullable TaskLog begin(TaskMessage task) {
    if (detach == null || !Boolean.TRUE.equals(task.headers().get(WireFormat.WANTS_LOG))) {
      return null;
    }
    TaskLog begun = new TaskLog();
    running.put(task.id(), begun);
    return begun;
  }

  /** Ends the log of an attempt. Lines that are logged later belong to nobody. */
  public void end(TaskMessage task, TaskLog ended) {
    running.remove(task.id(), ended);
  }

  /** The outcome with the log, if the log of such an outcome is kept. */
  public Outcome with(TaskLog attempt, Outcome outcome) {
    boolean isKept = outcome instanceof Outcome.Unsuccessful || capture == CaptureLogs.ALL;
    return isKept ? outcome.withLog(attempt.lines()) : outcome;
  }

  /** The lines of a running task so far. */
  public List<LogLine> lines(String id) {
    TaskLog attempt = running.get(id);
    return attempt == null ? List.of() : attempt.lines();
  }

  @Override
  public void close() {
    if (detach != null) {
      detach.run();
    }
  }
}
