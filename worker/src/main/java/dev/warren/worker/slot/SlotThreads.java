package dev.warren.worker.slot;

import dev.warren.concurrent.DeferredInterrupts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs as many actions at a time as there are slots. A slot is a permit: it has a thread only while
 * it has an action. Thread-safe.
 *
 * <p>A task can ignore its interrupt. Its caller gets a reply, but the task keeps its thread, which
 * cannot be killed. Each stuck thread adds a permit, up to the number of slots. Beyond that the
 * worker has too few slots and is not ready: restart it.
 */
public final class SlotThreads {

  private static final Logger log = LoggerFactory.getLogger(SlotThreads.class);

  /** Which slots the running tasks have. */
  final SlotNumbers numbers;

  private final ExecutorService threads;

  /**
   * How many threads may be on their way to an action. Waking a platform thread is a system call,
   * so each wakes the next: the caller goes on at once, and short tasks share a thread.
   */
  private final int maxStarting;

  private volatile Runnable onFree = () -> {}; // set once

  // All are written under this lock.
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final Set<Thread> busy = new HashSet<>();
  private volatile int permits;
  private volatile int running;
  private volatile int taken; // actions that wait or run
  private volatile int slots;
  private int starting;
  private int stuck; // below 0 if an end is counted before its begin
  private boolean isStopped;

  public SlotThreads(int slots, boolean areVirtual) {
    this.slots = slots;
    this.permits = slots;
    this.numbers = new SlotNumbers(slots);
    this.threads = TaskThreads.create("warren-slot", areVirtual);
    this.maxStarting = areVirtual ? Integer.MAX_VALUE : 1;
  }

  /**
   * Runs an action in the next free slot.
   *
   * @throws RejectedExecutionException after {@link #interrupt}
   */
  public void execute(Runnable action) {
    synchronized (this) {
      if (isStopped) {
        throw new RejectedExecutionException("the worker has stopped");
      }
      waiting.add(action);
      taken = waiting.size() + running;
    }
    startWaiting();
  }

  private void startWaiting() {
    try {
      while (reserveThread()) {
        threads.execute(this::runAll);
      }
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      failedToStart(e);
    }
  }

  /** Counts one more thread as starting, if a permit and an action are left for it. */
  private synchronized boolean reserveThread() {
    boolean isNeeded =
        starting < Math.min(maxStarting, Math.min(permits - running, waiting.size()));
    starting += isNeeded ? 1 : 0;
    return isNeeded;
  }

  private synchronized void failedToStart(Throwable why) {
    starting--;
    if (!isStopped) {
      log.error("Failed to start a thread; its task waits for another one", why);
    }
  }

  private void runAll() {
    Runnable action;
    synchronized (this) {
      starting--;
      action = acquire();
    }
    startWaiting();
    while (action != null) {
      try {
        action.run();
      } catch (Throwable e) {
        log.error("A slot has failed; it goes on with the next task", e);
      }
      action = releaseAndAcquire();
      onFree.run();
    }
  }

  /** Takes a permit and the next action for this thread; null if there is not both. */
  private synchronized @Nullable Runnable acquire() {
    if (running >= permits || waiting.isEmpty()) {
      busy.remove(Thread.currentThread());
      return null;
    }
    busy.add(Thread.currentThread());
    running = running + 1;
    return waiting.remove();
  }

  private synchronized @Nullable Runnable releaseAndAcquire() {
    Thread.interrupted(); // it was meant for the last action
    running = running - 1;
    taken = waiting.size() + running;
    return acquire();
  }

  /** Sets what runs whenever a slot may have come free. It must not block. */
  public void onFree(Runnable listener) {
    onFree = listener;
  }

  /** Returns the number of slots, with the spare ones. */
  public int count() {
    return slots;
  }

  /** Returns the number of slots, with those that stand in for stuck ones. */
  public int size() {
    return permits;
  }

  /** Returns how many slots no action has or waits for; negative if actions wait. */
  public int free() {
    return permits - taken;
  }

  /** Changes the number of slots. A slot with a task ends after that task. */
  void resize(int count) {
    numbers.resize(count);
    change(() -> slots = count);
  }

  /** As {@link SlotNumbers#regular}. */
  public int regular() {
    return numbers.regular();
  }

  /** The number of slots that run an action. */
  public int running() {
    return running;
  }

  /** Returns for how long all running tasks have run at least; zero if none runs. */
  public Duration newestAge() {
    return numbers.newestAge(running());
  }

  /** The number of slots without an action. */
  public int idle() {
    return Math.max(0, free());
  }

  /** Records that a task ignores its interrupt and keeps its thread. */
  void stuck() {
    change(() -> {
      stuck++;
      if (isWithinCap()) {
        log.warn("{} threads are stuck in tasks; replacements run", stuck);
      } else {
        log.error(
            "{} threads are stuck in tasks, and only {} can be replaced: restart this worker, or run"
                + " such tasks with isolation = PROCESS, where they can be killed",
            stuck,
            slots);
      }
    });
  }

  /** Records that a stuck task has ended after all. */
  void recovered() {
    change(() -> stuck--);
  }

  private void change(Runnable counts) {
    synchronized (this) {
      counts.run();
      permits = slots + Math.clamp(stuck, 0, slots);
    }
    startWaiting();
    onFree.run();
  }

  /** Whether each stuck thread has a replacement. */
  public synchronized boolean isWithinCap() {
    return stuck <= slots;
  }

  /** Interrupts the running tasks, and waits for their threads. */
  void interrupt(Duration grace) throws InterruptedException {
    synchronized (this) {
      isStopped = true;
      waiting.clear();
      busy.forEach(DeferredInterrupts::send);
    }
    threads.shutdown(); // shutdownNow would also interrupt calls that defer interrupts
    threads.awaitTermination(grace.toMillis(), TimeUnit.MILLISECONDS);
  }
}
