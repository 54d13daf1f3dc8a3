package dev.warren.engine.task;

import java.time.Instant;
import java.util.List;

/**
 * What a write of tasks means for their parents, children and retries, in the same transaction.
 * Those rules write tasks in turn, so the classes that write know only this interface.
 */
public interface Relatives {
  /** These tasks are inserted. */
  void added(List<NewRow> rows);

  /** These tasks have changed, and are written. */
  void changed(List<StoredTask> tasks, Instant now);

  /** This task is cancelled, but ends only after its undo replay. Its children need not wait. */
  void cancelChildren(StoredTask task, Instant now);

  /** Makes a cancelled task due for its undo replay, and returns it as it is then. */
  StoredTask wake(StoredTask task, Instant now);
}
