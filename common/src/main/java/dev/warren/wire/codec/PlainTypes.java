package dev.warren.wire.codec;

import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The closed list of the JDK's values that keep their class where only {@code Object} is declared.
 * A message names an entry of this list, and never a class to load. Stored values have these names,
 * so none may change.
 */
@NullMarked
final class PlainTypes {
  private static final String TIMESTAMP = "sql-timestamp";

  private static final Map<String, Class<?>> BY_NAME = new HashMap<>();

  private static final Map<Class<?>, TypeHints> BY_CLASS = new HashMap<>();

  static {
    add("string", String.class);
    add("boolean", Boolean.class);
    add("char", Character.class);
    add("byte", Byte.class);
    add("short", Short.class);
    add("int", Integer.class);
    add("long", Long.class);
    add("float", Float.class);
    add("double", Double.class);
    add("big-integer", BigInteger.class);
    add("decimal", BigDecimal.class);
    add("bytes", byte[].class);
    add("chars", char[].class);
    add("booleans", boolean[].class);
    add("shorts", short[].class);
    add("ints", int[].class);
    add("longs", long[].class);
    add("floats", float[].class);
    add("doubles", double[].class);
    add("strings", String[].class);
    add("uuid", UUID.class);
    add("uri", URI.class);
    add("url", URL.class);
    add("file", File.class);
    add("path", Path.class);
    add("locale", Locale.class);
    add("currency", Currency.class);
    add("instant", Instant.class);
    add("local-date", LocalDate.class);
    add("local-time", LocalTime.class);
    add("local-date-time", LocalDateTime.class);
    add("offset-time", OffsetTime.class);
    add("offset-date-time", OffsetDateTime.class);
    add("zoned-date-time", ZonedDateTime.class);
    add("year", Year.class);
    add("year-month", YearMonth.class);
    add("month", Month.class);
    add("month-day", MonthDay.class);
    add("day-of-week", DayOfWeek.class);
    add("duration", Duration.class);
    add("period", Period.class);
    add("zone", ZoneId.class);
    add("offset", ZoneOffset.class);
    add("date", Date.class);
    add("calendar", Calendar.class);
    add("time-zone", TimeZone.class);
    if (ModuleLayer.boot().findModule("java.sql").isPresent()) { // not in every modular program
      add("sql-date", java.sql.Date.class);
      add("sql-time", Time.class);
      add(TIMESTAMP, Timestamp.class);
    }
  }

  private PlainTypes() {}

  private static void add(String name, Class<?> type) {
    BY_NAME.put(name, type);
    BY_CLASS.put(type, TypeHints.ofType(name, null));
  }

  /** Returns the class of a name; null if the list does not have it. */
  static @Nullable Class<?> named(@Nullable String name) {
    return name == null ? null : BY_NAME.get(name);
  }

  /** Returns the hint that names a value's class; null if the list does not have it. */
  static @Nullable TypeHints hintOf(Object value) {
    TypeHints exact = BY_CLASS.get(value.getClass());
    if (exact != null) {
      return exact;
    }
    return switch (value) {
      case ZoneId _ -> BY_CLASS.get(ZoneId.class);
      case Path _ -> BY_CLASS.get(Path.class);
      case TimeZone _ -> BY_CLASS.get(TimeZone.class);
      case Calendar _ -> BY_CLASS.get(Calendar.class);
      default -> null;
    };
  }

  /** Returns whether a class is a {@link Timestamp}, also where that one cannot be loaded. */
  static boolean isTimestamp(Class<?> type) {
    Class<?> timestamp = named(TIMESTAMP);
    return timestamp != null && timestamp.isAssignableFrom(type);
  }

  /** Returns the part of a value that its JSON lacks; null if there is none. */
  @SuppressWarnings("JavaUtilDate") // the class of a user's value
  static @Nullable String detail(Object value) {
    return switch (value) {
      case ZonedDateTime time when !(time.getZone() instanceof ZoneOffset) ->
          time.getZone().getId();
      case Calendar time -> time.getTimeZone().getID();
      case Date time when isTimestamp(time.getClass()) -> {
        int nanos = ((Timestamp) time).getNanos();
        yield nanos % 1_000_000 == 0 ? null : String.valueOf(nanos);
      }
      default -> null;
    };
  }

  /** Gives a value that was just read its {@link #detail} back. */
  @SuppressWarnings("JavaUtilDate") // the class of a user's value
  static Object withDetail(Object value, String detail) {
    switch (value) {
      case ZonedDateTime time -> {
        return time.withZoneSameInstant(ZoneId.of(detail));
      }
      case Calendar time -> time.setTimeZone(TimeZone.getTimeZone(detail));
      case Date time when isTimestamp(time.getClass()) ->
          ((Timestamp) time).setNanos(Integer.parseInt(detail));
      default -> {}
    }
    return value;
  }
}
