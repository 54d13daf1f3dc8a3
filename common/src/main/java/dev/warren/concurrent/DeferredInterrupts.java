package dev.warren.concurrent;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts the threads of tasks and jobs, except during calls that an interrupt would damage.
 * Thread-safe.
 *
 * <ul>
 *   <li>I1: A deferring call sees no interrupt of {@link #send}, and none from before it began.
 *   <li>I2: No interrupt is lost: the thread has it when the outermost such call returns.
 * </ul>
 */
@NullMarked
public final class DeferredInterrupts {

  /** The threads in a deferring call, and whether an interrupt is pending for each. */
  private static final Map<Thread, Boolean> DEFERRING = new ConcurrentHashMap<>();

  private DeferredInterrupts() {}

  /** Interrupts a thread now, or at the end of its deferring call. */
  public static void send(Thread thread) {
    DEFERRING.compute(
        thread,
        (same, isPending) -> {
          if (isPending != null) {
            return true;
          }
          thread.interrupt(); // the map's lock keeps the thread from entering a call meanwhile
          return null;
        });
  }

  /** Runs a call in this thread, and defers interrupts until it ends. */
  public static <T extends @Nullable Object> T deferDuring(Callable<T> call) throws Exception {
    Thread thread = Thread.currentThread();
    if (DEFERRING.containsKey(thread)) {
      return call.call();
    }
    DEFERRING.compute(thread, (same, absent) -> Thread.interrupted());
    try {
      return call.call();
    } finally {
      if (Boolean.TRUE.equals(DEFERRING.remove(thread))) {
        thread.interrupt();
      }
    }
  }

  /** Returns whether a thread is interrupted, or will be at the end of its deferring call. */
  public static boolean isPending(Thread thread) {
    return DEFERRING.getOrDefault(thread, false) || thread.isInterrupted();
  }
}
