package dev.warren.client.result;

import dev.warren.concurrent.Threads;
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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the callbacks of handles on one thread, one after the other, and completes each handle when
 * its callback has returned.
 *
 * <p>A callback is user code: it may throw, and it may never return. Its handle completes in any
 * case (I7). A callback delays its own handle and the callbacks behind it by {@link #LIMIT} at
 * most. Until such a callback returns, no other one can run, and their handles fail. So a handle
 * never succeeds without its callback.
 *
 * <p>A {@link StageExecutor} runs the stages that users add to the futures of handles.
 */
public final class CallbackRunner implements AutoCloseable {

  public static final Duration LIMIT = Duration.ofSeconds(30);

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
   * @param fail fails the handle in place of both; gets the reason why the callback cannot run
   */
  void run(Runnable callback, Runnable complete, Consumer<String> fail) {
    open.incrementAndGet();
    Turn turn = new Turn(callback, complete, fail);
    try {
      thread.execute(turn);
      if (isStuck() && thread.remove(turn)) {
        turn.failBehindStuck();
      }
    } catch (RejectedExecutionException e) {
      turn.fail("its Warren is closed");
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
    private final Consumer<String> fail;
    private final AtomicBoolean isOpen = new AtomicBoolean(true);
    private volatile @Nullable Thread runner;

    Turn(Runnable callback, Runnable complete, Consumer<String> fail) {
      this.callback = callback;
      this.complete = complete;
      this.fail = fail;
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
        end(complete);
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
          "A callback has not returned after {} ms. Its handle completes, and other handles with callbacks fail until it returns",
          limitMillis);
      end(complete);
      behind.forEach(turn -> ((Turn) turn).failBehindStuck());
    }

    private void failBehindStuck() {
      fail(
          "another callback has not returned for %d ms; move long work from callbacks to toCompletableFuture()"
              .formatted(limitMillis));
    }

    private void fail(String why) {
      log.error("A callback cannot run, so its handle fails: {}", why);
      end(() -> fail.accept(why));
    }

    private void end(Runnable ending) {
      ending.run();
      if (isOpen.getAndSet(false)) {
        open.decrementAndGet();
      }
    }
  }
}
