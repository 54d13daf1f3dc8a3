package dev.warren.worker.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;

/** Reads outcomes in tests. */
public final class Outcomes {

  private Outcomes() {}

  /** Returns the result of an attempt, which must have succeeded. */
  public static @Nullable Object result(Outcome outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Succeeded.class);
    return ((Outcome.Succeeded) outcome).result();
  }
}
