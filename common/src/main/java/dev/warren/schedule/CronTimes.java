package dev.warren.schedule;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Year;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The local times that a cron expression matches. Immutable. */
public final class CronTimes {
  /** How far ahead a time is searched for. */
  private static final int YEARS = 12;

  private static final int WEEK = 7;
  private static final int LONGEST_MONTH = 31;
  private static final Pattern LAST_DAY = Pattern.compile("L(?:-([^W]+))?(W)?");

  private final BitSet seconds;
  private final BitSet minutes;
  private final BitSet hours;
  private final BitSet months;
  private final @Nullable BitSet years;
  private final Predicate<LocalDate> days;

  /** Throws an {@link IllegalArgumentException} with the reason, if a field is wrong. */
  CronTimes(List<String> fields, CronDialect dialect) {
    this.seconds = CronUnit.SECOND.values(fields.get(0), dialect);
    this.minutes = CronUnit.MINUTE.values(fields.get(1), dialect);
    this.hours = CronUnit.HOUR.values(fields.get(2), dialect);
    this.months = CronUnit.MONTH.values(fields.get(4), dialect);
    this.years =
        fields.size() == 6 || fields.get(6).equals("*")
            ? null
            : CronUnit.YEAR.values(fields.get(6), dialect);
    Predicate<LocalDate> day = anyOf(fields.get(3), part -> day(part, dialect));
    Predicate<LocalDate> weekday = anyOf(fields.get(5), part -> weekday(part, dialect));
    boolean isEither =
        dialect == CronDialect.CRONTAB && !isStarred(fields.get(3)) && !isStarred(fields.get(5));
    this.days = isEither ? day.or(weekday) : day.and(weekday);
  }

  private static Predicate<LocalDate> anyOf(
      String field, Function<String, Predicate<LocalDate>> read) {
    return Stream.of(field.split(",", -1)).map(read).reduce(Predicate::or).orElseThrow();
  }

  /** As in crontab, only the first character counts. */
  private static boolean isStarred(String field) {
    return field.startsWith("*") || field.startsWith("?");
  }

  private static Predicate<LocalDate> day(String part, CronDialect dialect) {
    Matcher last = LAST_DAY.matcher(part);
    if (last.matches()) {
      int before =
          last.group(1) == null
              ? 0
              : CronUnit.DAY.number(last.group(1), 0, LONGEST_MONTH - 1, part);
      return last.group(2) == null
          ? date -> date.getDayOfMonth() == date.lengthOfMonth() - before
          : date -> isNearestWeekday(date, date.lengthOfMonth() - before);
    }
    if (part.endsWith("W")) {
      int day = CronUnit.DAY.value(part.substring(0, part.length() - 1), dialect, part);
      return date -> isNearestWeekday(date, day);
    }
    BitSet days = CronUnit.DAY.values(part, dialect);
    return date -> days.get(date.getDayOfMonth());
  }

  /** Whether a date is the day from Monday to Friday that is nearest to a day of its month. */
  private static boolean isNearestWeekday(LocalDate date, int day) {
    if (day < 1 || day > date.lengthOfMonth()) {
      return false;
    }
    int shift =
        switch (date.withDayOfMonth(day).getDayOfWeek()) {
          case SATURDAY -> day == 1 ? 2 : -1;
          case SUNDAY -> day == date.lengthOfMonth() ? -2 : 1;
          default -> 0;
        };
    return date.getDayOfMonth() == day + shift;
  }

  private static Predicate<LocalDate> weekday(String part, CronDialect dialect) {
    if (part.equals("L") && dialect == CronDialect.QUARTZ) {
      return date -> date.getDayOfWeek() == DayOfWeek.SATURDAY;
    }
    int mark = part.indexOf('#');
    if (mark < 0 && !part.endsWith("L")) {
      BitSet weekdays = CronUnit.WEEKDAY.values(part, dialect);
      return date -> weekdays.get(date.getDayOfWeek().getValue());
    }
    String name = part.substring(0, mark < 0 ? part.length() - 1 : mark);
    DayOfWeek weekday =
        DayOfWeek.of(CronUnit.weekday(CronUnit.WEEKDAY.value(name, dialect, part), dialect));
    if (mark < 0) {
      return date ->
          date.getDayOfWeek() == weekday && date.getDayOfMonth() + WEEK > date.lengthOfMonth();
    }
    if (!part.substring(mark + 1).matches("0*[1-5]")) {
      throw CronUnit.WEEKDAY.wrong(part, "a month has the weeks #1 to #5");
    }
    int week = Integer.parseInt(part.substring(mark + 1));
    return date -> date.getDayOfWeek() == weekday && (date.getDayOfMonth() - 1) / WEEK == week - 1;
  }

  /** Whether the expression matches any time of a date. */
  boolean matches(LocalDate date) {
    return hasMonth(date) && days.test(date);
  }

  boolean hasMonth(LocalDate date) {
    return months.get(date.getMonthValue())
        && (years == null || (date.getYear() >= 0 && years.get(date.getYear())));
  }

  /** The first time after another one; null if there is none within 12 years. */
  public @Nullable LocalDateTime next(LocalDateTime after) {
    if (after.getYear() >= Year.MAX_VALUE - YEARS - 1) {
      return null;
    }
    LocalDateTime from = after.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    LocalDate date = from.toLocalDate();
    LocalDate limit = date.plusYears(YEARS);
    for (LocalTime earliest = from.toLocalTime(); date.isBefore(limit); earliest = LocalTime.MIN) {
      LocalTime time = matches(date) ? first(earliest) : null;
      if (time != null) {
        return date.atTime(time);
      }
      date = hasMonth(date) ? date.plusDays(1) : date.withDayOfMonth(1).plusMonths(1);
    }
    return null;
  }

  private @Nullable LocalTime first(LocalTime from) {
    for (int hour = hours.nextSetBit(from.getHour());
        hour >= 0;
        hour = hours.nextSetBit(hour + 1)) {
      boolean isThisHour = hour == from.getHour();
      for (int minute = minutes.nextSetBit(isThisHour ? from.getMinute() : 0);
          minute >= 0;
          minute = minutes.nextSetBit(minute + 1)) {
        boolean isThisMinute = isThisHour && minute == from.getMinute();
        int second = seconds.nextSetBit(isThisMinute ? from.getSecond() : 0);
        if (second >= 0) {
          return LocalTime.of(hour, minute, second);
        }
      }
    }
    return null;
  }
}
