package dev.warren.engine.history;

import dev.warren.engine.task.StoreIds;
import java.time.Instant;
import java.util.UUID;

/**
 * A change that a caller has made.
 *
 * @param id of {@link StoreIds#next}, so that ids sort by time
 * @param caller the name of its key or token; empty if it has none
 * @param action what was done, as {@code queue.pause}
 * @param subject what it was done to; empty if the action needs none
 * @param parameters what the caller chose, without arguments of tasks; may be empty
 * @param count how many tasks, groups or messages were changed
 * @param status the HTTP status of the answer
 */
public record AuditEntry(
    UUID id,
    Instant at,
    String caller,
    String action,
    String subject,
    String parameters,
    long count,
    int status) {}
