package dev.warren.engine.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Records what becomes of tasks, and removes old ones. One role of the {@link TaskStore}, which has
 * the common rules.
 */
public interface ResultStore {

  /** A random id of this database, which is part of the name of its result queue. */
  UUID identity();

  /** Applies updates in their order, in one transaction. */
  Applied apply(List<TaskUpdate> updates, Instant now);

  /**
   * The effect of updates.
   *
   * @param tasks the tasks that changed, each once, in their new state
   * @param late tasks that were already finished, so that updates were ignored
   * @param unknown how many updates belong to no known task
   * @param locked tasks that another transaction holds; apply their updates again later
   * @param further what the ends of durable tasks and of children have caused
   */
  record Applied(
      List<StoredTask> tasks,
      List<StoredTask> late,
      int unknown,
      Set<UUID> locked,
      StepEffects further) {
    public Applied(List<StoredTask> tasks, List<StoredTask> late, int unknown, Set<UUID> locked) {
      this(tasks, late, unknown, locked, StepEffects.NONE);
    }
  }

  /**
   * Revokes a task that has not started; marks a running one as to be cancelled.
   *
   * @return empty if the task is unknown
   */
  Optional<Cancelled> cancel(UUID id, Instant now);

  /**
   * The effect of a cancellation.
   *
   * @param task in its new state
   * @param ended whether this call revoked it
   * @param requested whether it is running, so that its worker has to stop it
   * @param further what this cancellation, and others of its transaction, have caused
   */
  record Cancelled(StoredTask task, boolean ended, boolean requested, StepEffects further) {
    public Cancelled(StoredTask task, boolean ended, boolean requested) {
      this(task, ended, requested, StepEffects.NONE);
    }
  }

  /** Cancels all unfinished parts of a group, as {@link #cancel} does. */
  List<Cancelled> cancelGroup(UUID group, Instant now);

  /**
   * Deletes tasks that finished before a timestamp, with their attempts, idempotency keys and
   * groups, and groups that were opened before a timestamp and never sealed.
   *
   * @param limit the most tasks to delete
   * @return how many tasks were deleted: call again while it is {@code limit}
   */
  int prune(Instant finishedBefore, Instant openBefore, int limit);

  /** Bytes of the arguments, results, traces and logs of all finished tasks. */
  long finishedBytes();

  /**
   * Removes the arguments, results, traces and logs of the tasks that finished first. The tasks
   * stay: one that succeeded then has no {@link StoredTask#result}.
   *
   * @param bytes how much to remove at least, unless {@code limit} tasks have less
   */
  Removed removeContents(long bytes, int limit);

  /** From how many tasks something was removed, and how much. */
  record Removed(int tasks, long bytes) {}
}
