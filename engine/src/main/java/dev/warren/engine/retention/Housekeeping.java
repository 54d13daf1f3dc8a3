package dev.warren.engine.retention;

import dev.warren.concurrent.FailingJobs;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.task.TaskCapacity;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Counts unfinished tasks and deletes old ones, a few rows at a time so that no other transaction
 * waits for long. A job that has more to do takes its next turn without a pause. Several producers
 * may do so on the same database.
 */
public final class Housekeeping implements AutoCloseable {

  private static final Duration COUNT_EVERY = Duration.ofSeconds(5);
  private static final Duration PRUNE_EVERY = Duration.ofSeconds(30);

  /** Every group whose request is still arriving is younger than this. */
  private static final Duration OPEN_GROUP = Duration.ofHours(1);

  private static final int PRUNE_AT_ONCE = 1000;

  /** How many turns the pruning of other rows than tasks skips while the store is idle. */
  private static final int IDLE_TURNS = 20;

  private final TaskCapacity capacity;
  private final FinishedBytes finished;
  private final List<OldRows> others;
  private final TaskRetention retention;
  private final Clock clock;
  private final SerialScheduler jobs = new SerialScheduler("warren-housekeeping");

  /**
   * @param others delete what else is old at a timestamp, some rows at a time, and return whether
   *     more are left
   */
  public Housekeeping(
      TaskCapacity capacity,
      FinishedBytes finished,
      List<OldRows> others,
      TaskRetention retention,
      Clock clock) {

    this.capacity = capacity;
    this.finished = finished;
    this.others = List.copyOf(others);
    this.retention = retention;
    this.clock = clock;
  }

  /** Starts with a count, so that the limit applies to the first request. */
  public void start() {
    capacity.count();
    Duration period = Collections.min(List.of(retention.shortest(), PRUNE_EVERY));
    FailingJobs failing = retention.jobs();
    jobs.whileBusy(
            COUNT_EVERY, failing.watching("max-tasks", SerialScheduler.once(capacity::count)))
        .whileBusy(period, failing.watching("retention", this::prune))
        .whileBusy(
            PRUNE_EVERY,
            failing.watching("max-finished-bytes", SerialScheduler.once(finished::bound)));
    for (OldRows other : others) {
      int index = others.indexOf(other);
      int maxSkipped = IDLE_TURNS + 2 * index; // staggered, so that they come in different minutes
      int[] skipped = {0};
      BooleanSupplier prune =
          () -> {
            if (retention.isIdle() && skipped[0]++ < maxSkipped) {
              return false;
            }
            boolean hasMore = other.prune(clock.instant());
            skipped[0] = 0;
            return hasMore;
          };
      jobs.whileBusy(period, failing.watching("old-rows-" + index, prune));
    }
  }

  @Override
  public void close() {
    jobs.close();
  }

  /** Deletes all that is old, on this thread. */
  public void pruneNow() {
    retention.walkAgain();
    while (prune() || others.stream().anyMatch(other -> other.prune(clock.instant()))) {
      // more is left
    }
  }

  private boolean prune() {
    Instant now = clock.instant();
    return retention.prune(now, now.minus(OPEN_GROUP), PRUNE_AT_ONCE);
  }
}
