package dev.warren.worker.autoconfigure;

import dev.warren.schedule.CronDialect;
import dev.warren.schedule.CronFields;
import dev.warren.schedule.DurationText;
import dev.warren.schedule.ScheduleId;
import dev.warren.worker.declare.DeclaredTask;
import dev.warren.worker.execute.DeclaredSchedules.Declared;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * Converts the {@link Scheduled} annotations of a stored method to definitions of the REST API.
 * Wrong attributes are {@link IllegalArgumentException}s.
 */
record ScheduledFields(StringValueResolver placeholders) {

  private static final Duration LONGEST = Duration.ofDays(366);
  private static final int MOST_CRONS = 10;
  private static final Declared OFF = new Declared(Map.of(), false, true, null);

  static Set<Scheduled> of(Method method) {
    return AnnotatedElementUtils.getMergedRepeatableAnnotations(
        method, Scheduled.class, Schedules.class);
  }

  /** The schedules of a task by their ids, and those of its former names, which are off. */
  Map<String, Declared> of(DeclaredTask task) {
    List<Declared> all = schedules(task);
    Map<String, Declared> byId = new LinkedHashMap<>();
    for (String name : task.names()) {
      String id = ScheduleId.ofTask(name);
      for (int i = 0; i < all.size(); i++) {
        byId.putIfAbsent(
            i == 0 ? id : id + "." + (i + 1), name.equals(task.name()) ? all.get(i) : OFF);
      }
    }
    return byId;
  }

  /** Cron expressions share the first schedule, so that one can go without leaving a schedule. */
  private List<Declared> schedules(DeclaredTask task) {
    List<Scheduled> crons = new ArrayList<>();
    List<Declared> all = new ArrayList<>();
    for (Scheduled one : of(task.method())) {
      boolean isCron = !resolved(one.cron()).isEmpty();
      String rate = given(one.fixedRate(), one.fixedRateString());
      String delay = given(one.fixedDelay(), one.fixedDelayString());
      String initial = given(one.initialDelay(), one.initialDelayString());
      if (Stream.of(isCron, !rate.isEmpty(), !delay.isEmpty()).filter(is -> is).count() != 1) {
        throw new IllegalArgumentException(
            "set one of cron, fixedRate and fixedDelay. A run at each start belongs to its instance:"
                + " remove @Stored, or listen for ApplicationReadyEvent");
      }
      if (isCron && !initial.isEmpty()) {
        throw new IllegalArgumentException("a cron expression has no initialDelay; remove it");
      }
      if (isCron) {
        crons.add(one);
      } else {
        all.add(interval(task, one, rate + delay, !delay.isEmpty(), initial));
      }
    }
    if (!crons.isEmpty()) {
      all.add(0, crons(task, crons));
    }
    return all;
  }

  private Declared crons(DeclaredTask task, List<Scheduled> all) {
    List<Scheduled> on =
        all.stream().filter(one -> !resolved(one.cron()).equals(Scheduled.CRON_DISABLED)).toList();
    if (on.isEmpty()) {
      return OFF;
    }
    if (on.size() > MOST_CRONS) {
      throw new IllegalArgumentException(
          "a method has at most %d cron expressions; merge some".formatted(MOST_CRONS));
    }
    String shared = zone(on.get(0));
    List<Map<String, Object>> when = new ArrayList<>();
    for (Scheduled one : on) {
      String cron = resolved(one.cron());
      ScheduleFields.check(
          "cron",
          cron,
          text -> CronFields.read(text, task.name(), CronDialect.SPRING).expression());
      when.add(Map.of("cron", zone(one).equals(shared) ? cron : "TZ=" + zone(one) + " " + cron));
    }
    Map<String, Object> fields = fields(task, when);
    fields.put("zone", shared);
    fields.put("dialect", CronDialect.SPRING.toString());
    return new Declared(fields, false, false, null);
  }

  /** As in Spring, the JVM's by default. The engine knows an offset only by its IANA name. */
  private String zone(Scheduled scheduled) {
    String text = resolved(scheduled.zone());
    ZoneId zone =
        text.isEmpty() ? ZoneId.systemDefault() : StringUtils.parseTimeZoneString(text).toZoneId();
    String name =
        !ZoneId.getAvailableZoneIds().contains(zone.getId())
                && zone.normalized() instanceof ZoneOffset offset
                && offset.getTotalSeconds() % 3600 == 0
            ? String.format(Locale.ROOT, "Etc/GMT%+d", -offset.getTotalSeconds() / 3600)
            : zone.getId();
    ScheduleFields.check("zone", name, CronFields::zone);
    return name;
  }

  private static Declared interval(
      DeclaredTask task, Scheduled scheduled, String text, boolean isDelay, String initial) {
    if (text.equals(Scheduled.CRON_DISABLED)) {
      return OFF;
    }
    String attribute = isDelay ? "fixedDelay" : "fixedRate";
    Duration every = duration(attribute, text, scheduled);
    if (every.isZero() || every.toNanosPart() != 0) {
      throw new IllegalArgumentException(
          "%s is %d ms, but the engine counts whole seconds; round it, or remove @Stored"
              .formatted(attribute, every.toMillis()));
    }
    Map<String, Object> time = new LinkedHashMap<>(Map.of("every", DurationText.of(every)));
    Map<String, Object> fields = fields(task, List.of(time));
    if (isDelay) {
      time.put("afterEnd", true);
    } else {
      fields.put("overlap", "queueOne"); // Spring begins a late run once the one before has ended
    }
    Duration first =
        initial.isEmpty() ? Duration.ZERO : duration("initialDelay", initial, scheduled);
    return new Declared(fields, false, false, first.toString());
  }

  private static Map<String, Object> fields(DeclaredTask task, List<Map<String, Object>> when) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("when", when);
    fields.put("task", task.name());
    if (task.queue() != null) {
      fields.put("queue", task.queue());
    }
    return fields;
  }

  private static Duration duration(String attribute, String text, Scheduled scheduled) {
    Duration duration = DurationText.parse(text, scheduled.timeUnit().toChronoUnit());
    if (duration == null || duration.isNegative() || duration.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException(
          "%s = \"%s\" is not a duration of up to 366 days, such as 30s or PT15M"
              .formatted(attribute, text));
    }
    return duration;
  }

  /** The text of an attribute that has a number and a string; empty if it has neither. */
  private String given(long number, String text) {
    if (number >= 0 && !text.isEmpty()) {
      throw new IllegalArgumentException(
          "%d and \"%s\" set the same attribute; remove one".formatted(number, text));
    }
    return number >= 0 ? String.valueOf(number) : resolved(text);
  }

  private String resolved(String text) {
    return Objects.requireNonNullElse(placeholders.resolveStringValue(text), "").strip();
  }
}
