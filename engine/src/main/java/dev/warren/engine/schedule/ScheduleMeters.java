package dev.warren.engine.schedule;

import dev.warren.engine.schedule.Firing.Decision;
import dev.warren.engine.schedule.ScheduleRun.Outcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Records how late ticks fire, and how many do not fire. The meters of a schedule appear with the
 * first tick that this producer handles. Not thread-safe.
 */
public final class ScheduleMeters {

  /** The tag {@code id} of further schedules is {@link #OTHER}. */
  static final int MOST_SCHEDULES = 200;

  static final String OTHER = "other";

  private final MeterRegistry registry;
  private final Map<String, Meters> meters = new HashMap<>();

  private record Meters(Timer lag, Counter missed, Counter skipped) {}

  public ScheduleMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Records a decision whose transaction is committed. */
  void record(ScheduleDefinition schedule, Decision decision) {
    if (decision.runs().isEmpty()) {
      return;
    }
    Meters its = of(schedule.id());
    for (ScheduleRun run : decision.runs()) {
      int ticks = run.count() == null ? Ticks.MOST_DUE : run.count();
      if (run.outcome() == Outcome.MISSED) {
        its.missed.increment(ticks);
      } else if (run.outcome() == Outcome.SKIPPED) {
        its.skipped.increment(ticks);
      } else if (run.outcome() == Outcome.FIRED && !decision.unbuffered().contains(run.tick())) {
        its.lag.record(Duration.between(schedule.ticks().fireTime(run.tick()), run.at()));
      }
    }
  }

  private Meters of(String schedule) {
    boolean isOther = meters.size() >= MOST_SCHEDULES && !meters.containsKey(schedule);
    return meters.computeIfAbsent(isOther ? OTHER : schedule, this::register);
  }

  private Meters register(String id) {
    Tags tags = Tags.of("component", "producer", "id", id);
    return new Meters(
        Timer.builder("warren.schedule.lag")
            .description("time between the fire time of a tick and its task")
            .tags(tags)
            .register(registry),
        Counter.builder("warren.schedule.missed")
            .description("ticks that did not fire, because no producer handled them in time")
            .tags(tags)
            .register(registry),
        Counter.builder("warren.schedule.skipped")
            .description("ticks that did not fire, because a task of the schedule was unfinished")
            .tags(tags)
            .register(registry));
  }
}
