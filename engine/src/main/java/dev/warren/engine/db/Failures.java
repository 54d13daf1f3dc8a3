package dev.warren.engine.db;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Unwraps the exception that a future failed with. */
public final class Failures {

  private Failures() {}

  /** The failure itself, or what is wrapped in it; null if there is none. */
  public static @Nullable Throwable cause(@Nullable Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
