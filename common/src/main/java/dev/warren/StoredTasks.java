package dev.warren;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;

/**
 * Tasks that an engine keeps in its database, as it keeps those of the REST API. They outlive this
 * process, any process can look them up, and the console shows, cancels and retries them.
 * Thread-safe.
 *
 * <pre>{@code
 * TaskId<Receipt> id = tasks.enqueue(CONFIRM.with(7).label("customer", "7"));
 * Receipt receipt = tasks.result(id).get(Duration.ofSeconds(10));
 * }</pre>
 *
 * <p>In a Spring application, {@code enqueue} inside a transaction writes to an outbox in the
 * application's database, so that the task runs only if the transaction commits. Without an outbox,
 * and in a read-only transaction, it throws {@link IllegalStateException}.
 *
 * <p>All calls reach the engine through the broker. Those that need its answer throw {@link
 * WarrenException.EngineUnavailableException} if there is none within 5 s.
 */
public interface StoredTasks {

  /**
   * Stores a task. Blocks until the engine has committed it. If no engine answers within 2 s,
   * returns once the broker has the task, which an engine stores later. While its queue is full,
   * the task waits in the store.
   *
   * @throws WarrenException.TaskRefusedException if the call is refused, with the reason. A
   *     transaction learns of a wrong option, but not of a missing queue or limit
   * @throws WarrenException.EngineUnavailableException if no engine has ever run on this broker
   * @throws WarrenException.StoreFullException if too many tasks are unfinished
   * @throws WarrenException.BrokerUnavailableException if the broker is away for the publish
   *     timeout
   * @throws WarrenException.OutcomeUnknownException if the broker's answer was lost. Only after
   *     this exception may the task run. Enqueue the call again {@link TaskCall#withId with its id}
   * @throws WarrenException.EncodingException if the arguments are not JSON, or too large
   * @throws IllegalArgumentException if the call has callbacks, which would die with this process
   */
  <R> TaskId<R> enqueue(TaskCall<R> call);

  /** Stores a chain as one task with a child for each link; see {@link Workflows}. */
  default <R> TaskId<R> enqueue(Chain<R> chain) {
    return enqueue(Workflows.call(chain));
  }

  /** As above, for a group. */
  default <R> TaskId<List<R>> enqueue(Group<R> group) {
    return enqueue(Workflows.call(group));
  }

  /** As above, for a chord. */
  default <R> TaskId<R> enqueue(Chord<R> chord) {
    return enqueue(Workflows.call(chord));
  }

  /**
   * Stores many tasks, much faster than one by one, and returns their ids in the same order. This
   * is no transaction: after an exception, some of them may be stored. Calls with an {@link
   * TaskCall#idempotencyKey} can all be enqueued again.
   *
   * @throws WarrenException as {@link #enqueue}, for the first call that fails
   */
  <R> List<TaskId<R>> enqueueAll(Iterable<? extends TaskCall<R>> calls);

  /** Returns a task as it is now; empty if no task has this id, or it finished too long ago. */
  <R> Optional<TaskStatus<R>> find(TaskId<R> id);

  /**
   * Returns a handle for a task's result. Never blocks. The handle fails with {@link
   * WarrenException.NoSuchTaskException} for an unknown id, and with {@link
   * WarrenException.EngineUnavailableException} if no engine answers for the publish timeout. The
   * task is not affected by that, and a new handle may be asked for.
   *
   * @throws WarrenException if this process waits for {@link WarrenSettings#maxPending} results
   *     already
   */
  <R> AsyncResult<R> result(TaskId<R> id);

  /**
   * Cancels a task. One that has not begun never runs, and one that runs is interrupted.
   *
   * @return false if the task had finished before
   * @throws WarrenException.EngineUnavailableException if the outcome is unknown; cancel it again
   * @throws WarrenException.NoSuchTaskException if no task has this id
   */
  boolean cancel(TaskId<?> id);

  /**
   * Stores the call of a finished task again, and returns the id of the new task.
   *
   * @throws WarrenException.NoSuchTaskException if no task has this id
   * @throws WarrenException.TaskRefusedException if it has not finished, or its arguments are gone
   */
  <R> TaskId<R> retry(TaskId<R> id);

  /**
   * Gives a signal to a durable task. Blocks until the engine has committed it, and is no part of
   * the caller's transaction; for that, enqueue {@link Signal#to}. The task's next wait for this
   * signal takes it, also a wait that begins later. Each signal ends one wait.
   *
   * @param value not null, and at most 256 KiB as JSON
   * @throws WarrenException.NoSuchTaskException if no task has this id
   * @throws WarrenException.TaskRefusedException if the task has finished, or has got 10,000
   *     signals
   * @throws WarrenException.OutcomeUnknownException if no engine has answered
   */
  default <T> void signal(TaskId<?> id, Signal<T> signal, T value) {
    throw new UnsupportedOperationException(getClass().getName() + " sends no signals");
  }

  /**
   * Lets a {@link TaskStatus#isHeld held} task go on behind its last recorded step.
   *
   * @return false if the task is not held
   * @throws WarrenException.NoSuchTaskException if no task has this id
   */
  default boolean resume(TaskId<?> id) {
    throw new UnsupportedOperationException(getClass().getName() + " holds no tasks");
  }

  /**
   * Ends a {@link TaskStatus#isHeld held} task as failed, with its error.
   *
   * @param undo whether the calls of its {@code undoWith} run
   * @return false if the task is not held
   * @throws WarrenException.NoSuchTaskException if no task has this id
   */
  default boolean fail(TaskId<?> id, boolean undo) {
    throw new UnsupportedOperationException(getClass().getName() + " holds no tasks");
  }

  /**
   * Returns these tasks with an {@code enqueue} that ignores the caller's Spring transaction. The
   * task may begin before the commit, and also runs after a rollback.
   */
  default StoredTasks atOnce() {
    return this;
  }

  /**
   * Returns these tasks with an {@code enqueue} that keeps the task in memory until the caller's
   * Spring transaction has committed. This needs no outbox. But the task is lost if this process
   * dies just then, or if the broker does not take it, which is logged as an error. Outside a
   * transaction, the task is stored at once.
   *
   * @throws UnsupportedOperationException outside a Spring application
   */
  default StoredTasks afterCommit() {
    throw new UnsupportedOperationException(
        "afterCommit() needs the StoredTasks of a Spring application; without Spring, use"
            + " dev.warren.jdbc.Outbox");
  }

  /**
   * Returns these tasks with an {@code enqueue} that writes to the outbox on a connection of plain
   * JDBC. The task runs if the caller commits that connection. Not thread-safe.
   *
   * @throws IllegalStateException if there is no outbox. Spring applications get one with
   *     warren-jdbc-spring-boot-starter, and others from {@code dev.warren.jdbc.Outbox}
   */
  default StoredTasks on(Connection connection) {
    throw new IllegalStateException(
        "on(connection) needs an outbox: add dev.warren:warren-jdbc-spring-boot-starter, or without"
            + " Spring use dev.warren.jdbc.Outbox of dev.warren:warren-jdbc");
  }
}
