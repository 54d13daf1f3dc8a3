package dev.warren;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/**
 * One call of a task, ready to be submitted: its arguments and options.
 *
 * <pre>{@code
 * pool.applyAsync(WORD_COUNT.with(text).kwarg("language", "en").onSuccess(total::addAndGet));
 * }</pre>
 *
 * An immutable value: every method returns another call, and calls with equal tasks, arguments and
 * options are equal. This class implements {@link Callable} only so that {@link
 * WorkerPool#asExecutorService()} accepts it.
 *
 * @param <R> the result's type
 */
@SuppressWarnings("overloads") // the form of a MethodRef with a result is the more specific one
public final class TaskCall<R> implements Callable<R> {

  private static final int HIGHEST_PRIORITY = 255;

  /** A countdown of this length ends after the year 9999, whenever it begins. */
  private static final Duration ENDLESS = ChronoUnit.MILLENNIA.getDuration().multipliedBy(10);

  private final TaskRef<R> task;
  private final List<? extends @Nullable Object> args;
  private final Map<String, @Nullable Object> kwargs;
  private final Options options;
  private final Callbacks<R> callbacks;

  /**
   * The options of a call, without its arguments. Modified only while one call is derived from
   * another.
   */
  private static final class Options implements Cloneable {

    private static final Options NONE = new Options();

    private @Nullable Instant eta;
    private @Nullable Duration countdown;
    private @Nullable Instant expires;
    private @Nullable Duration softTimeLimit;
    private @Nullable Duration timeLimit;
    private @Nullable Integer priority;
    private @Nullable String queue;
    private @Nullable UUID id;
    private @Nullable String idempotencyKey;
    private Map<String, String> headers = Map.of();
    private Map<String, Object> stored = Map.of();
    private @Nullable TaskCall<?> afterFailure;
    private @Nullable Object keyArgument; // follows from the arguments, so equality ignores it
    private @Nullable JavaType keyType;

    private List<@Nullable Object> values() {
      return Arrays.asList(
          countdown == null ? eta : countdown,
          expires,
          softTimeLimit,
          timeLimit,
          priority,
          queue,
          id,
          idempotencyKey,
          headers,
          stored,
          afterFailure);
    }

    private Options copy() {
      try {
        return (Options) clone();
      } catch (CloneNotSupportedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private TaskCall(
      TaskRef<R> task,
      List<? extends @Nullable Object> args,
      Map<String, @Nullable Object> kwargs,
      Options options,
      Callbacks<R> callbacks) {
    this.task = task;
    this.args = args;
    this.kwargs = kwargs;
    this.options = options;
    this.callbacks = callbacks;
  }

  /**
   * Returns a call of a method, to which you can add options: {@code TaskCall.of(this::square,
   * 7L).timeLimit(limit)}.
   *
   * @throws IllegalArgumentException if that is no {@link MethodRef reference} to a method
   */
  public static <R> TaskCall<R> of(MethodRef.Of0<R> method) {
    return ReferencedMethod.of(method).call();
  }

  /** As above, for a void method with no parameter. */
  public static TaskCall<Void> of(MethodRef.Void0 method) {
    return ReferencedMethod.of(method).call();
  }

  /** As above, for a method with one parameter. */
  public static <A, R> TaskCall<R> of(MethodRef.Of1<A, R> method, A a) {
    return ReferencedMethod.of(method).call(a);
  }

  /** As above, for a void method with one parameter. */
  public static <A> TaskCall<Void> of(MethodRef.Void1<A> method, A a) {
    return ReferencedMethod.of(method).call(a);
  }

  /** As above, for a method with two parameters. */
  public static <A, B, R> TaskCall<R> of(MethodRef.Of2<A, B, R> method, A a, B b) {
    return ReferencedMethod.of(method).call(a, b);
  }

  /** As above, for a void method with two parameters. */
  public static <A, B> TaskCall<Void> of(MethodRef.Void2<A, B> method, A a, B b) {
    return ReferencedMethod.of(method).call(a, b);
  }

  /** As above, for a method with three parameters. */
  public static <A, B, C, R> TaskCall<R> of(MethodRef.Of3<A, B, C, R> method, A a, B b, C c) {
    return ReferencedMethod.of(method).call(a, b, c);
  }

  /** As above, for a void method with three parameters. */
  public static <A, B, C> TaskCall<Void> of(MethodRef.Void3<A, B, C> method, A a, B b, C c) {
    return ReferencedMethod.of(method).call(a, b, c);
  }

  static <R> TaskCall<R> of(TaskRef<R> task, List<? extends @Nullable Object> args) {
    return new TaskCall<>(task, args, Map.of(), Options.NONE, Callbacks.none());
  }

  private TaskCall<R> with(Consumer<Options> change) {
    Options others = options.copy();
    change.accept(others);
    return new TaskCall<>(task, args, kwargs, others, callbacks);
  }

  /** Returns this call with another keyword argument. */
  public TaskCall<R> kwarg(String name, @Nullable Object value) {
    Map<String, @Nullable Object> more = new LinkedHashMap<>(kwargs);
    more.put(name, value);
    return new TaskCall<>(task, args, Collections.unmodifiableMap(more), options, callbacks);
  }

  /**
   * Returns this call with an expiry time. A worker that receives the task later does not run it,
   * and the handle fails with {@link WarrenException.TaskRevokedException}.
   */
  public TaskCall<R> expiresAt(Instant timestamp) {
    return with(others -> others.expires = timestamp);
  }

  /**
   * Returns this call with an earliest start time. The task enters the queue at once and counts
   * towards its bound. The worker that receives the task early returns it to the broker, which
   * holds it until then.
   *
   * @param timestamp the earliest start; any time after the year 9999 counts as the end of that
   *     year
   */
  public TaskCall<R> notBefore(Instant timestamp) {
    return startingAt(timestamp, null);
  }

  private TaskCall<R> startingAt(@Nullable Instant timestamp, @Nullable Duration countdown) {
    return with(others -> {
      others.eta = timestamp;
      others.countdown = countdown;
    });
  }

  /**
   * Like {@link #notBefore}, with a delay that begins each time the call is submitted. For a step
   * of a chain, the callback of a chord and an undo, it begins with their turn. A negative delay
   * counts as none.
   */
  public TaskCall<R> countdown(Duration delay) {
    return delay.compareTo(ENDLESS) >= 0
        ? notBefore(Instant.MAX)
        : startingAt(null, delay.isNegative() ? Duration.ZERO : delay);
  }

  /**
   * Returns this call with a soft time limit for each attempt. When the limit is reached, the
   * worker interrupts the attempt. Overrides the limit of the task and of its worker.
   *
   * @throws IllegalArgumentException if the limit is not longer than 0
   */
  public TaskCall<R> softTimeLimit(Duration limit) {
    requirePositive("soft time limit", limit);
    return with(others -> others.softTimeLimit = limit);
  }

  private static void requirePositive(String what, Duration limit) {
    if (limit.isNegative() || limit.isZero()) {
      throw new IllegalArgumentException("a " + what + " is longer than 0: " + limit);
    }
  }

  /**
   * Returns this call with a hard time limit for each attempt. When the limit is reached, an
   * attempt in a worker's child process is killed, and an attempt in a thread is interrupted.
   * Overrides the limit of the task and of its worker.
   *
   * @throws IllegalArgumentException if the limit is not longer than 0
   */
  public TaskCall<R> timeLimit(Duration limit) {
    requirePositive("time limit", limit);
    return with(others -> others.timeLimit = limit);
  }

  /**
   * Returns this call with a priority. Of the waiting tasks, those with a higher priority go first.
   *
   * <p>The queue must support priorities. A classic queue does if {@code
   * warren.queues.<name>.max-priority} is set. A quorum queue of RabbitMQ 4 has two levels: 0 to 4,
   * and 5 or more.
   *
   * @param priority 0 to 255; a call without a priority counts as 0
   * @throws IllegalArgumentException if the priority is not 0 to 255
   */
  public TaskCall<R> priority(int priority) {
    if (priority < 0 || priority > HIGHEST_PRIORITY) {
      throw new IllegalArgumentException("a priority is 0 to 255: " + priority);
    }
    return with(others -> others.priority = priority);
  }

  /**
   * Returns this call for another queue than the pool's. Use this for a step of a {@link Chain}, or
   * a task of a {@link Group} or {@link Chord}, that other workers run, for instance Celery's.
   *
   * <p>Warren does not declare this queue. If the queue does not exist, the handle fails with
   * {@link WarrenException.NoSuchQueueException}.
   */
  public TaskCall<R> onQueue(String queue) {
    return with(others -> others.queue = queue);
  }

  /**
   * Returns this call with a header, which the task reads from its context.
   *
   * @param name not one of Celery's protocol, and not one that begins with {@code warren_}
   */
  public TaskCall<R> header(String name, String value) {
    return with(others -> others.headers = plus(others.headers, name, value));
  }

  /**
   * Returns this call with a label, by which the console and the REST API find the task. Only for
   * {@link StoredTasks}; a task has up to 10.
   */
  public TaskCall<R> label(String name, String value) {
    Map<Object, Object> labels = new LinkedHashMap<>();
    if (options.stored.get("labels") instanceof Map<?, ?> earlier) {
      labels.putAll(earlier);
    }
    return stored("labels", plus(labels, name, value));
  }

  /**
   * Returns this call with retries after a failed attempt. If the task declares more, its number
   * counts. Only for {@link StoredTasks}.
   *
   * @param retries 0 to 100
   */
  public TaskCall<R> maxRetries(int retries) {
    return stored("maxRetries", retries);
  }

  /**
   * Returns this call with a least wait before each retry, for a service that needs time to
   * recover. A longer wait that the task declares or asks for still counts. Only for {@link
   * StoredTasks}.
   *
   * @throws IllegalArgumentException unless it is 1 ms to 7 days
   */
  public TaskCall<R> retryDelay(Duration least) {
    if (least.compareTo(Duration.ofMillis(1)) < 0 || least.compareTo(Duration.ofDays(7)) > 0) {
      throw new IllegalArgumentException("retryDelay must be 1 ms to 7 days, but is " + least);
    }
    return stored("retryDelay", BigDecimal.valueOf(least.toMillis(), 3));
  }

  /**
   * Returns this call with a key that makes it safe to repeat. Of the calls of one task with one
   * key, the first is stored. While the store keeps it, the id of a repeat leads to that task, and
   * a call with other arguments or another context is refused. In a transaction, the id of such a
   * call leads to its own refusal. Only for {@link StoredTasks}.
   *
   * <p>Equal calls get the same id, unless they have a {@link Secret} that is not encrypted, or the
   * key for encryption has changed.
   */
  public TaskCall<R> idempotencyKey(String key) {
    return with(others -> {
      others.idempotencyKey = Objects.requireNonNull(key, "key");
      others.id = null;
    });
  }

  /**
   * Returns this call with its id, in place of an {@link #idempotencyKey(String)}. A repeat with
   * the same id changes nothing, and another call is refused. Only an engine can tell which it is,
   * so {@code enqueue} throws while none answers. Only for {@link StoredTasks}.
   *
   * <p>A transaction reserves the id in the store, and a rollback by Spring frees it. After any
   * other rollback, only an equal call can have the id for a week.
   *
   * @throws IllegalArgumentException if the id is no UUID
   */
  public TaskCall<R> withId(String id) {
    UUID uuid = TaskId.parse(id);
    return with(others -> {
      others.id = uuid;
      others.idempotencyKey = null;
    });
  }

  /**
   * Returns this call with a key, such as a tenant. The keys of a queue take turns, and a limit may
   * have a part per key. Only for {@link StoredTasks}.
   *
   * @param key 1 to 200 characters
   */
  public TaskCall<R> key(String key) {
    return stored("key", key);
  }

  /**
   * Returns this call with a weight for its {@link #key}: a key of weight 3 gets three turns while
   * one of weight 1 gets one. The weight of the key's latest call counts.
   *
   * @param weight 1 to 1000; the default is 1
   */
  public TaskCall<R> weight(int weight) {
    return stored("weight", weight);
  }

  /**
   * Returns this call with a cost, such as its tokens or pages, which the rates of its {@link
   * #limits} count. The engine refuses a cost above a limit's burst or, without one, above the
   * count of its rate. A cost that the task declares goes before this one.
   *
   * @param cost 1 to 999,999,999; the default is 1
   */
  public TaskCall<R> cost(int cost) {
    return stored("cost", cost);
  }

  /**
   * Returns this call as one that starts after the earlier ordered calls of its {@link #key} have
   * finished, whatever their outcome is.
   */
  public TaskCall<R> inOrder() {
    return stored("inOrder", true);
  }

  /**
   * Like {@link #inOrder}, but if this task fails for good, its key stops until the task is
   * retried, skipped or deleted.
   */
  public TaskCall<R> strictlyInOrder() {
    return stored("inOrder", "strict");
  }

  /**
   * Returns this call under up to five limits, which hold over all workers. The engine refuses a
   * limit that it does not know. Only for {@link StoredTasks}.
   */
  public TaskCall<R> limits(String... names) {
    return stored("limits", List.of(names));
  }

  /** Returns this call as {@link Unique#of unique by a key}. */
  public TaskCall<R> unique(String key) {
    return unique(Unique.of(key));
  }

  /** Returns this call as {@link Unique#byArguments unique by its arguments}. */
  public TaskCall<R> unique() {
    return unique(Unique.byArguments());
  }

  /**
   * Returns this call as one that adds no task if it is a duplicate. Its id then leads to the task
   * that exists. Only for {@link StoredTasks}.
   */
  public TaskCall<R> unique(Unique rule) {
    return stored("unique", rule.option());
  }

  /**
   * Returns this call as one of a series that runs once, with the arguments and options of the
   * newest call. Calls with another queue, key, order or limit are another series. A call that
   * comes after the task went to its queue begins a new series. Only for {@link StoredTasks}.
   *
   * @param quiet the task is due when no call has come for this time
   * @param longest and at the latest this time after the first call
   */
  public TaskCall<R> debounce(String key, Duration quiet, Duration longest) {
    return stored(
        "debounce", Map.of("key", key, "quiet", quiet.toString(), "longest", longest.toString()));
  }

  private TaskCall<R> stored(String option, Object value) {
    return with(others -> others.stored = plus(others.stored, option, value));
  }

  private static <K, V> Map<K, V> plus(Map<K, V> map, K name, V value) {
    Map<K, V> more = new LinkedHashMap<>(map);
    more.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, "value"));
    return Collections.unmodifiableMap(more);
  }

  /** Returns this call with a callback that receives the value. See {@link Callbacks}. */
  public TaskCall<R> onSuccess(Consumer<? super R> callback) {
    return new TaskCall<>(
        task, args, kwargs, options, new Callbacks<>(callback, callbacks.onFailure()));
  }

  /** Returns this call with a callback that receives the failure. See {@link Callbacks}. */
  public TaskCall<R> onFailure(Consumer<? super WarrenException> callback) {
    return new TaskCall<>(task, args, kwargs, options, callbacks.orFailure(callback));
  }

  /**
   * Returns this call with a task that runs if this one fails for good, even if this process or a
   * worker is lost by then. It gets the id of the failed task as {@code TaskContext.parentId()}. It
   * is stored if this task is, and does not follow a cancellation.
   *
   * @throws IllegalArgumentException if it has callbacks, an id, an earliest start, an expiry or a
   *     follow-up of its own
   */
  public TaskCall<R> onFailure(TaskCall<?> followUp) {
    Options its = followUp.options;
    if (!followUp.callbacks.isEmpty()
        || Stream.of(
                its.id, its.idempotencyKey, its.eta, its.countdown, its.expires, its.afterFailure)
            .anyMatch(Objects::nonNull)) {
      throw new IllegalArgumentException(
          "the follow-up %s cannot have callbacks, an id, an earliest start, an expiry or a follow-up"
              .formatted(followUp.task));
    }
    return with(others -> others.afterFailure = followUp);
  }

  /** Returns the call that follows a final failure, or null. */
  public @Nullable TaskCall<?> followUp() {
    return options.afterFailure;
  }

  /** Returns the task to run. */
  public TaskRef<R> task() {
    return task;
  }

  /** Returns the positional arguments. */
  public List<? extends @Nullable Object> args() {
    return args;
  }

  /** Returns this call with other arguments. Internal. */
  public TaskCall<R> withArguments(
      List<? extends @Nullable Object> positional, Map<String, @Nullable Object> keywords) {
    return new TaskCall<>(task, positional, keywords, options, callbacks);
  }

  TaskCall<R> referring(ReferencedMethod method) {
    return new TaskCall<>(task.referring(method), args, kwargs, options, callbacks);
  }

  TaskCall<R> keyedBy(@Nullable Object argument, JavaType declared) {
    return with(others -> {
      others.keyArgument = argument;
      others.keyType = declared;
    });
  }

  /** Returns the declared type of the {@link #keyArgument}, or null. Internal. */
  public @Nullable JavaType keyType() {
    return options.keyType;
  }

  /** Returns the argument of the parameter with {@link TaskKey}, or null. */
  public @Nullable Object keyArgument() {
    return options.keyArgument;
  }

  /** Returns the keyword arguments. */
  public Map<String, @Nullable Object> kwargs() {
    return kwargs;
  }

  /** Returns the time after which the task must not start, or null. */
  public @Nullable Instant expires() {
    return options.expires;
  }

  /** Returns the time of {@link #notBefore}, or null. */
  public @Nullable Instant eta() {
    return options.eta;
  }

  /** Returns the delay of {@link #countdown(Duration)}, or null. */
  public @Nullable Duration countdown() {
    return options.countdown;
  }

  /** Returns how long an attempt may run before the worker interrupts it, or null. */
  public @Nullable Duration softTimeLimit() {
    return options.softTimeLimit;
  }

  /** Returns how long an attempt may run, or null. */
  public @Nullable Duration timeLimit() {
    return options.timeLimit;
  }

  /** Returns the priority, or null. */
  public @Nullable Integer priority() {
    return options.priority;
  }

  /** Returns the queue for this call, or null for the pool's queue. */
  public @Nullable String queue() {
    return options.queue;
  }

  /** Returns the headers. */
  public Map<String, String> headers() {
    return options.headers;
  }

  /** Returns the options that only a stored task has, with the names and values of the REST API. */
  public Map<String, Object> storedOptions() {
    return options.stored;
  }

  /** Returns the id that the caller has chosen, or null. */
  public @Nullable UUID id() {
    return options.id;
  }

  /** Returns the key that makes this call safe to repeat, or null. */
  public @Nullable String idempotencyKey() {
    return options.idempotencyKey;
  }

  /** Returns the callbacks for the result. */
  public Callbacks<R> callbacks() {
    return callbacks;
  }

  /**
   * Always throws, because a task runs on a worker. Submit this call instead.
   *
   * @throws UnsupportedOperationException always
   */
  @Override
  public R call() {
    throw new UnsupportedOperationException(
        task + " runs on a worker; submit this call to a WorkerPool or its asExecutorService()");
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TaskCall<?> call
        && task.equals(call.task)
        && Arrays.deepEquals(args.toArray(), call.args.toArray())
        && kwargs.equals(call.kwargs)
        && options.values().equals(call.options.values())
        && callbacks.equals(call.callbacks);
  }

  @Override
  public int hashCode() {
    return Objects.hash(task, Arrays.deepHashCode(args.toArray()), kwargs);
  }

  @Override
  public String toString() {
    return task + "(" + args.size() + " arguments, " + kwargs.keySet() + ")";
  }
}
