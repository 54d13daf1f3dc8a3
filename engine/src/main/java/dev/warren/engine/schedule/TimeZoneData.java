package dev.warren.engine.schedule;

import dev.warren.engine.schedule.ScheduleStore.ScheduleChange;
import dev.warren.engine.schedule.StoredSchedule.Definition;
import dev.warren.engine.schedule.StoredSchedule.Progress;
import java.time.Clock;
import java.time.Instant;
import java.time.zone.ZoneRulesProvider;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the next ticks anew if this producer has newer time-zone data than the one that computed
 * them. Governments change clocks at short notice. Blocks for the database.
 */
public record TimeZoneData(ScheduleStore store, ScheduleReader reader, Clock clock) {

  /** The version of this JVM's data, such as 2026a. */
  private static final String ZONES = ZoneRulesProvider.getVersions("Europe/London").lastKey();

  /** With the version of the rules for ticks. Raise it if a stored schedule gets other ticks. */
  static final String VERSION = ZONES + ".1";

  /** The forms of cron whose ticks depend on the version of the rules. */
  private static final Pattern RULED = Pattern.compile("[0-9]W|TZ=");

  private static final int AT_ONCE = 500;
  private static final Logger log = LoggerFactory.getLogger(TimeZoneData.class);

  /** Updates up to 500 schedules, so that others fire meanwhile; returns whether none is left. */
  boolean updateSome() {
    List<StoredSchedule> outdated = store.outdated(VERSION, AT_ONCE);
    for (StoredSchedule schedule : outdated) {
      store.change(schedule.id(), locked -> locked == null ? null : updated(locked.schedule()));
    }
    if (!outdated.isEmpty()) {
      log.info("Updated {} schedules to time-zone data {}", outdated.size(), VERSION);
    }
    return outdated.size() < AT_ONCE;
  }

  private ScheduleChange updated(StoredSchedule schedule) {
    Instant now = clock.instant();
    Definition definition = schedule.definition();
    Instant nextTick = schedule.progress().nextTick();
    boolean isAhead = nextTick != null && nextTick.isAfter(now); // others are due, and stay
    boolean mayDiffer =
        !definition.timeZoneData().equals(ZONES)
            || RULED.matcher(Schedules.json(definition.json()).path("when").toString()).find();
    Progress progress =
        isAhead && mayDiffer
            ? schedule.progress().after(now, reader.stored(schedule))
            : schedule.progress();
    Definition current =
        new Definition(definition.task(), definition.json(), VERSION, definition.isFromJava());
    return ScheduleChange.to(
        schedule.with(current).with(schedule.status(), schedule.note(), progress));
  }
}
