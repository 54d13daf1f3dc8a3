package dev.warren.schedule;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Durations as users write them: {@code 500ms}, {@code 30s}, {@code 15 min}, {@code 1.5h}, {@code
 * 1h30m}, {@code 7 days}, ISO-8601. The command line's jar has this class alone, so it needs only
 * the JDK.
 */
public final class DurationText {

  private static final String NUMBER = "([0-9]{1,18}(?:\\.[0-9]{1,9})?)";
  private static final Pattern BARE = Pattern.compile("\\+?" + NUMBER);
  private static final Pattern PART =
      Pattern.compile("\\G(?:^\\+)?" + NUMBER + " *+([A-Za-z]++) *+");
  private static final int LONGEST_TEXT = 100;
  private static final BigInteger NANOS_OF_A_SECOND = BigInteger.valueOf(1_000_000_000);

  private DurationText() {}

  /** The duration; null if the text is none. Only ISO-8601 can be negative. */
  public static @Nullable Duration parse(String text) {
    String given = text.strip();
    if (given.isEmpty() || given.length() > LONGEST_TEXT) {
      return null;
    }
    try {
      Matcher part = PART.matcher(given);
      Duration sum = Duration.ZERO;
      while (part.find()) {
        sum = sum.plus(times(part.group(1), unit(part.group(2))));
        if (part.end() == given.length()) {
          return sum;
        }
      }
      return Duration.parse(given);
    } catch (DateTimeException | ArithmeticException e) {
      return null;
    }
  }

  /** As above, where a number without a unit has a meaning. */
  public static @Nullable Duration parse(String text, ChronoUnit ofBareNumber) {
    Matcher bare = BARE.matcher(text.strip());
    try {
      return bare.matches() ? times(bare.group(1), ofBareNumber.getDuration()) : parse(text);
    } catch (ArithmeticException e) {
      return null;
    }
  }

  private static Duration times(String number, Duration unit) {
    BigInteger[] parts =
        new BigDecimal(number)
            .multiply(BigDecimal.valueOf(unit.toNanos()))
            .toBigIntegerExact()
            .divideAndRemainder(NANOS_OF_A_SECOND);
    return Duration.ofSeconds(parts[0].longValueExact(), parts[1].longValue());
  }

  /** A capital M is no unit, because it may mean a month. */
  static Duration unit(String word) {
    return switch (word.equals("M") ? word : word.toLowerCase(Locale.ROOT)) {
      case "ns" -> Duration.ofNanos(1);
      case "us" -> Duration.ofNanos(1000);
      case "ms", "millisecond", "milliseconds" -> Duration.ofMillis(1);
      case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
      case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
      case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1);
      case "d", "day", "days" -> Duration.ofDays(1);
      case "w", "week", "weeks" -> Duration.ofDays(7);
      default -> throw new DateTimeException("no unit of time");
    };
  }

  /** The shortest text of a duration. */
  public static String of(Duration time) {
    if (time.getNano() != 0) {
      return time.toString();
    }
    long seconds = time.toSeconds();
    if (seconds % 86_400 == 0 && seconds > 86_400) {
      return seconds / 86_400 + "d";
    }
    if (seconds % 3600 == 0 && seconds > 0) {
      return seconds / 3600 + "h";
    }
    return seconds % 60 == 0 && seconds > 0 ? seconds / 60 + "m" : seconds + "s";
  }
}
