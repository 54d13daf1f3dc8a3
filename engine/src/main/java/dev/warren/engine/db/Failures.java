package dev.warren.engine.db;

import dev.warren.wire.codec.Causes;
import org.jspecify.annotations.Nullable;

/** Unwraps the exception that a future failed with. */
public final class Failures {

  private Failures() {}

  /** The failure itself, or what is wrapped in it; null if there is none. */
  public static @Nullable Throwable cause(@Nullable Throwable failure) {
    return failure == null ? null : Causes.unwrap(failure);
  }
}
