package dev.warren.producer.task;

import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Finds the task that a path names. Blocks for the database. */
@Component
public final class TaskLookup {

  private final QueryStore store;
  private final ReadLimiter readLimiter;

  TaskLookup(QueryStore store, ReadLimiter readLimiter) {
    this.store = store;
    this.readLimiter = readLimiter;
  }

  /**
   * The task as it is now.
   *
   * @throws ProblemException {@code task-not-found}, or {@code overloaded}
   */
  public StoredTask find(UUID id) {
    return known(id).orElseThrow(() -> unknown(id));
  }

  /** As {@link #find}; empty if the task is unknown. */
  public Optional<StoredTask> known(UUID id) {
    return readLimiter.call(() -> store.find(id));
  }

  /** The task that an id leads to, if its call was a duplicate. */
  Optional<UUID> alias(UUID id) {
    return Optional.ofNullable(readLimiter.call(() -> store.aliases(List.of(id))).get(id));
  }

  /** The id under which a task's changes are announced. */
  UUID own(UUID id) {
    return alias(id).orElse(id);
  }

  static ProblemException unknown(UUID id) {
    return new ProblemException(
            Problem.TASK_NOT_FOUND, "no task has this id, or it finished too long ago")
        .with("id", id);
  }

  static boolean isUnknown(ProblemException problem) {
    return problem.type().equals(Problem.TASK_NOT_FOUND.type());
  }
}
