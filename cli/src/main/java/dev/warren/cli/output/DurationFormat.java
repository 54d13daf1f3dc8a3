package dev.warren.cli.output;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Durations as people write them: {@code 500ms}, {@code 10s}, {@code 5m}, {@code 2h}, {@code 7d}.
 */
public final class DurationFormat {

  private static final Pattern FORM = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)?");
  private static final Map<String, Long> MILLIS =
      Map.of("ms", 1L, "s", 1000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

  private DurationFormat() {}

  /**
   * Parses a duration. A number without a unit means seconds.
   *
   * @throws IllegalArgumentException if the text is no duration
   */
  public static Duration parse(String text) {
    Matcher form = FORM.matcher(text.strip());
    if (!form.matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a duration such as 500ms, 10s, 5m, 2h or 7d");
    }
    String unit = form.group(2) == null ? "s" : form.group(2);
    Duration duration =
        Duration.ofMillis(Long.parseLong(form.group(1)) * Objects.requireNonNull(MILLIS.get(unit)));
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
