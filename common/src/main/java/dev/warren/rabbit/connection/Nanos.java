package dev.warren.rabbit.connection;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Converts durations to nanoseconds, as {@code java.util.concurrent} needs them. */
public final class Nanos {

  private Nanos() {}

  /** A duration in nanoseconds. Durations that are too long for that, some 292 years, are cut. */
  public static long of(Duration duration) {
    return TimeUnit.NANOSECONDS.convert(duration);
  }
}
