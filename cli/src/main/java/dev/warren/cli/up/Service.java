package dev.warren.cli.up;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A part of the stack that is started again when it ends by itself: after 1 s, then 2, 4, 8, 16 and
 * 30 s. After a minute of life the wait is 1 s again. Not thread-safe, except the output.
 */
final class Service {

  /** The life of a service. */
  enum State {
    STARTING,
    READY,
    WAITING
  }

  private static final long SHORT_LIFE_SECONDS = 60;
  private static final long LONGEST_WAIT_SECONDS = 30;

  private final String name;
  private final Supplier<StackProcess> start;
  private final BooleanSupplier isReady;
  private final String consequence;
  private final Log log;

  private volatile State state = State.WAITING; // a phase of the log reads it
  private long since;
  private long waitSeconds = 1;
  private @Nullable StackProcess process;

  /**
   * Creates a service that is not started.
   *
   * @param consequence what its end means for tasks, for the log
   */
  Service(
      String name,
      Supplier<StackProcess> start,
      BooleanSupplier isReady,
      String consequence,
      Log log) {
    this.name = name;
    this.start = start;
    this.isReady = isReady;
    this.consequence = consequence;
    this.log = log;
  }

  String name() {
    return name;
  }

  State state() {
    return state;
  }

  @Nullable StackProcess process() {
    return process;
  }

  /** Starts the process. */
  void start(long nowSeconds) {
    process = start.get();
    state = State.STARTING;
    since = nowSeconds;
    log.say("%s is starting (pid %d)", name, process.pid());
  }

  /** Notes whether the process is ready or has ended, and starts it again when it is time. */
  void watch(long nowSeconds) {
    if (state == State.WAITING) {
      if (nowSeconds - since >= waitSeconds) {
        waitSeconds = Math.min(waitSeconds * 2, LONGEST_WAIT_SECONDS);
        start(nowSeconds);
      }
      return;
    }
    StackProcess current = process;
    if (current == null) {
      return;
    }
    String end = current.end();
    if (end != null) {
      current.stop();
      if (nowSeconds - since >= SHORT_LIFE_SECONDS) {
        waitSeconds = 1;
      }
      log.say(
          "%s (pid %d) ended by itself, %s. %sIt is started again in %d s",
          name, current.pid(), end, consequence, waitSeconds);
      state = State.WAITING;
      since = nowSeconds;
    } else if (state == State.STARTING && isReady.getAsBoolean()) {
      state = State.READY;
      log.say("%s is ready (pid %d) after %d s", name, current.pid(), nowSeconds - since);
    }
  }
}
