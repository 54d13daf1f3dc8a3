package dev.warren.producer.group;

import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskState;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A group as callers see it.
 *
 * @param chunkSize how many items a part has; one may have fewer
 * @param done how many items have an outcome
 * @param failed how many items have failed, been revoked or expired
 * @param cancelled how many of those a cancel has left without an outcome
 * @param fraction the part of the items that is done, from 0 to 1
 * @param parts how many parts are in each state; states without a part are left out
 */
public record GroupView(
    UUID id,
    String task,
    String queue,
    GroupState state,
    int items,
    int chunkSize,
    int done,
    int failed,
    int cancelled,
    double fraction,
    Map<TaskState, Integer> parts,
    Instant submittedAt,
    @Nullable Instant finishedAt) {

  static GroupView of(TaskGroup group) {
    return new GroupView(
        group.id(),
        group.task(),
        group.queue(),
        GroupState.of(group),
        group.items(),
        group.chunkSize(),
        group.done(),
        group.failed(),
        group.cancelled(),
        group.items() == 0 ? 1 : (double) group.done() / group.items(),
        group.parts(),
        group.submittedAt(),
        group.finishedAt());
  }
}
