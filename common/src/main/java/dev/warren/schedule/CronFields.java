package dev.warren.schedule;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneRulesProvider;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The text of a cron expression: a macro, five fields (minute to weekday), six (with seconds first)
 * or seven (with a year last). The prefix {@code TZ=Europe/Berlin } chooses a time zone. The value
 * {@code H} is a number that depends on the schedule's id, so that daily schedules spread over the
 * day.
 *
 * @param fields six or seven fields, in upper case and without {@code H}
 * @param zone the time zone in the text; null without one
 * @param dialect whose rules apply
 * @param rival another dialect that the text may come from, if the schedule names none; or null
 */
public record CronFields(
    List<String> fields, @Nullable ZoneId zone, CronDialect dialect, @Nullable CronDialect rival) {

  private static final int LONGEST = 200;
  private static final int COMPARED_YEARS = 28;
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("EEE uuuu-MM-dd", Locale.ENGLISH);
  private static final Pattern ZONE =
      Pattern.compile("(?i)(?:CRON_)?TZ=[\"']?([^\\s\"']*)[\"']?\\s*");
  private static final Pattern BLANKS = Pattern.compile("[\\s\\h]+"); // also from web pages

  private static final Pattern PERIODIC = Pattern.compile("[*/-]");

  private static final Map<String, String> MACROS =
      Map.of(
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *",
          "@monthly", "0 0 1 * *",
          "@weekly", "0 0 * * SUN",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@hourly", "0 * * * *");

  private static final Pattern HASHED =
      Pattern.compile("H(?:\\(([0-9]{1,2})-([0-9]{1,2})\\))?(?:/([0-9]{1,2}))?");

  /**
   * Reads a text.
   *
   * @param id the schedule's id, on which {@code H} depends
   * @param named the schedule's dialect. Null: Quartz for seven fields, else Spring
   * @throws IllegalArgumentException with the reason, if it is none; nothing else is thrown
   */
  public static CronFields read(String text, String id, @Nullable CronDialect named) {
    if (text.length() > LONGEST) {
      throw new IllegalArgumentException("must have at most " + LONGEST + " characters");
    }
    String rest = BLANKS.matcher(text).replaceAll(" ").strip();
    ZoneId zone = null;
    Matcher prefix = ZONE.matcher(rest);
    if (prefix.lookingAt()) {
      zone = zone(prefix.group(1));
      rest = rest.substring(prefix.end());
    }
    String macro = MACROS.get(rest.toLowerCase(Locale.ROOT));
    List<String> fields =
        new ArrayList<>(
            List.of(
                BLANKS.split(macro == null ? rest.toUpperCase(Locale.ROOT) : "0 " + macro, -1)));
    requireFields(rest, fields.size(), named);
    CronDialect dialect =
        named != null ? named : fields.size() == 7 ? CronDialect.QUARTZ : CronDialect.SPRING;
    CronDialect rival = named == null ? rival(fields) : null;
    if (fields.size() == 5) {
      fields.add(0, "0");
    }
    for (CronUnit field : EnumSet.range(CronUnit.SECOND, CronUnit.WEEKDAY)) {
      fields.set(field.ordinal(), withoutHash(fields.get(field.ordinal()), field, id, dialect));
    }
    return new CronFields(List.copyOf(fields), zone, dialect, rival);
  }

  private static void requireFields(String text, int fields, @Nullable CronDialect named) {
    if (text.startsWith("@") && fields < 5) {
      throw new IllegalArgumentException(
          "must be one of %s; for an interval, use every instead of cron"
              .formatted(MACROS.keySet().stream().sorted().collect(Collectors.joining(", "))));
    }
    if (fields < 5 || fields > 7) {
      throw new IllegalArgumentException(
          "must have 5 fields (minute, hour, day, month, weekday), 6 with seconds first, or 7 with"
              + " a year last, and no command; or be a macro such as @daily");
    }
    if (fields == 5 && named == CronDialect.QUARTZ) {
      throw new IllegalArgumentException("must have 6 or 7 fields for Quartz, with seconds first");
    }
  }

  /** Only crontab has five fields, and Quartz needs a question mark. */
  private static @Nullable CronDialect rival(List<String> fields) {
    if (fields.size() == 5) {
      return CronDialect.CRONTAB;
    }
    return fields.size() == 6 && fields.get(3).equals("?") ? CronDialect.QUARTZ : null;
  }

  /**
   * A time zone of the IANA database.
   *
   * @throws IllegalArgumentException if it is not known
   */
  public static ZoneId zone(String name) {
    if (ZoneRulesProvider.getAvailableZoneIds().contains(name) || name.equals("Z")) {
      return ZoneId.of(name);
    }
    throw new IllegalArgumentException(
        "must name a time zone of the IANA database, such as Europe/Berlin or UTC");
  }

  /**
   * The local times that the fields match.
   *
   * @throws IllegalArgumentException with the reason, if a field is wrong
   */
  public CronTimes expression() {
    return new CronTimes(fields, dialect);
  }

  /**
   * Checks a new expression. Stored ones are exempt, so that they keep their ticks.
   *
   * @throws IllegalArgumentException if a field is wrong, or the schedule names no dialect and the
   *     dialects disagree about the days
   */
  public void validate() {
    CronTimes here = expression();
    if (rival == null || fields.get(5).matches("[*?]")) {
      return;
    }
    CronTimes there;
    try {
      there = new CronTimes(fields, rival);
    } catch (IllegalArgumentException e) {
      return; // so it does not come from there
    }
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    today
        .datesUntil(today.plusYears(COMPARED_YEARS))
        .filter(day -> here.matches(day) != there.matches(day))
        .findFirst()
        .ifPresent(day -> {
          throw new IllegalArgumentException(
              "is ambiguous: only %s runs it on %s. Set its dialect to spring or %s"
                  .formatted(
                      (here.matches(day) ? dialect : rival).title(), DAY.format(day), rival));
        });
  }

  /**
   * The day that a number or a name in the weekday field stands for.
   *
   * @throws IllegalArgumentException if it is none
   */
  public DayOfWeek weekday(String text) {
    return DayOfWeek.of(CronUnit.weekday(CronUnit.WEEKDAY.value(text, dialect, text), dialect));
  }

  /**
   * Whether the expression repeats within a day: its second, minute or hour has {@code *}, a range
   * or a step.
   */
  public boolean isPeriodic() {
    return fields.subList(0, 3).stream().anyMatch(field -> PERIODIC.matcher(field).find());
  }

  private static String withoutHash(String field, CronUnit kind, String id, CronDialect dialect) {
    if (field.indexOf('H') < 0) {
      return field;
    }
    return Arrays.stream(field.split(",", -1))
        .map(part -> hashed(part, kind, id, dialect))
        .collect(Collectors.joining(","));
  }

  /** Replaces an {@code H} by a value that depends on the id. */
  private static String hashed(String part, CronUnit kind, String id, CronDialect dialect) {
    Matcher matcher = HASHED.matcher(part);
    if (!matcher.matches()) {
      return part;
    }
    int min = kind.first(dialect);
    int max = kind == CronUnit.DAY ? 28 : min + kind.period() - 1; // every month has 28 days
    int first = matcher.group(1) == null ? min : Integer.parseInt(matcher.group(1));
    int last = matcher.group(2) == null ? max : Integer.parseInt(matcher.group(2));
    int step = matcher.group(3) == null ? 0 : Integer.parseInt(matcher.group(3));
    if (first < min || last > max || first > last) {
      throw new IllegalArgumentException(
          "has a range of H outside of %d-%d: %s".formatted(min, max, part));
    }
    int values = step == 0 ? last - first + 1 : Math.min(step, last - first + 1);
    int value = first + (int) Hash.of(id + "\n" + kind).below(values);
    return step == 0 ? String.valueOf(value) : "%d-%d/%d".formatted(value, last, step);
  }
}
