package dev.warren.engine.result;

import dev.warren.engine.task.StoredTask;
import dev.warren.wire.step.Life;
import java.util.Collection;

/** Asks all workers to skip or stop tasks. */
@FunctionalInterface
public interface TaskRevoker {

  /**
   * Sends the request to the workers that are connected now.
   *
   * @param messageIds the ids in the messages of the tasks
   */
  public void revoke(Collection<String> messageIds);

  /** As {@link #revoke}, for stored tasks; does nothing if there are none. */
  default void revokeAll(Collection<StoredTask> tasks) {
    if (!tasks.isEmpty()) {
      revoke(tasks.stream().map(TaskRevoker::messageId).toList());
    }
  }

  private static String messageId(StoredTask task) {
    String id = task.idInMessage().toString();
    return task.life() != null && task.mayHaveForerunner() ? Life.ofRevoked(id, task.life()) : id;
  }
}
