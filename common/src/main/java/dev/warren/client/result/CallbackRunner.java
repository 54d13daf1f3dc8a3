package dev.warren.client.result;

import dev.warren.rabbit.connection.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the callbacks of handles on one thread, one after the other, and completes each handle when
 * its callback has returned.
 *
 * <p>A callback is user code: it may throw, and it may never return. Its handle completes in any
 * case (I7). A callback delays its own handle and the callbacks behind it by {@link #LIMIT} at
 * most. Until such a callback returns, all further callbacks are dropped, which bounds the number
 * of waiting callbacks.
 *
 * <p>A {@link StageExecutor} runs the stages that users add to the futures of handles.
 */
public final class CallbackRunner implements AutoCloseable {

  public static final Duration LIMIT = Duration.ofSeconds(10);

  private static final Logger log = LoggerFactory.getLogger(CallbackRunner.class);

  private final ScheduledExecutorService timer = Threads.scheduler("warren-callback-limit");
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Threads.named("warren-callback")) {
        @Override
        protected void terminated() {
          timer.shutdown();
        }
      };
  private final StageExecutor stages = new StageExecutor();
  private final long limitMillis;
  private final AtomicInteger open = new AtomicInteger();

  private volatile @Nullable Turn current; // written by the callbacks' thread
  private volatile @Nullable Turn overdue; // written by the timer; valid while equal to current

  private final Set<Thread> inStage = ConcurrentHashMap.newKeySet();

  public CallbackRunner(Duration limit) {
    this.limitMillis = limit.toMillis();
  }

  /**
   * Queues a callback and returns. The handle completes after the callback.
   *
   * @param complete completes the handle; may be called twice
   */
  void run(Runnable callback, Runnable complete) {
    AtomicBoolean isOpen = new AtomicBoolean(true);
    open.incrementAndGet();
    Turn turn =
        new Turn(
            callback,
            () -> {
              complete.run();
              if (isOpen.getAndSet(false)) {
                open.decrementAndGet();
              }
            });
    try {
      thread.execute(turn);
      if (isStuck() && thread.remove(turn)) {
        turn.drop();
      }
    } catch (RejectedExecutionException e) {
      log.warn("a callback does not run, because its Warren is closed");
      turn.complete.run();
    }
  }

  /** Queues the completion of a user's future. After {@link #close}, it runs on this thread. */
  void runStages(Runnable completion) {
    open.incrementAndGet();
    try {
      stages.execute(() -> {
        inStage.add(Thread.currentThread());
        try {
          completion.run();
        } finally {
          inStage.remove(Thread.currentThread());
          open.decrementAndGet();
        }
      });
    } catch (RejectedExecutionException closed) {
      open.decrementAndGet();
      completion.run();
    }
  }

  /** Accepts no more callbacks; the waiting ones still run. Does not wait for them. */
  @Override
  public void close() {
    thread.shutdown();
    stages.shutdown();
  }

  /** Whether a callback or a stage waits or runs. */
  public boolean isBusy() {
    return open.get() > 0;
  }

  /** Whether this thread runs a callback or a stage. */
  public boolean isInCallback() {
    Turn turn = current;
    Thread self = Thread.currentThread();
    return inStage.contains(self) || (turn != null && self.equals(turn.runner));
  }

  private boolean isStuck() {
    Turn turn = overdue;
    return turn != null && turn == current;
  }

  private final class Turn implements Runnable {
    private final Runnable callback;
    private final Runnable complete;
    private volatile @Nullable Thread runner;

    Turn(Runnable callback, Runnable complete) {
      this.callback = callback;
      this.complete = complete;
    }

    @Override
    public void run() {
      runner = Thread.currentThread();
      current = this;
      ScheduledFuture<?> limit =
          timer.schedule(this::isOverdue, limitMillis, TimeUnit.MILLISECONDS);
      try {
        callback.run();
      } catch (Throwable e) { // the user's code, on our thread
        log.error("A callback failed; its handle still completes", e);
      } finally {
        current = null;
        limit.cancel(false);
        complete.run();
      }
    }

    private void isOverdue() {
      overdue = this;
      if (!isStuck()) {
        return; // it has just returned
      }
      // First, because the callback may return at any moment, and later ones must run then.
      List<Runnable> behind = new ArrayList<>();
      thread.getQueue().drainTo(behind);
      log.error(
          "a callback has not returned after {} ms; its handle completes, and callbacks are dropped"
              + " until it returns",
          limitMillis);
      complete.run();

      behind.forEach(turn -> ((Turn) turn).drop());
    }

    private void drop() {
      log.error("a callback is dropped: another one has not returned for {} ms", limitMillis);
      complete.run();
    }
  }
}
