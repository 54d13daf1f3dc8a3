package dev.warren.schedule;

import java.time.DayOfWeek;
import java.time.Month;
import java.util.BitSet;
import java.util.Locale;

/** A field of a cron expression, which reads its numbers, names, ranges and steps. */
enum CronUnit {
  SECOND(0, 59),
  MINUTE(0, 59),
  HOUR(0, 23),
  DAY(1, 31),
  MONTH(1, 12),
  WEEKDAY(0, 7),
  YEAR(1970, 2199);

  private static final int WEEK = 7;

  private final int first;
  private final int last;

  CronUnit(int first, int last) {
    this.first = first;
    this.last = last;
  }

  /** Returns the lowest number that a dialect allows. */
  int first(CronDialect dialect) {
    return this == WEEKDAY && dialect == CronDialect.QUARTZ ? 1 : first;
  }

  /** The number of values before the field begins again. */
  int period() {
    return this == WEEKDAY ? WEEK : last - first + 1;
  }

  /**
   * The values of a field. Weekdays are numbered as by {@link DayOfWeek}.
   *
   * @throws IllegalArgumentException with the reason, if the field is wrong
   */
  BitSet values(String field, CronDialect dialect) {
    BitSet values = new BitSet();
    for (String part : field.split(",", -1)) {
      add(part, dialect, values);
    }
    return values;
  }

  private void add(String part, CronDialect dialect, BitSet values) {
    String[] sides = part.split("/", 2);
    boolean hasStep = sides.length == 2;
    int step = hasStep ? number(sides[1], 1, Integer.MAX_VALUE, part) : 1;
    String[] ends = sides[0].split("-", 2);
    int from = this == WEEKDAY && dialect != CronDialect.CRONTAB ? 1 : first;
    int to = last;
    if (!isAny(sides[0]) && !(hasStep && sides[0].isEmpty())) {
      from = value(ends[0], dialect, part);
      to = ends.length == 2 ? value(ends[1], dialect, part) : hasStep ? last : from;
    }
    if (this == WEEKDAY && dialect == CronDialect.SPRING && from == WEEK && to < WEEK) {
      from = 0;
    }
    if (to < from) {
      if (this == YEAR) {
        throw wrong(part, "a range of years cannot go backwards");
      }
      to += period(); // as 22-2, or FRI-MON
    }
    for (long value = from; value <= to; value += step) {
      values.set(
          this == WEEKDAY
              ? weekday((int) value, dialect)
              : first + (int) (value - first) % period());
    }
  }

  private boolean isAny(String text) {
    return text.equals("*") || (text.equals("?") && (this == DAY || this == WEEKDAY));
  }

  /** The day of the week, as {@link DayOfWeek} numbers it, of a dialect's number. */
  static int weekday(int number, CronDialect dialect) {
    return Math.floorMod(number - (dialect == CronDialect.QUARTZ ? 2 : 1), WEEK) + 1;
  }

  /** A number or a name, as the dialect numbers it. */
  int value(String text, CronDialect dialect, String part) {
    Enum<?>[] names =
        this == MONTH ? Month.values() : this == WEEKDAY ? DayOfWeek.values() : new Enum<?>[0];
    for (int i = 0; i < names.length; i++) {
      if (text.length() >= 3 && names[i].name().startsWith(text.toUpperCase(Locale.ROOT))) {
        return this == MONTH || dialect == CronDialect.SPRING
            ? i + 1
            : (i + 1) % WEEK + (dialect == CronDialect.QUARTZ ? 1 : 0);
      }
    }
    return number(text, first(dialect), last, part);
  }

  int number(String text, int least, int most, String part) {
    try {
      int number = Integer.parseInt(text);
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      // refused below
    }
    throw wrong(
        part,
        most == Integer.MAX_VALUE
            ? "a step is a number from 1 on"
            : "'%s' is not a number from %d to %d%s".formatted(text, least, most, hint(text)));
  }

  private String hint(String text) {
    if (text.equals("?")) {
      return "; ? is for day and weekday. Six fields begin with the seconds, and have no year";
    }
    return this == MONTH
        ? ", nor a name such as JAN"
        : this == WEEKDAY ? ", nor a name such as MON" : "";
  }

  IllegalArgumentException wrong(String part, String why) {
    return new IllegalArgumentException("has a wrong %s, '%s': %s".formatted(word(), part, why));
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
