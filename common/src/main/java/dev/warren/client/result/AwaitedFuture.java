package dev.warren.client.result;

import dev.warren.AsyncResult;
import dev.warren.concurrent.TaskWaits;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A future of a task. A slot whose thread blocks in it, or in one of its stages, is lent. */
public class AwaitedFuture<T> extends CompletableFuture<T> {
  private final Supplier<Set<String>> queues;

  /**
   * @param queues returns the queues of the awaited tasks without blocking
   */
  public AwaitedFuture(Supplier<Set<String>> queues) {
    this.queues = queues;
  }

  /** Returns the queues that a stage waits for. Once its task has ended, it may await any other. */
  public static Set<String> queuesOf(@Nullable AsyncResult<?> task) {
    return task instanceof FutureResult<?> handle && !handle.hasEnded()
        ? handle.awaitedQueues()
        : Set.of(TaskWaits.ANY_QUEUE);
  }

  /** Runs before each wait. */
  protected void beforeWaiting() {}

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new AwaitedFuture<>(queues);
  }

  @Override
  @SuppressWarnings("try") // the wait is only closed
  public T get() throws InterruptedException, ExecutionException {
    beforeWaiting();
    try (TaskWaits.Wait waiting = TaskWaits.awaiting(queues)) {
      return super.get();
    }
  }

  @Override
  @SuppressWarnings("try") // the wait is only closed
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    beforeWaiting();
    try (TaskWaits.Wait waiting = TaskWaits.awaiting(queues)) {
      return super.get(timeout, unit);
    }
  }

  @Override
  @SuppressWarnings("try") // the wait is only closed
  public T join() {
    beforeWaiting();
    try (TaskWaits.Wait waiting = TaskWaits.awaiting(queues)) {
      return super.join();
    }
  }
}
