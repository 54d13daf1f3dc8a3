package dev.warren.client;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.PoolScope;
import dev.warren.ProcessPoolSettings;
import dev.warren.QueueStatus;
import dev.warren.ResultStream;
import dev.warren.Shared;
import dev.warren.StreamOptions;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.WarrenException;
import dev.warren.WarrenException.CallTimeoutException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WorkerPool;
import dev.warren.client.result.ChunkSize;
import dev.warren.client.result.FutureResult;
import dev.warren.client.result.PendingResult;
import dev.warren.client.submit.ChainSender;
import dev.warren.client.submit.ChordQueues;
import dev.warren.client.submit.ChordSender;
import dev.warren.client.submit.ChunkSender;
import dev.warren.client.submit.GroupSender;
import dev.warren.client.submit.Messages;
import dev.warren.client.submit.PoolLifecycle;
import dev.warren.client.submit.PoolTasks;
import dev.warren.process.OwnProcesses;
import dev.warren.process.WorkerProcessPool;
import dev.warren.rabbit.connection.Deadline;
import dev.warren.rabbit.connection.ErrorText;
import dev.warren.wire.SharedValues;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pool that submits tasks to one queue on the broker. The pool may own the processes that consume
 * from the queue.
 *
 * <p>A call must leave no reference to {@code this} behind, or a {@link ProcessPool} would stay
 * reachable.
 */
class RabbitWorkerPool implements WorkerPool {

  private final RabbitWarren warren;
  private final String queue;
  private final PoolLifecycle life;
  private final PoolTasks tasks;
  private final @Nullable OwnProcesses owned;

  // The maps and streams that have not ended, for terminate().
  private final PoolMaps maps;

  /**
   * @param processes the pool's own, or null
   * @throws WarrenException.ConfigurationException if processes cannot be started here
   */
  RabbitWorkerPool(
      RabbitWarren warren,
      String queue,
      Supplier<String> replyQueue,
      @Nullable ProcessPoolSettings processes) {
    this.warren = warren;
    this.queue = queue;
    this.life = new PoolLifecycle(queue);
    this.tasks = new PoolTasks(warren, queue, replyQueue, life, processes, new ProcessesListener());
    this.owned = tasks.processes();
    this.maps = new PoolMaps(warren, tasks, life);
  }

  /** Creates a second object for the same pool, which shares all its state. */
  RabbitWorkerPool(RabbitWorkerPool pool) {
    this.warren = pool.warren;
    this.queue = pool.queue;
    this.life = pool.life;
    this.tasks = pool.tasks;
    this.owned = pool.owned;
    this.maps = pool.maps;
  }

  @Override
  public String queueName() {
    return queue;
  }

  @Override
  public <T> Shared<T> share(T value) {
    return new SharedValues(warren.wire().payloads(), warren.wire().mapper(), secrets -> {})
        .share(value, warren.broker().inProcess() != null);
  }

  // --- one task ----------------------------------------------------------------------------------

  @Override
  public <R> AsyncResult<R> applyAsync(TaskCall<R> given) {
    TaskCall<R> call = warren.interceptors().apply(given);
    TaskMessage task = Messages.of(TaskIds.next(), call);
    PendingResult<R> handle = tasks.handle(task, call.task().resultType(), call.callbacks());
    tasks.begin(handle); // from here on, a failure must end the handle instead of being thrown
    tasks.follow(handle, true);
    handle.silentUntil(call.eta());
    try {
      tasks.publish(handle, tasks.encode(task), call.queue(), false);
    } catch (EncodingException e) {
      handle.fail(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      handle.fail(new WarrenException("interrupted while waiting for room to submit", e));
    } catch (RuntimeException | Error e) {
      handle.fail(new WarrenException("the task could not be submitted: " + ErrorText.of(e), e));
    }
    return toCaller(handle);
  }

  private <R> AsyncResult<R> toCaller(FutureResult<R> handle) {
    handle.passesToCaller(life::isRunning);
    return handle;
  }

  /** The callback of a part may be what the caller waits for. */
  private <R> AsyncResult<R> toCaller(FutureResult<R> handle, Stream<? extends TaskCall<?>> parts) {
    return parts.allMatch(part -> part.callbacks().isEmpty()) ? toCaller(handle) : handle;
  }

  // --- maps --------------------------------------------------------------------------------------

  @Override
  public <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items) {
    Collection<? extends @Nullable Object> listed = listed(items);
    return start(task, false, listed, maps.defaultChunkSize(listed.size()), Callbacks.none());
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task,
      Iterable<? extends @Nullable Object> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    return start(task, false, listed(items), positive(chunkSize), callbacks);
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> starmapAsync(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items) {
    Collection<? extends List<? extends @Nullable Object>> listed = listed(items);
    return start(task, true, listed, maps.defaultChunkSize(listed.size()), Callbacks.none());
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> starmapAsync(
      TaskRef<R> task,
      Iterable<? extends List<? extends @Nullable Object>> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    return start(task, true, listed(items), positive(chunkSize), callbacks);
  }

  private <R> AsyncResult<List<@Nullable R>> start(
      TaskRef<R> task,
      boolean star,
      Collection<? extends @Nullable Object> items,
      ChunkSize chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    return toCaller(
        maps.start(new ChunkSender<>(tasks, task, star, false), items, chunkSize, callbacks));
  }

  private static <T> Collection<T> listed(Iterable<T> items) {
    if (items instanceof Collection<T> collection) {
      return collection;
    }
    List<T> list = new ArrayList<>();
    items.forEach(list::add);
    return list;
  }

  private static ChunkSize positive(int chunkSize) {
    if (chunkSize < 1) {
      throw new IllegalArgumentException("chunkSize must be at least 1: " + chunkSize);
    }
    return () -> chunkSize;
  }

  // --- several tasks -----------------------------------------------------------------------------

  @Override
  public <R> AsyncResult<R> applyAsync(Chain<R> chain) {
    Chain<R> sent = warren.interceptors().apply(chain);
    return toCaller(
        new ChainSender(tasks).start(sent), sent.links().stream().map(Chain.Link::call));
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> applyAsync(Group<R> group) {
    List<TaskCall<R>> calls = warren.interceptors().apply(group).calls();
    return toCaller(
        maps.start(new GroupSender<R>(tasks), calls, () -> 1, Callbacks.none()), calls.stream());
  }

  @Override
  public <R> AsyncResult<R> applyAsync(Chord<R> chord) {
    return toCaller(
        new ChordSender<>(tasks, new ChordQueues(warren, queue), warren.interceptors().apply(chord))
            .start());
  }

  // --- calls that wait, for up to warren.call-timeout --------------------------------------------

  private <R> @Nullable R await(AsyncResult<R> handle) throws InterruptedException {
    Duration timeout = warren.broker().settings().callTimeout();
    if (timeout == null) {
      return handle.get();
    }
    try {
      return handle.get(timeout);
    } catch (TimeoutException e) {
      throw new CallTimeoutException(String.valueOf(e.getMessage()));
    }
  }

  private <R> List<@Nullable R> awaitAll(AsyncResult<List<@Nullable R>> handle)
      throws InterruptedException {
    List<@Nullable R> results = await(handle);
    return results == null ? List.of() : results;
  }

  @Override
  public <R> @Nullable R apply(TaskRef<R> task, @Nullable Object... args)
      throws InterruptedException {
    return await(applyAsync(task, args));
  }

  @Override
  public <R> @Nullable R apply(TaskCall<R> call) throws InterruptedException {
    return await(applyAsync(call));
  }

  @Override
  public <R> @Nullable R apply(Chain<R> chain) throws InterruptedException {
    return await(applyAsync(chain));
  }

  @Override
  public <R> List<@Nullable R> apply(Group<R> group) throws InterruptedException {
    return awaitAll(applyAsync(group));
  }

  @Override
  public <R> @Nullable R apply(Chord<R> chord) throws InterruptedException {
    return await(applyAsync(chord));
  }

  @Override
  public <R> List<@Nullable R> map(TaskRef<R> task, Iterable<? extends @Nullable Object> items)
      throws InterruptedException {
    return awaitAll(mapAsync(task, items));
  }

  @Override
  public <R> List<@Nullable R> map(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, int chunkSize)
      throws InterruptedException {
    return awaitAll(mapAsync(task, items, chunkSize, Callbacks.none()));
  }

  @Override
  public <R> List<@Nullable R> starmap(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items)
      throws InterruptedException {
    return awaitAll(starmapAsync(task, items));
  }

  @Override
  public <R> List<@Nullable R> starmap(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items, int chunkSize)
      throws InterruptedException {
    return awaitAll(starmapAsync(task, items, chunkSize, Callbacks.none()));
  }

  // --- streams -----------------------------------------------------------------------------------

  @Override
  public <R> ResultStream<R> imap(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, StreamOptions options) {
    return maps.stream(task, items, options, true);
  }

  @Override
  public <R> ResultStream<R> imapUnordered(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, StreamOptions options) {
    return maps.stream(task, items, options, false);
  }

  // --- the end -----------------------------------------------------------------------------------

  @Override
  public void close() {
    if (life.close()) {
      maps.poolClosed();
      tasks.stopProcessesIfOver();
    }
  }

  boolean isRunning() {
    return life.isRunning();
  }

  @Override
  public void join() throws InterruptedException {
    awaitEnd(Long.MAX_VALUE);
  }

  @Override
  public boolean join(Duration timeout) throws InterruptedException {
    return awaitEnd(Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)));
  }

  private boolean awaitEnd(long nanos) throws InterruptedException {
    Deadline deadline = Deadline.inNanos(nanos);
    return life.awaitEnd(nanos) && (owned == null || owned.awaitGone(deadline.leftNanos()));
  }

  @Override
  public void terminate() {
    if (!life.terminate()) {
      return;
    }
    if (owned != null) {
      owned.kill();
    }
    giveUp(tasks.terminated());
  }

  private void giveUp(WarrenException why) {
    maps.giveUp(why);
    tasks.giveUp(why);
  }

  @Override
  public PoolScope scope() {
    life.requireRunning();
    return new PoolScope(this);
  }

  @Override
  public QueueStatus queue() {
    warren.requireOpen();
    return warren.broker().queueStatus(queue);
  }

  @Override
  public ExecutorService asExecutorService() {
    return asExecutorService(this);
  }

  /**
   * @param front the pool object that the user holds
   */
  ExecutorService asExecutorService(WorkerPool front) {
    return new PoolExecutorService(front, life);
  }

  // --- the pool's own processes ------------------------------------------------------------------

  /** Waits until the processes are gone and their queue is deleted, up to a limit. */
  boolean awaitGone(Duration limit) throws InterruptedException {
    return owned == null || owned.awaitGone(limit.toNanos());
  }

  private final class ProcessesListener implements WorkerProcessPool.Listener {

    @Override
    public void onBroken(WarrenException why) {
      giveUp(why);
    }

    @Override
    public void onGone() {
      warren.owned().discard(RabbitWorkerPool.this);
    }
  }
}
