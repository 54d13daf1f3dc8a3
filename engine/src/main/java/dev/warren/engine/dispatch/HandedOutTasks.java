package dev.warren.engine.dispatch;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.CountedTask;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import java.time.Clock;
import java.util.List;
import java.util.UUID;

/** The tasks that a broker has, or a worker behind it. Thread-safe; blocks. */
public final class HandedOutTasks {
  private static final int BATCH = 500;
  private static final String HANDED_OUT =
      "select id from task where heard_at " + SqlValues.IS_SET + " and publish_at is null";

  /** It keeps its place before later tasks. No message of the earlier broker can claim it. */
  private static final String TAKE_BACK =
      """
      update task set publish_at = submitted_at, heard_at = null, state = ?, dispatch = ?,
        run_state = ?, stepless = ?, error_type = ?, error_message = ?,
        progress_current = ?, progress_total = ?
      where id = ?
      """;

  private static final TaskError ENDED =
      new TaskError(TaskError.WORKER_LOST, "the process that ran it has ended", null);

  private static final TaskError STOPPED =
      new TaskError(TaskError.WORKER_SHUTDOWN, "the process that ran it has stopped", null);

  private final Database database;
  private final OutboxClaims claims;
  private final AfterCommit after;
  private final Clock clock;

  public HandedOutTasks(Database database, OutboxClaims claims, AfterCommit after, Clock clock) {
    this.database = database;
    this.claims = claims;
    this.after = after;
    this.clock = clock;
  }

  /**
   * Makes some of them due again, because their broker is gone. Call it in a transaction.
   *
   * @param wereLost whether a run that had begun counts as one that has lost its worker
   * @return how many it has found
   */
  int takeBack(boolean wereLost) {
    List<UUID> ids =
        database.sql(HANDED_OUT + " limit " + BATCH + " for update").query(UUID.class).list();
    TaskReads reads = new TaskReads(database);
    claims.revokeCancelled(ids, DatabaseTime.micros(clock.instant()));
    List<StoredTask> tasks =
        reads.findAll(ids).stream().filter(task -> !task.state().isFinished()).toList();
    database.batch(
        TAKE_BACK,
        tasks,
        (to, task) -> {
          boolean hasBegun = task.state() == TaskState.STARTED;
          boolean isLost = hasBegun && wereLost;
          TaskError error =
              isLost ? ENDED : hasBegun && task.steps().isDurable() ? STOPPED : task.error();
          to.text(
              (isLost ? TaskState.RETRYING : hasBegun ? TaskState.QUEUED : task.state()).name());
          to.count(task.steps().current() + 1).text(task.steps().run().abandoned(isLost).text());
          to.flag(!task.steps().isDurable());
          to.text(error == null ? null : error.type()).text(error == null ? null : error.message());
          TaskRows.bindProgress(to, task.steps().isDurable() ? task.progress() : null)
              .id(task.id());
        });
    after.count(
        tasks.stream()
            .filter(task -> wereLost && task.state() == TaskState.STARTED)
            .map(task -> CountedTask.of(task, TaskOutcome.LOST))
            .toList());
    return ids.size();
  }

  /** Asks this engine's workers to stop the tasks that were cancelled while they ran. */
  void stopCancelled() {
    database.write(
        () ->
            after.stop(
                new TaskReads(database)
                    .findAll(
                        database
                            .sql(HANDED_OUT + " and cancel_requested")
                            .query(UUID.class)
                            .list())));
  }
}
