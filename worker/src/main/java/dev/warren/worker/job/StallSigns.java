package dev.warren.worker.job;

import dev.warren.concurrent.FailingJobs;
import dev.warren.worker.outcome.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a worker knows that tells a stall from long tasks and limits. Its heartbeats carry it.
 * Thread-safe; never blocks.
 */
@NullMarked
public final class StallSigns {
  private static final int FEWEST_RUNS = 20;
  private static final int OVERDUE_FACTOR = 100;
  private static final Duration NEVER_OVERDUE = Duration.ofMinutes(1);

  /** Longer than a task waits for an engine or a connection before it is deferred again. */
  private static final Duration NEXT_TRY = Duration.ofSeconds(50);

  private static final class RunTimes {
    final LongAdder count = new LongAdder();
    final LongAccumulator longestMillis = new LongAccumulator(Math::max, 0);
  }

  private final Map<String, RunTimes> byTask = new ConcurrentHashMap<>();
  private final Map<String, LongAdder> handled = new ConcurrentHashMap<>();
  private final FailingJobs jobs = new FailingJobs(System::nanoTime);
  private final Clock clock;

  public StallSigns(Clock clock) {
    this.clock = clock;
  }

  /** Counts a delivery that has ended, or was put off on purpose. */
  public void handled(String queue) {
    handled.computeIfAbsent(queue, first -> new LongAdder()).increment();
  }

  public void settled(String queue, String task, Outcome outcome, @Nullable Instant startedAt) {
    if (outcome instanceof Outcome.NotStarted) {
      jobs.failed(task, "its tasks cannot begin", NEXT_TRY);
      return;
    }
    handled(queue);
    if (outcome.error() == null && !(outcome instanceof Outcome.Suspended) && startedAt != null) {
      RunTimes times = byTask.computeIfAbsent(task, first -> new RunTimes());
      times.count.increment();
      times.longestMillis.accumulate(clock.millis() - startedAt.toEpochMilli());
    }
  }

  public long countHandled(String queue) {
    LongAdder count = handled.get(queue);
    return count == null ? 0 : count.sum();
  }

  /** Whether a task runs far longer than any of its name has so far. */
  public boolean isOverdue(RunningTasks.Run run) {
    RunTimes times = byTask.get(run.task().task());
    return times != null
        && times.count.sum() >= FEWEST_RUNS
        && clock.millis() - run.startedAt().toEpochMilli()
            > Math.max(NEVER_OVERDUE.toMillis(), OVERDUE_FACTOR * times.longestMillis.get());
  }

  /** The worker's background jobs, and the names of the tasks that it keeps deferring. */
  public FailingJobs jobs() {
    return jobs;
  }
}
