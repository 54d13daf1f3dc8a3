package dev.warren.schedule;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what a cron expression does differently from what its author may expect. */
public final class CronWarnings {
  private static final int SHOWN = 4;
  private static final int YEARS = 8;
  private static final List<CronUnit> STEPPED =
      List.of(CronUnit.SECOND, CronUnit.MINUTE, CronUnit.HOUR, CronUnit.DAY, CronUnit.MONTH);
  private static final Pattern STEP = Pattern.compile("(?:\\*|0?)/([0-9]{1,9})");
  private static final Pattern RARE_DAY = Pattern.compile("(29|30|31)W?|L-(28|29|30)W?");

  private CronWarnings() {}

  /**
   * The warnings about a valid expression that gives ticks.
   *
   * @param today from when on days are compared
   */
  public static List<String> of(CronFields cron, LocalDate today) {
    List<String> warnings = new ArrayList<>();
    List<String> fields = cron.fields();
    for (int i = 0; i < STEPPED.size(); i++) {
      unevenStep(STEPPED.get(i), fields.get(i), cron.dialect(), warnings);
    }
    if (fields.get(0).equals("*") && isNarrow(fields.get(1))) {
      warnings.add("runs every second of its minutes; for one run, begin it with 0");
    } else if (fields.get(1).equals("*") && isNarrow(fields.get(2))) {
      warnings.add("runs every minute of its hours; for one run, write 0 as the minute");
    }
    boolean isRare =
        Stream.of(fields.get(3).split(",")).allMatch(day -> RARE_DAY.matcher(day).matches());
    if (isRare && fields.get(5).matches("[*?]") && skipsAMonth(cron.expression(), today)) {
      warnings.add("has no run in months that lack its day; L is the last day of each month");
    }
    if (fields.get(5).matches("[^,]+#5")) {
      warnings.add("has no run in months with four such weekdays; FRIL is the last Friday");
    }

    return warnings;
  }

  private static Stream<LocalDate> days(LocalDate from) {
    return from.datesUntil(from.plusYears(YEARS));
  }

  private static boolean isNarrow(String field) {
    return field.matches("[0-9,]+") || (STEP.matcher(field).matches() && !field.endsWith("/1"));
  }

  private static void unevenStep(
      CronUnit unit, String field, CronDialect dialect, List<String> warnings) {
    Matcher matcher = STEP.matcher(field);
    int step = matcher.matches() ? Integer.parseInt(matcher.group(1)) : 1;
    if (step > 1 && (unit == CronUnit.DAY || unit.period() % step != 0)) {
      int[] values = unit.values(field, dialect).stream().toArray();
      String listed =
          values.length > SHOWN
              ? "%d, %d … %d".formatted(values[0], values[1], values[values.length - 1])
              : unit.values(field, dialect).toString().replaceAll("[{}]", "");
      warnings.add(
          "does not run every %d %ss: %s means %s %s, and then begins again.%s"
              .formatted(
                  step,
                  unit.word(),
                  field,
                  unit.word(),
                  listed,
                  unit == CronUnit.MONTH ? "" : " For an even interval, use every"));
    }
  }

  private static boolean skipsAMonth(CronTimes times, LocalDate today) {
    return days(today.withDayOfMonth(1))
        .filter(day -> day.getDayOfMonth() == 1 && times.hasMonth(day))
        .anyMatch(first -> first.datesUntil(first.plusMonths(1)).noneMatch(times::matches));
  }
}
