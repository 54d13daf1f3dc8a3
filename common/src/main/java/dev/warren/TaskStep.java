package dev.warren;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A step of a durable task or a workflow, without its value.
 *
 * @param kind {@code step}, {@code sleep}, {@code signal}, {@code child} or {@code undo}
 * @param error the type and the message of its failure, or null
 * @param child the task that it has started, or null
 * @param endedAt null while a wait lasts or a child runs
 */
public record TaskStep(
    String name,
    String kind,
    @Nullable String error,
    @Nullable TaskId<Object> child,
    Instant startedAt,
    @Nullable Instant endedAt) {}
