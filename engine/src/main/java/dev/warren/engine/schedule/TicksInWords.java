package dev.warren.engine.schedule;

import dev.warren.schedule.CronFields;
import dev.warren.schedule.DurationText;
import java.time.Duration;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Describes when a schedule has ticks, in English. Only common shapes have words. */
public final class TicksInWords {

  private static final String ANY = "[*?]";
  private static final String NUMBER = "[0-9]{1,2}";
  private static final String STEP = "(\\*|0|0-59)/[0-9]{1,2}";

  private TicksInWords() {}

  /**
   * Describes a schedule, as "every day at 02:00 (Europe/Berlin)".
   *
   * @param fields the schedule's fields in their normal form
   * @return null if one of its times has no words
   */
  public static @Nullable String of(String id, JsonNode fields) {
    List<String> all = new ArrayList<>();
    for (JsonNode time : fields.path("when")) {
      String words =
          time.has("cron")
              ? cron(TicksReader.cronOf(id, fields, time.get("cron")), fields)
              : plain(time);
      if (words == null) {
        return null;
      }
      all.add(words);
    }
    return String.join("; ", all);
  }

  private static @Nullable String plain(JsonNode time) {
    JsonNode at = time.path("at");
    if (at.size() == 1) {
      return "once, at " + at.get(0).asString();
    }
    if (at.size() > 1) {
      return "at %d listed timestamps".formatted(at.size());
    }
    Duration every = DurationText.parse(time.path("every").asString(""));
    String from = time.has(FixedDelay.MEMBER) ? ", counted from the end of the last task" : "";
    return every == null ? null : "every " + interval(every) + from;
  }

  private static String interval(Duration every) {
    long seconds = every.toSeconds();
    if (seconds % 86_400 == 0 && seconds > 86_400) {
      return seconds / 86_400 + " days";
    }
    if (seconds % 3600 == 0) {
      return counted(seconds / 3600, "hour");
    }
    return seconds % 60 == 0 ? counted(seconds / 60, "minute") : counted(seconds, "second");
  }

  private static String counted(long number, String unit) {
    return number == 1 ? unit : number + " " + unit + "s";
  }

  private static @Nullable String cron(CronFields cron, JsonNode fields) {
    List<String> parts = cron.fields();
    String day = day(parts.get(3), parts.get(4), parts.get(5), cron);
    String time = time(parts.get(0), parts.get(1), parts.get(2));
    if (day == null || time == null || (parts.size() > 6 && !parts.get(6).equals("*"))) {
      return null;
    }
    String zone = cron.zone() == null ? fields.path("zone").asString("") : cron.zone().getId();
    if (time.startsWith("at ")) {
      return "%s %s (%s)".formatted(day, time, zone);
    }
    return day.equals("every day") ? time : "%s, %s (%s)".formatted(time, day, zone);
  }

  private static @Nullable String time(String second, String minute, String hour) {
    if (hour.matches(NUMBER) && minute.matches(NUMBER) && second.matches("0+")) {
      return "at %02d:%02d".formatted(Integer.parseInt(hour), Integer.parseInt(minute));
    }
    if (!hour.equals("*")) {
      return null;
    }
    if (minute.matches(NUMBER) && second.matches("0+")) {
      return minute.matches("0+") ? "every hour" : "every hour at minute " + minute;
    }
    if (second.matches("0+")) {
      return repeated(minute, "minute");
    }
    return minute.equals("*") ? repeated(second, "second") : null;
  }

  private static @Nullable String repeated(String field, String unit) {
    if (field.equals("*")) {
      return "every " + unit;
    }
    int step = field.matches(STEP) ? Integer.parseInt(field.substring(field.indexOf('/') + 1)) : 0;
    return step > 0 && 60 % step == 0 ? "every " + counted(step, unit) : null; // */7 is uneven
  }

  private static @Nullable String day(String day, String month, String weekday, CronFields cron) {
    if (day.matches(ANY) && month.equals("*")) {
      return weekday.matches(ANY) ? "every day" : weekdays(weekday, cron);
    }
    if (!day.matches(NUMBER) || !weekday.matches(ANY)) {
      return null;
    }
    if (month.equals("*")) {
      return "on day %s of every month".formatted(day);
    }
    return month.matches("[1-9]|1[0-2]")
        ? "every year on %s %s"
            .formatted(
                Month.of(Integer.parseInt(month)).getDisplayName(TextStyle.FULL, Locale.ENGLISH),
                day)
        : null;
  }

  private static @Nullable String weekdays(String field, CronFields cron) {
    boolean isRange = field.contains("-");
    List<String> names = Arrays.stream(field.split("[,-]")).map(one -> weekday(one, cron)).toList();
    if (names.contains("") || isRange && (names.size() != 2 || field.contains(","))) {
      return null;
    }
    return "every " + names.stream().collect(Collectors.joining(isRange ? " to " : ", "));
  }

  /** The name of a day; empty if the field is none. */
  private static String weekday(String field, CronFields cron) {
    try {
      return cron.weekday(field).getDisplayName(TextStyle.FULL, Locale.ENGLISH);
    } catch (IllegalArgumentException e) {
      return "";
    }
  }
}
