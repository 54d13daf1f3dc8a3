package dev.warren.test.memory;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds what is due at a time that only a test moves, and runs it in order. Thread-safe.
 *
 * <p>Each job runs on a thread of its own, which has neither the transaction nor the context of its
 * caller. A task that waits for another one runs the next jobs meanwhile.
 */
public final class MemoryBroker {

  /** This many tasks in a row, each submitted by the one before at the same time, are a loop. */
  private static final int DEEPEST = 200;

  private static final Duration LONGEST_JOB = Duration.ofMinutes(1);

  private record Job(
      Instant due, int priority, long number, int depth, String task, Runnable work) {}

  private static final Comparator<Job> ORDER =
      Comparator.comparing(Job::due)
          .thenComparing(Comparator.comparingInt(Job::priority).reversed())
          .thenComparingLong(Job::number);

  @SuppressWarnings("ThreadLocalUsage") // each test has its own broker, and each job its own thread
  private final ThreadLocal<@Nullable Job> running = new ThreadLocal<>();

  private final PriorityQueue<Job> jobs =
      new PriorityQueue<>(ORDER); // guarded by this, as are the next two
  private long numbers;
  private Instant now = start();

  private static Instant start() {
    return Instant.now().truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns a clock that follows this broker's time. */
  public Clock clock() {
    return ((InstantSource) this::now).withZone(ZoneOffset.UTC);
  }

  synchronized Instant now() {
    return now;
  }

  /** Adds a job; one that is overdue is due now. */
  synchronized void add(
      @Nullable Instant due, @Nullable Integer priority, String task, Runnable work) {
    Job parent = running.get();
    boolean isLater = due != null && due.isAfter(now);
    int depth = parent == null || isLater ? 0 : parent.depth + (parent.task.isEmpty() ? 0 : 1);
    jobs.add(
        new Job(
            due != null && isLater ? due : now,
            priority == null ? 0 : priority,
            numbers++,
            depth,
            task,
            work));
  }

  /**
   * Returns work for another job, whose tasks count as submitted by the present one. So many tasks
   * that let each other go are no loop.
   */
  Runnable asFromHere(Runnable work) {
    Job here = running.get();
    Instant time = now();
    return () -> {
      running.set(here != null && time.equals(now()) ? here : new Job(now(), 0, 0, 0, "", work));
      work.run();
    };
  }

  boolean isInsideAJob() {
    return running.get() != null;
  }

  /**
   * Runs jobs in their order until none is due before a time, which it then is.
   *
   * @param afterEach runs before the first job, and after each
   */
  void runUntil(Instant time, BooleanSupplier isDone, Runnable afterEach) {
    afterEach.run();
    for (Job job = next(time, isDone); job != null; job = next(time, isDone)) {
      run(job);
      afterEach.run();
    }
  }

  private synchronized @Nullable Job next(Instant time, BooleanSupplier isDone) {
    Job first = jobs.peek();
    boolean isDue = first != null && !first.due.isAfter(time) && !isDone.getAsBoolean();
    Instant reached = first != null && isDue ? first.due : time;
    now = reached.isAfter(now) ? reached : now;
    return isDue ? jobs.remove() : null;
  }

  private void run(Job job) {
    if (job.depth > DEEPEST && !job.task.isEmpty()) {
      throw new AssertionError(
          "the drain does not end: task %s submits itself, directly or through others, %d times in a row"
              .formatted(job.task, DEEPEST));
    }
    FutureTask<@Nullable Void> work =
        new FutureTask<>(
            () -> {
              running.set(job);
              job.work.run();
            },
            null);
    Thread thread = new Thread(null, work, "warren-test-slot", 0, false);
    thread.setDaemon(true);
    thread.start();
    try {
      work.get(LONGEST_JOB.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new AssertionError(String.valueOf(cause.getMessage()), cause);
    } catch (TimeoutException e) {
      AssertionError stuck =
          new AssertionError(
              "task %s still runs after %d s, here".formatted(job.task, LONGEST_JOB.toSeconds()),
              e);
      stuck.setStackTrace(thread.getStackTrace());
      thread.interrupt();
      throw stuck;
    } catch (InterruptedException e) {
      thread.interrupt();
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while task " + job.task + " ran", e);
    }
  }

  synchronized void reset() {
    jobs.clear();
    now = start();
  }
}
