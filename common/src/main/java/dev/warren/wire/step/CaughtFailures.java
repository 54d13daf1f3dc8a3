package dev.warren.wire.step;

import dev.warren.wire.step.StepRequest.Condition;
import java.util.BitSet;
import org.jspecify.annotations.NullMarked;

/**
 * The failed children whose exceptions the code has caught, by their numbers.
 *
 * @param handled the code has gone on from these, so every retry may keep them
 * @param doubtful the task's own failure may stand for these, so only a retry from a step may
 * @param firstHandler the number of the earliest step from which a retry keeps the doubtful ones
 */
@NullMarked
public record CaughtFailures(BitSet handled, BitSet doubtful, int firstHandler) {

  /** Marks the warning of a doubtful failure, which does not concern a retry from a step. */
  public static final String PLAIN_RETRY_WARNING = "which a plain retry runs again";

  /**
   * Reads a {@link #text}. A text with one set has no doubtful failures.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static CaughtFailures parse(String text) {
    String[] parts = text.split(" ", 3);
    BitSet handled = Condition.numbers(parts[0]);
    return parts.length < 3
        ? new CaughtFailures(handled, new BitSet(), 0)
        : new CaughtFailures(handled, Condition.numbers(parts[1]), Integer.parseInt(parts[2]));
  }

  /** Returns the components between spaces, the sets as in a {@link Condition}. */
  public String text() {
    return Condition.text(handled) + " " + Condition.text(doubtful) + " " + firstHandler;
  }
}
