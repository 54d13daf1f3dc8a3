package dev.warren.engine.schedule;

import dev.warren.schedule.CronFields;
import dev.warren.schedule.CronTimes;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import org.jspecify.annotations.Nullable;

/**
 * Ticks of a cron expression. {@link CronTimes} has its local times, and this class maps them to
 * timestamps. Where a clock change skips or repeats local times:
 *
 * <ol>
 *   <li><b>I1</b> A fixed expression, such as {@code 30 2 * * *}, runs once for each of its local
 *       times. A skipped one runs at the first timestamp after the gap, a repeated one the first
 *       time.
 *   <li><b>I2</b> A periodic expression, such as {@code *}{@code /15 * * * *}, runs at each
 *       timestamp that shows one of its local times. If a date would have no run only because of a
 *       gap, one runs after the gap.
 * </ol>
 */
final class CronTicks implements TickSource {

  private final CronTimes expression;
  private final ZoneId zone;
  private final boolean isPeriodic;
  private final ZoneRules rules;

  /**
   * @param zone applies if the text has none
   * @throws IllegalArgumentException with the reason, if a field is wrong
   */
  CronTicks(CronFields cron, ZoneId zone) {
    this.expression = cron.expression();
    this.isPeriodic = cron.isPeriodic();
    this.zone = cron.zone() == null ? zone : cron.zone();
    this.rules = this.zone.getRules();
  }

  @Override
  public ZoneId zone() {
    return zone;
  }

  @Override
  public @Nullable Instant next(Instant after) {
    Instant next = isPeriodic ? nextPeriodic(after) : nextFixed(after);
    return next == null || next.isAfter(after.plus(Ticks.HORIZON)) ? null : next;
  }

  private @Nullable Instant nextFixed(Instant after) {
    LocalDateTime local = expression.next(LocalDateTime.ofInstant(after, rules.getOffset(after)));
    while (local != null && !first(local).isAfter(after)) {
      local = expression.next(local); // a repeated local time has run already
    }
    return local == null ? null : first(local);
  }

  /** The first timestamp that shows a local time, or the end of the gap that skips it. */
  private Instant first(LocalDateTime local) {
    ZoneOffsetTransition change = rules.getTransition(local);
    if (change == null) {
      return local.toInstant(rules.getOffset(local));
    }
    return change.isGap() ? change.getInstant() : local.toInstant(change.getOffsetBefore());
  }

  /** Searches the periods between clock changes, one after the other. */
  private @Nullable Instant nextPeriodic(Instant after) {
    Instant limit = after.plus(Ticks.HORIZON);
    ZoneOffset offset = rules.getOffset(after);
    LocalDateTime from = LocalDateTime.ofInstant(after, offset);
    ZoneOffsetTransition change = rules.nextTransition(after);
    while (true) {
      LocalDateTime local = expression.next(from);
      if (local == null) {
        return null;
      }
      Instant tick = local.toInstant(offset);
      if (change == null || tick.isBefore(change.getInstant())) {
        return tick;
      }
      if (change.getInstant().isAfter(limit)) {
        return null;
      }
      if (change.isGap() && isOnlyRunOfADate(change)) {
        return change.getInstant();
      }
      offset = change.getOffsetAfter();
      from = change.getDateTimeAfter().minusNanos(1);
      change = rules.nextTransition(change.getInstant());
    }
  }

  /** Whether a gap skips all runs of a date. */
  private boolean isOnlyRunOfADate(ZoneOffsetTransition gap) {
    LocalDateTime begin = gap.getDateTimeBefore();
    LocalDateTime end = gap.getDateTimeAfter();
    for (LocalDate date = begin.toLocalDate(); date.atStartOfDay().isBefore(end); ) {
      LocalDateTime day = date.atStartOfDay();
      date = date.plusDays(1);
      LocalDateTime nextDay = date.atStartOfDay();
      LocalDateTime skippedFrom = begin.isAfter(day) ? begin : day;
      LocalDateTime skippedTo = end.isBefore(nextDay) ? end : nextDay;
      if (hasRun(skippedFrom, skippedTo)
          && !hasRun(day, skippedFrom)
          && !hasRun(skippedTo, nextDay)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasRun(LocalDateTime from, LocalDateTime to) {
    LocalDateTime next = expression.next(from.minusNanos(1));
    return next != null && next.isBefore(to);
  }
}
