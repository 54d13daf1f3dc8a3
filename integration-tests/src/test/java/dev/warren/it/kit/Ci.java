package dev.warren.it.kit;

/**
 * Tags that say where an integration test runs. A test without one runs in each {@code .ci/run}, on
 * the newest RabbitMQ.
 */
public final class Ci {

  /** Runs with a plain {@code ./warren test}. It is quick, and needs only a JDK and a broker. */
  public static final String MAIN_JOB = "main-job";

  /** Needs no RabbitMQ, so CI runs it without one. */
  public static final String IN_PROCESS = "in-process";

  /** Depends on the broker, so one share repeats it on the oldest RabbitMQ. */
  public static final String EACH_VERSION = "each-version";

  /**
   * Runs only in the share that {@code .ci/tiers} gives its package. On a unit test, this tag only
   * keeps it out of a plain {@code ./warren test}.
   */
  public static final String SLOW = "slow";

  private Ci() {}

  /**
   * How often a test repeats something. {@code .ci/run} asks for the short form, with {@code
   * -Dwarren.test.short}. {@code ./warren test --all} uses the full one.
   */
  public static int count(int inShort, int inFull) {
    return Boolean.getBoolean("warren.test.short") ? inShort : inFull;
  }
}
