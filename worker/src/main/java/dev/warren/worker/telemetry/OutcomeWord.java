package dev.warren.worker.telemetry;

import dev.warren.wire.TaskError;
import dev.warren.worker.outcome.ChunkOutcome;
import dev.warren.worker.outcome.Outcome;
import org.jspecify.annotations.Nullable;

/** How an attempt ended, in one word for meters and spans. */
public final class OutcomeWord {

  private OutcomeWord() {}

  /** Returns {@code succeeded}, {@code failed}, {@code timed-out}, {@code lost} and so on. */
  public static String of(Outcome outcome) {
    TaskError error = outcome.error();
    String type = error == null ? "" : error.type();
    return switch (outcome) {
      case Outcome.Succeeded _, ChunkOutcome _, Outcome.Batch _, Outcome.Replaced _ -> "succeeded";
      case Outcome.Suspended _ -> "suspended";
      case Outcome.Expired _ -> "expired";
      case Outcome.Revoked _ -> "revoked";
      case Outcome.Abandoned _ -> type.equals(TaskError.REVOKED) ? "revoked" : "lost";
      case Outcome.NotStarted _, Outcome.Lost _ -> "lost";
      default ->
          switch (type) {
            case TaskError.WORKER_LOST -> "lost";
            case TaskError.TIME_LIMIT_EXCEEDED, TaskError.SOFT_TIME_LIMIT_EXCEEDED -> "timed-out";
            default -> "failed";
          };
    };
  }

  /** Returns why an attempt has no result; null if it has one, or if nobody wants it. */
  public static @Nullable TaskError error(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Expired _, Outcome.Revoked _ -> null;
      default -> outcome.equals(Outcome.beforeUndoReplay()) ? null : outcome.error();
    };
  }
}
