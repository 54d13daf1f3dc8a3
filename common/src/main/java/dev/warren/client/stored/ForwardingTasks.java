package dev.warren.client.stored;

import dev.warren.AsyncResult;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;

/** Stored tasks with another way to enqueue. All else goes to other stored tasks. */
public abstract class ForwardingTasks implements StoredTasks {
  /** The tasks that answer what this class does not. */
  protected abstract StoredTasks others();

  @Override
  public final <R> TaskId<R> enqueue(TaskCall<R> call) {
    return enqueueAll(List.of(call)).get(0);
  }

  @Override
  public <R> Optional<TaskStatus<R>> find(TaskId<R> id) {
    return others().find(id);
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id) {
    return others().result(id);
  }

  @Override
  public boolean cancel(TaskId<?> id) {
    return others().cancel(id);
  }

  @Override
  public <R> TaskId<R> retry(TaskId<R> id) {
    return others().retry(id);
  }

  @Override
  public <T> void signal(TaskId<?> id, Signal<T> signal, T value) {
    others().signal(id, signal, value);
  }

  @Override
  public boolean resume(TaskId<?> id) {
    return others().resume(id);
  }

  @Override
  public boolean fail(TaskId<?> id, boolean undo) {
    return others().fail(id, undo);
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
}
