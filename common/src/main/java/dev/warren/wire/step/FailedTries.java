package dev.warren.wire.step;

import dev.warren.wire.TaskError;
import dev.warren.wire.codec.ShortText;
import java.time.Instant;

/**
 * Tries of one step that have thrown. They are kept for people, also after the step has succeeded.
 * Stores keep this record as JSON, so its components are only ever added to.
 *
 * @param since when the first of them began
 * @param until when the last of them ended, by its worker's clock
 * @param error of the last of them
 */
public record FailedTries(String step, int count, Instant since, Instant until, TaskError error) {

  private static final int LONGEST = 200;

  /** Returns one try. Its error is shortened, because each read of the task's row includes it. */
  public static FailedTries one(String step, Instant since, Instant until, TaskError error) {
    return new FailedTries(
        step,
        1,
        since,
        until,
        new TaskError(
            ShortText.of(error.type(), LONGEST), ShortText.of(error.message(), LONGEST), null));
  }

  /** Returns these tries and later ones together. A report that arrives twice counts once. */
  public FailedTries and(FailedTries later) {
    return later.until.equals(until) && later.count <= count
        ? this
        : new FailedTries(step, count + later.count, since, later.until, later.error);
  }
}
