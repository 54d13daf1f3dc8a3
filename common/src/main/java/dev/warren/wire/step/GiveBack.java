package dev.warren.wire.step;

import dev.warren.wire.TaskError;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Why a claimed task is due again without an outcome.
 *
 * @param delay how long it waits; with zero it keeps its place before later tasks
 * @param error what its page shows meanwhile; null keeps the error that it has
 */
public record GiveBack(Reason reason, Duration delay, @Nullable TaskError error) {

  public static final GiveBack UNBEGUN = after(Duration.ZERO);

  /** The message of a deferral whose worker keeps no copy of the task on the broker. */
  public static final String NO_COPY = "given back";

  public enum Reason {
    /** It has not run, so the attempt does not count. */
    UNBEGUN,
    /** Its run was interrupted, which uses up no retry. */
    STOPPED,
    /** Its run has lost its process. */
    LOST
  }

  public static GiveBack after(Duration delay) {
    return new GiveBack(Reason.UNBEGUN, delay, null);
  }

  public static GiveBack stopped(@Nullable TaskError error) {
    return new GiveBack(Reason.STOPPED, Duration.ZERO, error);
  }

  public static GiveBack lost(String how) {
    return new GiveBack(
        Reason.LOST, Duration.ZERO, new TaskError(TaskError.WORKER_LOST, how, null));
  }
}
