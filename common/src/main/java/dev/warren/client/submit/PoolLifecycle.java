package dev.warren.client.submit;

import dev.warren.WarrenException.PoolClosedException;
import dev.warren.time.Deadline;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The state of a pool, and how many of its calls have not ended. Thread-safe. */
public final class PoolLifecycle {

  private enum State {
    RUNNING,
    CLOSED,
    TERMINATED
  }

  private final String queue;
  private State state = State.RUNNING;
  private long calls;

  public PoolLifecycle(String queue) {
    this.queue = queue;
  }

  /**
   * Begins a call.
   *
   * @throws PoolClosedException if the pool is not running
   */
  public synchronized void begin() {
    requireRunning();
    calls++;
  }

  public synchronized void end() {
    calls--;
    if (calls == 0) {
      notifyAll();
    }
  }

  public synchronized void requireRunning() {
    if (state != State.RUNNING) {
      throw new PoolClosedException(
          "the pool on '%s' is not running: it was %s"
              .formatted(queue, state == State.CLOSED ? "closed" : "terminated"));
    }
  }

  /** Closes the pool. Returns whether this changed the state. */
  public synchronized boolean close() {
    boolean was = state == State.RUNNING;
    if (was) {
      state = State.CLOSED;
      notifyAll();
    }
    return was;
  }

  /** Terminates the pool. Returns whether this changed the state. */
  public synchronized boolean terminate() {
    boolean was = state != State.TERMINATED;
    state = State.TERMINATED;
    notifyAll();
    return was;
  }

  public synchronized boolean isRunning() {
    return state == State.RUNNING;
  }

  synchronized boolean isTerminated() {
    return state == State.TERMINATED;
  }

  /** Returns whether the pool accepts no more calls and all its calls have ended. */
  public synchronized boolean isOver() {
    return state != State.RUNNING && calls == 0;
  }

  /**
   * Waits until every call has ended. Returns false if the time runs out first.
   *
   * @throws IllegalStateException if the pool is running
   */
  public synchronized boolean awaitEnd(long nanos) throws InterruptedException {
    if (state == State.RUNNING) {
      throw new IllegalStateException(
          "the pool on '" + queue + "' is still running: close() or terminate() it before join()");
    }
    return await(() -> calls == 0, nanos);
  }

  /** Waits until the pool is closed or terminated. Returns false if the time runs out first. */
  public synchronized boolean awaitNotRunning(long nanos) throws InterruptedException {
    return await(() -> state != State.RUNNING, nanos);
  }

  private synchronized boolean await(BooleanSupplier condition, long nanos)
      throws InterruptedException {
    Deadline deadline = Deadline.inNanos(nanos);
    while (!condition.getAsBoolean()) {
      if (nanos == Long.MAX_VALUE) {
        wait();
      } else {
        long left = deadline.leftNanos();
        if (left == 0) {
          return false;
        }
        TimeUnit.NANOSECONDS.timedWait(this, Math.max(left, 1_000_000));
      }
    }
    return true;
  }
}
