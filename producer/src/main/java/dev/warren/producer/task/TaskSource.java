package dev.warren.producer.task;

import dev.warren.producer.web.Parameters;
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

  static final String DESCRIPTION =
      "rest (stored tasks; default), observed (direct tasks), or all; needs"
          + " warren.producer.observe=tasks";

  /**
   * Reads a parameter; {@link #REST} if it is null.
   *
   * @throws dev.warren.producer.web.ProblemException {@code invalid-parameter} if it is something
   *     else
   */
  static TaskSource of(@Nullable String text) {
    return text == null
        ? REST
        : Arrays.stream(values())
            .filter(source -> source.toString().equals(text))
            .findFirst()
            .orElseThrow(() -> Parameters.invalid("source", "must be rest, observed or all"));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
