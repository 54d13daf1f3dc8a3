package dev.warren.worker.execute;

import dev.warren.concurrent.DeferredInterrupts;
import dev.warren.time.Deadline;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.Isolation;
import dev.warren.worker.chunk.ChunkRun;
import dev.warren.worker.log.TaskLogContext;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time limits of one run of a task, in the thread that created this object. The thread is
 * interrupted once at the soft limit, and once at the hard limit. Thread-safe.
 *
 * <ul>
 *   <li>T1: The thread is interrupted only while it runs this task: both the interrupt and the end
 *       of the run hold this object's lock. The code that ends the run clears a leftover interrupt.
 *   <li>T2: No timer outlives the run.
 * </ul>
 */
final class TimeLimits {

  private static final Logger log = LoggerFactory.getLogger(TimeLimits.class);

  /** How long a task may take to end after the interrupt at its hard limit. */
  static final Duration GRACE = Duration.ofSeconds(1);

  /** Thousands of stacks at once would delay the time limits, which share their timer. */
  private static final int MAX_STACKS_A_SECOND = 50;

  private static long stacksSecond; // guarded by the class, as is the next
  private static int stacks;

  private final TaskMessage task;
  private final Thread thread = Thread.currentThread();
  private final List<Future<?>> timers = new ArrayList<>(2); // guarded by this
  private final CommitWindow commit = new CommitWindow();
  private volatile boolean softPassed; // written under this lock, as is the next
  private volatile boolean hardPassed;
  private boolean ended; // guarded by this

  private final Consumer<Outcome> stuck;

  private TimeLimits(TaskMessage task, Consumer<Outcome> stuck) {
    this.task = task;
    this.stuck = stuck;
  }

  /**
   * Starts the limits of a task that begins now in this thread.
   *
   * @param stackAt the share of the first limit at which the stack is logged; 0 for never
   * @param stuck receives the outcome if the task ignores its interrupt
   */
  static TimeLimits begin(
      TaskMessage task, ScheduledExecutorService timer, double stackAt, Consumer<Outcome> stuck) {
    TimeLimits limits = new TimeLimits(task, stuck);
    Duration soft = task.softTimeLimit();
    Duration hard = task.timeLimit();
    Duration first = hard;
    Duration slice = soft == null && hard == null ? Duration.ZERO : ChunkRun.slice(task);
    if (soft != null && (hard == null || soft.compareTo(hard) < 0)) {
      limits.schedule(timer, limits::passSoft, soft.plus(slice));
      first = soft;
    }
    if (hard != null) {
      limits.schedule(timer, () -> limits.passHard(timer, hard), hard.plus(slice));
    }
    if (first != null && stackAt > 0) {
      Duration age = Duration.ofNanos((long) (TimeUnit.NANOSECONDS.convert(first) * stackAt));
      limits.schedule(timer, () -> limits.logStack(age), age);
    }
    return limits;
  }

  private synchronized void schedule(
      ScheduledExecutorService timer, Runnable pass, Duration limit) {
    try {
      timers.add(timer.schedule(pass, TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS));
    } catch (RejectedExecutionException e) {
      log.debug("task {} runs without a time limit: the worker has stopped", task.id());
    }
  }

  /** The lock keeps the thread in this task while its stack is read. */
  private synchronized void logStack(Duration age) {
    if (!ended && mayLogStack()) {
      TaskLogContext.put(task.id()); // the line belongs to the task's own log, too
      log.warn(
          "Task {} {} is near its time limit after {} ms; it executes:\n\tat {}",
          ChunkMessage.called(task),
          task.id(),
          age.toMillis(),
          String.join("\n\tat ", ThreadStack.of(thread, Isolation.THREAD).frames()));
      TaskLogContext.clear();
    }
  }

  private static synchronized boolean mayLogStack() {
    long second = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
    stacks = second == stacksSecond ? stacks + 1 : 1;
    stacksSecond = second;
    return stacks <= MAX_STACKS_A_SECOND;
  }

  private synchronized void passSoft() {
    if (!ended && !hardPassed) {
      log.info(
          "task {} {} is interrupted at its soft time limit", ChunkMessage.called(task), task.id());
      softPassed = true;
      DeferredInterrupts.send(thread);
    }
  }

  private synchronized void passHard(ScheduledExecutorService timer, Duration limit) {
    Deadline committing = commit.close();
    if (ended) {
      return;
    }
    if (committing.hasPassed()) {
      log.warn("task {} {} is interrupted at its time limit", ChunkMessage.called(task), task.id());
      hardPassed = true;
      DeferredInterrupts.send(thread);
      schedule(timer, () -> passGrace(limit), GRACE);
    } else {
      schedule(timer, () -> passHard(timer, limit), committing.left());
    }
  }

  /** Whether the run may begin its last commit. If so, its hard limit waits for that. */
  boolean mayCommit() {
    return commit.open();
  }

  private void passGrace(Duration limit) {
    synchronized (this) {
      if (ended) {
        return;
      }
    }
    stuck.accept(Outcome.stuck(limit));
  }

  /** The hard limit, if it has passed; null otherwise. */
  @Nullable Duration hard() {
    return hardPassed ? task.timeLimit() : null;
  }

  /** The soft limit, if it has passed; null otherwise. */
  @Nullable Duration soft() {
    return softPassed ? task.softTimeLimit() : null;
  }

  /** Whether one of the limits has passed. */
  boolean havePassed() {
    return softPassed || hardPassed;
  }

  /** Ends the limits: the thread is not interrupted any more. */
  synchronized void end() {
    ended = true;
    timers.forEach(timer -> timer.cancel(false));
  }
}
