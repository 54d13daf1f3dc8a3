package dev.warren.wire.step;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a task has begun after the failure that has left its method, as in a catch or
 * finally block. A person must choose whether a repair keeps them. Stores keep this record as JSON.
 *
 * @param failed the name of the step or child that has failed
 * @param steps the names of the first {@value #MAX_NAMES}; none if the choice is {@linkplain
 *     #aboutKeyOf about a key}
 */
@NullMarked
public record LaterSteps(String failed, List<String> steps) {
  public static final int MAX_NAMES = 10;

  public LaterSteps {
    steps = steps.stream().limit(MAX_NAMES).toList();
  }

  /** Returns the choice between a new idempotency key for a step and its earlier one. */
  public static LaterSteps aboutKeyOf(String step) {
    return new LaterSteps(step, List.of());
  }

  /** Returns whether the choice is about a key. It then says nothing of any later step. */
  public static boolean isAboutKey(@Nullable LaterSteps choice) {
    return choice != null && choice.steps.isEmpty();
  }

  /** Returns both choices, with what each repeats and keeps. */
  public String choices() {
    if (isAboutKey(this)) {
      return ("an undoWith outside the steps has run since '%1$s' was tried, so choose how to resume"
              + " the task. From '%1$s', if that call has reversed it: it gets a new idempotency key. Or"
              + " keep: it has its earlier key. An undoWith inside its step needs no choice")
          .formatted(failed);
    }
    String later = "'" + String.join("', '", steps) + "'";
    return ("the task has begun %2$s after '%1$s' had failed, so choose how to resume it. From a step:"
            + " that step and all later ones run again, so take the one that was reversed, such as a"
            + " lock. Or keep the later steps: '%1$s' runs again, but not %2$s")
        .formatted(failed, later);
  }
}
