package dev.warren.engine.result;

import dev.warren.engine.task.StoredTask;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Cancels tasks in the store, which is final for those that have not started. Then it asks all
 * workers to skip or stop them. Thread-safe; blocks for the database.
 */
public interface Cancellations {

  /**
   * The effect of a cancellation.
   *
   * @param task in its new state
   * @param ended whether this call revoked it
   * @param requested whether it is running, so that its worker has to stop it
   */
  record Cancelled(StoredTask task, boolean ended, boolean requested) {}

  /** Returns empty if the task is unknown. */
  Optional<Cancelled> cancel(UUID task);

  /** Cancels all unfinished parts of a group. */
  List<Cancelled> cancelGroup(UUID group);
}
