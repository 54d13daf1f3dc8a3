package dev.warren.worker;

import dev.warren.Chain;
import dev.warren.Group;
import dev.warren.StreamEvent;
import dev.warren.TaskCall;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.WarrenException;
import dev.warren.wire.WireFormat;
import dev.warren.worker.current.CurrentTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Information about the running task, and the means to report its progress. A {@link Task} method
 * gets the context by declaring a parameter of this type, in any position. Callers do not see that
 * parameter and pass no argument for it.
 *
 * <pre>{@code
 * @Task("files.import")
 * public int importAll(List<String> files, TaskContext context) { ... }
 * }</pre>
 *
 * <p>Thread-safe: a task may pass the context to its own threads. After the task has ended,
 * progress reports have no effect.
 */
public interface TaskContext extends KotlinSteps {

  /**
   * Returns the context of the task that runs on this thread. A method of a shared interface has no
   * parameter for it.
   *
   * @throws IllegalStateException if no task runs on this thread
   */
  static TaskContext current() {
    if (CurrentTask.get() instanceof TaskContext context) {
      return context;
    }
    throw new IllegalStateException(
        "no task runs on this thread; pass the context to threads that a task starts");
  }

  /**
   * The task's id, which is the same in every attempt. A task can use it to detect an earlier
   * attempt. Each item of a map has its own.
   */
  String id();

  /** The name of the task; in a map, of the task that runs for each item. */
  default String name() {
    return ""; // for doubles in tests
  }

  /**
   * The number of this attempt: 1 for the first, more after retries and lost workers. A lost worker
   * counts even if it held the task without having begun it.
   */
  int attempt();

  /**
   * The id of the first task in a sequence of follow-up tasks; the task's own id if it follows
   * none.
   */
  default String rootId() {
    return id();
  }

  /**
   * A number from 0 on that no other running task of this worker has, to choose a GPU for instance.
   * Threads and child processes count apart, and a child keeps its number for life.
   */
  default int slot() {
    return 0;
  }

  /** The id of the task that this one follows, or null. */
  default @Nullable String parentId() {
    return null;
  }

  /** The id of the task's group, or null. */
  default @Nullable String groupId() {
    return null;
  }

  /** The task's place in its group, from 0 on, or null. */
  default @Nullable Integer groupIndex() {
    return null;
  }

  /** The id of the schedule that submitted the task, or null. */
  default @Nullable String scheduleId() {
    return headers().get(WireFormat.SCHEDULE) instanceof String id ? id : null;
  }

  /**
   * The tick of the schedule that the task belongs to, or null. This is the nominal timestamp: the
   * task may begin later.
   */
  default @Nullable Instant scheduledFor() {
    return headers().get(WireFormat.SCHEDULED_FOR) instanceof String tick
        ? Instant.parse(tick)
        : null;
  }

  /** How often the task has been retried after a failure; lost workers do not count. */
  default int retries() {
    return 0;
  }

  /** The priority that the task was sent with, or null. */
  default @Nullable Integer priority() {
    return null;
  }

  /**
   * The headers that the caller set, as with Celery's {@code apply_async(headers=…)}, and Celery's
   * stamps. Values are strings, numbers, booleans, lists, maps and nulls.
   */
  default Map<String, @Nullable Object> headers() {
    return Map.of();
  }

  /**
   * The properties of the task's message by Celery's names, as {@code app_id}, and {@code
   * delivery_info}: a map with {@code exchange}, {@code routing_key} (the queue), {@code priority}
   * and {@code redelivered}.
   */
  default Map<String, @Nullable Object> properties() {
    return Map.of();
  }

  /** The queue for the reply to the task's caller, or null. */
  default @Nullable String replyTo() {
    return null;
  }

  /** How long one attempt may run before an interrupt asks it to end, or null. */
  default @Nullable Duration softTimeLimit() {
    return null;
  }

  /** How long one attempt may run, or null. */
  default @Nullable Duration timeLimit() {
    return null;
  }

  /**
   * When this attempt reaches its soft or hard time limit, whichever is earlier; null without a
   * limit. A task can derive its own timeouts from this deadline.
   */
  default @Nullable Instant deadline() {
    return null; // for doubles in tests
  }

  /**
   * Ends this task, and runs another one in its place, like Celery's {@code self.replace}. The
   * replacement has this task's id, replies to its caller, and takes over its follow-up tasks.
   *
   * <pre>{@code return context.replaceWith(CONVERT.with(file));}</pre>
   *
   * <p>Never returns: throws an exception that the task must not catch. If the task method is
   * {@code @Transactional}, its transaction commits before the replacement is sent. Inside any
   * other transaction the exception causes a rollback, and the task then fails.
   */
  default <R> R replaceWith(TaskCall<R> call) {
    return replaceWith(Chain.of(call));
  }

  /** As above, with a chain of tasks: the last task replies to the caller. */
  default <R> R replaceWith(Chain<R> chain) {
    throw new IllegalStateException("this task cannot be replaced"); // for doubles in tests
  }

  /**
   * As above, with parallel tasks: the list of their results goes to the caller, and to the
   * follow-up tasks of this task.
   */
  default <R> List<R> replaceWith(Group<R> group) {
    throw new IllegalStateException("this task cannot be replaced"); // for doubles in tests
  }

  /**
   * Reports the task's progress to the caller, for {@code AsyncResult.progress()}. You can call
   * this method as often as you like: the worker sends about ten reports a second at most. The
   * worker always sends the latest report, unless the task ends first. Calls from a task of {@code
   * map} have no effect, because the map counts its items. A durable task keeps its progress while
   * it waits.
   *
   * <p>Never blocks, and never fails: a report that cannot be sent is lost.
   *
   * @param current the amount done, in a unit of the task's choice
   * @param total the total amount; 0 or less if unknown
   */
  void progress(long current, long total);

  /**
   * Publishes a value of a stored task, in place of the one before. Readers get it with {@code
   * StoredTasks.value} and over REST. It reaches the store as a chunk does, and this method throws
   * as {@link #append}.
   *
   * @param value not null, and at most 128 KiB as JSON; the values of a task have at most 1 MiB
   */
  default <T> void publish(TaskValue<T> name, T value) {
    throw new IllegalStateException("this task has no values"); // for doubles in tests
  }

  /**
   * Appends a chunk to a stream of a stored task. Readers get it with {@code StoredTasks.follow}
   * and over REST.
   *
   * <p>Chunks travel together, about every 50 ms, and the store has them before their step is
   * recorded and before the task ends. This method blocks only while the store is far behind. If
   * the store refuses a chunk, a later call throws, or else the end of the step or the task.
   *
   * <p>When a step or an attempt runs again, readers do not get the same chunks again. From its
   * first chunk that differs, the earlier ones are {@link StreamEvent.Retraction retracted}.
   *
   * @param chunk not null, and at most 128 KiB as JSON
   * @throws DoNotRetry if this is no stored task of its own, or exceeds a bound: 100 names, and 16
   *     MiB of chunks, each of which counts 100 bytes more
   * @throws WarrenException.EncodingException if the chunk is no JSON, or too large
   * @throws WarrenException if the store has given this run up, or no engine takes the chunks
   * @throws IllegalStateException if several steps run, and this thread is none of theirs; use
   *     {@link #appender}
   */
  default <T> void append(TaskStream<T> stream, T chunk) {
    throw new IllegalStateException("this task has no streams"); // for doubles in tests
  }

  /**
   * Returns what appends for the step that runs now, from any thread. Once this try of the step is
   * over, it has no effect. Outside steps, it is {@link #append}.
   */
  default <T> Consumer<T> appender(TaskStream<T> stream) {
    return chunk -> append(stream, chunk);
  }

  /**
   * Whether the task's thread is interrupted, which asks the task to end. The task was cancelled,
   * has reached a time limit, or the worker shuts down. Returns false again after the interrupt was
   * consumed, for instance by an {@link InterruptedException}.
   *
   * <p>A task that is cancelled while it runs ends as revoked if it returns nothing, whether or not
   * it has asked here. It succeeds only if it returns a value, or has committed with {@code once}.
   */
  boolean isCancelled();
}
