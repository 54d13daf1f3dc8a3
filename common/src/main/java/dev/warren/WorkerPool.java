package dev.warren;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.stream.BaseStream;
import org.jspecify.annotations.Nullable;

/**
 * Submits tasks to one queue and returns their results. The equivalent of Python's {@code
 * multiprocessing.Pool}, with worker processes on any machine. Thread-safe.
 *
 * <p>A call names its task by a {@link MethodCalls method reference} or by a {@link TaskRef}.
 * Arguments and results travel as JSON, which Jackson binds on both sides. A pool runs until {@link
 * #close} or {@link #terminate}. After that, every method that submits tasks throws {@link
 * WarrenException.PoolClosedException}.
 *
 * <h2>Maps</h2>
 *
 * <p>The items of a map travel in chunks, and run one after the other in one slot. Each behaves as
 * if it were its own task.
 *
 * <ul>
 *   <li>An item fails alone, and has its own {@code context.id()}, retries, snoozes and time limit.
 *       In a pool, the error names the task and the item's index. In a chunk, an item may exceed
 *       its time limit by 2 %.
 *   <li>After an abnormal end, such as a killed child or a lost worker, the unfinished items go on
 *       as chunks of one. The ordinary rules of tasks then find the one at fault. A killed child
 *       repeats no finished item. A lost worker repeats those that it had not reported.
 *   <li>Only a single value can be too large. A chunk that does not fit a message is split, and so
 *       are its results.
 *   <li>A Celery worker keeps its own rules: a failing item fails its chunk.
 *   <li>Chunks begin with one item, and grow until they run for about 25 ms, or 5 ms on one
 *       machine. They shrink towards the end, so that all slots finish together. A worker that
 *       comes late gets work. A chunk size of the call is an upper limit.
 *   <li>A slow item holds up the rest of its chunk for 0.1 s at most. Then those items go to other
 *       slots.
 *   <li>The items of a task that is batched, durable, limited or has {@code once} or a rate travel
 *       as single calls.
 *   <li>The caller sends the chunks as the map goes, so an unfinished map ends with its caller.
 * </ul>
 *
 * <h2>Where it differs from Python</h2>
 *
 * <ul>
 *   <li>{@code close()} is Python's, not {@code AutoCloseable}'s: it lets what was submitted
 *       finish. So for try-with-resources, use {@code scope()}. {@code Warren} itself is a
 *       resource.
 *   <li>Callbacks run on one thread of their own, not on the thread that receives results. A
 *       callback that blocks stalls other callbacks and their handles, but no result without
 *       callbacks. If it has not returned after 10 s, those handles complete anyway. Later
 *       callbacks are dropped until it returns, and that is logged.
 *   <li>The stages of {@code toCompletableFuture()} may block. Other futures then complete on other
 *       threads, so stages may run at the same time.
 *   <li>{@code imap} sends its input 1,000 chunks ahead unless a buffer size is given, and less if
 *       its values are large. Python sends all of it.
 *   <li>{@code close()} with a stream whose input is still being read: a collection is sent to its
 *       end, as in Python. Any other input may be endless and is read no further: the stream gives
 *       what was submitted, and then {@code PoolClosedException}. Python 3.16 does the latter only
 *       with a {@code buffersize}.
 *   <li>If reading the input throws, and the input has a size, the map fails with a {@code
 *       WarrenException} that has this exception as its cause. If the input has no size, the caller
 *       gets the exception directly, as in Python.
 *   <li>A shared queue outlives the pool. {@code terminate()} fails this pool's handles and asks
 *       workers to skip its tasks; other pools of the same queue go on.
 *   <li>A callback that throws is logged, and its handle completes. A failed item does not end an
 *       {@code imap}. A chunk size below 1 is refused.
 *   <li>A pool that owns its processes needs {@code warren-worker} on the class path. On RabbitMQ,
 *       a process loads only the classes that you name, and {@code application.properties}. If your
 *       Spring application is not itself a worker, set {@code warren.worker.enabled=false}.
 * </ul>
 */
public non-sealed interface WorkerPool extends MethodCalls {

  /** Returns the name of the queue that this pool submits to. */
  String queueName();

  // --- one task ----------------------------------------------------------------------------------

  /**
   * Runs a task on a worker and waits for its result.
   *
   * @param args positional arguments
   * @return the value; null if the task returned none
   * @throws WarrenException.QueueFullException if the queue is full
   * @throws WarrenException.CallTimeoutException if there is no result within {@link
   *     WarrenSettings#callTimeout}
   * @throws WarrenException for the same reasons as {@link AsyncResult#get()}
   * @throws InterruptedException if interrupted while waiting; the task continues
   */
  default <R> @Nullable R apply(TaskRef<R> task, @Nullable Object... args)
      throws InterruptedException {
    return apply(task.with(args));
  }

  /**
   * Like {@link #apply(TaskRef, Object...)}, with a timeout.
   *
   * @param timeout longest wait; the task continues after it
   * @throws TimeoutException if there is no result in time; the message gives the task's last known
   *     state
   */
  default <R> @Nullable R apply(Duration timeout, TaskRef<R> task, @Nullable Object... args)
      throws InterruptedException, TimeoutException {
    return applyAsync(task, args).get(timeout);
  }

  /**
   * Like {@link #apply(TaskRef, Object...)}, with keyword arguments and the other options of a
   * call.
   */
  default <R> @Nullable R apply(TaskCall<R> call) throws InterruptedException {
    return applyAsync(call).get();
  }

  /**
   * Submits a task and returns at once. Later failures, such as a full queue, complete the handle
   * exceptionally.
   *
   * <p>Blocks only while {@link WarrenSettings#maxPending()} tasks are unfinished, for up to {@link
   * WarrenSettings#publishTimeout()}. After that, the handle fails.
   *
   * @param args positional arguments
   */
  default <R> AsyncResult<R> applyAsync(TaskRef<R> task, @Nullable Object... args) {
    return applyAsync(task.with(args));
  }

  /**
   * Like {@link #applyAsync(TaskRef, Object...)}, with keyword arguments, callbacks and the other
   * options of a call.
   */
  <R> AsyncResult<R> applyAsync(TaskCall<R> call);

  /**
   * Submits tasks that run one after the other, and returns the handle of the last result. The
   * first task queues like any other task. The later tasks go ahead of new ones.
   *
   * <p>Blocks and fails like {@link #applyAsync(TaskCall)}. {@link AsyncResult#cancel} revokes all
   * steps.
   */
  <R> AsyncResult<R> applyAsync(Chain<R> chain);

  /** Like {@link #applyAsync(Chain)}, but waits for the result like {@link AsyncResult#get()}. */
  default <R> @Nullable R apply(Chain<R> chain) throws InterruptedException {
    return applyAsync(chain).get();
  }

  /**
   * Submits tasks that run side by side. The handle returns all results in the order of the calls.
   *
   * <p>As with a map, the handle becomes ready when all tasks have ended, and fails with the first
   * failure that arrived. While the queue is full, the tasks wait for room in the background.
   */
  <R> AsyncResult<List<@Nullable R>> applyAsync(Group<R> group);

  /** Like {@link #applyAsync(Group)}, but waits for the results like {@link AsyncResult#get()}. */
  default <R> List<@Nullable R> apply(Group<R> group) throws InterruptedException {
    return requireNonNull(applyAsync(group).get());
  }

  /**
   * Submits tasks that run side by side and a callback task that receives all their results. The
   * handle returns the callback's result.
   *
   * <p>While the queue is full, the tasks wait for room in the background. {@link
   * AsyncResult#acceptance()} completes when the broker has accepted the tasks and the callback.
   * From then on, the callback runs even if this client is gone.
   */
  <R> AsyncResult<R> applyAsync(Chord<R> chord);

  /** Like {@link #applyAsync(Chord)}, but waits for the result like {@link AsyncResult#get()}. */
  default <R> @Nullable R apply(Chord<R> chord) throws InterruptedException {
    return applyAsync(chord).get();
  }

  /**
   * Returns an implementation of an interface with {@link TaskApi}. Each method runs its task on
   * this pool, and blocks and throws as {@link #apply(TaskCall)} does.
   */
  default <T> T stub(Class<T> api) {
    return Calls.of(api).stub(this);
  }

  // --- one task for many items -------------------------------------------------------------------

  /**
   * Runs the task once for each item, spread over all workers, and waits for all results. While the
   * queue is full, the map waits for room: a bounded queue never makes a map fail.
   *
   * <p>Each item behaves as its own task: it fails alone, and has its own retries and time limit.
   * Short items travel in chunks, which are cut as the map goes.
   *
   * @param items the items; an {@code Iterable} that is not a collection is first copied into a
   *     list
   * @return the results in the order of the items
   * @throws WarrenException the first failure that arrived, once all items have ended
   * @throws InterruptedException if interrupted while waiting; submitted chunks continue
   */
  default <R> List<@Nullable R> map(TaskRef<R> task, Iterable<? extends @Nullable Object> items)
      throws InterruptedException {
    return requireNonNull(mapAsync(task, items).get());
  }

  /**
   * Like {@link #map(TaskRef, Iterable)}, with a chunk size.
   *
   * @param chunkSize the most items in a chunk, at least 1
   * @throws IllegalArgumentException if {@code chunkSize} is less than 1
   */
  default <R> List<@Nullable R> map(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, int chunkSize)
      throws InterruptedException {
    return requireNonNull(mapAsync(task, items, chunkSize, Callbacks.none()).get());
  }

  /**
   * Like {@link #map(TaskRef, Iterable)}, but does not wait for the results. {@link
   * AsyncResult#progress()} counts items.
   *
   * @param items the items. The call copies them, so the caller may then change them and their
   *     collection
   */
  <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items);

  /**
   * Like {@link #mapAsync(TaskRef, Iterable)}, with a chunk size and callbacks.
   *
   * @param chunkSize items per message, at least 1
   * @param callbacks receive the whole list or the first failure; not called if there are no items
   * @throws IllegalArgumentException if {@code chunkSize} is less than 1
   */
  <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task,
      Iterable<? extends @Nullable Object> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks);

  /** Like {@link #map(TaskRef, Iterable)}, where each item is the argument list of one call. */
  default <R> List<@Nullable R> starmap(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items)
      throws InterruptedException {
    return requireNonNull(starmapAsync(task, items).get());
  }

  /**
   * Like {@link #map(TaskRef, Iterable, int)}, where each item is the argument list of one call.
   */
  default <R> List<@Nullable R> starmap(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items, int chunkSize)
      throws InterruptedException {
    return requireNonNull(starmapAsync(task, items, chunkSize, Callbacks.none()).get());
  }

  /**
   * Like {@link #mapAsync(TaskRef, Iterable)}, where each item is the argument list of one call.
   */
  <R> AsyncResult<List<@Nullable R>> starmapAsync(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items);

  /**
   * Like {@link #mapAsync(TaskRef, Iterable, int, Callbacks)}, where each item is the argument list
   * of one call.
   */
  <R> AsyncResult<List<@Nullable R>> starmapAsync(
      TaskRef<R> task,
      Iterable<? extends List<? extends @Nullable Object>> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks);

  /**
   * Runs the task once for each item and returns the results one by one, in the order of the items.
   *
   * <p>The call copies a collection with its items, so the caller may then change them. A separate
   * thread reads any other input, never further ahead than the buffer allows, so that input may be
   * endless.
   */
  default <R> ResultStream<R> imap(TaskRef<R> task, Iterable<? extends @Nullable Object> items) {
    return imap(task, items, StreamOptions.DEFAULT);
  }

  /** Like {@link #imap(TaskRef, Iterable)}, with options. */
  <R> ResultStream<R> imap(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, StreamOptions options);

  /**
   * Like {@link #imap(TaskRef, Iterable)}, but returns the results in the order in which they
   * arrive.
   */
  default <R> ResultStream<R> imapUnordered(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items) {
    return imapUnordered(task, items, StreamOptions.DEFAULT);
  }

  /** Like {@link #imapUnordered(TaskRef, Iterable)}, with options. */
  <R> ResultStream<R> imapUnordered(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, StreamOptions options);

  /**
   * Stores a large value once, and returns a reference to pass to tasks in its place. Blocks for
   * the blob store. Warren in one process needs none.
   *
   * @throws WarrenException.ConfigurationException if there is no blob store
   * @throws WarrenException.EncodingException if the value is not JSON, or the store fails
   */
  <T> Shared<T> share(T value);

  // --- the items of a stream ---------------------------------------------------------------------

  /** Like {@link #map(TaskRef, Iterable)}, for a stream, which is first read to its end. */
  default <R> List<@Nullable R> map(
      TaskRef<R> task, BaseStream<? extends @Nullable Object, ?> items)
      throws InterruptedException {
    return map(task, once(items));
  }

  /** Like {@link #map(TaskRef, BaseStream)}, with a chunk size. */
  default <R> List<@Nullable R> map(
      TaskRef<R> task, BaseStream<? extends @Nullable Object, ?> items, int chunkSize)
      throws InterruptedException {
    return map(task, once(items), chunkSize);
  }

  /** Like {@link #mapAsync(TaskRef, Iterable)}, for a stream, which is first read to its end. */
  default <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task, BaseStream<? extends @Nullable Object, ?> items) {
    return mapAsync(task, once(items));
  }

  /**
   * Like {@link #imap(TaskRef, Iterable)}, for a stream, which may be endless. Its owner closes it.
   */
  default <R> ResultStream<R> imap(
      TaskRef<R> task, BaseStream<? extends @Nullable Object, ?> items) {
    return imap(task, once(items));
  }

  /** Like {@link #imap(TaskRef, BaseStream)}, with options. */
  default <R> ResultStream<R> imap(
      TaskRef<R> task, BaseStream<? extends @Nullable Object, ?> items, StreamOptions options) {
    return imap(task, once(items), options);
  }

  /**
   * Like {@link #imapUnordered(TaskRef, Iterable)}, for a stream, which may be endless. Its owner
   * closes it.
   */
  default <R> ResultStream<R> imapUnordered(
      TaskRef<R> task, BaseStream<? extends @Nullable Object, ?> items) {
    return imapUnordered(task, once(items));
  }

  /** Like {@link #imapUnordered(TaskRef, BaseStream)}, with options. */
  default <R> ResultStream<R> imapUnordered(
      TaskRef<R> task, BaseStream<? extends @Nullable Object, ?> items, StreamOptions options) {
    return imapUnordered(task, once(items), options);
  }

  private static <T extends @Nullable Object> Iterable<T> once(BaseStream<T, ?> items) {
    Iterator<T> iterator = items.iterator();
    return () -> iterator;
  }

  // --- the end -----------------------------------------------------------------------------------

  /**
   * Stops accepting tasks; submitted tasks run to their end. A pool with its own worker processes
   * stops them after the last task. Does not block. Closing a closed pool has no effect.
   *
   * <p>A {@link ResultStream} still submits the rest of a collection. Any other input may be
   * endless, so the stream stops reading it, and ends with a {@link
   * WarrenException.PoolClosedException} after the submitted items.
   */
  void close();

  /**
   * Waits until all submitted tasks have ended and the pool's own worker processes, if any, are
   * gone.
   *
   * @throws IllegalStateException if the pool is still running: {@link #close} or {@link
   *     #terminate} it first
   * @throws InterruptedException if interrupted while waiting
   */
  void join() throws InterruptedException;

  /**
   * Like {@link #join()}, with a timeout.
   *
   * @param timeout longest wait; zero or negative does not wait
   * @return whether everything has ended; false if the timeout passed first
   */
  boolean join(Duration timeout) throws InterruptedException;

  /**
   * Abandons all submitted tasks. Handles that are not ready fail with {@link
   * WarrenException.PoolTerminatedException}. Workers skip the tasks in the queue and interrupt the
   * running ones. The pool's own processes are killed.
   *
   * <p>Does not wait for the workers. Terminating a terminated pool has no effect.
   */
  void terminate();

  /**
   * Returns this pool as a resource for a try-with-resources block, which terminates the pool at
   * its end.
   *
   * @throws WarrenException.PoolClosedException if the pool is not running
   */
  PoolScope scope();

  // --- more --------------------------------------------------------------------------------------

  /**
   * Asks the broker for the queue's current size, bound and number of consumers.
   *
   * @throws WarrenException.BrokerUnavailableException if the broker does not answer
   * @throws WarrenException.NoSuchQueueException if the queue does not exist
   */
  QueueStatus queue();

  /**
   * Returns a view of this pool for code that needs an {@link ExecutorService}.
   *
   * <p>The view accepts only {@link TaskCall}s, for instance {@code submit(WORD_COUNT.with(text))}.
   * Every other {@code Callable} and every {@code Runnable} fails with a {@link
   * java.util.concurrent.RejectedExecutionException}, because a lambda cannot travel to another
   * machine.
   *
   * <p>{@code shutdown} calls {@link #close}, and {@code shutdownNow} calls {@link #terminate}.
   * {@code shutdownNow} always returns an empty list, because only the workers know which tasks
   * never began.
   */
  ExecutorService asExecutorService();
}
