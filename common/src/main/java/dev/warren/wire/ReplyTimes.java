package dev.warren.wire;

import dev.warren.wire.codec.Timestamps;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the times of replies. Thousands share their second, so {@code java.time} parses each second
 * once: parsing every time takes a tenth of a client's processor time. Thread-safe.
 */
@NullMarked
final class ReplyTimes {
  private static final int SECOND_LENGTH = "1970-01-01T00:00:00".length();
  private static final Pattern FRACTION = Pattern.compile("\\.([0-9]{1,9})Z");

  private record Second(String text, Instant begin) {}

  private static volatile Second latest = new Second("1970-01-01T00:00:00", Instant.EPOCH);

  private ReplyTimes() {}

  /** As {@link Timestamps#parse(String)}. */
  static Instant parse(String text) {
    Matcher fraction = FRACTION.matcher(text.substring(Math.min(SECOND_LENGTH, text.length())));
    if (!fraction.matches()) {
      return Timestamps.parse(text);
    }
    Second second = latest;
    if (!text.startsWith(second.text())) {
      String begin = text.substring(0, SECOND_LENGTH);
      second = new Second(begin, Timestamps.parse(begin + "Z"));
      latest = second;
    }
    return second.begin().plusNanos(Integer.parseInt(fraction.group(1) + "00000000", 0, 9, 10));
  }
}
