package dev.warren.engine.task;

import dev.warren.StoredMap;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A map: one task is called with each of many items. The items run in parts ({@link GroupPart}),
 * and each part is a task.
 *
 * @param items how many items it has
 * @param chunkSize how many items a part has; the last part may have fewer
 * @param done how many items have an outcome
 * @param failed how many items have failed, been revoked or expired
 * @param cancelled how many of those a cancel has left without an outcome
 * @param parts how many parts are in each state; states without a part are left out
 * @param submittedAt when it was accepted
 * @param finishedAt when its last part finished; null before
 */
public record TaskGroup(
    UUID id,
    String task,
    String queue,
    int items,
    int chunkSize,
    int done,
    int failed,
    int cancelled,
    Map<TaskState, Integer> parts,
    Instant submittedAt,
    @Nullable Instant finishedAt) {

  /** This group as a Java client sees it. */
  public StoredMap.Status status() {
    return new StoredMap.Status(items, done, failed, isFinished());
  }

  /** Whether all parts are in a final state. */
  public boolean isFinished() {
    return finishedAt != null;
  }
}
