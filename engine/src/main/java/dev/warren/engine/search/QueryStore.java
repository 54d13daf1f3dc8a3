package dev.warren.engine.search;

import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.Attempt;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads tasks and groups. Thread-safe; blocks, and throws {@link StoreUnavailableException} if the
 * database does not answer.
 */
public interface QueryStore {

  /** The task that an id leads to, as it is now; empty if it is unknown or has been pruned. */
  Optional<StoredTask> find(UUID id);

  /** The known ones of these tasks, in no order. */
  List<StoredTask> findAll(Collection<UUID> ids);

  /** The arguments of a task; empty if the task is unknown or its arguments were removed. */
  Optional<Content> content(UUID id);

  /**
   * Tasks, newest first, without results and traces. A long search may end with fewer tasks than
   * the limit, and a place from which to continue.
   */
  FoundTasks list(TaskQuery query);

  /** How many tasks are in each state; from a limit on an estimate, which is at least the limit. */
  Map<TaskState, Integer> counts(int limit);

  /** The known attempts of a task, oldest first. */
  List<Attempt> attempts(StoredTask task);

  /** What an attempt has logged, a JSON array as text; empty if its log was not kept. */
  Optional<String> log(StoredTask task, int attempt);

  /** A sealed group as it is now; empty if it is unknown or has been pruned. */
  Optional<TaskGroup> findGroup(UUID id);

  /**
   * Sealed groups, newest first.
   *
   * @param before only older groups than this one, or null
   */
  List<TaskGroup> listGroups(@Nullable UUID before, int limit);

  /**
   * Parts of a group with their results, in order, starting with the one that has item {@code
   * from}.
   */
  List<StoredTask> parts(UUID group, int from, int limit);

  /** The tasks that those of the ids lead to whose calls were duplicates. */
  default Map<UUID, UUID> aliases(Collection<UUID> ids) {
    return Map.of();
  }

  /** Whether another task has run the call of this one again. */
  default boolean isRetried(UUID id) {
    return false;
  }

  /** Whether a cancel has left it to a worker to end this task. */
  default boolean isCancelRequested(UUID id) {
    return false;
  }
}
