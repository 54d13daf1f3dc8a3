package dev.warren.worker.slot;

import dev.warren.rabbit.connection.Deadline;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether the batched calls from one {@code <queue>.due} are prefetched. That queue
 * otherwise delivers one call for each slot, which fills no batch. Not thread-safe.
 *
 * <ul>
 *   <li>D1: Retries and delayed calls are prefetched, unless lost calls arrive among them.
 *   <li>D2: A lost call runs alone and is not prefetched, because it may kill its worker again.
 *   <li>D3: Calls that were lost once count as harmless when more have arrived than one worker
 *       holds. The broker has crashed then, and has marked all that waited in a classic queue.
 * </ul>
 */
@NullMarked
final class DueCalls {
  private final int mostLosses;
  private final LongSupplier nanoTime;
  private Deadline recent;
  private Deadline recentLoss;
  private int lostOnce;
  private boolean areHarmless;

  /**
   * @param mostLosses the number of lost workers at which a task ends
   */
  DueCalls(int mostLosses, LongSupplier nanoTime) {
    this.mostLosses = mostLosses;
    this.nanoTime = nanoTime;
    this.recent = Deadline.in(Duration.ZERO, nanoTime);
    this.recentLoss = recent;
  }

  /**
   * Records a call, and returns whether it must run alone.
   *
   * @param countsFor how long its arrival counts as recent
   */
  boolean arrived(int losses, Duration countsFor) {
    recent = Deadline.in(countsFor, nanoTime);
    if (losses == 0) {
      return false;
    }
    if (recentLoss.hasPassed() || losses > 1 || losses >= mostLosses - 1) {
      lostOnce = 0;
      areHarmless = false;
    }
    recentLoss = recent;
    lostOnce++;
    return !areHarmless;
  }

  /**
   * Whether to prefetch now.
   *
   * @param held how many calls a worker holds
   */
  boolean arePrefetched(int held) {
    areHarmless |= lostOnce > held;
    return recentLoss.hasPassed() ? !recent.hasPassed() : areHarmless;
  }
}
