package dev.warren.producer.schedule;

import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.producer.web.Parameters;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Parameters of several calls. Wrong ones are {@code invalid-parameter}. */
final class BodyFields {

  private BodyFields() {}

  /** The status in a filter; null without one. */
  static @Nullable Status status(@Nullable String text) {
    for (Status status : Status.values()) {
      if (status.name().equals(text)) {
        return status;
      }
    }
    if (text != null) {
      throw Parameters.invalid("a status is one of " + Arrays.toString(Status.values()))
          .with("parameter", "status");
    }
    return null;
  }
}
