package dev.warren.rabbit.connection;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Named daemon threads: a library must not keep its application alive. */
public final class Threads {

  private static final Logger log = LoggerFactory.getLogger(Threads.class);

  private Threads() {}

  /** Creates daemon threads with one name. */
  public static ThreadFactory named(String name) {
    return work -> {
      Thread thread = new Thread(work, name);
      thread.setDaemon(true);
      return thread;
    };
  }

  /**
   * A timer with one daemon thread. Everything that its jobs throw is logged, including {@link
   * Error}s, and repeating jobs continue. After {@code shutdown()} no job runs that was scheduled
   * for later.
   */
  public static ScheduledExecutorService scheduler(String name) {
    ScheduledThreadPoolExecutor scheduler = new Guarded(name);
    scheduler.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    scheduler.setRemoveOnCancelPolicy(true);
    return scheduler;
  }

  /** Runs a job after some milliseconds, unless the timer is shut down. Never blocks. */
  public static void later(ScheduledExecutorService timer, long millis, Runnable job) {
    try {
      timer.schedule(job, millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      log.debug("A timer is shut down; its job does not run");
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
   * Logs the exceptions of its jobs. An executor of the JDK keeps them for callers that ask, and no
   * caller asks. It also never runs a repeating job again that has thrown.
   */
  private static final class Guarded extends ScheduledThreadPoolExecutor {

    private final String name;

    Guarded(String name) {
      super(1, named(name));
      this.name = name;
    }

    /** {@link #execute} calls this method, too. */
    @Override
    public ScheduledFuture<?> schedule(Runnable job, long delay, TimeUnit unit) {
      return super.schedule(guarded(name, job), delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        Runnable job, long first, long pause, TimeUnit unit) {
      return super.scheduleWithFixedDelay(guarded(name, job), first, pause, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(
        Runnable job, long first, long period, TimeUnit unit) {
      return super.scheduleAtFixedRate(guarded(name, job), first, period, unit);
    }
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
