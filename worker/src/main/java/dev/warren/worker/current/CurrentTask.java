package dev.warren.worker.current;

import org.jspecify.annotations.Nullable;

/** The context of the task that runs on this thread, for {@code TaskContext.current()}. */
public final class CurrentTask {

  /** Has no type, because the API's package depends on this one. */
  private static final ThreadLocal<@Nullable Object> CONTEXT = new ThreadLocal<>();

  private CurrentTask() {}

  public static @Nullable Object get() {
    return CONTEXT.get();
  }

  public static void set(@Nullable Object context) {
    CONTEXT.set(context);
  }
}
