package dev.warren.worker.slot;

import dev.warren.concurrent.DeferredInterrupts;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One thread for each slot. Thread-safe.
 *
 * <p>A task can ignore its interrupt. Its caller gets a reply, but the task keeps its thread, which
 * cannot be killed. The pool starts a replacement for each stuck thread, up to the number of slots.
 * Beyond that the worker has too few slots and is not ready: restart it.
 */
public final class SlotThreads {

  private static final Logger log = LoggerFactory.getLogger(SlotThreads.class);

  private final ThreadPoolExecutor threads;
  private final SlotNumbers numbers;
  private final Set<Thread> busy = new HashSet<>(); // guarded by itself, as is the next
  private boolean isInterrupted;
  private final AtomicInteger taken = new AtomicInteger(); // actions that wait or run
  private volatile Runnable onFree = () -> {}; // set once
  private int slots; // guarded by this
  private int stuck; // guarded by this; below 0 if an end is counted before its begin

  /**
   * @param factory creates the threads
   */
  public SlotThreads(int slots, ThreadFactory factory) {
    this.slots = slots;
    this.numbers = new SlotNumbers(slots);
    this.threads =
        new ThreadPoolExecutor(
            slots, slots, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
  }

  /** Starts all threads. */
  public void start() {
    threads.prestartAllCoreThreads();
  }

  /** Runs an action in the next free slot. */
  public void execute(Runnable action) {
    taken.incrementAndGet();
    threads.execute(() -> run(action));
  }

  /** Sets what runs whenever a slot may have come free. It must not block. */
  public void onFree(Runnable listener) {
    onFree = listener;
  }

  /** Returns the number of slots, with those that stand in for stuck ones. */
  public int size() {
    return threads.getCorePoolSize();
  }

  /** Returns how many slots no action has or waits for; negative if actions wait. */
  public int free() {
    return size() - taken.get();
  }

  private void run(Runnable action) {
    Thread thread = Thread.currentThread();
    synchronized (busy) {
      busy.add(thread);
      if (isInterrupted) {
        thread.interrupt();
      }
    }
    try {
      action.run();
    } finally {
      synchronized (busy) {
        busy.remove(thread);
      }
      taken.decrementAndGet();
      onFree.run();
    }
  }

  /** Changes the number of slots. A slot with a task ends after that task. */
  synchronized void resize(int slots) {
    this.slots = slots;
    numbers.resize(slots);
    resize();
  }

  /** As {@link SlotNumbers#take}, for the task that the calling slot runs next. */
  SlotNumbers.Held take(int wanted, BooleanSupplier isRevoked) throws InterruptedException {
    return numbers.take(wanted, isRevoked);
  }

  /** As {@link SlotNumbers#countBlocked}. */
  public int countBlocked(Collection<String> queues, Duration age) {
    return numbers.countBlocked(queues, age);
  }

  /** Sets how many of the slots stand in for blocked ones. Call it before their number changes. */
  public void setSpare(int count) {
    numbers.setSpare(count);
  }

  /** As {@link SlotNumbers#regular}. */
  public int regular() {
    return numbers.regular();
  }

  /** The number of slots that run an action. */
  public int running() {
    return threads.getActiveCount();
  }

  /** Returns for how long all running tasks have run at least; zero if none runs. */
  public Duration newestAge() {
    return numbers.newestAge(running());
  }

  /** The number of slots without an action. */
  public int idle() {
    return Math.max(0, threads.getCorePoolSize() - threads.getActiveCount());
  }

  /** Records that a task ignores its interrupt and keeps its thread. */
  synchronized void stuck() {
    stuck++;
    resize();
    if (isWithinCap()) {
      log.warn("{} threads are stuck in tasks; replacements run", stuck);
    } else {
      log.error(
          "{} threads are stuck in tasks, and only {} can be replaced: restart this worker, or run"
              + " such tasks with isolation = PROCESS, where they can be killed",
          stuck,
          slots);
    }
  }

  /** Records that a stuck task has ended after all. */
  synchronized void recovered() {
    stuck--;
    resize();
  }

  /** Whether each stuck thread has a replacement. */
  public synchronized boolean isWithinCap() {
    return stuck <= slots;
  }

  /** Interrupts the running tasks, and waits for their threads. */
  void interrupt(Duration grace) throws InterruptedException {
    threads.shutdown(); // shutdownNow would also interrupt calls that defer interrupts
    threads.getQueue().clear();
    synchronized (busy) {
      isInterrupted = true;
      busy.forEach(DeferredInterrupts::send);
    }
    threads.awaitTermination(grace.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void resize() {
    int size = slots + Math.min(Math.max(0, stuck), slots);
    if (size > threads.getMaximumPoolSize()) {
      threads.setMaximumPoolSize(size);
      threads.setCorePoolSize(size);
      threads.prestartAllCoreThreads();
    } else {
      threads.setCorePoolSize(size);
      threads.setMaximumPoolSize(size);
    }
    onFree.run();
  }
}
