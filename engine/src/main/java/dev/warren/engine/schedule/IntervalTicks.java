package dev.warren.engine.schedule;

import java.time.Duration;
import java.time.Instant;

/**
 * Ticks at a fixed interval.
 *
 * @param every the interval in whole seconds
 * @param anchor one of the ticks, a whole second
 */
record IntervalTicks(Duration every, Instant anchor) implements TickSource {

  @Override
  public Instant next(Instant after) {
    long interval = every.toSeconds();
    long behind = after.getEpochSecond() - anchor.getEpochSecond();
    return anchor.plusSeconds((Math.floorDiv(behind, interval) + 1) * interval);
  }
}
