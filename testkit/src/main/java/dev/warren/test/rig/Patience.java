package dev.warren.test.rig;

import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The bound of a wait for a signal that has no waiter of its own. One thread. */
final class Patience {
  /** How long the kit waits for one task, or for anything else. */
  static final Duration LONGEST = Duration.ofMinutes(1);

  private static final long FIRST_PAUSE_NANOS = 20_000;
  private static final long LONGEST_PAUSE_NANOS = 2_000_000;

  private final Deadline end = Deadline.in(LONGEST);
  private long pause = FIRST_PAUSE_NANOS;

  /** Pauses before the next look. Returns false if the time is up. */
  boolean pause() {
    LockSupport.parkNanos(pause);
    pause = Math.min(LONGEST_PAUSE_NANOS, pause + pause / 4);
    return !end.hasPassed();
  }

  /**
   * @throws AssertionError if it does not happen in time
   */
  static void await(String what, BooleanSupplier hasHappened) {
    for (Patience patience = new Patience(); !hasHappened.getAsBoolean(); ) {
      if (!patience.pause()) {
        throw ranOut(what);
      }
    }
  }

  static AssertionError ranOut(String what) {
    return new AssertionError(
        "the test kit has waited %d s in vain until %s".formatted(LONGEST.toSeconds(), what));
  }

  /** Waits for another thread of the kit, and throws what that has thrown. */
  static <T extends @Nullable Object> T join(Future<T> work) {
    try {
      return work.get();
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      if (cause instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      throw new AssertionError(cause.getMessage(), cause);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting for tasks", e);
    }
  }
}
