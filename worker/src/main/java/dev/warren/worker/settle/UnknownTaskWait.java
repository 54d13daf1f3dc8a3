package dev.warren.worker.settle;

import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a task that this worker does not know waits for a worker that does. The first pauses are
 * short, so that a connected worker has the task in milliseconds. A pure decision.
 *
 * @param pause how long the broker holds the task before the next worker sees it
 * @param headers to add to the task's message
 * @param isReportDue whether the worker now logs the wait and notifies the caller
 */
public record UnknownTaskWait(Duration pause, Map<String, Object> headers, boolean isReportDue) {

  private static final String REPORTED = WireFormat.UNKNOWN_REPORTED;

  /** How long the task waits before the worker reports the wait. */
  private static final Duration QUIET = Duration.ofSeconds(1);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

  /**
   * Decides about a delivery.
   *
   * @param longest how long the task may wait in all
   * @return null if the time is up
   */
  static @Nullable UnknownTaskWait of(
      WireMessage message, TaskMessage task, Instant now, Duration longest) {
    Instant reported = task.unknownSince(); // from a header, which any sender can write
    Instant since = reported == null || reported.isAfter(now) ? now : reported;
    if (!now.isBefore(since.plus(longest))) {
      return null;
    }
    Duration age = Duration.between(since, now);
    boolean isReportDue = message.headers().get(REPORTED) == null && age.compareTo(QUIET) >= 0;
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put(WireFormat.UNKNOWN_SINCE, since.toString());
    if (isReportDue) {
      headers.put(REPORTED, true);
    }
    return new UnknownTaskWait(pause(age), headers, isReportDue);
  }

  /** Returns the next pause of a task that has waited so long. It is that age, so pauses double. */
  public static Duration pause(Duration age) {
    if (age.compareTo(FIRST_PAUSE) < 0) {
      return FIRST_PAUSE;
    }
    return age.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : age;
  }
}
