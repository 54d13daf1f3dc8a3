package dev.warren.time;

import java.time.Duration;

/**
 * Shortens the long waits around lost tasks and lost workers, for tests. With the system property
 * {@code warren.test.pace=5}, an object that is made afterwards waits a fifth of the usual time.
 */
public final class Pace {

  /** The name of the system property. */
  public static final String PROPERTY = "warren.test.pace";

  private Pace() {}

  /** Returns how long to wait in place of the usual time. */
  public static Duration of(Duration usual) {
    return usual.dividedBy(Math.max(1, Integer.getInteger(PROPERTY, 1)));
  }
}
