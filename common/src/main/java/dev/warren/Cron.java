package dev.warren;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * When a schedule fires. Immutable.
 *
 * <pre>{@code
 * Cron.of("0 7 * * *", ZoneId.of("Europe/Berlin")).jitter(Duration.ofMinutes(10))
 * }</pre>
 */
public final class Cron {
  /** Which of the ticks fire that passed while no engine ran. */
  public enum CatchUp {
    NONE,
    LAST,
    ALL
  }

  /** What becomes of a tick while a task of its schedule is unfinished. */
  public enum Overlap {
    SKIP("skip"),
    QUEUE_ONE("queueOne"),
    QUEUE_ALL("queueAll"),
    CANCEL_RUNNING("cancelRunning"),
    ALLOW("allow");

    private final String field;

    Overlap(String field) {
      this.field = field;
    }
  }

  /** Whose rules an expression follows, where they disagree about weekdays. */
  public enum Dialect {
    SPRING,
    CRONTAB,
    QUARTZ
  }

  private final Map<String, Object> fields;

  private Cron(Map<String, Object> fields) {
    this.fields = Map.copyOf(fields);
  }

  /**
   * Returns the times of a cron expression, with five fields or with seconds first. The zone is a
   * region, or UTC. {@link Schedules#put} checks both.
   */
  public static Cron of(String expression, ZoneId zone) {
    String region = zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();

    return new Cron(Map.of("when", List.of(Map.of("cron", expression)), "zone", region));
  }

  /**
   * Returns the multiples of an interval since 1970.
   *
   * @throws IllegalArgumentException unless it is whole seconds, from 1 s to 366 days
   */
  public static Cron every(Duration interval) {
    if (interval.toSeconds() < 1
        || interval.toSeconds() > Duration.ofDays(366).toSeconds()
        || interval.toNanosPart() != 0) {
      throw new IllegalArgumentException(
          "an interval is whole seconds, from 1 s to 366 days: " + interval);
    }
    return new Cron(Map.of("when", List.of(Map.of("every", interval.toString()))));
  }

  /** Names the expression's origin. One that means different days in two dialects needs that. */
  public Cron dialect(Dialect origin) {
    return with("dialect", origin.name().toLowerCase(Locale.ROOT));
  }

  /** Each tick fires up to this much later, which spreads schedules of the same time. */
  public Cron jitter(Duration most) {
    return with("jitter", most.toString());
  }

  /** Default: {@link CatchUp#LAST}. */
  public Cron catchUp(CatchUp which) {
    return with("catchUp", which.name().toLowerCase(Locale.ROOT));
  }

  /** Default: {@link Overlap#SKIP}. */
  public Cron overlap(Overlap rule) {
    return with("overlap", rule.field);
  }

  /** No tick is earlier. */
  public Cron from(Instant start) {
    return with("start", start.toString());
  }

  /** No tick is later. */
  public Cron until(Instant end) {
    return with("end", end.toString());
  }

  private Cron with(String field, Object value) {
    Map<String, Object> more = new HashMap<>(fields);
    more.put(field, value);
    return new Cron(more);
  }

  /** Returns these times as fields of a schedule in the REST API. */
  public Map<String, Object> fields() {
    return new TreeMap<>(fields);
  }

  @Override
  public String toString() {
    return fields().toString();
  }
}
