package dev.warren.wire.step;

import dev.warren.wire.codec.Json;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The value of a step that has an error. Stores keep it as JSON, so its components are only ever
 * added to.
 *
 * @param tries how many of the step's tries are used
 * @param marker the id of the marker of a {@code stepOnce} whose transaction may commit; else null
 * @param thrown what a later run needs to throw the same exception, as the value of a step; or null
 */
public record FailedStep(int tries, @Nullable String marker, @Nullable String thrown) {
  /** The type of the error of a {@code stepOnce} that is about to commit. */
  public static final String COMMITTING = "Committing";

  private static final FailedStep NONE = new FailedStep(0, null, null);

  /** Returns what is known of a step's failures, which may be nothing. */
  public static FailedStep of(@Nullable StepRecord step) {
    return read(step == null || step.error() == null ? null : step.value());
  }

  /** Parses a {@link #text}; null stands for no failure. */
  public static FailedStep read(@Nullable String text) {
    if (text == null) {
      return NONE;
    }
    JsonNode value = Json.forTrees().readTree(text);
    return new FailedStep(
        value.path("tries").asInt(0),
        value.path("marker").stringValue(null),
        value.path("thrown").stringValue(null));
  }

  public String text() {
    return JsonMapper.shared().writeValueAsString(this);
  }
}
