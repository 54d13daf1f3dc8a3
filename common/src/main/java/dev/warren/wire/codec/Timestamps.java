package dev.warren.wire.codec;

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

/** Writes and parses timestamps. */
public final class Timestamps {

  private static final int DATE_LENGTH = 10;
  private static final long NANOS_OF_A_MICRO = 1_000;

  /** The first timestamp of a year with four digits, and the last one with microseconds. */
  static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");

  static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999Z");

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

  private static final DateTimeFormatter MICROS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSxxx", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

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
      return MICROS.format(LAST);
    }
    if (timestamp.isBefore(FIRST)) {
      return MICROS.format(FIRST);
    }
    long beyond = timestamp.getNano() % NANOS_OF_A_MICRO;
    return MICROS.format(beyond == 0 ? timestamp : timestamp.plusNanos(NANOS_OF_A_MICRO - beyond));
  }

  /**
   * Parses a timestamp with an offset.
   *
   * @throws java.time.format.DateTimeParseException if the text is not a timestamp
   */
  public static Instant parse(String text) {
    return withOffset(text).toInstant();
  }

  /** As {@link #parse(String)}, and keeps the offset. */
  public static OffsetDateTime withOffset(String text) {
    return OffsetDateTime.parse(withT(text));
  }

  /** RFC 3339 allows a space between date and time. */
  static String withT(String text) {
    return text.indexOf(' ') == DATE_LENGTH ? text.replaceFirst(" ", "T") : text;
  }

  /**
   * Parses a timestamp that a Python program wrote.
   *
   * @param zone the time zone of a timestamp without an offset
   * @throws java.time.format.DateTimeParseException if the text is not a timestamp
   */
  public static Instant parse(String text, ZoneId zone) {

    TemporalAccessor read =
        PYTHONS.parseBest(text, OffsetDateTime::from, LocalDateTime::from, LocalDate::from);
    if (read instanceof OffsetDateTime timestamp) {
      return timestamp.toInstant();
    }
    LocalDateTime local = read instanceof LocalDate day ? day.atStartOfDay() : (LocalDateTime) read;
    return local.atZone(zone).toInstant();
  }
}
