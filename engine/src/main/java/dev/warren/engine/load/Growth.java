package dev.warren.engine.load;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/** How fast a number has grown over the last minute. Thread-safe. */
final class Growth {

  private static final Duration SPAN = Duration.ofMinutes(1);
  private static final double NANOS = 1e9;

  private final LongSupplier nanoTime;
  private final Deque<Sample> samples = new ArrayDeque<>(); // guarded by this; the oldest first

  private record Sample(long at, long value) {}

  /**
   * @param nanoTime a clock that behaves like {@link System#nanoTime}
   */
  Growth(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records the current value. Call it every few seconds. */
  synchronized void add(long value) {
    long now = nanoTime.getAsLong();
    samples.addLast(new Sample(now, value));
    while (samples.size() > 2 && now - samples.getFirst().at > SPAN.toNanos()) {
      samples.removeFirst();
    }
  }

  /** The growth per second; negative if the number falls, 0 if it is not known yet. */
  synchronized double perSecond() {
    if (samples.size() < 2) {
      return 0;
    }
    Sample first = samples.getFirst();
    Sample last = samples.getLast();
    double seconds = (last.at - first.at) / NANOS;
    return seconds <= 0 ? 0 : (last.value - first.value) / seconds;
  }
}
