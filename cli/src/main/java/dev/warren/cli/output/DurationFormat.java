package dev.warren.cli.output;

import dev.warren.schedule.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * Durations as people write them: {@code 500ms}, {@code 10s}, {@code 5m}, {@code 2h}, {@code 7d}.
 */
public final class DurationFormat {

  private DurationFormat() {}

  /**
   * Parses a duration. A number without a unit means seconds.
   *
   * @throws IllegalArgumentException if the text is no duration
   */
  public static Duration parse(String text) {
    Duration duration = DurationText.parse(text, ChronoUnit.SECONDS);
    if (duration == null || duration.isNegative()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a duration such as 500ms, 10s, 5m, 2h or 7d");
    }

    if (duration.toDays() > 36_500) { // deadlines are counted in nanoseconds
      throw new IllegalArgumentException("'" + text + "' is more than a hundred years");
    }
    return duration;
  }

  /** Writes a duration in its largest unit, such as {@code 5m}. */
  static String approximate(Duration duration) {
    long seconds = duration.abs().toSeconds();
    if (seconds < 100) {
      return seconds + "s";
    }
    if (seconds < 6000) {
      return seconds / 60 + "m";
    }
    return seconds < 172_800 ? seconds / 3600 + "h" : seconds / 86_400 + "d";
  }
}
