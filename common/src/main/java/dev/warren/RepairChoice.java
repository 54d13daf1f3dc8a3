package dev.warren;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a held task goes on. A task needs a choice if it has begun steps after the failure that holds
 * it, as in a {@code catch} or {@code finally} block. Warren cannot know whether such a step has
 * reversed an earlier one, as an unlock reverses a lock.
 *
 * @param step the first step that runs again; null to keep the later steps
 */
public record RepairChoice(@Nullable String step) {
  /**
   * Drops a step or a group of children, and all that was recorded later. They run again with new
   * idempotency keys, also a {@code stepOnce}; a later step that has failed keeps its key. Their
   * undo calls are dropped without running, their children are cancelled, and their waits need new
   * signals. An erasure of the task leaves the results of dropped {@code stepOnce} calls to expire.
   */
  public static RepairChoice from(String step) {
    return new RepairChoice(Objects.requireNonNull(step, "step"));
  }

  /** Repeats only the failure. The steps that have followed it stay, and do not run again. */
  public static RepairChoice keepLaterSteps() {
    return new RepairChoice(null);
  }
}
