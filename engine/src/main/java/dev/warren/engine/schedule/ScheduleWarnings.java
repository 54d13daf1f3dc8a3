package dev.warren.engine.schedule;

import dev.warren.schedule.CronFields;
import dev.warren.schedule.CronWarnings;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** What a valid definition does differently from what its author may expect. */
public final class ScheduleWarnings {
  private ScheduleWarnings() {}

  /**
   * The warnings, each a sentence for people.
   *
   * @param fields the schedule's fields in their normal form
   */
  public static List<String> of(String id, JsonNode fields, Instant now) {
    LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
    String zone = fields.path("zone").asString("");
    List<String> warnings = new ArrayList<>();
    for (JsonNode time : fields.path("when")) {
      if (time.has("cron")) {
        CronFields cron = TicksReader.cronOf(id, fields, time.get("cron"));
        List<String> its = new ArrayList<>(CronWarnings.of(cron, today));
        if (cron.zone() != null && !cron.zone().getId().equals(zone) && !zone.matches("UTC|Z")) {
          its.add("and its exceptions use the time zone %s, not %s".formatted(cron.zone(), zone));
        }
        its.forEach(one -> warnings.add("'%s' %s".formatted(time.get("cron").asString(), one)));
      }
    }
    if (fields.path("catchUp").asString("").equals("all")
        && fields.path("overlap").asString("").equals("cancelRunning")) {
      warnings.add(
          "with overlap cancelRunning only the last missed tick runs, although catchUp is all");
    }
    return warnings;
  }
}
