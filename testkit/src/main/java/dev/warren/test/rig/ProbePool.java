package dev.warren.test.rig;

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
import dev.warren.WorkerPool;
import dev.warren.client.PoolExecutorService;
import dev.warren.client.submit.ItemStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** A pool of a {@link ProbeWarren}. Thread-safe. */
final class ProbePool implements WorkerPool {
  private final Rig rig;
  private final ProbeWarren warren;
  private final WorkerPool pool;

  ProbePool(Rig rig, ProbeWarren warren, WorkerPool pool) {
    this.rig = rig;
    this.warren = warren;
    this.pool = pool;
  }

  @Override
  public <T> Shared<T> share(T value) {
    return pool.share(value);
  }

  @Override
  public String queueName() {
    return pool.queueName();
  }

  /** The pool has declared its queue, in which a task would wait for ever. */
  private void record(TaskCall<?> call) {
    warren.record(call, false);
    String queue = queueName();
    if (Objects.requireNonNullElse(call.queue(), queue).equals(queue)
        && !rig.site.isConsumed(queue)
        && !rig.client.settings().queues().containsKey(queue)) {
      throw new AssertionError(
          "no worker consumes queue '%s'; if it is another application's, name it in warren.queues"
              .formatted(queue));
    }
  }

  /** Does not wait, because the feeder may wait for room. */
  private <R> AsyncResult<R> fed(AsyncResult<R> handle) {
    rig.underWay.feeds(queueName(), handle);
    return started(handle);
  }

  private <R> AsyncResult<R> started(AsyncResult<R> handle) {
    rig.runs.submitted(handle.id());
    rig.submitted();
    boolean isRefused = rig.site.transport.isStopped;
    return new ProbeResult<>(
        handle, rig.drain, () -> isRefused && rig.site.transport.isStopped, () -> false);
  }

  @Override
  public <R> AsyncResult<R> applyAsync(TaskCall<R> given) {
    TaskCall<R> call = warren.interceptors().apply(given);
    record(call);
    return started(pool.applyAsync(call));
  }

  @Override
  public <R> AsyncResult<R> applyAsync(Chain<R> given) {
    Chain<R> chain = warren.interceptors().apply(given);
    chain.links().forEach(link -> record(link.call()));
    return started(pool.applyAsync(chain));
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> applyAsync(Group<R> given) {
    Group<R> group = warren.interceptors().apply(given);
    group.calls().forEach(this::record);
    return fed(pool.applyAsync(group));
  }

  @Override
  public <R> AsyncResult<R> applyAsync(Chord<R> given) {
    Chord<R> chord = warren.interceptors().apply(given);
    record(chord.callback());
    chord.group().calls().forEach(this::record);
    return fed(pool.applyAsync(chord));
  }

  // --- maps and streams --------------------------------------------------------------------------

  /** Records a call for each item. */
  private <T extends @Nullable Object> List<T> recorded(
      TaskRef<?> task, Iterable<T> items, boolean isStar) {
    List<T> all = new ArrayList<>();
    items.forEach(all::add);
    all.forEach(item ->
        record(
            task.with(
                isStar && item instanceof List<?> args
                    ? args.toArray()
                    : new @Nullable Object[] {item})));
    return all;
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items) {
    return mapAsync(task, items, 1, Callbacks.none());
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task,
      Iterable<? extends @Nullable Object> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    List<? extends @Nullable Object> all = recorded(task, items, false);
    return fed(warren.mapping(() -> pool.mapAsync(task, all, chunkSize, callbacks)));
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> starmapAsync(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items) {
    return starmapAsync(task, items, 1, Callbacks.none());
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> starmapAsync(
      TaskRef<R> task,
      Iterable<? extends List<? extends @Nullable Object>> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    List<? extends List<? extends @Nullable Object>> all = recorded(task, items, true);
    return fed(warren.mapping(() -> pool.starmapAsync(task, all, chunkSize, callbacks)));
  }

  @Override
  public <R> ResultStream<R> imap(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, StreamOptions options) {
    List<? extends @Nullable Object> all = recorded(task, items, false);
    return streamed(warren.mapping(() -> pool.imap(task, all, options)));
  }

  @Override
  public <R> ResultStream<R> imapUnordered(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, StreamOptions options) {
    List<? extends @Nullable Object> all = recorded(task, items, false);
    return streamed(warren.mapping(() -> pool.imapUnordered(task, all, options)));
  }

  private <R> ResultStream<R> streamed(ResultStream<R> stream) {
    rig.underWay.feeds(queueName(), (ItemStream<R>) stream);
    rig.submitted();
    return new ProbeStream<>(stream, rig.drain);
  }

  // --- the end -----------------------------------------------------------------------------------

  @Override
  public void close() {
    pool.close();
  }

  @Override
  public void join() throws InterruptedException {
    if (!join(Duration.ZERO)) {
      throw new AssertionError(
          "tasks of the pool on '%s' wait for a later time; advance the probe"
              .formatted(queueName()));
    }
  }

  @Override
  public boolean join(Duration timeout) throws InterruptedException {
    if (!pool.join(Duration.ZERO)) {
      rig.drain.until(this::isOver);
    }
    return pool.join(Duration.ZERO);
  }

  private boolean isOver() {
    try {
      return pool.join(Duration.ZERO);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  @Override
  public void terminate() {
    pool.terminate();
  }

  @Override
  public PoolScope scope() {
    return new PoolScope(this);
  }

  @Override
  public QueueStatus queue() {
    return pool.queue();
  }

  @Override
  public ExecutorService asExecutorService() {
    return PoolExecutorService.of(this, pool);
  }
}
