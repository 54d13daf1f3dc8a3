package dev.warren.wire.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Date;
import java.util.Locale;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Refuses a text of which Jackson would make another time: by cutting off a part that the declared
 * type has no place for, or by moving a day that does not exist.
 */
@NullMarked
final class ExactTimes extends ValueDeserializerModifier {

  private static final long serialVersionUID = 1L;

  private static final Pattern ISO =
      Pattern.compile(
          "(?:(?<year>[-+]?\\d{4,9})-(?<month>\\d\\d?)-(?<day>\\d\\d?))?[T ]?"
              + "(?:(?<hour>\\d\\d?):(?<minute>\\d\\d?)(?::(?<second>\\d\\d?)(?:\\.(?<fraction>\\d+))?)?)?"
              + "(?<zone>[-+Z].*)?");

  private static final String NO_SUCH_TIME = "there is no such day or time";

  private static boolean isOld(Class<?> type) {
    return Date.class.isAssignableFrom(type) || Calendar.class.isAssignableFrom(type);
  }

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> reader) {
    Class<?> type = bean.getBeanClass();
    return (isOld(type) || Temporal.class.isAssignableFrom(type) || type == MonthDay.class)
            && ValueCheck.isJdk(type)
            && Coercions.isJacksons(reader)
        ? new Exact(reader, type, null, Locale.ROOT)
        : reader;
  }

  @Override
  public KeyDeserializer modifyKeyDeserializer(
      DeserializationConfig config, JavaType type, KeyDeserializer reader) {
    if (!isOld(type.getRawClass()) || !reader.getClass().getName().startsWith("tools.jackson.")) {
      return reader;
    }
    return new KeyDeserializer() {
      @Override
      public Object deserializeKey(String key, DeserializationContext context) {
        Object time = reader.deserializeKey(key, context);
        refuse(lossOfOld(key, time), context.getParser());
        return time;
      }
    };
  }

  private static void refuse(@Nullable String loss, JsonParser parser) {
    if (loss != null) {
      throw new ValueReader.Explained(parser, loss);
    }
  }

  private static final class Exact extends DelegatingDeserializer {
    private final Class<?> type;
    private final @Nullable String pattern;
    private final Locale locale;
    private final @Nullable DateTimeFormatter fields;

    Exact(ValueDeserializer<?> reader, Class<?> type, @Nullable String pattern, Locale locale) {
      super(reader);
      this.type = type;
      this.pattern = pattern;
      this.locale = locale;
      this.fields =
          pattern == null || isOld(type)
              ? null
              : new DateTimeFormatterBuilder()
                  .parseCaseInsensitive()
                  .appendPattern(pattern)
                  .toFormatter(locale);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> reader) {
      return new Exact(reader, type, pattern, locale);
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property) {
      ValueDeserializer<?> reader =
          context.handleSecondaryContextualization(
              _delegatee, property, context.constructType(type));
      JsonFormat.Value format = findFormatOverrides(context, property, type);
      return format == null || !format.hasPattern()
          ? new Exact(reader, type, null, locale)
          : new Exact(
              reader,
              type,
              format.getPattern(),
              format.hasLocale() ? format.getLocale() : context.getLocale());
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
      String text = parser.hasToken(JsonToken.VALUE_STRING) ? parser.getString().strip() : null;
      Object time = super.deserialize(parser, context);
      if (text != null && time != null) {
        refuse(loss(text, time, context), parser);
      }
      return time;
    }

    /** A pattern says itself which parts of a text matter. */
    private @Nullable String loss(String text, Object time, DeserializationContext context) {
      if (fields != null) {
        return hasNoSuchDay(fields.parseUnresolved(text, new ParsePosition(0)))
            ? NO_SUCH_TIME
            : null;
      }
      if (pattern != null) {
        return isOnlyLenient(text, pattern, locale) ? NO_SUCH_TIME : null;
      }
      if (isOld(type)) {
        return lossOfOld(text, time);
      }
      String loss = lossOfLocal(text, time);
      return loss != null && readsIso(time, context) ? loss : null;
    }

    /** A module may have given Jackson's reader a pattern, which nothing else shows. */
    private boolean readsIso(Object time, DeserializationContext context) {
      try {
        context.readTreeAsValue(context.getNodeFactory().stringNode(time.toString()), type);
        return true;
      } catch (JacksonException e) {
        return false;
      }
    }
  }

  private static @Nullable String lossOfLocal(String text, Object time) {
    boolean hasBoth = text.indexOf(':') >= 0 && text.indexOf('-', 1) >= 0;
    return switch (time) {
      case LocalDate _ when hasBoth ->
          "a timestamp is no LocalDate, because its day depends on a zone; send the day alone, as in 2030-03-15, or declare an OffsetDateTime";
      case LocalTime _ when hasBoth ->
          "a timestamp is no LocalTime; send the time alone, as in 09:30, or declare a LocalDateTime";
      case LocalDateTime _ when text.endsWith("Z") ->
          "a LocalDateTime has no place for a zone; send the time without one, or declare an OffsetDateTime";
      default -> null;
    };
  }

  @SuppressWarnings("JavaUtilDate") // the class of a user's value
  private static @Nullable String lossOfOld(String text, Object time) {
    Matcher iso = ISO.matcher(text);
    if (!iso.matches()) {
      return isOnlyLenient(text, "EEE, dd MMM yyyy HH:mm:ss zzz", Locale.US) ? NO_SUCH_TIME : null;
    }
    int year = number(iso, "year");
    try {
      if (iso.group("day") != null) {
        // A Date follows the Julian calendar before 1582, in which each fourth year has a leap day.
        int asLeap = year < 1582 ? 2000 + Math.floorMod(year, 4) : year;
        var _ = LocalDate.of(asLeap, number(iso, "month"), number(iso, "day"));
      }
      int hour = number(iso, "hour");
      int minute = number(iso, "minute");
      int second = number(iso, "second");
      var _ = LocalTime.of(hour == 24 && minute + second == 0 ? 0 : hour, minute, second);
    } catch (DateTimeException e) {
      return NO_SUCH_TIME;
    }
    String fraction = iso.group("fraction");
    if (fraction == null || fraction.chars().skip(3).allMatch(digit -> digit == '0')) {
      return null;
    }
    if (PlainTypes.isTimestamp(time.getClass()) && fraction.length() <= 9) {
      PlainTypes.withDetail(time, fraction + "0".repeat(9 - fraction.length()));
      return null;
    }
    return "a %s has only milliseconds; send no finer time, or declare an Instant"
        .formatted(time instanceof Calendar ? "Calendar" : "Date");
  }

  private static int number(Matcher iso, String part) {
    String digits = iso.group(part);
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  private static boolean isOnlyLenient(String text, String pattern, Locale locale) {
    SimpleDateFormat format = new SimpleDateFormat(pattern, locale);
    format.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
    if (format.parse(text, new ParsePosition(0)) == null) {
      return false;
    }
    format.setLenient(false);
    return format.parse(text, new ParsePosition(0)) == null;
  }

  private static boolean hasNoSuchDay(@Nullable TemporalAccessor parsed) {
    if (parsed == null
        || !parsed.isSupported(ChronoField.MONTH_OF_YEAR)
        || !parsed.isSupported(ChronoField.DAY_OF_MONTH)) {
      return false;
    }
    ChronoField year =
        parsed.isSupported(ChronoField.YEAR) ? ChronoField.YEAR : ChronoField.YEAR_OF_ERA;
    return !YearMonth.of(
            parsed.isSupported(year) ? (int) parsed.getLong(year) : 2000,
            (int) parsed.getLong(ChronoField.MONTH_OF_YEAR))
        .isValidDay((int) parsed.getLong(ChronoField.DAY_OF_MONTH));
  }
}
