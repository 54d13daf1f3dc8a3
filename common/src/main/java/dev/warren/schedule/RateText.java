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

  private static final Pattern PORTABLE =
      Pattern.compile("[0-9]{1,6}(\\.[0-9]{1,3})?/([1-9][0-9]{0,2})?[smhd]");

  private static final Duration LONGEST = Duration.ofDays(999);
  private static final int MOST_TIMES = 999;
  private static final int DECIMALS = 3;
  private static final BigDecimal TOO_MANY = BigDecimal.valueOf(1_000_000);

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

  public double perSecond() {
    return count.doubleValue() / (time.toSeconds() + time.toNanosPart() / 1e9);
  }

  /**
   * Returns a rate in the only form that every release reads, and unchanged if it has that form. An
   * engine of an earlier release takes any other text in its store for no limit at all.
   *
   * @return null if the text is no rate, is a million a second or more, or would be rounded to 0
   */
  public static @Nullable String portable(String text) {
    String whole = text.contains("/") ? text : text + "/s";
    if (PORTABLE.matcher(whole).matches()) {
      return whole;
    }
    RateText rate = parse(text);
    return rate == null ? null : rate.portable();
  }

  /** Prefers the same time, then any exact form, and else rounds down as little as possible. */
  private @Nullable String portable() {
    String nearest = null;
    BigDecimal largest = BigDecimal.ZERO;
    String exact = null;
    for (int times = 1; times <= MOST_TIMES; times++) {
      for (char unit : "smhd".toCharArray()) {
        Duration other = DurationText.unit(String.valueOf(unit)).multipliedBy(times);
        BigDecimal product = count.multiply(BigDecimal.valueOf(other.toNanos()));
        BigDecimal nanos = BigDecimal.valueOf(time.toNanos());
        BigDecimal scaled = product.divide(nanos, DECIMALS, RoundingMode.DOWN);
        if (scaled.compareTo(TOO_MANY) >= 0) {
          continue;
        }
        String text =
            scaled.stripTrailingZeros().toPlainString() + "/" + (times == 1 ? "" : times) + unit;
        if (scaled.multiply(nanos).compareTo(product) == 0) {
          if (other.equals(time)) {
            return text;
          }
          exact = exact == null ? text : exact;
        } else if (scaled.compareTo(largest) > 0) {
          largest = scaled;
          nearest = text;
        }
      }
    }
    return exact == null ? nearest : exact;
  }
}
