package dev.warren.client;

import dev.warren.AsyncResult;
import dev.warren.TaskCall;
import dev.warren.WarrenException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.WorkerPool;
import dev.warren.client.submit.PoolLifecycle;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The {@link ExecutorService} view of a pool; see {@link WorkerPool#asExecutorService()}. */
public final class PoolExecutorService implements ExecutorService {

  private final WorkerPool pool;
  private final PoolLifecycle life;

  PoolExecutorService(WorkerPool pool, PoolLifecycle life) {
    this.pool = pool;
    this.life = life;
  }

  /** Returns the view of a pool that passes its calls on to one of a {@link RabbitWarren}. */
  public static ExecutorService of(WorkerPool front, WorkerPool behind) {
    return ((QueuePool) behind).asExecutorService(front);
  }

  @Override
  public <T> Future<T> submit(Callable<T> call) {
    return handle(call);
  }

  private <T> HandleFuture<T> handle(Callable<T> call) {
    if (!(call instanceof TaskCall<T> task)) {
      throw cannotTravel(call);
    }
    try {
      return new HandleFuture<>(pool.applyAsync(task));
    } catch (PoolClosedException e) {
      throw new RejectedExecutionException(e.getMessage(), e);
    }
  }

  @Override
  public <T> Future<T> submit(Runnable work, T result) {
    throw cannotTravel(work);
  }

  @Override
  public Future<?> submit(Runnable work) {
    throw cannotTravel(work);
  }

  @Override
  public void execute(Runnable work) {
    throw cannotTravel(work);
  }

  private static RejectedExecutionException cannotTravel(@Nullable Object work) {
    return new RejectedExecutionException(
        "only a TaskCall, as TASK.with(arguments), can run on a worker; this object cannot be sent: "
            + work);
  }

  @Override
  public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> calls)
      throws InterruptedException {
    return invokeAll(calls, Long.MAX_VALUE, TimeUnit.NANOSECONDS);
  }

  @Override
  public <T> List<Future<T>> invokeAll(
      Collection<? extends Callable<T>> calls, long timeout, TimeUnit unit)
      throws InterruptedException {
    Deadline deadline = Deadline.inNanos(unit.toNanos(timeout));
    List<HandleFuture<T>> futures = new ArrayList<>();
    try {
      for (Callable<T> call : calls) {
        futures.add(handle(call));
      }
      for (HandleFuture<T> future : futures) {
        future.handle.await(deadline.left());
      }
    } finally {
      futures.forEach(future -> future.cancel(true)); // no effect on those that are done
    }
    return new ArrayList<>(futures);
  }

  @Override
  public <T> T invokeAny(Collection<? extends Callable<T>> calls)
      throws InterruptedException, ExecutionException {
    try {
      return invokeAny(calls, Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new IllegalStateException("292 years have passed", e);
    }
  }

  @Override
  public <T> T invokeAny(Collection<? extends Callable<T>> calls, long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (calls.isEmpty()) {
      throw new IllegalArgumentException("no calls");
    }
    Deadline deadline = Deadline.inNanos(unit.toNanos(timeout));
    LinkedBlockingQueue<HandleFuture<T>> ended = new LinkedBlockingQueue<>();
    List<HandleFuture<T>> futures = new ArrayList<>();
    try {
      for (Callable<T> call : calls) {
        HandleFuture<T> future = handle(call);
        futures.add(future);
        future.handle.toCompletableFuture().whenComplete((value, failure) -> ended.add(future));
      }
      ExecutionException lastFailure = new ExecutionException("no call ended", null);
      for (int i = 0; i < futures.size(); i++) {
        HandleFuture<T> next = ended.poll(deadline.leftNanos(), TimeUnit.NANOSECONDS);
        if (next == null) {
          throw new TimeoutException("none of the calls succeeded in time");
        }
        try {
          return next.get();
        } catch (ExecutionException e) {
          lastFailure = e;
        }
      }
      throw lastFailure;
    } finally {
      futures.forEach(future -> future.cancel(true));
    }
  }

  @Override
  public void shutdown() {
    pool.close();
  }

  @Override
  public List<Runnable> shutdownNow() {
    pool.terminate();
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return !life.isRunning();
  }

  @Override
  public boolean isTerminated() {
    return life.isOver();
  }

  /**
   * Like {@link ExecutorService#awaitTermination}. If the pool is never shut down, waits for the
   * whole timeout.
   */
  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    Deadline deadline = Deadline.inNanos(unit.toNanos(timeout));
    return life.awaitNotRunning(deadline.leftNanos()) && pool.join(deadline.left());
  }

  /** A handle as a {@link Future}. */
  private static final class HandleFuture<T> implements Future<T> {
    private final AsyncResult<T> handle;
    private volatile boolean cancelled;

    HandleFuture(AsyncResult<T> handle) {
      this.handle = handle;
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      boolean first = handle.cancel();
      cancelled |= first;
      return first;
    }

    @Override
    public boolean isCancelled() {
      return cancelled;
    }

    @Override
    public boolean isDone() {
      return handle.isReady();
    }

    @Override
    @SuppressWarnings("NullAway") // a future of the JDK may have no value
    public T get() throws InterruptedException, ExecutionException {
      try {
        return handle.get();
      } catch (WarrenException e) {
        throw failure(e);
      }
    }

    @Override
    @SuppressWarnings("NullAway") // a future of the JDK may have no value
    public T get(long timeout, TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException {
      try {
        return handle.get(Duration.ofNanos(unit.toNanos(timeout)));
      } catch (WarrenException e) {
        throw failure(e);
      }
    }

    private ExecutionException failure(WarrenException e) {
      if (cancelled && e instanceof TaskRevokedException) {
        CancellationException cancellation = new CancellationException(e.getMessage());
        cancellation.initCause(e);
        throw cancellation;
      }
      return new ExecutionException(e);
    }
  }
}
