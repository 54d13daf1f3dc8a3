package dev.warren.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The end of a timeout, on a monotonic clock: changes of the system time do not move it. Immutable.
 */
public final class Deadline {

  /** A deadline that never passes. */
  public static final Deadline NEVER = new Deadline(() -> 0, Long.MAX_VALUE);

  private final LongSupplier nanoTime;
  private final long begin;
  private final long length;

  private Deadline(LongSupplier nanoTime, long length) {
    this(nanoTime, nanoTime.getAsLong(), length);
  }

  private Deadline(LongSupplier nanoTime, long begin, long length) {
    this.nanoTime = nanoTime;
    this.begin = begin;
    this.length = length;
  }

  /** A deadline after this timeout; a timeout of zero or less has passed at once. */
  public static Deadline in(Duration timeout) {
    return in(timeout, System::nanoTime);
  }

  /**
   * As {@link #in(Duration)}, on another clock.
   *
   * @param nanoTime a clock that behaves like {@link System#nanoTime}
   */
  public static Deadline in(Duration timeout, LongSupplier nanoTime) {
    return inNanos(TimeUnit.NANOSECONDS.convert(timeout), nanoTime);
  }

  /** As {@link #in(Duration)}; {@link Long#MAX_VALUE} nanoseconds never pass. */
  public static Deadline inNanos(long timeout) {
    return inNanos(timeout, System::nanoTime);
  }

  private static Deadline inNanos(long timeout, LongSupplier nanoTime) {
    return timeout == Long.MAX_VALUE ? NEVER : new Deadline(nanoTime, Math.max(0, timeout));
  }

  /** The nanoseconds that remain; zero once it has passed, {@link Long#MAX_VALUE} for never. */
  public long leftNanos() {
    return length == Long.MAX_VALUE ? length : Math.max(0, length - (nanoTime.getAsLong() - begin));
  }

  /** The time that remains; zero once it has passed. */
  public Duration left() {
    return Duration.ofNanos(leftNanos());
  }

  /** A deadline that is later by this time. */
  public Deadline plus(Duration more) {
    return new Deadline(nanoTime, begin + TimeUnit.NANOSECONDS.convert(more), length);
  }

  /** Whether no time remains. */
  public boolean hasPassed() {
    return leftNanos() == 0;
  }
}
