package dev.warren.engine.load;

import org.jspecify.annotations.Nullable;

/**
 * What the workers of a queue do.
 *
 * @param running tasks that run, including renewed ones
 * @param renewed running tasks whose message has left the queue, because they run for long
 * @param slots the slots of all workers that consume the queue
 * @param rate attempts per second, over the last minute
 * @param meanSeconds how long an attempt runs on average; null if none has ended yet
 */
public record Work(int running, int renewed, Slots slots, Rate rate, @Nullable Double meanSeconds) {

  /** The slots of several workers. */
  public record Slots(int busy, int all) {}

  /**
   * Attempts per second.
   *
   * @param in those that arrive
   * @param out those that end
   */
  public record Rate(double in, double out) {}
}
