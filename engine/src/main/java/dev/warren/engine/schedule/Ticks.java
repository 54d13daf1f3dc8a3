package dev.warren.engine.schedule;

import dev.warren.schedule.Hash;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ticks of a schedule: whole seconds, each at most once. A tick is the nominal timestamp; the
 * schedule fires at {@link #fireTime}. All producers compute the same ticks. Immutable.
 */
public final class Ticks {

  /** How far ahead a tick is searched for. */
  public static final Duration HORIZON = Duration.ofDays(3653);

  /** How many ticks are listed after an outage, and where the list begins if there are more. */
  static final int MOST_DUE = 10_000;

  static final Duration LAST_DUE = Duration.ofHours(1);

  private static final int MOST_EXCLUDED = 10_000;
  private static final Duration FIRST_LOOK_BACK = Duration.ofMinutes(1);

  private final String id;
  private final List<Zoned> zones;
  private final Window window;
  private final Duration jitter;

  /**
   * The first and the last possible tick; null for no bound.
   *
   * @param start no tick is earlier
   * @param end no tick is later
   */
  record Window(@Nullable Instant start, @Nullable Instant end) {}

  /** The sources of one time zone, and the exceptions in that zone. */
  private record Zoned(List<TickSource> sources, ExcludedTimes except) {}

  Ticks(String id, List<TickSource> sources, ExcludedTimes except, Window window, Duration jitter) {
    this.id = id;
    Map<ZoneId, List<TickSource>> byZone = new LinkedHashMap<>();
    for (TickSource source : sources) {
      byZone
          .computeIfAbsent(
              Objects.requireNonNullElse(source.zone(), except.zone()), zone -> new ArrayList<>())
          .add(source);
    }
    this.zones =
        byZone.entrySet().stream()
            .map(one -> new Zoned(one.getValue(), except.in(one.getKey())))
            .toList();
    this.window = window;
    this.jitter = jitter;
  }

  /** The first tick after a timestamp; null if there is none within {@link #HORIZON}. */
  public @Nullable Instant next(Instant after) {
    return zones.stream()
        .map(zoned -> next(zoned, after))
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /** Whether a timestamp lies between start and end, and no exception excludes it. */
  boolean allows(Instant tick) {
    return (window.start() == null || !tick.isBefore(window.start()))
        && (window.end() == null || !tick.isAfter(window.end()))
        && zones.stream().allMatch(zoned -> zoned.except.skip(tick).equals(tick));
  }

  /** The time zone in which a tick was asked for. */
  ZoneId zoneOf(Instant tick) {
    return zones.stream()
        .filter(zoned -> tick.equals(next(zoned, tick.minusNanos(1))))
        .findFirst()
        .orElseThrow()
        .except
        .zone();
  }

  private @Nullable Instant next(Zoned zoned, Instant after) {
    Instant start = window.start();
    Instant from = start != null && start.isAfter(after) ? start.minusNanos(1) : after;
    for (int excluded = 0; excluded < MOST_EXCLUDED; excluded++) {
      Instant tick = earliest(zoned.sources, from);
      if (tick == null || window.end() != null && tick.isAfter(window.end())) {
        return null;
      }
      Instant allowed = zoned.except.skip(tick);
      if (allowed.equals(tick)) {
        return tick;
      }
      from = allowed.minusNanos(1);
    }
    return null;
  }

  private static @Nullable Instant earliest(List<TickSource> sources, Instant after) {
    return sources.stream()
        .map(source -> source.next(after))
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /** The next ticks after a timestamp; fewer than {@code most} if there are no more. */
  public List<Instant> next(Instant after, int most) {
    List<Instant> ticks = new ArrayList<>();
    for (Instant tick = next(after); tick != null && ticks.size() < most; tick = next(tick)) {
      ticks.add(tick);
    }
    return ticks;
  }

  /** The last tick before another one; null if it is the first. */
  @Nullable Instant previous(Instant tick) {
    Duration lookBack = FIRST_LOOK_BACK;
    while (lookBack.compareTo(HORIZON) < 0) {
      Instant previous = null;
      Instant next = next(tick.minus(lookBack));
      while (next != null && next.isBefore(tick)) {
        previous = next;
        next = next(next);
      }
      if (previous != null) {
        return previous;
      }
      lookBack = lookBack.multipliedBy(4);
    }
    return null;
  }

  /** The first whole second that is not before a timestamp. */
  static Instant roundedUp(Instant timestamp) {
    return Instant.ofEpochSecond(timestamp.getEpochSecond() + Integer.signum(timestamp.getNano()));
  }

  Duration jitter() {
    return jitter;
  }

  /** When the schedule fires for a tick: up to {@code jitter} later. */
  public Instant fireTime(Instant tick) {
    return jitter.isZero()
        ? tick
        : tick.plusMillis(Hash.of(id + "\n" + tick).below(jitter.toMillis()));
  }

  /** The id of the task of a tick. It is the same whenever and wherever the tick fires. */
  public UUID taskId(Instant tick) {
    return Hash.uuid(id + "\n" + tick);
  }

  /**
   * The ticks whose fire time has come.
   *
   * @param ticks the ticks, oldest first
   * @param unlisted the first of the older ticks that are too many to be listed, or null
   * @param next the first tick that is not due; null if no other follows
   */
  record Due(List<Instant> ticks, @Nullable Instant unlisted, @Nullable Instant next) {}

  /**
   * Lists the ticks that are due.
   *
   * @param first the first tick that was not handled
   */
  Due due(@Nullable Instant first, Instant now) {
    List<Instant> ticks = new ArrayList<>();
    Instant unlisted = null;
    Instant tick = first;
    while (tick != null && !fireTime(tick).isAfter(now)) {
      if (ticks.size() == MOST_DUE) {
        unlisted = first;
        ticks.clear();
        tick = next(now.minus(LAST_DUE));
      } else {
        ticks.add(tick);
        tick = next(tick);
      }
    }
    return new Due(ticks, unlisted, tick);
  }
}
