package dev.warren.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.ParseException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generated expressions have the same times as in the schedulers that they come from. {@code
 * -Dwarren.fuzz.seed} and {@code -Dwarren.fuzz.dialects} choose other and more expressions.
 */
@Tag("slow")
class CronDialectsTest {
  private static final int EXPRESSIONS = Integer.getInteger("warren.fuzz.dialects", 3_000);
  private static final int TIMES = 8;
  private static final List<String> DAYS = List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");

  private final Random random = new Random(Long.getLong("warren.fuzz.seed", 4711));

  @Test
  void quartzHasTheSameTimes() throws ParseException {
    for (int i = 0; i < EXPRESSIONS; i++) {
      String month = field(1, 12, true);
      String days =
          random.nextBoolean()
              ? oneOf(
                      field(1, 31, true),
                      "L",
                      "LW",
                      "L-" + in(1, 27),
                      in(1, 28) + "W",
                      "L-" + in(1, 27) + "W")
                  + " "
                  + month
                  + " ?"
              : "? "
                  + month
                  + " "
                  + oneOf(
                      field(1, 7, true),
                      "L",
                      in(1, 7) + "L",
                      in(1, 7) + "#" + in(1, 5),
                      name(),
                      name() + "-" + name(),
                      name() + "#2");
      String text = time(true) + " " + days + oneOf("", " *", " 2031", " 2028-2033/2");
      var quartz = new org.quartz.CronExpression(text);
      quartz.setTimeZone(TimeZone.getTimeZone("UTC"));

      compare(
          text,
          CronDialect.QUARTZ,
          after -> {
            Date next = quartz.getTimeAfter(Date.from(after.toInstant(ZoneOffset.UTC)));
            return next == null ? null : LocalDateTime.ofInstant(next.toInstant(), ZoneOffset.UTC);
          });
    }
  }

  /** Without {@code W}, for which Spring leaves months out. */
  @Test
  void springHasTheSameTimesAsAScheduleThatNamesNoDialect() {
    for (int i = 0; i < EXPRESSIONS; i++) {
      String text =
          String.join(
              " ",
              time(false),
              oneOf(field(1, 31, false), "*", "?", "L", "LW", "L-" + in(1, 27), "1,L"),
              field(1, 12, false),
              oneOf(
                  field(0, 7, false),
                  "*",
                  "?",
                  name(),
                  "SUN-" + name(),
                  name() + "-SUN",
                  "SUN-" + name() + "/2",
                  name() + "/2",
                  in(0, 7) + "L",
                  in(0, 7) + "#" + in(1, 4)));

      compare(text, null, org.springframework.scheduling.support.CronExpression.parse(text)::next);
    }
  }

  @Test
  void crontabsRulesGiveTheSameTimes() {
    for (int i = 0; i < EXPRESSIONS; i++) {
      String[] fields = {
        field(0, 59, false),
        field(0, 23, false),
        field(1, 31, false),
        field(1, 12, false),
        field(0, 7, false)
      };

      compare(String.join(" ", fields), CronDialect.CRONTAB, after -> crontab(fields, after));
    }
  }

  /** The rules of crontab(5), tried on each minute. */
  private static @Nullable LocalDateTime crontab(String[] fields, LocalDateTime after) {
    for (LocalDate date = after.toLocalDate();
        date.getYear() < after.getYear() + 11;
        date = date.plusDays(1)) {
      int number = date.getDayOfWeek().getValue();
      boolean day = has(fields[2], date.getDayOfMonth(), 1, 31);
      boolean weekday = has(fields[4], number, 0, 7) || has(fields[4], number % 7, 0, 7);
      boolean both = fields[2].startsWith("*") || fields[4].startsWith("*");
      if (has(fields[3], date.getMonthValue(), 1, 12) && (both ? day && weekday : day || weekday)) {
        for (int hour = 0; hour < 24; hour++) {
          for (int minute = has(fields[1], hour, 0, 23) ? 0 : 60; minute < 60; minute++) {
            if (date.atTime(hour, minute).isAfter(after) && has(fields[0], minute, 0, 59)) {
              return date.atTime(hour, minute);
            }
          }
        }
      }
    }
    return null;
  }

  private static boolean has(String field, int value, int first, int last) {
    for (String part : field.replace("*", first + "-" + last).split(",", -1)) {
      String[] step = part.split("/", -1);
      String[] ends = step[0].split("-", -1);
      int from = Integer.parseInt(ends[0]);
      int to = ends.length == 2 ? Integer.parseInt(ends[1]) : step.length == 2 ? last : from;
      if (value >= from
          && value <= to
          && (step.length == 1 || (value - from) % Integer.parseInt(step[1]) == 0)) {
        return true;
      }
    }
    return false;
  }

  private void compare(
      String text,
      @Nullable CronDialect dialect,
      Function<LocalDateTime, @Nullable LocalDateTime> reference) {
    CronTimes times = CronFields.read(text, "any", dialect).expression();
    LocalDateTime after = LocalDateTime.of(2027, 1, 1, 0, 0).plusSeconds(in(0, 100_000_000));
    for (int i = 0; i < TIMES; i++) {
      if (dialect == CronDialect.QUARTZ && text.matches(".*[0-9L]W.*")) {
        // Quartz misses the nearest weekday if a search begins between it and the named day.
        after = after.toLocalDate().with(TemporalAdjusters.lastDayOfMonth()).atTime(23, 59, 59);
      }
      LocalDateTime limit = after.plusYears(10);
      LocalDateTime expected = within(reference.apply(after), limit);
      assertThat(within(times.next(after), limit))
          .as("%s after %s", text, after)
          .isEqualTo(expected);
      if (expected == null) {
        return;
      }
      after = random.nextBoolean() ? expected : expected.toLocalDate().atTime(23, 59, 59);
    }
  }

  private static @Nullable LocalDateTime within(@Nullable LocalDateTime time, LocalDateTime limit) {
    return time == null || time.isAfter(limit) ? null : time;
  }

  private String time(boolean wraps) {
    return field(0, 59, wraps) + " " + field(0, 59, wraps) + " " + field(0, 23, wraps);
  }

  private String field(int first, int last, boolean wraps) {
    return random.nextInt(4) == 0
        ? oneOf("*", "*/" + in(1, last))
        : IntStream.range(0, oneOf(1, 1, 2, 3))
            .mapToObj(i -> part(first, last, wraps))
            .collect(Collectors.joining(","));
  }

  private String part(int first, int last, boolean wraps) {
    int from = in(first, last);
    String range = from + "-" + in(wraps ? first : from, last);
    int step = in(1, Math.min(last, 10));
    return oneOf("" + from, "" + from, range, range + "/" + step, from + "/" + step);
  }

  private String name() {
    return DAYS.get(random.nextInt(DAYS.size()));
  }

  private int in(int first, int last) {
    return random.nextInt(first, last + 1);
  }

  @SafeVarargs
  private <T> T oneOf(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
