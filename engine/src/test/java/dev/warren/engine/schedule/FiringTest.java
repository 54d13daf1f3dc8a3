package dev.warren.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.schedule.Firing.Decision;
import dev.warren.engine.schedule.Firing.Situation;
import dev.warren.engine.schedule.SchedulePolicy.CatchUp;
import dev.warren.engine.schedule.SchedulePolicy.Overlap;
import dev.warren.engine.schedule.StoredSchedule.Progress;
import dev.warren.engine.schedule.Ticks.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ticks at each full hour; the first one that is not handled is 00:00. */
class FiringTest {

  private static final Instant MIDNIGHT = Instant.parse("2026-06-01T00:00:00Z");
  private static final Situation IDLE = new Situation(false, List.of());

  private final Ticks hourly = every(Duration.ofHours(1), Duration.ZERO);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // on time
        "NONE | PT20S      | FIRED 0",
        "LAST | PT30S      | FIRED 0",
        // late by a minute
        "NONE | PT1M       | MISSED 0 late",
        "LAST | PT1M       | FIRED 0",
        "ALL  | PT1M       | FIRED 0",
        // three missed
        "NONE | PT2H1M     | MISSED 0-2 late",
        "LAST | PT2H1M     | MISSED 0-1 late, FIRED 2",
        "ALL  | PT2H1M     | FIRED 0, FIRED 1, FIRED 2",
        // two missed, one on time: the missed ones are not caught up as well
        "NONE | PT2H       | MISSED 0-1 late, FIRED 2",
        "LAST | PT2H       | MISSED 0-1 late, FIRED 2",
        "ALL  | PT2H       | FIRED 0, FIRED 1, FIRED 2",
        // a window of 5 h
        "LAST | PT7H1M     | MISSED 0-2 window, MISSED 3-6 late, FIRED 7",
        "ALL  | PT7H1M     | MISSED 0-2 window, FIRED 3, FIRED 4, FIRED 5, FIRED 6, FIRED 7"
      })
  void missedTicksFollowTheCatchUpPolicy(CatchUp catchUp, Duration late, String expected) {
    Decision decision = decide(catchUp, Overlap.ALLOW, progress(), IDLE, MIDNIGHT.plus(late));

    assertThat(text(decision)).isEqualTo(expected);
    assertThat(decision.progress().nextTick())
        .isEqualTo(MIDNIGHT.plus(Duration.ofHours(late.toHours() + 1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // nothing runs
        "SKIP           | false | 0 | FIRED 0                | 0",
        "QUEUE_ONE      | false | 0 | FIRED 0                | 0",
        "CANCEL_RUNNING | false | 0 | FIRED 0                | 0",
        // a task runs
        "SKIP           | true  | 0 | SKIPPED 0 overlap      | 0",
        "QUEUE_ONE      | true  | 0 | BUFFERED 0             | 1",
        "QUEUE_ONE      | true  | 1 | SKIPPED 0 buffer-full  | 1",
        "QUEUE_ALL      | true  | 99 | BUFFERED 0            | 100",
        "QUEUE_ALL      | true  | 100 | SKIPPED 0 buffer-full | 100",
        "CANCEL_RUNNING | true  | 0 | BUFFERED 0             | 1",
        "ALLOW          | true  | 0 | FIRED 0                | 0"
      })
  void aTickThatMeetsARunningTaskFollowsTheOverlapPolicy(
      Overlap overlap, boolean isRunning, int waiting, String expected, int buffered) {
    List<Instant> earlier =
        java.util.stream.IntStream.rangeClosed(1, waiting)
            .mapToObj(i -> MIDNIGHT.minus(Duration.ofHours(waiting - i + 1)))
            .toList();

    Decision decision =
        decide(CatchUp.LAST, overlap, progress(), new Situation(isRunning, earlier), MIDNIGHT);

    assertThat(text(decision)).isEqualTo(expected);
    assertThat(decision.progress().buffered()).isEqualTo(buffered);
    assertThat(decision.cancelsRunning()).isEqualTo(isRunning && overlap == Overlap.CANCEL_RUNNING);
  }

  @Test
  void aWaitingTickFiresWhenNothingRuns() {
    Instant waiting = MIDNIGHT.minus(Duration.ofHours(1));

    Decision decision =
        decide(
            CatchUp.LAST,
            Overlap.QUEUE_ONE,
            progress(),
            new Situation(false, List.of(waiting)),
            MIDNIGHT.minusSeconds(60));

    assertThat(text(decision)).isEqualTo("FIRED 23");
    assertThat(decision.unbuffered()).containsExactly(waiting);
    assertThat(decision.progress().buffered()).isZero();
    assertThat(decision.progress().nextTick()).isEqualTo(MIDNIGHT);
  }

  @Test
  void aNewerTickTakesThePlaceOfTheOneThatWaitsForACancelledTask() {
    Instant waiting = MIDNIGHT.minus(Duration.ofHours(1));

    Decision decision =
        decide(
            CatchUp.LAST,
            Overlap.CANCEL_RUNNING,
            progress(),
            new Situation(true, List.of(waiting)),
            MIDNIGHT);

    assertThat(text(decision)).isEqualTo("SKIPPED 23 overlap, BUFFERED 0");
    assertThat(decision.unbuffered()).containsExactly(waiting);
  }

  @Test
  void theLimitCountsTicksThatFiredOrWait() {
    SchedulePolicy twice =
        new SchedulePolicy(2, CatchUp.ALL, Duration.ofDays(1), Overlap.ALLOW, null);

    Decision decision =
        Firing.decide(hourly, twice, progress(), IDLE, MIDNIGHT.plus(Duration.ofHours(5)));

    assertThat(text(decision)).isEqualTo("FIRED 0, FIRED 1");
    assertThat(decision.progress().nextTick()).isNull();
  }

  @Test
  void ticksThatWaitedForRoomInTheStoreAreOnTime() {
    Progress held = new Progress(MIDNIGHT, MIDNIGHT, null, 0, 0, MIDNIGHT, MIDNIGHT);

    Decision decision =
        decide(CatchUp.NONE, Overlap.ALLOW, held, IDLE, MIDNIGHT.plus(Duration.ofMinutes(90)));

    assertThat(text(decision)).isEqualTo("FIRED 0, FIRED 1");
    assertThat(decision.progress().heldSince()).isNull();
  }

  @Test
  void afterALongOutageOnlyTheLastHourIsListed() {
    Instant now = MIDNIGHT.plus(Duration.ofDays(3)).plusMillis(500);
    Ticks everySecond = every(Duration.ofSeconds(1), Duration.ZERO);

    Decision decision =
        Firing.decide(
            everySecond,
            new SchedulePolicy(null, CatchUp.NONE, Duration.ofDays(1), Overlap.SKIP, null),
            progress(),
            IDLE,
            now);

    ScheduleRun unlisted = decision.runs().get(0);
    assertThat(unlisted.tick()).isEqualTo(MIDNIGHT);
    assertThat(unlisted.until()).isEqualTo(now.minus(Duration.ofHours(1)));
    assertThat(unlisted.count()).isNull();
    assertThat(decision.runs().get(1).count()).isEqualTo(3600 - 30);
    assertThat(decision.progress().nextTick())
        .isEqualTo(MIDNIGHT.plus(Duration.ofDays(3)).plusSeconds(1));
  }

  @Test
  void aPauseMissesItsTicksOnce() {
    Decision decision =
        Firing.skipPause(
            hourly,
            new SchedulePolicy(null, CatchUp.LAST, Duration.ofDays(1), Overlap.SKIP, null),
            progress(),
            MIDNIGHT.plus(Duration.ofMinutes(150)));

    assertThat(text(decision)).isEqualTo("MISSED 0-2 paused");
    assertThat(decision.progress().nextTick()).isEqualTo(MIDNIGHT.plus(Duration.ofHours(3)));
  }

  @Test
  void aTickFiresLaterByItsShareOfTheJitter() {
    Ticks ticks = every(Duration.ofHours(1), Duration.ofMinutes(10));
    Instant fires = ticks.fireTime(MIDNIGHT);

    assertThat(fires).isBetween(MIDNIGHT, MIDNIGHT.plus(Duration.ofMinutes(10)));
    assertThat(ticks.due(MIDNIGHT, fires.minusMillis(1)).ticks()).isEmpty();
    assertThat(ticks.due(MIDNIGHT, fires).ticks()).containsExactly(MIDNIGHT);
  }

  private Decision decide(
      CatchUp catchUp, Overlap overlap, Progress progress, Situation situation, Instant now) {
    SchedulePolicy policy = new SchedulePolicy(null, catchUp, Duration.ofHours(5), overlap, null);
    return Firing.decide(hourly, policy, progress, situation, now);
  }

  private static Progress progress() {
    return new Progress(MIDNIGHT, MIDNIGHT, null, 0, 0, MIDNIGHT, null);
  }

  private static Ticks every(Duration interval, Duration jitter) {
    return new Ticks(
        "hourly",
        List.of(new IntervalTicks(interval, Instant.EPOCH)),
        new ExcludedTimes(Set.of(), List.of(), ZoneOffset.UTC),
        new Window(null, null),
        jitter);
  }

  /** The outcomes with the hours of their ticks: {@code MISSED 0-2 late, FIRED 3}. */
  private static String text(Decision decision) {
    return decision.runs().stream()
        .map(run ->
            run.outcome()
                + " "
                + hour(run.tick())
                + (run.until().equals(run.tick()) ? "" : "-" + hour(run.until()))
                + suffix(run.reason()))
        .collect(Collectors.joining(", "));
  }

  private static String suffix(@Nullable String reason) {
    return reason == null ? "" : " " + reason;
  }

  private static int hour(Instant tick) {
    return tick.atOffset(ZoneOffset.UTC).getHour();
  }
}
