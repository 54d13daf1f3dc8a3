package dev.warren.worker.autoconfigure;

import dev.warren.schedule.CronDialect;
import dev.warren.schedule.CronFields;
import dev.warren.schedule.CronWarnings;
import dev.warren.schedule.DurationText;
import dev.warren.worker.Schedule;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts {@link Schedule} annotations to definitions of the REST API. What only a producer knows,
 * such as its queues, is checked there. Wrong attributes are {@link IllegalArgumentException}s.
 */
record ScheduleFields(Environment environment, JsonMapper json) {

  private static final Logger log = LoggerFactory.getLogger(ScheduleFields.class);
  private static final String OFF = "-";

  boolean isOff(Schedule schedule) {
    return environment.resolveRequiredPlaceholders(schedule.cron()).equals(OFF);
  }

  Map<String, Object> of(String id, String task, Schedule schedule) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("when", List.of(when(id, schedule)));
    fields.put("task", task);
    put(fields, "zone", environment.resolveRequiredPlaceholders(schedule.zone()), CronFields::zone);
    put(fields, "start", schedule.start(), OffsetDateTime::parse);
    put(fields, "end", schedule.end(), OffsetDateTime::parse);
    put(fields, "jitter", schedule.jitter(), ScheduleFields::requireDuration);
    put(fields, "catchUpWindow", schedule.catchUpWindow(), ScheduleFields::requireDuration);
    put(fields, "queue", environment.resolveRequiredPlaceholders(schedule.queue()), queue -> {});
    if (schedule.dialect() != Schedule.Dialect.DEFAULT) {
      fields.put("dialect", camelCase(schedule.dialect()));
    }
    fields.put("catchUp", camelCase(schedule.catchUp()));
    fields.put("overlap", camelCase(schedule.overlap()));
    if (schedule.limit() != 0) {
      fields.put("limit", schedule.limit());
    }
    if (schedule.pauseAfterFailures() != 0) {
      fields.put("pauseAfterFailures", schedule.pauseAfterFailures());
    }
    if (schedule.exceptDates().length + schedule.exceptCron().length > 0) {
      fields.put("except", except(id, schedule));
    }
    fields.put("args", json("args", schedule.args(), true));
    fields.put("kwargs", json("kwargs", schedule.kwargs(), false));
    fields.put("options", json("options", schedule.options(), false));
    return fields;
  }

  private Map<String, String> when(String id, Schedule schedule) {
    String cron = environment.resolveRequiredPlaceholders(schedule.cron());
    String every = environment.resolveRequiredPlaceholders(schedule.every());
    if (cron.isEmpty() == every.isEmpty()) {
      throw new IllegalArgumentException("set either cron or every");
    }
    if (cron.isEmpty()) {
      check("every", every, ScheduleFields::requireDuration);
      return Map.of("every", every);
    }
    checkCron("cron", cron, id, schedule);
    return Map.of("cron", cron);
  }

  private static Map<String, Object> except(String id, Schedule schedule) {
    for (String date : schedule.exceptDates()) {
      check("exceptDates", date, LocalDate::parse);
    }
    for (String cron : schedule.exceptCron()) {
      checkCron("exceptCron", cron, id, schedule);
    }
    Map<String, Object> except = new LinkedHashMap<>(); // in one order, which the hash needs
    except.put("dates", List.of(schedule.exceptDates()));
    except.put("cron", List.of(schedule.exceptCron()));
    return except;
  }

  private static void checkCron(String name, String cron, String id, Schedule schedule) {
    CronDialect dialect =
        schedule.dialect() == Schedule.Dialect.DEFAULT
            ? null
            : CronDialect.of(schedule.dialect().name());
    check(name, cron, text -> CronFields.read(text, id, dialect).validate());
    if (name.equals("cron")) {
      CronWarnings.of(CronFields.read(cron, id, dialect), LocalDate.now(ZoneOffset.UTC))
          .forEach(warning -> log.warn("@Schedule {}: {} '{}' {}", id, name, cron, warning));
    }
  }

  private JsonNode json(String name, String text, boolean isArray) {
    try {
      JsonNode value = json.readTree(text);
      if (isArray ? value.isArray() : value.isObject()) {
        return value;
      }
    } catch (JacksonException e) {
      // reported below
    }
    throw new IllegalArgumentException(
        "%s must be a JSON %s: %s".formatted(name, isArray ? "array" : "object", text));
  }

  private static void put(
      Map<String, Object> fields, String name, String text, Consumer<String> check) {
    if (!text.isEmpty()) {
      check(name, text, check);
      fields.put(name, text);
    }
  }

  static void check(String name, String text, Consumer<String> check) {
    try {
      check.accept(text);
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new IllegalArgumentException("%s = \"%s\" %s".formatted(name, text, e.getMessage()), e);
    }
  }

  private static void requireDuration(String text) {
    if (DurationText.parse(text) == null) {
      throw new IllegalArgumentException("is not a duration, such as 30s, 15m, 24h or 7d");
    }
  }

  /** The name of a constant in the REST API: {@code queueOne} for {@code QUEUE_ONE}. */
  private static String camelCase(Enum<?> constant) {
    String[] words = constant.name().toLowerCase(Locale.ROOT).split("_");
    return words.length == 1
        ? words[0]
        : words[0] + words[1].substring(0, 1).toUpperCase(Locale.ROOT) + words[1].substring(1);
  }
}
