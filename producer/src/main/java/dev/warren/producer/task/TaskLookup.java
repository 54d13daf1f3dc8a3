package dev.warren.producer.task;

import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the task that a path names. Blocks for the database. */
@Component
public record TaskLookup(QueriesApi queries, ReadLimiter readLimiter) {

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
    Optional<StoredTask> found = readLimiter.call(() -> queries.find(id));
    if (found.isPresent() || readLimiter.call(() -> queries.findObserved(id)).isPresent()) {
      return found;
    }
    if (!queries.intakePassed().join()) {
      throw new ProblemException(Problem.OVERLOADED, QueriesApi.UNSURE).with("id", id);
    }
    return readLimiter.call(() -> queries.find(id));
  }

  /** The id under which a task's changes are announced. */
  UUID own(UUID id) {
    return known(id).map(StoredTask::id).orElse(id);
  }

  /** Returns the direct task that workers have reported. Throws as {@link #find} does. */
  public StoredTask observed(UUID id) {
    return readLimiter.call(() -> queries.findObserved(id)).orElseThrow(() -> unknown(id));
  }

  /** Returns the id that a path names: a UUID, or the id that the caller of a direct task chose. */
  public UUID anyId(String text) {
    UUID id = QueriesApi.observedId(text);
    return id.toString().equalsIgnoreCase(text) || messageId(id) != null ? id : Parameters.id(text);
  }

  /** Returns the id that the task's caller chose; null if it is the text of the UUID. */
  public @Nullable String messageId(UUID id) {
    return readLimiter.call(() -> queries.messageId(id)).orElse(null);
  }

  static ProblemException unknown(UUID id) {
    return ProblemException.of(QueriesApi.unknown(id));
  }

  static boolean isUnknown(ProblemException problem) {
    return problem.type().equals(Problem.TASK_NOT_FOUND.type());
  }
}
