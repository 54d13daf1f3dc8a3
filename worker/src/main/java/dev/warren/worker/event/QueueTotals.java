package dev.warren.worker.event;

import dev.warren.worker.outcome.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the attempts that this worker has run, and their run time, by queue. Producers compute
 * from them how many slots a queue needs. Thread-safe.
 */
public final class QueueTotals {

  /**
   * Totals since the worker's start.
   *
   * @param finished attempts that have ended, without those that a stop interrupted
   * @param runTime how long they ran, in total
   */
  public record Totals(long finished, Duration runTime) {

    /** The totals of a queue without attempts. */
    public static final Totals NONE = new Totals(0, Duration.ZERO);

    private Totals plus(Totals other) {
      return new Totals(finished + other.finished, runTime.plus(other.runTime));
    }
  }

  private final Map<String, Totals> byQueue = new ConcurrentHashMap<>();

  /** Counts an attempt that ran for this long. */
  void ended(String queue, Outcome outcome, Duration ran) {
    if (!(outcome instanceof Outcome.Abandoned)) {
      byQueue.merge(queue, new Totals(1, ran), Totals::plus);
    }
  }

  /** The totals of a queue. */
  public Totals of(String queue) {
    return byQueue.getOrDefault(queue, Totals.NONE);
  }
}
