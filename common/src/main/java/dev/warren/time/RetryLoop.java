package dev.warren.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a blocking call with back-off, until it returns or a bound is reached. Make one for each
 * call; it is not thread-safe.
 */
@NullMarked
public final class RetryLoop {

  /** One attempt. */
  @FunctionalInterface
  public interface Attempt<T extends @Nullable Object, E extends Exception> {
    T run() throws E;
  }

  /** The wait between two attempts. */
  @FunctionalInterface
  public interface Pause {
    /** Waits for at most this time. Returns false to give up. */
    boolean await(Duration time) throws InterruptedException;
  }

  private final Backoff backoff;
  private Predicate<Throwable> isTransient = Exception.class::isInstance;
  private Consumer<Throwable> onFirstRetry = failure -> {};
  private Deadline deadline = Deadline.NEVER;
  private Pause pause =
      time -> {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
        return true;
      };

  /** Creates a loop that repeats after any exception, without a bound. The pauses double. */
  public RetryLoop(Duration firstPause, Duration maxPause) {
    this.backoff = new Backoff(firstPause, maxPause);
  }

  /** Repeats only after these failures. */
  public RetryLoop on(Predicate<Throwable> isTransient) {
    this.isTransient = isTransient;
    return this;
  }

  /** Gives up at the first failure after a deadline. */
  public RetryLoop until(Deadline deadline) {
    this.deadline = deadline;
    return this;
  }

  /** Reports the first failure that is followed by a pause. */
  public RetryLoop onFirstRetry(Consumer<Throwable> listener) {
    this.onFirstRetry = listener;
    return this;
  }

  /** Replaces the sleep, for a loop that a shutdown ends. */
  public RetryLoop pausingWith(Pause pause) {
    this.pause = pause;
    return this;
  }

  /**
   * Returns the value of the first attempt that has one, or throws the last attempt's failure. An
   * interrupt of a pause ends the loop, and stays set.
   */
  public <T extends @Nullable Object, E extends Exception> T call(Attempt<T, E> attempt) throws E {
    for (long attempts = 1; ; attempts++) {
      try {
        return attempt.run();
      } catch (Throwable e) {
        if (!isTransient.test(e) || deadline.hasPassed()) {
          throw e;
        }
        if (attempts == 1) {
          onFirstRetry.accept(e);
        }
        if (!paused(backoff.after(attempts))) {
          throw e;
        }
      }
    }
  }

  /** As {@link #call}, without a value. */
  public <E extends Exception> void run(Action<E> action) throws E {
    this.<Boolean, E>call(() -> {
      action.run();
      return true;
    });
  }

  /** One attempt without a value. */
  @FunctionalInterface
  public interface Action<E extends Exception> {
    void run() throws E;
  }

  private boolean paused(Duration time) {
    try {
      return pause.await(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
