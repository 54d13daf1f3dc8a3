package dev.warren.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.schedule.CronFields;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.support.CronExpression;

/**
 * All clock changes of the world from 2020 to 2035. Equal changes of several zones are tested once;
 * {@code -Dwarren.schedules.all-zones=true} tests each zone.
 */
@Tag("slow")
class ClockChangesTest {

  private static final Instant FIRST = Instant.parse("2020-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("2036-01-01T00:00:00Z");
  private static final boolean ALL_ZONES = Boolean.getBoolean("warren.schedules.all-zones");

  private static final List<String> FIXED =
      List.of(
          "0 0 * * *",
          "30 0 * * *",
          "0 1 * * *",
          "30 1 * * *",
          "15 2 * * *",
          "30 2 * * *",
          "0 3 * * *",
          "30 23 * * *",
          "0,30 2 * * *",
          "30 2 * * SUN",
          "10 1,2,3 * * *");

  private static final List<String> PERIODIC =
      List.of(
          "0 * * * *",
          "30 * * * *",
          "*/20 * * * *",
          "0 */2 * * *",
          "0 */6 * * *",
          "0 0-3 * * *",
          "*/15 2 * * *",
          "*/30 0 * * *",
          "5-10 23 * * *");

  /** A clock change, and a zone that has it. */
  private record Change(ZoneId zone, ZoneOffsetTransition transition) {}

  @Test
  void eachExpressionRunsAsTheTableSaysAtEachClockChange() {
    int checked = 0;
    for (Change change : changes()) {
      for (String expression : FIXED) {
        check(expression, true, change);
      }
      for (String expression : PERIODIC) {
        check(expression, false, change);
      }
      checked++;
    }
    assertThat(checked).isGreaterThan(400);
  }

  /** Compares with the table of the documentation, which this evaluates the slow way. */
  private static void check(String expression, boolean isFixed, Change change) {
    Instant at = change.transition.getInstant();
    Instant from = at.minus(Duration.ofHours(30));
    Instant to = at.plus(Duration.ofHours(30));
    CronFields fields = CronFields.read(expression, "any", null);
    assertThat(fields.isPeriodic()).as(expression).isEqualTo(!isFixed);

    Set<Instant> ticks = new TreeSet<>();
    CronTicks cron = new CronTicks(fields, change.zone);
    for (Instant tick = cron.next(from);
        tick != null && !tick.isAfter(to);
        tick = cron.next(tick)) {
      ticks.add(tick);
    }

    Set<Instant> expected =
        expected(
            CronExpression.parse(String.join(" ", fields.fields())), isFixed, change, from, to);
    assertThat(ticks).as("%s at %s", expression, change).isEqualTo(expected);
  }

  private static Set<Instant> expected(
      CronExpression expression, boolean isFixed, Change change, Instant from, Instant to) {
    ZoneRules rules = change.zone.getRules();
    Set<Instant> expected = new TreeSet<>();
    Set<LocalDate> skipped = new HashSet<>();
    Set<LocalDate> served = new HashSet<>();
    LocalDateTime end = LocalDateTime.ofInstant(to, change.zone).plusDays(1);
    for (LocalDateTime local = LocalDateTime.ofInstant(from, change.zone).minusDays(1);
        local != null && local.isBefore(end);
        local = expression.next(local)) {
      if (!local.equals(expression.next(local.minusNanos(1)))) {
        continue; // the begin of the window
      }
      List<ZoneOffset> offsets = rules.getValidOffsets(local);
      if (offsets.isEmpty()) {
        skipped.add(local.toLocalDate());
        if (isFixed) {
          expected.add(rules.getTransition(local).getInstant());
        }
      } else {
        served.add(local.toLocalDate());
        expected.add(local.toInstant(offsets.get(0)));
        if (!isFixed) {
          expected.add(local.toInstant(offsets.get(offsets.size() - 1)));
        }
      }
    }
    skipped.removeAll(served);
    if (!skipped.isEmpty()) {
      expected.add(change.transition.getInstant());
    }
    expected.removeIf(tick -> !tick.isAfter(from) || tick.isAfter(to));
    return expected;
  }

  @Test
  void anHourlyScheduleRunsOncePerElapsedHourIfTheClockChangesByWholeHours() {
    for (Change change : changes()) {
      ZoneOffsetTransition transition = change.transition;
      if (transition.getOffsetBefore().getTotalSeconds() % 3600 != 0
          || transition.getOffsetAfter().getTotalSeconds() % 3600 != 0) {
        continue;
      }
      CronTicks hourly = new CronTicks(CronFields.read("@hourly", "any", null), change.zone);
      Instant tick =
          transition.getInstant().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(6));
      for (int hour = 0; hour < 12; hour++) {
        assertThat(hourly.next(tick)).as("%s", change).isEqualTo(tick.plusSeconds(3600));
        tick = tick.plusSeconds(3600);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "30 2 * * *,    Europe/Berlin, 2026-03-28T12:00:00Z, 2026-03-29T01:00:00Z", // gap
    "30 2 * * *,    Europe/Berlin, 2026-10-24T12:00:00Z, 2026-10-25T00:30:00Z", // the first 2:30
    "30 2 * * *,    Europe/Berlin, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z", // not the second
    "*/30 2 * * *,  Europe/Berlin, 2026-10-25T00:30:00Z, 2026-10-25T01:00:00Z", // both hours
    "*/30 2 * * *,  Europe/Berlin, 2026-03-28T12:00:00Z, 2026-03-29T01:00:00Z", // the date's only
    "*/30 * * * *,  Europe/Berlin, 2026-03-29T00:30:00Z, 2026-03-29T01:00:00Z",
    "0 0 * * *,     Africa/Cairo,  2025-04-24T12:00:00Z, 2025-04-24T22:00:00Z",
    "TZ=UTC 0 2 * * *, Europe/Berlin, 2026-03-28T12:00:00Z, 2026-03-29T02:00:00Z"
  })
  void theNextRunAfterATimestamp(String cron, ZoneId zone, Instant after, Instant next) {
    assertThat(new CronTicks(CronFields.read(cron, "any", null), zone).next(after)).isEqualTo(next);
  }

  private static List<Change> changes() {
    List<Change> changes = new ArrayList<>();
    Set<ZoneOffsetTransition> known = new HashSet<>();
    for (String name : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
      ZoneId zone = ZoneId.of(name);
      ZoneOffsetTransition next = zone.getRules().nextTransition(FIRST);
      while (next != null && next.getInstant().isBefore(LAST)) {
        if (known.add(next) || ALL_ZONES) {
          changes.add(new Change(zone, next));
        }
        next = zone.getRules().nextTransition(next.getInstant());
      }
    }
    return changes;
  }
}
