package dev.warren.engine.submit;

import dev.warren.engine.FailPoint;
import dev.warren.engine.db.Database;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.Deadline;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Inserts a task as running if it finds a free slot, which saves the commit of its claim. For one
 * process on PostgreSQL. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> The task is published before its insert, and reaches a slot as any task does. So
 *       it passes no waiting task, pause or limit.
 *   <li><b>I2</b> It does not begin before its commit, because in one process each run claims
 *       first. The message of a task that was never stored is dropped there.
 *   <li><b>I3</b> Its claim, a reply about it, or the end of a short wait inserts it, whichever is
 *       first. The others wait for that.
 * </ol>
 */
@NullMarked
public final class EagerStart {

  private static final Duration MAX_WAIT = Duration.ofMillis(2);

  /** While all slots are busy, callers spend at most a hundredth of their time waiting for one. */
  private static final Duration BACKOFF = MAX_WAIT.multipliedBy(100);

  private final DurableTasks tasks;
  private final boolean isEnabled;

  // Both are written by the one thread that stores the application's own calls.
  private volatile @Nullable PendingInsert pending;
  private volatile Deadline backoff = Deadline.in(Duration.ZERO);

  public EagerStart(Broker broker, Database database, DurableTasks tasks, ResultUpdates results) {
    this.tasks = tasks;
    this.isEnabled = broker.inProcess() != null && database.isPostgres();
    results.beforeUpdate(this::awaitInsert);
  }

  public boolean isEnabled() {
    return isEnabled;
  }

  /** Returns whether to try it for a new task that its writer may publish. */
  boolean suits(NewRow row) {
    return isEnabled
        && backoff.hasPassed()
        && row.task().options().expires() == null
        && !PlanFormat.is(row.task().task());
  }

  /**
   * Publishes a task, and blocks until it is inserted.
   *
   * @param insert commits the task as given, on any thread, and returns whether its id was new
   */
  void publishAndInsert(StoredTask task, Runnable publish, Predicate<StoredTask> insert) {
    PendingInsert next = new PendingInsert(task, insert);
    pending = next;
    try {
      publish.run();
      if (!next.await(MAX_WAIT)) {
        backoff = Deadline.in(BACKOFF);
      }
    } finally {
      pending = null;
    }
  }

  /** Returns the answer to a claim that has inserted its task; null if the store has to decide. */
  public @Nullable StepAnswer tryClaim(StepRequest request) {
    PendingInsert insert = pendingOf(request.task());
    if (insert == null) {
      return null;
    }
    DurableTasks.Claimed claimed = tasks.claimNew(insert.task(), request);
    if (!insert.run(claimed.task())) {
      return null;
    }
    FailPoint.EAGER_COMMITTED.hit();
    return claimed.answer();
  }

  private void awaitInsert(UUID id) {
    PendingInsert insert = pendingOf(id);
    if (insert != null) {
      insert.run(insert.task());
    }
  }

  private @Nullable PendingInsert pendingOf(UUID id) {
    PendingInsert insert = pending;
    return insert != null && insert.task().id().equals(id) ? insert : null;
  }
}
