package dev.warren.client.submit;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells a durable task that its thread is about to send a call or a signal, or to change a task.
 * Outside a step, each of its runs would do that again.
 */
public final class SendGuard {
  private static final ThreadLocal<@Nullable Consumer<String>> GUARD = new ThreadLocal<>();

  private SendGuard() {}

  /** Sets what this thread tells, and what may throw; null for nothing. */
  public static void set(@Nullable Consumer<String> guard) {
    GUARD.set(guard);
  }

  /** Announces what is about to happen, such as {@code cancels a task}. */
  public static void announce(String what) {
    Consumer<String> guard = GUARD.get();
    if (guard != null) {
      guard.accept(what);
    }
  }
}
