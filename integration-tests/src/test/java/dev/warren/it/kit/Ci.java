package dev.warren.it.kit;

/**
 * Tags that say where a test runs. CI makes two passes: JDK 17 with the newest RabbitMQ, and JDK 25
 * with the oldest. A test without a tag runs in the first pass, and with {@code ./warren test
 * --all}.
 */
public final class Ci {

  /**
   * Runs with a plain {@code ./warren test}. It is quick, and needs nothing but a JDK and a broker.
   */
  public static final String MAIN_JOB = "main-job";

  /**
   * Needs no RabbitMQ, so the first pass runs it on the broker in the tests' JVM. {@code ./warren
   * test} does the same on a machine without RabbitMQ.
   */
  public static final String IN_PROCESS = "in-process";

  /**
   * As {@link #IN_PROCESS}, and on RabbitMQ as well, so that the two brokers do not drift apart.
   */
  public static final String EACH_BROKER = "each-broker";

  /** Marks a test of such a class that does need RabbitMQ, and stays on it. */
  public static final String RABBITMQ = "rabbitmq";

  /** Runs in the second pass only. */
  public static final String SECOND_PASS = "second-pass";

  /** Runs in both passes, because it depends on the JDK or on the broker's version. */
  public static final String EACH_PASS = "each-pass";

  /** Runs after the other classes, two at a time, and gets no second try; first pass. */
  public static final String CAMPAIGN = "campaign";

  /**
   * Proves at greater cost, or with other faults, what a cheaper test of the same run proves; or
   * takes minutes for a rare fault of direct tasks or of queues of items. {@code .ci/run} leaves it
   * out. {@code ./warren test --all} and each nightly run include it.
   */
  public static final String NIGHTLY = "nightly";

  private Ci() {}

  /**
   * How often a test repeats something. {@code .ci/run} asks for the short form, with {@code
   * -Dwarren.test.short}. {@code ./warren test --all} and each nightly run use the full one.
   */
  public static int count(int inShort, int inFull) {
    return Boolean.getBoolean("warren.test.short") ? inShort : inFull;
  }
}
