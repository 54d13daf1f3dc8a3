package dev.warren.wire.codec;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes and parses timestamps. Common timestamps, which are in UTC and have a year of four digits,
 * are handled here, ten times as fast as by {@code java.time}. All others are left to {@code
 * java.time}.
 */
public final class Timestamps {

  private static final int SECONDS_AT = 17;
  private static final int POINT_AT = 19;
  private static final int SECONDS_OF_A_DAY = 86_400;
  private static final int DIGITS_OF_NANOS = 9;
  private static final long NANOS_OF_A_MICRO = 1_000;
  private static final String TEMPLATE = "....-..-..T..:..:..";

  /** The first timestamp of a year with four digits, and the last one with microseconds. */
  static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");

  static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999Z");

  private static final long FIRST_SECOND = FIRST.getEpochSecond();
  private static final long LAST_SECOND = LAST.getEpochSecond();

  /** Python's ISO 8601: a space may replace the T, and the offset may be missing. */
  private static final DateTimeFormatter PYTHONS =
      new DateTimeFormatterBuilder()
          .append(DateTimeFormatter.ISO_LOCAL_DATE)
          .appendPattern("[['T'][' ']")
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .optionalStart()
          .appendOffset("+HH:MM:ss", "Z")
          .optionalEnd()
          .optionalStart()
          .appendOffset("+HHmm", "Z")
          .optionalEnd()
          .appendPattern("]")
          .toFormatter(Locale.ROOT);

  private Timestamps() {}

  /**
   * Writes a timestamp for Celery, which reads all digits after the point as microseconds. The text
   * therefore has six of them.
   *
   * <p>The timestamp is rounded up. Timestamps after the year 9999, where Python's dates end,
   * become the last one of that year.
   */
  public static String forCelery(Instant timestamp) {
    if (!timestamp.isBefore(LAST)) {
      return micros(LAST);
    }
    if (timestamp.isBefore(FIRST)) {
      return micros(FIRST);
    }
    long beyond = timestamp.getNano() % NANOS_OF_A_MICRO;
    return micros(beyond == 0 ? timestamp : timestamp.plusNanos(NANOS_OF_A_MICRO - beyond));
  }

  /** Returns the same text as {@link Instant#toString()}. */
  public static String text(Instant timestamp) {
    long second = timestamp.getEpochSecond();
    if (second < FIRST_SECOND || second > LAST_SECOND) {
      return timestamp.toString();
    }
    int nanos = timestamp.getNano();
    int digits = nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 3 : nanos % 1_000 == 0 ? 6 : 9;
    StringBuilder text = new StringBuilder(30);
    append(text, second, nanos, digits);
    return text.append('Z').toString();
  }

  /**
   * Returns the text with six fractional digits and an offset.
   *
   * @param timestamp from {@link #FIRST} to {@link #LAST}
   */
  static String micros(Instant timestamp) {
    StringBuilder text = new StringBuilder(32);
    append(text, timestamp.getEpochSecond(), timestamp.getNano(), 6);
    return text.append("+00:00").toString();
  }

  private static void append(StringBuilder text, long second, int nanos, int digits) {
    LocalDate day = LocalDate.ofEpochDay(Math.floorDiv(second, SECONDS_OF_A_DAY));
    int rest = (int) Math.floorMod(second, (long) SECONDS_OF_A_DAY);
    two(text, day.getYear() / 100);
    two(text, day.getYear() % 100);
    two(text.append('-'), day.getMonthValue());
    two(text.append('-'), day.getDayOfMonth());
    two(text.append('T'), rest / 3600);
    two(text.append(':'), rest / 60 % 60);
    two(text.append(':'), rest % 60);
    if (digits > 0) {
      text.append('.');
      for (int i = 0, unit = 100_000_000; i < digits; i++, unit /= 10) {
        text.append((char) ('0' + nanos / unit % 10));
      }
    }
  }

  private static void two(StringBuilder text, int number) {
    text.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
  }

  /**
   * Parses a timestamp with an offset.
   *
   * @throws java.time.format.DateTimeParseException if the text is not a timestamp
   */
  public static Instant parse(String text) {
    Instant plain = plain(text);
    return plain != null ? plain : OffsetDateTime.parse(text).toInstant();
  }

  /**
   * Parses a timestamp that a Python program wrote.
   *
   * @param zone the time zone of a timestamp without an offset
   * @throws java.time.format.DateTimeParseException if the text is not a timestamp
   */
  public static Instant parse(String text, ZoneId zone) {
    Instant plain = plain(text);
    if (plain != null) {
      return plain;
    }
    TemporalAccessor read =
        PYTHONS.parseBest(text, OffsetDateTime::from, LocalDateTime::from, LocalDate::from);
    if (read instanceof OffsetDateTime timestamp) {
      return timestamp.toInstant();
    }
    LocalDateTime local = read instanceof LocalDate day ? day.atStartOfDay() : (LocalDateTime) read;
    return local.atZone(zone).toInstant();
  }

  private static @Nullable Instant plain(String text) {
    int end = text.endsWith("Z") ? text.length() - 1 : text.length() - 6;
    if (end < POINT_AT || !text.endsWith("Z") && !text.endsWith("+00:00")) {
      return null;
    }
    for (int i = 0; i < POINT_AT; i++) {
      char expected = TEMPLATE.charAt(i);
      if (expected == '.' ? !isDigit(text.charAt(i)) : text.charAt(i) != expected) {
        return null;
      }
    }
    try {
      return LocalDate.of(two(text, 0) * 100 + two(text, 2), two(text, 5), two(text, 8))
          .atTime(two(text, 11), two(text, 14), two(text, SECONDS_AT), nanos(text, end))
          .toInstant(ZoneOffset.UTC);
    } catch (DateTimeException e) { // a field is out of range
      return null;
    }
  }

  private static int two(String text, int at) {
    return (text.charAt(at) - '0') * 10 + text.charAt(at + 1) - '0';
  }

  /**
   * Returns the fraction of the second in nanoseconds, 0 if there is none, and a negative number if
   * it is invalid.
   */
  private static int nanos(String text, int end) {
    if (end == POINT_AT) {
      return 0;
    }
    int digits = end - POINT_AT - 1;
    if (text.charAt(POINT_AT) != '.' || digits < 1 || digits > DIGITS_OF_NANOS) {
      return -1;
    }
    int nanos = 0;
    for (int i = 1; i <= DIGITS_OF_NANOS; i++) {
      int at = POINT_AT + i;
      if (at < end && !isDigit(text.charAt(at))) {
        return -1;
      }
      nanos = nanos * 10 + (at < end ? text.charAt(at) - '0' : 0);
    }
    return nanos;
  }

  private static boolean isDigit(char letter) {
    return letter >= '0' && letter <= '9';
  }
}
