package dev.warren.test;

import dev.warren.TaskId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A step of a durable task, as the console shows it.
 *
 * @param kind STEP, ATTEMPT (code whose exception has ended a run), SLEEP, SIGNAL, CHILD or UNDO
 * @param error the type and the message of its failure, or null
 * @param child the task that it has started, or null
 * @param endedAt null while a wait lasts or a child runs
 */
public record StepStatus(
    String name,
    String kind,
    @Nullable String error,
    @Nullable TaskId<Object> child,
    Instant startedAt,
    @Nullable Instant endedAt) {}
