package dev.warren.concurrent;

import dev.warren.time.Backoff;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A job that is repeated, one round at a time, until it is stopped. Thread-safe.
 *
 * <ul>
 *   <li>B1: Everything that a round throws is logged, including {@link Error}s, and another round
 *       follows. While rounds fail in a row, the pause before the next one grows.
 *   <li>B2: An {@link InterruptedException} ends the loop.
 *   <li>B3: The last job runs once, after the last round, and is not interrupted.
 *   <li>B4: A loop that sleeps holds no thread. A {@link #wake} during a round cancels the sleep
 *       after it.
 * </ul>
 */
public final class BackgroundLoop {

  /** One round of a loop. */
  @FunctionalInterface
  public interface Round {
    /** Waits for work and does it. */
    void run() throws Exception;
  }

  private static final Logger log = LoggerFactory.getLogger(BackgroundLoop.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  private static final long LINGER_MILLIS = 200;

  private final String name;
  private final Round round;
  private final Runnable last;
  private final ScheduledExecutorService scheduler;
  private final AtomicBoolean isAsleep = new AtomicBoolean();
  private final CountDownLatch stopping = new CountDownLatch(1);
  private final Backoff backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE); // the thread's
  private long sleepNanos; // the thread's
  private @Nullable Future<?> alarm; // the thread's
  private volatile @Nullable Thread thread; // written by the thread, under this object's lock
  private volatile boolean isWoken; // set by callers, and cleared before each round
  private volatile boolean isStarted; // written by start

  /** A loop that is not started. */
  public BackgroundLoop(String name, Round round) {
    this(name, round, () -> {});
  }

  /**
   * A loop that is not started.
   *
   * @param name the thread's name, which log lines show
   * @param last runs after the last round
   */
  public BackgroundLoop(String name, Round round, Runnable last) {
    this.round = round;
    this.last = last;
    this.name = name;
    this.scheduler = Threads.scheduler(name);
  }

  /** Starts the thread. Call it once. */
  public void start() {
    isStarted = true;
    scheduler.execute(this::run);
  }

  /** Delays the next round for a time, or until {@link #wake}. Only a round calls it. */
  public void sleepAfterRound(Duration time) {
    sleepNanos = time.toNanos();
  }

  /**
   * Takes the next item, for a round. If none comes soon, returns null, and the loop sleeps after
   * this round. So call {@link #wake} after adding an item.
   */
  public <T> @Nullable T poll(BlockingQueue<T> items) throws InterruptedException {
    T item = items.poll(LINGER_MILLIS, TimeUnit.MILLISECONDS);
    sleepNanos = item == null ? Long.MAX_VALUE : 0;
    return item;
  }

  /** Ends the sleep between two rounds. Never blocks. */
  public void wake() {
    isWoken = true;
    if (isAsleep.compareAndSet(true, false)) {
      scheduler.execute(this::run);
    }
  }

  /** Lets the current round finish and begins no other. Does not wake a round that waits. */
  public void stop() {
    stopping.countDown();
    wake();
  }

  /**
   * Stops the loop, wakes a round that waits in {@link LockSupport#park}, and waits for the last
   * job, up to a timeout. Does not interrupt a round: in the middle of a write, that would close a
   * file of H2.
   */
  public void finish(Duration timeout) {
    stop();
    unpark();
    join(timeout);
  }

  /** Stops the loop and interrupts the current round. */
  public synchronized void interrupt() {
    stop();
    Thread running = thread;
    if (running != null) {
      running.interrupt();
    }
  }

  /** Wakes a round that waits in {@link LockSupport#park}. */
  public void unpark() {
    LockSupport.unpark(thread);
  }

  /** Whether {@link #stop} or {@link #interrupt} was called. */
  public boolean isStopping() {
    return stopping.getCount() == 0;
  }

  /**
   * Waits until the loop has ended, up to a timeout. Returns at once if a round calls it. An
   * interrupt ends the wait and is restored.
   *
   * @return false if the loop still runs when time is up
   */
  public boolean join(Duration timeout) {
    try {
      return !isStarted
          || Thread.currentThread().equals(thread)
          || scheduler.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private void run() {
    if (alarm != null) {
      alarm.cancel(false);
    }
    setThread(Thread.currentThread());
    boolean isInterrupted = false;
    sleepNanos = 0;
    while (!isInterrupted && !isStopping() && sleepNanos <= 0) {
      isWoken = false;
      isInterrupted = !runOnce();
    }
    setThread(null);
    if (isInterrupted || isStopping()) {
      Thread.interrupted(); // else the interrupt would end the last job
      Threads.guarded(name, last).run();
      scheduler.shutdown();
      return;
    }
    alarm =
        sleepNanos == Long.MAX_VALUE
            ? null
            : scheduler.schedule(this::wake, sleepNanos, TimeUnit.NANOSECONDS);
    isAsleep.set(true);
    if (isWoken) {
      wake();
    }
  }

  /** Takes the lock, so that no interrupt reaches a thread that has gone on to other work. */
  private synchronized void setThread(@Nullable Thread running) {
    thread = running;
  }

  /** Runs a round; returns false if it was interrupted. */
  private boolean runOnce() {
    try {
      round.run();
      backoff.reset();
      return true;
    } catch (InterruptedException e) {
      return false;
    } catch (Throwable e) {
      Duration pause = backoff.next();
      log.error("{}: a round failed; the next one begins in {}", name, pause, e);
      return pause(pause);
    }
  }

  private boolean pause(Duration pause) {
    try {
      return !stopping.await(pause.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      return false;
    }
  }
}
