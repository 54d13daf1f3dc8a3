package dev.warren.schedule;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A rate as users write it: {@code 100/s}, {@code 5/min}, {@code 10 per hour}, {@code 500/3600s}.
 * The time is one of {@link DurationText}, and may be a bare unit. A bare number is per second.
 *
 * @param count how many in that time; may be 0
 */
public record RateText(BigDecimal count, Duration time) {

  /** Examples for a refusal. */
  public static final String EXAMPLES = "100/s, 5/min, 10/hour, 1000/day or 10/30s";

  private static final Pattern FORM =
      Pattern.compile("(?i) *+([0-9]{1,12}(?:\\.[0-9]{1,9})?) *+(?:(?:/|per ) *+(.++))?");

  private static final Duration LONGEST = Duration.ofDays(999);

  /** The rate; null if the text is none, or its time is more than 999 days. */
  public static @Nullable RateText parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return null;
    }
    String per = parts.group(2) == null ? "s" : parts.group(2);
    Duration time = DurationText.parse(Character.isLetter(per.charAt(0)) ? "1" + per : per);
    return time == null || time.compareTo(Duration.ZERO) <= 0 || time.compareTo(LONGEST) > 0
        ? null
        : new RateText(new BigDecimal(parts.group(1)), time);
  }

  /** Returns the count, rounded up. */
  public long wholeCount() {
    return count.setScale(0, RoundingMode.CEILING).longValue();
  }

  public double perSecond() {
    return count.doubleValue() / (time.toSeconds() + time.toNanosPart() / 1e9);
  }
}
