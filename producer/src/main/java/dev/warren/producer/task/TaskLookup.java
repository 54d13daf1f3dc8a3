package dev.warren.producer.task;

import dev.warren.engine.intake.IntakeBarrier;
import dev.warren.engine.observe.ObservedTasks;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Finds the task that a path names. Blocks for the database. */
@Component
public final class TaskLookup {

  private final QueryStore store;
  private final ObservedTasks observed;
  private final IntakeBarrier intake;
  private final ReadLimiter readLimiter;

  TaskLookup(
      QueryStore store, ObservedTasks observed, IntakeBarrier intake, ReadLimiter readLimiter) {
    this.observed = observed;
    this.intake = intake;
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

  /** As {@link #find}; empty if the task is unknown, and not on its way through the intake. */
  public Optional<StoredTask> known(UUID id) {
    Optional<StoredTask> found = readLimiter.call(() -> store.find(id));
    if (found.isPresent() || readLimiter.call(() -> observed.find(id)).isPresent()) {
      return found;
    }
    if (!intake.passed().join()) {
      throw new ProblemException(Problem.OVERLOADED, IntakeBarrier.UNSURE).with("id", id);
    }
    return readLimiter.call(() -> store.find(id));
  }

  /** The id under which a task's changes are announced. */
  UUID own(UUID id) {
    return known(id).map(StoredTask::id).orElse(id);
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
