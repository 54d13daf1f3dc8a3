package dev.warren.client.result;

import dev.warren.concurrent.Threads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * Completes users' futures, and so runs their dependent stages. One thread takes them in order.
 * While stages block and others wait, more threads join it. Idle threads end. Thread-safe.
 */
@NullMarked
public final class StageExecutor implements Executor {
  private static final int MAX_THREADS = 1024;
  private static final Duration IDLE = Duration.ofSeconds(5);
  private static final Executor NEXT_CHECK =
      CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

  private final ThreadPoolExecutor threads =
      Threads.pool("warren-stages", 1, Integer.MAX_VALUE, IDLE);
  private final AtomicBoolean isWatched = new AtomicBoolean();

  @Override
  public void execute(Runnable completion) {
    threads.execute(completion);
    watch();
  }

  /** Ends the idle threads. Completions that wait still run, and later ones are rejected. */
  void shutdown() {
    threads.shutdown();
  }

  private void watch() {
    if (!isWatched.get() && isWatched.compareAndSet(false, true)) {
      long before = threads.getCompletedTaskCount();
      NEXT_CHECK.execute(() -> check(threads.getCompletedTaskCount() - before));
    }
  }

  private void check(long completed) {
    int active = threads.getActiveCount();
    if (threads.getQueue().isEmpty()) {
      resize(Math.min(threads.getCorePoolSize(), active + 1));
    } else if (completed < active) {
      resize(Math.min(MAX_THREADS, 2 * active));
    }
    isWatched.set(false);
    if (!threads.getQueue().isEmpty() || threads.getCorePoolSize() > 1) {
      watch();
    }
  }

  private void resize(int size) {
    threads.setMaximumPoolSize(MAX_THREADS);
    threads.setCorePoolSize(size);
    threads.setMaximumPoolSize(size);
  }
}
