package dev.warren.engine.load;

import dev.warren.engine.worker.KnownWorker;
import java.util.List;
import java.util.Objects;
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
  public record Slots(int busy, int all) {

    /** Sums up the slots that these workers report. */
    public static Slots of(List<KnownWorker> workers) {
      return new Slots(
          workers.stream().mapToInt(one -> one.event().active()).sum(),
          workers.stream()
              .mapToInt(one -> Objects.requireNonNullElse(one.event().slots(), 0))
              .sum());
    }
  }

  /**
   * Attempts per second.
   *
   * @param in those that arrive
   * @param out those that end
   */
  public record Rate(double in, double out) {}
}
