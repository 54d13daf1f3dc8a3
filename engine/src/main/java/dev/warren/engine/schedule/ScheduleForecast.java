package dev.warren.engine.schedule;

import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.schedule.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Computes future ticks: those of a definition, and those of all schedules. Thread-safe. */
public record ScheduleForecast(ScheduleStore store, ScheduleReader reader) {

  private static final int MOST_TICKS = 5000;
  private static final int PAGE = 500;
  private static final Duration FREQUENT = Duration.ofHours(1);

  /**
   * A tick of a definition.
   *
   * @param fireAt the tick and its share of the jitter
   * @param local the tick in the time zone of its cron expression, else of the schedule
   */
  public record TickView(Instant tick, Instant fireAt, String local) {}

  /**
   * The next ticks of a definition.
   *
   * @param words when it has ticks, in English; null if that has no short description
   * @param warnings what may surprise, such as clock changes
   */
  public record PreviewView(List<TickView> ticks, @Nullable String words, List<String> warnings) {}

  public PreviewView preview(String id, JsonNode definition, int ticks, Instant now) {
    ScheduleDefinition schedule = reader.read(id, definition, now);

    List<TickView> next =
        schedule.ticks().next(now, ticks).stream()
            .map(tick ->
                new TickView(
                    tick,
                    schedule.ticks().fireTime(tick),
                    LocalDateTime.ofInstant(tick, schedule.ticks().zoneOf(tick)).toString()))
            .toList();
    return new PreviewView(
        next, TicksInWords.of(id, schedule.fields()), warnings(schedule, next, now));
  }

  private static List<String> warnings(
      ScheduleDefinition schedule, List<TickView> ticks, Instant now) {
    List<String> warnings =
        new ArrayList<>(ScheduleWarnings.of(schedule.id(), schedule.fields(), now));
    if (ticks.isEmpty()) {
      warnings.add("there are no further ticks");
      return warnings;
    }
    Instant last = ticks.get(ticks.size() - 1).tick();
    ZoneId zone = schedule.ticks().zoneOf(last);
    ZoneOffsetTransition change = zone.getRules().nextTransition(now);
    while (change != null && !change.getInstant().isAfter(last)) {
      warnings.add(
          "clocks in %s go from %s to %s"
              .formatted(zone, change.getDateTimeBefore(), change.getDateTimeAfter()));
      change = zone.getRules().nextTransition(change.getInstant());
    }
    boolean isDaily =
        schedule
            .fields()
            .path("when")
            .valueStream()
            .anyMatch(time -> time.path("every").asString("").matches("24h|[0-9]+d"));
    if (isDaily && !zone.getRules().isFixedOffset()) {
      warnings.add("24h are not a day when clocks change; a cron expression keeps the local time");
    }
    return warnings;
  }

  /** A tick of a schedule. */
  public record EntryView(String id, Instant tick) {}

  /** A schedule whose ticks are too many for a calendar. */
  public record FrequentView(String id, String every) {}

  /**
   * The ticks of all active schedules in a time range.
   *
   * @param ticks sorted by time
   * @param frequent schedules with less than an hour between two ticks
   * @param complete whether all ticks are listed
   */
  public record CalendarView(
      List<EntryView> ticks, List<FrequentView> frequent, boolean complete) {}

  /**
   * The effect of a backfill.
   *
   * @param ticks how many ticks there are
   * @param toRun how many of them run, or would without {@code dryRun}; the others have run before,
   *     or wait already
   * @param submitted how many of them were accepted; 0 for a dry run
   */
  public record BackfillView(int ticks, int toRun, int submitted, boolean dryRun) {}

  public CalendarView calendar(Instant from, Instant to) {
    List<EntryView> ticks = new ArrayList<>();
    List<FrequentView> frequent = new ArrayList<>();
    String after = null;
    List<StoredSchedule> page;
    do {
      page = store.list(null, Status.ACTIVE, after, PAGE);
      for (StoredSchedule schedule : page) {
        add(schedule, from, to, ticks, frequent);
        after = schedule.id();
      }
    } while (page.size() == PAGE && ticks.size() + frequent.size() < MOST_TICKS);
    boolean isComplete = page.size() < PAGE && ticks.size() <= MOST_TICKS;
    ticks.sort(Comparator.comparing(EntryView::tick).thenComparing(EntryView::id));
    return new CalendarView(
        List.copyOf(ticks.subList(0, Math.min(MOST_TICKS, ticks.size()))), frequent, isComplete);
  }

  private void add(
      StoredSchedule stored,
      Instant from,
      Instant to,
      List<EntryView> ticks,
      List<FrequentView> frequent) {
    Ticks all = reader.stored(stored).ticks();
    List<Instant> two = all.next(from.minusNanos(1), 2);
    if (two.size() == 2 && Duration.between(two.get(0), two.get(1)).compareTo(FREQUENT) < 0) {
      frequent.add(
          new FrequentView(stored.id(), DurationText.of(Duration.between(two.get(0), two.get(1)))));
      return;
    }
    for (Instant tick = two.isEmpty() ? null : two.get(0);
        tick != null && !tick.isAfter(to) && ticks.size() <= MOST_TICKS;
        tick = all.next(tick)) {
      ticks.add(new EntryView(stored.id(), tick));
    }
  }
}
