package dev.warren.engine.retention;

import dev.warren.engine.db.OldRows;
import dev.warren.engine.db.Periodic;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.rabbit.connection.FailingJobs;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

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
  private final Periodic jobs = new Periodic("warren-housekeeping");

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
    jobs.watched(failing, "max-tasks", COUNT_EVERY, Periodic.once(capacity::count))
        .watched(failing, "retention", period, this::prune)
        .watched(failing, "max-finished-bytes", PRUNE_EVERY, Periodic.once(finished::bound));
    for (OldRows other : others) {
      int index = others.indexOf(other);
      int maxSkipped = IDLE_TURNS + 2 * index; // staggered, so that they come in different minutes
      int[] skipped = {0};
      jobs.watched(
          failing,
          "old-rows-" + index,
          period,
          () -> {
            if (retention.isIdle() && skipped[0]++ < maxSkipped) {
              return false;
            }
            boolean hasMore = other.prune(clock.instant());
            skipped[0] = 0;
            return hasMore;
          });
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
