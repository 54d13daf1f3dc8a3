package dev.warren.engine.accept;

import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.wire.RefusalException;
import java.time.Instant;
import java.util.UUID;

/** A call that is submitted once more keeps its options, except those for its timing. */
public final class Resubmission {

  private Resubmission() {}

  /** The same call as a new task, which the outbox publishes. */
  public static NewRow row(UUID id, StoredTask earlier, Content content, Instant now) {
    return NewRow.due(
        StoredTask.submitted(
            id, earlier.task(), earlier.queue(), options(earlier), DatabaseTime.micros(now), null),
        content.ofCall(earlier).args(),
        content.kwargs());
  }

  /** Why a call does not run again. */
  public static String duplicateOf(UUID holder) {
    return "task %s holds its unique key; wait for that task, or cancel it".formatted(holder);
  }

  public static RefusalException argumentsRemoved(UUID task) {
    return new RefusalException(
            RefusalException.Refusal.ARGUMENTS_REMOVED,
            "the arguments of this task are removed (warren.producer.max-finished-bytes); submit it anew")
        .with("id", task);
  }

  /** The options of a task that runs again now. */
  public static TaskOptions options(StoredTask task) {
    return untimed(task.options(), new TaskOrigin(null, null, task.id()));
  }

  /** The same options without a start and an expiry. */
  public static TaskOptions untimed(TaskOptions earlier, TaskOrigin origin) {
    return earlier.with(draft -> {
      draft.eta = null;
      draft.expires = null;
      draft.flow = draft.flow.undebounced();
      draft.origin = origin;
    });
  }
}
