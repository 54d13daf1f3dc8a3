package dev.warren.client;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.PoolScope;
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
import dev.warren.client.result.PendingResult;
import dev.warren.client.submit.ChainSender;
import dev.warren.client.submit.ChordQueues;
import dev.warren.client.submit.ChordSender;
import dev.warren.client.submit.Messages;
import dev.warren.client.submit.PoolLifecycle;
import dev.warren.client.submit.PoolTasks;
import dev.warren.logging.ErrorText;
import dev.warren.process.OwnProcesses;
import dev.warren.process.WorkerProcessPool;
import dev.warren.time.Deadline;
import dev.warren.wire.SharedValues;
import dev.warren.wire.TaskMessage;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pool that submits tasks to one queue. The pool may own the processes that consume from the
 * queue.
 *
 * <p>A call must leave no reference to {@code this} behind, or a {@link ProcessPool} would stay
 * reachable.
 */
class QueuePool implements WorkerPool {

  private static final Logger log = LoggerFactory.getLogger(QueuePool.class);

  private final WarrenClient warren;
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
  QueuePool(
      WarrenClient warren,
      String queue,
      Supplier<String> replyQueue,
      PoolTasks.@Nullable Processes processes) {
    this.warren = warren;
    this.queue = queue;
    this.life = new PoolLifecycle(queue);
    this.tasks = new PoolTasks(warren, queue, replyQueue, life, processes, new ProcessesListener());
    this.owned = tasks.processes();
    this.maps = new PoolMaps(warren, tasks, life);
  }

  /** Creates a second object for the same pool, which shares all its state. */
  QueuePool(QueuePool pool) {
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
        .share(value, warren.isOneMachine());
  }

  // --- one task ----------------------------------------------------------------------------------

  @Override
  public <R> AsyncResult<R> applyAsync(TaskCall<R> given) {
    TaskCall<R> call = warren.interceptors().apply(given);
    tasks.admit(call);
    TaskMessage task = Messages.of(tasks.newId(), call, tasks.clock());
    PendingResult<R> handle = tasks.handle(task, call.task().resultType(), call.callbacks());
    tasks.begin(handle); // from here on, a failure must end the handle instead of being thrown
    tasks.follow(handle, true);
    handle.silentUntil(task.eta());
    try {
      tasks.publish(handle, tasks.encode(task, call.queue()), false);
    } catch (EncodingException e) {
      handle.fail(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      handle.fail(new WarrenException("interrupted while waiting for room to submit", e));
    } catch (RuntimeException | Error e) {
      handle.fail(new WarrenException("the task could not be submitted: " + ErrorText.of(e), e));
    }
    return begun(handle);
  }

  /** Keeps a {@link ProcessPool} that nobody holds from being closed before its call has begun. */
  @SuppressWarnings("ReachabilityFenceUsage") // a call that throws has not begun
  private <T> T begun(T handle) {
    Reference.reachabilityFence(this);
    return handle;
  }

  // --- maps --------------------------------------------------------------------------------------

  @Override
  public <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items) {
    return begun(maps.map(task, false, items, null, Callbacks.none(), false).handle());
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task,
      Iterable<? extends @Nullable Object> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    return begun(maps.map(task, false, items, positive(chunkSize), callbacks, false).handle());
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> starmapAsync(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items) {
    return begun(maps.map(task, true, items, null, Callbacks.none(), false).handle());
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> starmapAsync(
      TaskRef<R> task,
      Iterable<? extends List<? extends @Nullable Object>> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    return begun(maps.map(task, true, items, positive(chunkSize), callbacks, false).handle());
  }

  private static int positive(int chunkSize) {
    if (chunkSize < 1) {
      throw new IllegalArgumentException("chunkSize must be at least 1: " + chunkSize);
    }
    return chunkSize;
  }

  // --- several tasks -----------------------------------------------------------------------------

  @Override
  public <R> AsyncResult<R> applyAsync(Chain<R> chain) {
    chain.links().forEach(link -> tasks.admit(link.call()));
    return begun(new ChainSender(tasks).start(warren.interceptors().apply(chain)));
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> applyAsync(Group<R> group) {
    group.calls().forEach(tasks::admit);
    return begun(maps.group(warren.interceptors().apply(group).calls()));
  }

  @Override
  public <R> AsyncResult<R> applyAsync(Chord<R> chord) {
    chord.group().calls().forEach(tasks::admit);
    tasks.admit(chord.callback());
    ChordQueues queues = tasks.isLocal() ? null : new ChordQueues(warren, queue);
    return begun(new ChordSender<>(tasks, queues, warren.interceptors().apply(chord)).start());
  }

  // --- calls that wait, for up to warren.call-timeout --------------------------------------------

  private <R> @Nullable R await(AsyncResult<R> handle) throws InterruptedException {
    Duration timeout = warren.settings().callTimeout();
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

  private <R> List<@Nullable R> awaitMap(
      TaskRef<R> task,
      boolean star,
      Iterable<? extends @Nullable Object> items,
      @Nullable Integer chunkSize)
      throws InterruptedException {
    PoolMaps.Started<R> map = begun(maps.map(task, star, items, chunkSize, Callbacks.none(), true));
    try {
      return awaitAll(map.handle());
    } catch (InterruptedException | CallTimeoutException e) { // the map goes on
      map.detach().run();
      throw e;
    }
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
    return awaitMap(task, false, items, null);
  }

  @Override
  public <R> List<@Nullable R> map(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, int chunkSize)
      throws InterruptedException {
    return awaitMap(task, false, items, positive(chunkSize));
  }

  @Override
  public <R> List<@Nullable R> starmap(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items)
      throws InterruptedException {
    return awaitMap(task, true, items, null);
  }

  @Override
  public <R> List<@Nullable R> starmap(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items, int chunkSize)
      throws InterruptedException {
    return awaitMap(task, true, items, positive(chunkSize));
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

  /** As {@link PoolTasks#admit(TaskCall)}. */
  void admit(TaskCall<?> call) {
    tasks.admit(call);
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
    long items = maps.unfinished(); // they begin to fail with the next line
    if (!life.terminate()) {
      return;
    }
    if (owned != null) {
      owned.kill();
    }
    long dropped = items + giveUp(tasks.terminated());
    if (dropped > 0) {
      log.warn(
          "The pool on '{}' is terminated with {} unfinished tasks, which are dropped; to finish them, call close() and join() first",
          queue,
          dropped);
    }
  }

  /** Returns how many single tasks are left undone. */
  private long giveUp(WarrenException why) {
    maps.giveUp(why);
    return tasks.giveUp(why);
  }

  @Override
  public PoolScope scope() {
    life.requireRunning();
    return new PoolScope(this);
  }

  @Override
  public QueueStatus queue() {
    warren.requireOpen();
    return warren.status(queue);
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
      warren.owned().discard(QueuePool.this);
    }
  }
}
