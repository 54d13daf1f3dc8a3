package dev.warren.engine.schedule;

import dev.warren.schedule.CronFields;
import dev.warren.schedule.CronTimes;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;

/**
 * Times at which a schedule has no ticks: local dates, and cron expressions.
 *
 * <p>An expression excludes whole units: {@code 0 2 * * *} the minute 02:00, {@code * 2 * * *} the
 * hour, {@code * * * * SAT,SUN} the weekend.
 */
final class ExcludedTimes {

  private final Set<LocalDate> dates;
  private final List<CronFields> expressions;
  private final List<Rule> rules;
  private final ZoneId zone;

  /** An expression that excludes each unit of local time whose start it matches. */
  private record Rule(CronTimes expression, CronTicks ticks, ChronoUnit unit, ZoneId zone) {

    static Rule of(CronFields cron, ZoneId zone) {
      ZoneId own = cron.zone() == null ? zone : cron.zone();
      return new Rule(cron.expression(), new CronTicks(cron, own), unit(cron.fields()), own);
    }

    private static ChronoUnit unit(List<String> fields) {
      if (!fields.get(1).equals("*")) {
        return fields.get(0).matches("[*0]") ? ChronoUnit.MINUTES : ChronoUnit.SECONDS;
      }
      return fields.get(2).equals("*") ? ChronoUnit.DAYS : ChronoUnit.HOURS;
    }
  }

  /**
   * @throws IllegalArgumentException if an expression is none
   */
  ExcludedTimes(Set<LocalDate> dates, List<CronFields> expressions, ZoneId zone) {
    this.dates = dates;
    this.expressions = expressions;
    this.rules = expressions.stream().map(cron -> Rule.of(cron, zone)).toList();
    this.zone = zone;
  }

  ZoneId zone() {
    return zone;
  }

  /** The same dates and local times in another time zone. */
  ExcludedTimes in(ZoneId other) {
    return other.equals(zone) ? this : new ExcludedTimes(dates, expressions, other);
  }

  /**
   * Returns the same tick if it is not excluded. Otherwise returns a later timestamp with no
   * allowed tick before it, not counting itself.
   */
  Instant skip(Instant tick) {
    if (dates.contains(LocalDate.ofInstant(tick, zone))) {
      return end(tick, ChronoUnit.DAYS, zone);
    }
    for (Rule rule : rules) {
      LocalDateTime local = LocalDateTime.ofInstant(tick, rule.zone).truncatedTo(rule.unit);
      if (local.equals(rule.expression.next(local.minusNanos(1)))) {
        return end(tick, rule.unit, rule.zone);
      }
      if (tick.equals(rule.ticks.next(tick.minusNanos(1)))) { // behind a gap
        return tick.plusNanos(1);
      }
    }
    return tick;
  }

  /** The end of a unit of local time; a local time that is repeated may make it come early. */
  private static Instant end(Instant tick, ChronoUnit unit, ZoneId zone) {
    Instant end =
        LocalDateTime.ofInstant(tick, zone)
            .truncatedTo(unit)
            .plus(1, unit)
            .atZone(zone)
            .toInstant();
    return end.isAfter(tick) ? end : tick.plusNanos(1);
  }
}
