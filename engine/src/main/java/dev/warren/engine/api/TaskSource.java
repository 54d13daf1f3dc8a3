package dev.warren.engine.api;

import dev.warren.wire.RefusalException;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Which tasks a caller asks for. */
enum TaskSource {
  /** Stored tasks. */
  REST,
  /** Direct tasks, as events of workers describe them. */
  OBSERVED,
  /** Both. */
  ALL;

  /**
   * Reads a parameter; {@link #REST} if it is null.
   *
   * @throws RefusalException {@code invalid-parameter} if it is something else
   */
  static TaskSource of(@Nullable String text) {
    return text == null
        ? REST
        : Arrays.stream(values())
            .filter(source -> source.toString().equals(text))
            .findFirst()
            .orElseThrow(() -> RefusalException.invalid("source", "must be rest, observed or all"));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
