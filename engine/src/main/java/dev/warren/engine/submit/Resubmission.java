package dev.warren.engine.submit;

import dev.warren.engine.store.DatabaseTime;
import dev.warren.engine.store.NewRow;
import dev.warren.engine.store.StoredTask;
import dev.warren.engine.store.SubmissionStore.Content;
import dev.warren.engine.store.TaskOptions;
import dev.warren.engine.store.TaskOrigin;
import java.time.Instant;
import java.util.UUID;

/** A call that is submitted once more keeps its options, except those for its timing. */
public final class Resubmission {

  private Resubmission() {}

  /** The same call as a new task, which the outbox publishes. */
  public static NewRow row(UUID id, StoredTask earlier, Content content, Instant now) {
    Instant submitted = DatabaseTime.micros(now);
    return new NewRow(
        StoredTask.submitted(
            id, earlier.task(), earlier.queue(), options(earlier), submitted, null),
        content.args(),
        content.kwargs(),
        submitted,
        true,
        null);
  }

  /** Why a call does not run again. */
  public static String duplicateOf(UUID holder) {
    return "task %s holds its unique key; wait for that task, or cancel it".formatted(holder);
  }

  /** The options of a task that runs again now. */
  public static TaskOptions options(StoredTask task) {
    return untimed(task.options(), new TaskOrigin(null, null, task.id()));
  }

  /** The same options without a start and an expiry. */
  public static TaskOptions untimed(TaskOptions earlier, TaskOrigin origin) {
    return new TaskOptions(
        earlier.priority(),
        null,
        null,
        earlier.softTimeLimit(),
        earlier.timeLimit(),
        earlier.maxRetries(),
        earlier.labels(),
        earlier.headers(),
        earlier.onFailure(),
        earlier.flow().undebounced(),
        origin);
  }
}
