package dev.warren;

import java.sql.Connection;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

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
 * <p>Calls reach the engine through the broker. An engine in the same application takes most of
 * them without it. Those that need its answer throw {@link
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
   * @throws WarrenException.OutcomeUnknownException if the broker's answer was lost, or no engine
   *     answers to a call with an id. Only after this exception may the task run. Enqueue the call
   *     again {@link TaskCall#withId with its id}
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
   * is no transaction: after an exception, {@link PartlyStoredException#of} says which of them are
   * stored. Calls with an {@link TaskCall#idempotencyKey} can all be enqueued again.
   *
   * @throws WarrenException as {@link #enqueue}, for the first call that fails
   */
  <R> List<TaskId<R>> enqueueAll(Iterable<? extends TaskCall<R>> calls);

  /** As {@link #map(TaskCall, Iterable)}, for a call without options. */
  default <T extends @Nullable Object, R> StoredMap<R> map(TaskRef<R> task, Iterable<T> items) {
    return map(task.with(), items);
  }

  /** As {@link #map(TaskCall, Iterable, int)}, where each item is a task of its own. */
  default <T extends @Nullable Object, R> StoredMap<R> map(TaskCall<R> call, Iterable<T> items) {
    return map(call, items, 1);
  }

  /**
   * Stores a call for each of any number of items, which are read as they are sent. Blocks until
   * all are stored; none runs before. This is no part of the caller's transaction.
   *
   * <p>If a map has the call's {@link TaskCall#idempotencyKey} already, returns that map. So a
   * program that is started again finds its map. A {@code Collection} must then have the same
   * items, and a {@code List} the same order; any other {@code Iterable} is not read.
   *
   * @param call each item follows its arguments. Its retries and time limits count for each item
   * @param chunkSize items in a message: 1 to 1,000. They share one stored task, which suits very
   *     many small items. Under a limit or in order it must be 1
   * @throws IllegalArgumentException if the call has keyword arguments or an id
   * @throws WarrenException.TaskRefusedException if an option is wrong, the store is full, or the
   *     key is that of a map with other items, arguments, headers or another key
   * @throws WarrenException.EngineUnavailableException if no engine answers for the publish timeout
   * @throws WarrenException.OutcomeUnknownException if the last answer was lost, so that the map
   *     may run
   */
  <T extends @Nullable Object, R> StoredMap<R> map(
      TaskCall<R> call, Iterable<T> items, int chunkSize);

  /** Returns the map or the group of an id; empty if there is none, or it finished too long ago. */
  <R> Optional<StoredMap<R>> findMap(String id, TaskRef<R> task);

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
   * Passes a task's status to a listener: the present one, and then each change until the task has
   * finished. Never blocks. The listener gets one call at a time, on a thread of Warren, and may
   * block. It skips the changes that are outdated by then, but never the last.
   *
   * @return completes with the last status, after the listener has had it. It fails as a handle of
   *     {@link #result} does if the task is unknown or no engine answers, and with what the
   *     listener throws. Cancel it to stop watching; the task goes on
   */
  <R> CompletableFuture<TaskStatus<R>> watch(
      TaskId<R> id, Consumer<? super TaskStatus<R>> listener);

  /** As {@link #watch}, for each subscriber. One without demand gets the newest status later. */
  default <R> Flow.Publisher<TaskStatus<R>> changes(TaskId<R> id) {
    return new StatusPublisher<>(listener -> watch(id, listener));
  }

  /**
   * Returns a page of tasks, the newest first. A task that is still in an outbox is not among them.
   *
   * <p>An engine in the same application always allows this and the following calls. Any other
   * needs a permission in its {@code warren.producer.allow-clients}; this one needs {@code search}.
   *
   * @throws WarrenException.RequestRefusedException if the query is wrong, or is not allowed
   * @throws WarrenException.EngineUnavailableException if no engine answers within 5 s
   */
  Page<TaskStatus<?>> search(TaskQuery query);

  /** Counts the tasks of a query, whatever its page is. Needs the permission {@code search}. */
  TaskCount count(TaskQuery query);

  /**
   * Returns the steps of a durable task or a workflow, in the order of their beginning. Other tasks
   * have none. Needs the permission {@code search}.
   *
   * @throws WarrenException.NoSuchTaskException if no task has this id
   */
  List<TaskStep> steps(TaskId<?> id);

  /**
   * Cancels all unfinished tasks of a query that exist now. Blocks while the engine works on them,
   * up to 10,000 a second. Needs the permission {@code bulk}.
   *
   * @throws IllegalArgumentException if the query names a page, which would not bound it
   * @throws WarrenException.OutcomeUnknownException if the engine falls silent, or makes no
   *     progress for 30 s. The operation goes on, and the console shows it
   */
  BulkResult cancelAll(TaskQuery query);

  /**
   * As {@link #cancelAll}: retries the finished tasks of a query that names their state, each once.
   */
  BulkResult retryAll(TaskQuery query);

  /** As {@link #cancelAll}: deletes the finished tasks of a query that names their state. */
  BulkResult deleteAll(TaskQuery query);

  /** As {@link #cancelAll}: lets the held tasks of a query go on, unless they need a choice. */
  BulkResult resumeAll(TaskQuery query);

  /** As above, with one choice for all. It skips the tasks that lack the chosen step. */
  BulkResult resumeAll(TaskQuery query, RepairChoice choice);

  /** Lets no more tasks of a queue begin, on any worker. Needs the permission "queues". */
  void pauseQueue(String queue, String reason);

  /** Ends the pause of a queue, if it has one. Needs the permission "queues". */
  void resumeQueue(String queue);

  /** Returns the schedules. Their changes go the way of this object's {@code enqueue}. */
  Schedules schedules();

  /** Returns the limits. */
  Limits limits();

  /**
   * Cancels a task. One that has not begun never runs, and one that runs is interrupted.
   *
   * @return false if the task had finished before
   * @throws WarrenException.EngineUnavailableException if the outcome is unknown; cancel it again
   * @throws WarrenException.NoSuchTaskException if no task has this id
   */
  boolean cancel(TaskId<?> id);

  /**
   * Stores the call of a finished task again, and returns the id of the new task. Each call does
   * so, even for a task that has run again already; {@link #retryUnlessRetried} and {@link
   * #retryAll} leave those out.
   *
   * @throws WarrenException.NoSuchTaskException if no task has this id
   * @throws WarrenException.TaskRefusedException if it has not finished, or its arguments are gone
   */
  <R> TaskId<R> retry(TaskId<R> id);

  /**
   * As {@link #retry}, but returns empty if the task has run again already, alone or with its
   * parent. Of any number of such calls, also at the same time, one stores a task.
   */
  <R> Optional<TaskId<R>> retryUnlessRetried(TaskId<R> id);

  /**
   * Gives a signal to a durable task. Blocks until the engine has committed it. In a transaction,
   * it enqueues {@link Signal#to} instead, so a refusal shows later, as a failed task. The task's
   * next wait for this signal takes it, also a wait that begins later. Each signal ends one wait.
   * The engine logs a warning if the task waits for other signals.
   *
   * @param value not null, and at most 256 KiB as JSON
   * @throws WarrenException.NoSuchTaskException if no task has this id
   * @throws WarrenException.TaskRefusedException if the task has finished, has got 10,000 signals,
   *     or waits for a value of another shape
   * @throws WarrenException.OutcomeUnknownException if no engine has answered
   */
  <T> void signal(TaskId<?> id, Signal<T> signal, T value);

  /**
   * Returns what a task has published last under a name; empty if it has not. Throws as {@link
   * #read}.
   */
  default <T> Optional<T> value(TaskId<?> id, TaskValue<T> value) {
    return value(id, value, Duration.ZERO);
  }

  /**
   * As above, but first waits until the task has published the value or has finished, at most for a
   * time.
   */
  <T> Optional<T> value(TaskId<?> id, TaskValue<T> value, Duration wait);

  /**
   * Returns the next part of a task's stream, of about 128 KiB at most. A stream that the task has
   * not appended to is empty.
   *
   * @param after an offset; 0 for the beginning
   * @param wait how long to wait for an event, or for the task's end
   * @throws WarrenException.NoSuchTaskException if no task has this id
   * @throws WarrenException.EngineUnavailableException if no engine answers for 5 s; while there is
   *     time to wait, for 30 s
   * @throws WarrenException.TaskRefusedException if the store has removed the task's output to save
   *     space
   * @throws WarrenException.EncodingException if a chunk does not fit the type, or this process
   *     lacks its codec
   */
  <T> StreamPage<T> read(TaskId<?> id, TaskStream<T> stream, long after, Duration wait);

  /**
   * Returns the events of a task's stream after an offset; 0 is the beginning. Taking an event
   * blocks until there is one, or the thread is interrupted, and throws as {@link #read}. The
   * events end when the task has finished, in whatever state. They hold no resource.
   */
  default <T> Stream<StreamEvent<T>> follow(TaskId<?> id, TaskStream<T> stream, long after) {
    Iterator<StreamEvent<T>> events =
        new Iterator<>() {
          private StreamPage<T> page = new StreamPage<>(List.of(), after, false);
          private Iterator<StreamEvent<T>> rest = page.events().iterator();

          @Override
          public boolean hasNext() {
            while (!rest.hasNext() && !page.isLast()) {
              page = read(id, stream, page.next(), ChronoUnit.FOREVER.getDuration());
              rest = page.events().iterator();
            }
            return rest.hasNext();
          }

          @Override
          public StreamEvent<T> next() {
            if (!hasNext()) {
              throw new NoSuchElementException();
            }
            return rest.next();
          }
        };
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(events, Spliterator.ORDERED), false);
  }

  /**
   * Lets a {@link TaskStatus#isHeld held} task go on behind its last recorded step.
   *
   * @return false if the task is not held
   * @throws WarrenException.NoSuchTaskException if no task has this id
   * @throws WarrenException.TaskRefusedException if it needs a {@link RepairChoice}. The message
   *     says what each choice repeats and keeps
   */
  boolean resume(TaskId<?> id);

  /**
   * As above, with a choice.
   *
   * @throws WarrenException.TaskRefusedException if the task lacks the chosen step
   */
  boolean resume(TaskId<?> id, RepairChoice choice);

  /**
   * Ends a {@link TaskStatus#isHeld held} task as failed, with its error. If Warren has cut its
   * last run short, a worker first replays it to find its undo calls, as after a cancel.
   *
   * @param undo whether the calls of its {@code undoWith} run
   * @return false if the task is not held
   * @throws WarrenException.NoSuchTaskException if no task has this id
   */
  boolean fail(TaskId<?> id, boolean undo);

  /**
   * Returns these tasks with calls that ignore the caller's transaction. A task may begin before
   * the commit, and also runs after a rollback. In a transaction, this is the only way to make a
   * change that cannot join it, such as {@link #cancel}.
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
