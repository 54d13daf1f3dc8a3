package dev.warren.client.stored;

import dev.warren.AsyncResult;
import dev.warren.BulkResult;
import dev.warren.Limits;
import dev.warren.Page;
import dev.warren.RepairChoice;
import dev.warren.Schedules;
import dev.warren.Signal;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.StreamPage;
import dev.warren.TaskCall;
import dev.warren.TaskCount;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.TaskStep;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stored tasks with another way to enqueue. All else goes to other stored tasks. In a transaction,
 * a change of the store takes that way too, or is refused.
 */
public abstract class ForwardingTasks implements StoredTasks {
  /** The tasks that answer what this class does not. */
  protected abstract StoredTasks others();

  /** Lets the engine get what this thread has committed, before a call that names no task. */
  protected void catchUp(boolean isForChange) {}

  /** Precedes each call that reads or changes the tasks of a query. */
  protected void beforeQuery(boolean isForChange) {
    catchUp(isForChange);
  }

  /** Lets the engine get a task, or throws, before a call that changes it or reads its value. */
  protected void requireStored(TaskId<?> id) {}

  /** Follows each change that may let tasks run. */
  protected void afterChange() {}

  /** Returns whether the caller has a transaction, in which {@code enqueue} takes part. */
  protected boolean hasOpenTransaction() {
    return false;
  }

  /** Refuses a change that a rollback of the caller's transaction would not undo. */
  final void requireNoTransaction(String call) {
    if (hasOpenTransaction()) {
      throw new IllegalStateException(
          "%1$s cannot join the caller's transaction, so a rollback would not undo it; call it after the commit, enqueue a task that calls it, or ignore the transaction with atOnce().%1$s(…)"
              .formatted(call));
    }
  }

  /** Lets the cancel of a new handle be refused in a transaction. */
  protected final <R> AsyncResult<R> guarded(AsyncResult<R> handle) {
    if (handle instanceof GuardedHandle stored) {
      stored.beforeCancel(() -> requireNoTransaction("cancel"));
    }
    return handle;
  }

  private <R> StoredMap<R> guarded(StoredMap<R> map) {
    return new GuardedMap<>(map, this::requireNoTransaction);
  }

  private <T> T change(String call, TaskId<?> id, Supplier<T> change) {
    requireNoTransaction(call);
    requireStored(id);
    return changed(change.get());
  }

  private BulkResult changeAll(String call, Supplier<BulkResult> change) {
    requireNoTransaction(call);
    beforeQuery(true);
    return changed(change.get());
  }

  private <T> T changed(T outcome) {
    afterChange();
    return outcome;
  }

  @Override
  public final <R> TaskId<R> enqueue(TaskCall<R> call) {
    return enqueueAll(List.of(call)).get(0);
  }

  @Override
  public <T extends @Nullable Object, R> StoredMap<R> map(
      TaskCall<R> call, Iterable<T> items, int chunkSize) {
    requireNoTransaction("map");
    return guarded(others().map(call, items, chunkSize));
  }

  @Override
  public <R> Optional<StoredMap<R>> findMap(String id, TaskRef<R> task) {
    return others().findMap(id, task).map(this::guarded);
  }

  @Override
  public <R> Optional<TaskStatus<R>> find(TaskId<R> id) {
    return others().find(id);
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id) {
    return guarded(others().result(id));
  }

  @Override
  public <R> CompletableFuture<TaskStatus<R>> watch(
      TaskId<R> id, Consumer<? super TaskStatus<R>> listener) {
    return others().watch(id, listener);
  }

  @Override
  public Page<TaskStatus<?>> search(TaskQuery query) {
    beforeQuery(false);
    return others().search(query);
  }

  @Override
  public TaskCount count(TaskQuery query) {
    beforeQuery(false);
    return others().count(query);
  }

  @Override
  public List<TaskStep> steps(TaskId<?> id) {
    return others().steps(id);
  }

  @Override
  public BulkResult cancelAll(TaskQuery query) {
    return changeAll("cancelAll", () -> others().cancelAll(query));
  }

  @Override
  public BulkResult retryAll(TaskQuery query) {
    return changeAll("retryAll", () -> others().retryAll(query));
  }

  @Override
  public BulkResult deleteAll(TaskQuery query) {
    return changeAll("deleteAll", () -> others().deleteAll(query));
  }

  @Override
  public BulkResult resumeAll(TaskQuery query) {
    return changeAll("resumeAll", () -> others().resumeAll(query));
  }

  @Override
  public BulkResult resumeAll(TaskQuery query, RepairChoice choice) {
    return changeAll("resumeAll", () -> others().resumeAll(query, choice));
  }

  @Override
  public void pauseQueue(String queue, String reason) {
    requireNoTransaction("pauseQueue");
    others().pauseQueue(queue, reason);
  }

  @Override
  public void resumeQueue(String queue) {
    requireNoTransaction("resumeQueue");
    others().resumeQueue(queue);
    afterChange();
  }

  @Override
  public Limits limits() {
    Limits its = others().limits();
    return its instanceof ClientLimits(Management engine, Consumer<String> guard)
        ? new ClientLimits(engine, guard.andThen(this::requireNoTransaction))
        : its;
  }

  @Override
  public Schedules schedules() {
    return schedules(this, others());
  }

  /** Returns the schedules of some tasks, with changes that go the way of other ones. */
  protected static Schedules schedules(StoredTasks way, StoredTasks owner) {
    Schedules its = owner.schedules();
    return its instanceof ClientSchedules known ? new ClientSchedules(way, known.engine()) : its;
  }

  @Override
  public boolean cancel(TaskId<?> id) {
    return change("cancel", id, () -> others().cancel(id));
  }

  @Override
  public <R> TaskId<R> retry(TaskId<R> id) {
    return change("retry", id, () -> others().retry(id));
  }

  @Override
  public <R> Optional<TaskId<R>> retryUnlessRetried(TaskId<R> id) {
    return change("retryUnlessRetried", id, () -> others().retryUnlessRetried(id));
  }

  @Override
  public <T> void signal(TaskId<?> id, Signal<T> signal, T value) {
    if (hasOpenTransaction()) {
      var _ = enqueue(signal.to(id, value));
      return;
    }
    requireStored(id);
    others().signal(id, signal, value);
    afterChange();
  }

  @Override
  public <T> Optional<T> value(TaskId<?> id, TaskValue<T> value, Duration wait) {
    requireStored(id);
    return others().value(id, value, wait);
  }

  @Override
  public <T> StreamPage<T> read(TaskId<?> id, TaskStream<T> stream, long after, Duration wait) {
    return others().read(id, stream, after, wait);
  }

  @Override
  public boolean resume(TaskId<?> id) {
    return change("resume", id, () -> others().resume(id));
  }

  @Override
  public boolean resume(TaskId<?> id, RepairChoice choice) {
    return change("resume", id, () -> others().resume(id, choice));
  }

  @Override
  public boolean fail(TaskId<?> id, boolean undo) {
    return change("fail", id, () -> others().fail(id, undo));
  }

  @Override
  public StoredTasks atOnce() {
    return others().atOnce();
  }

  @Override
  public StoredTasks afterCommit() {
    return others().afterCommit();
  }

  @Override
  public StoredTasks on(Connection connection) {
    return others().on(connection);
  }

  /** The error for a call that would wait for its own transaction. */
  public static IllegalStateException uncommitted(TaskId<?> id) {
    return new IllegalStateException(
        "task %s does not exist until the transaction that enqueued it has committed; ask for it after the commit"
            .formatted(id));
  }

  /** As {@link #catchUp}, for some tasks and all behind them. */
  static void catchUpAll(StoredTasks tasks, boolean isForChange) {
    for (StoredTasks next = tasks; next instanceof ForwardingTasks one; next = one.others()) {
      one.catchUp(isForChange);
    }
  }
}
