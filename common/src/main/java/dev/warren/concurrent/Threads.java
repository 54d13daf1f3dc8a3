package dev.warren.concurrent;

import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Named daemon threads: a library must not keep its application alive. */
public final class Threads {

  /** The name of the shared timer, and of a shared thread between two jobs. */
  public static final String SHARED = "warren-timer";

  /** The name of the thread that polls the outbox. */
  public static final String OUTBOX = "warren-outbox-sender";

  /**
   * Tells apart the threads of several applications in one JVM, as a test does for their logs. A
   * new thread inherits the value, and a shared thread has that of its scheduler's creator.
   */
  public static final ThreadLocal<@Nullable Object> OWNER = new InheritableThreadLocal<>();

  private static final Logger log = LoggerFactory.getLogger(Threads.class);

  private Threads() {}

  /** Creates daemon threads with one name. */
  public static ThreadFactory named(String name) {
    return Thread.ofPlatform().daemon().name(name).factory();
  }

  /**
   * Runs each job on a new thread, for rare work. A future's default executor is the JVM's common
   * pool, which users' code may occupy for any time: on two cores it has one thread.
   */
  public static Executor perJob(String name) {
    return job -> named(name).newThread(job).start();
  }

  /** As {@link #perJob}, after a delay. */
  public static Executor perJobAfter(String name, Duration delay) {
    return CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, perJob(name));
  }

  /** Completes when a process has exited. {@link Process#onExit} would need the common pool. */
  public static CompletableFuture<Void> exitOf(Process process) {
    return CompletableFuture.runAsync(
        () -> {
          while (process.isAlive()) {
            try {
              process.waitFor();
            } catch (InterruptedException e) {
              log.debug("Interrupted; still waiting for the exit of process {}", process.pid());
            }
          }
        },
        perJob("warren-exit-" + process.pid()));
  }

  /**
   * Runs jobs one at a time, on the shared timer and threads of {@link SerialScheduler}. Everything
   * that its jobs throw is logged, including {@link Error}s, and repeating jobs continue. After
   * {@code shutdown()} no job runs that was scheduled for later.
   */
  public static ScheduledExecutorService scheduler(String name) {
    return new SerialScheduler(name);
  }

  /** Creates a pool whose threads end when idle. It rejects jobs beyond {@code maxQueued}. */
  public static ThreadPoolExecutor pool(String name, int threads, int maxQueued, Duration idle) {
    BlockingQueue<Runnable> jobs = new LinkedBlockingQueue<>(maxQueued);
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads, threads, idle.toMillis(), TimeUnit.MILLISECONDS, jobs, named(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Sleeps. Returns false if the thread is interrupted, which it then stays. */
  public static boolean sleep(Duration time) {
    try {
      Thread.sleep(time.toMillis());
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Runs a job after some milliseconds, unless the timer is shut down. Never blocks. */
  public static void later(ScheduledExecutorService timer, long millis, Runnable job) {
    try {
      var _ = timer.schedule(job, millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      log.debug("A timer is shut down; its job does not run");
    }
  }

  /**
   * Runs a job after a time, unless a future completes first. Returns false if the timer is shut
   * down. The thread of {@code orTimeout} would wake for each future.
   */
  public static boolean laterUnless(
      ScheduledExecutorService timer, Duration time, CompletableFuture<?> unless, Runnable job) {
    try {
      Future<?> timeout = timer.schedule(job, time.toNanos(), TimeUnit.NANOSECONDS);
      var _ = unless.whenComplete((value, failure) -> timeout.cancel(false));
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  /** A job that logs everything that it throws, so that the thread that runs it survives. */
  public static Runnable guarded(String name, Runnable job) {
    return () -> {
      try {
        job.run();
      } catch (Throwable e) {
        log.error("{}: a job failed; the thread continues with the next one", name, e);
      }
    };
  }

  /**
   * Runs actions that may block on a socket, each on its own thread, and waits for all of them up
   * to one limit. Actions that take longer continue unattended. An interrupt ends the wait and is
   * restored.
   */
  public static void bounded(String name, Duration limit, Runnable... actions) {
    List<Thread> threads = Stream.of(actions).map(named(name)::newThread).toList();
    threads.forEach(Thread::start);
    Deadline deadline = Deadline.in(limit);
    for (Thread thread : threads) {
      if (!join(thread, deadline.left())) {
        log.warn("{} is not done after {}; it continues unattended", name, limit);
        return;
      }
    }
  }

  /**
   * Lets an executor finish the jobs that wait, and accepts no more. Interrupts it at the limit. An
   * interrupt of the caller ends the wait and is restored.
   */
  public static void finish(ExecutorService executor, Duration limit) {
    executor.shutdown();
    try {
      if (!executor.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        executor.shutdownNow();
      }
    } catch (InterruptedException e) {
      executor.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits for a thread's end up to a limit. An interrupt ends the wait and is restored.
   *
   * @return false if the time is up and it still runs
   */
  public static boolean join(Thread thread, Duration limit) {
    try {
      thread.join(Math.max(1, limit.toMillis())); // 0 would be for ever
      return !thread.isAlive();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
