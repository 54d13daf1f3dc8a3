package dev.warren.engine.task;

import dev.warren.wire.TraceHeaders;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Why a task exists.
 *
 * @param traceParent the caller's span, as {@link TraceHeaders#PARENT}; null without a trace
 * @param scheduled the tick that the task belongs to; null if no schedule submits it
 * @param retryOf the finished task that this one runs again, or null
 */
public record TaskOrigin(
    @Nullable String traceParent, @Nullable ScheduledTick scheduled, @Nullable UUID retryOf) {

  /** A call without a trace. */
  public static final TaskOrigin CALL = new TaskOrigin(null, null, null);
}
