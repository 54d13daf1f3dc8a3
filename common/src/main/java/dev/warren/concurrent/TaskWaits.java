package dev.warren.concurrent;

import dev.warren.time.Pace;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * What one run of a task waits for, so that its worker can lend the run's slot. Thread-safe.
 *
 * <p>A run waits for a task while its thread blocks in one of Warren's own waits. Of any other wait
 * Warren knows only that it <i>may</i> be for a task: the thread is parked, and a handle is
 * unfinished that the run may have made.
 */
public final class TaskWaits {
  /** Among {@link #awaitedQueues}: the run waits for a task whose queue cannot be known. */
  public static final String ANY_QUEUE = "*";

  private static final int MAX_INSPECTED = 1_000;
  private static final ThreadLocal<@Nullable TaskWaits> CURRENT = new ThreadLocal<>();

  /** The unfinished handles that any run of this process may have made. */
  private static final Set<Made> UNFINISHED = ConcurrentHashMap.newKeySet();

  private static final Wait OUTSIDE_SLOTS = () -> {};

  /** A JVM without a worker need not know where handles come from. */
  private static volatile boolean runsTasks;

  /** A wait, until it is closed. */
  public interface Wait extends AutoCloseable {
    @Override
    void close();
  }

  /** Compared by identity. */
  private static final class Made {
    final @Nullable TaskWaits byRun = CURRENT.get();
    final long at = System.nanoTime();
    final Supplier<@Nullable String> queue;

    Made(Supplier<@Nullable String> queue) {
      this.queue = queue;
    }
  }

  private final Thread thread = Thread.currentThread();
  private final long began = System.nanoTime();
  private volatile @Nullable Supplier<Set<String>> awaited; // written by the run
  private volatile boolean isSuspected; // written by the worker's upkeep

  private final Runnable onWait;

  private TaskWaits(Runnable onWait) {
    this.onWait = onWait;
  }

  /**
   * Follows the run that the calling thread begins.
   *
   * @param onWait runs whenever the run begins one of Warren's own waits
   */
  public static TaskWaits begin(Runnable onWait) {
    TaskWaits fresh = new TaskWaits(onWait);
    CURRENT.set(fresh);
    if (!runsTasks) {
      runsTasks = true;
    }
    return fresh;
  }

  /** Returns whether the calling thread is a slot of a worker. */
  public static boolean isInSlot() {
    return CURRENT.get() != null;
  }

  /**
   * Notes that the calling thread waits for tasks, until the wait is closed.
   *
   * @param queues returns their queues without blocking
   */
  public static Wait awaiting(Supplier<Set<String>> queues) {
    TaskWaits run = CURRENT.get();
    if (run == null) {
      return OUTSIDE_SLOTS;
    }
    Supplier<Set<String>> before = run.awaited;
    run.awaited = queues;
    run.onWait.run();
    return () -> run.awaited = before;
  }

  /**
   * Notes a handle that the calling thread has made.
   *
   * @param queue returns the queue of its task without blocking; null while that is unknown
   */
  public static void made(CompletableFuture<?> end, Supplier<@Nullable String> queue) {
    if (runsTasks && !Thread.currentThread().getName().equals("main")) { // it works for no task
      Made made = new Made(queue);
      UNFINISHED.add(made);
      var _ = end.handle((value, failure) -> UNFINISHED.remove(made));
    }
  }

  /** Returns the queues of the tasks that the run waits for, or is suspected to. */
  public Set<String> awaitedQueues() {
    Supplier<Set<String>> known = awaited;
    if (known != null) {
      return known.get();
    }
    return isSuspected ? possiblyAwaited() : Set.of();
  }

  /** As above, in a child process. Its only slot has not come free since the run began. */
  public Set<String> awaitedQueuesOfChild() {
    if (System.nanoTime() - began > standstill().toNanos() && suspect(queue -> true)) {
      warnOfStandstill();
    }
    return awaitedQueues();
  }

  /** Returns for how long no slot may come free before runs are suspected to wait for tasks. */
  public static Duration standstill() {
    return Pace.of(Duration.ofSeconds(10));
  }

  /** Logs that a slot is added because of a suspicion. */
  public static void warnOfStandstill() {
    LoggerFactory.getLogger(TaskWaits.class)
        .warn(
            "No slot has come free for {} s, and a task may wait for another task of this worker; adding a slot. To get one at once, wait with the handle's own get",
            standstill().toSeconds());
  }

  /**
   * Assumes from now on that the run waits for a task whenever it may. Call it once no slot has
   * come free for long.
   *
   * @return whether this is new, and it may wait for a task of these queues now
   */
  public boolean suspect(Predicate<String> isOwnQueue) {
    if (isSuspected || awaited != null) {
      return false;
    }
    isSuspected = possiblyAwaited().stream().anyMatch(isOwnQueue);
    return isSuspected;
  }

  /** A thread that computes, sleeps or reads a socket waits for no task. */
  private Set<String> possiblyAwaited() {
    if (LockSupport.getBlocker(thread) == null && thread.getState() != Thread.State.WAITING) {
      return Set.of();
    }
    return UNFINISHED.stream()
        .filter(made -> made.byRun == null ? made.at - began > 0 : made.byRun == this)
        .limit(MAX_INSPECTED)
        .flatMap(made -> Stream.ofNullable(made.queue.get()))
        .collect(Collectors.toSet());
  }
}
