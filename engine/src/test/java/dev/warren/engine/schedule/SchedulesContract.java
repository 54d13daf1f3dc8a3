package dev.warren.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.TaskStore;
import dev.warren.engine.TickingClock;
import dev.warren.engine.schedule.CodeDeclarations.Build;
import dev.warren.engine.schedule.ScheduleForecast.BackfillView;
import dev.warren.engine.schedule.ScheduleHealth.Level;
import dev.warren.engine.schedule.ScheduleRun.Outcome;
import dev.warren.engine.schedule.ScheduleRuns.Backfill;
import dev.warren.engine.schedule.ScheduleStore.ScheduleChange;
import dev.warren.engine.schedule.StoredSchedule.Definition;
import dev.warren.engine.schedule.StoredSchedule.Progress;
import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.engine.task.Updates;
import dev.warren.schedule.DurationText;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.TaskStatus;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * What schedules do, whatever their database is. Two producers share it; a test moves its clock.
 */
public abstract class SchedulesContract {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final String HOURLY = "'when':[{'every':'1h'}]";

  private final TickingClock clock = new TickingClock(); // 2026-11-22T12:00:00Z
  private DataSource source;
  private ScheduleFixture one;
  private ScheduleFixture other;

  /** An empty database with the producer's tables. */
  protected abstract DataSource emptyDatabase();

  @BeforeEach
  void makeTwoProducersOnOneDatabase() {
    source = emptyDatabase();
    one = new ScheduleFixture(source, clock, 1_000_000);
    other = new ScheduleFixture(source, clock, 1_000_000);
  }

  @ParameterizedTest
  @CsvSource({"PT24H, PT2H, 14:00", "PT24H, PT1M, 12:11", "PT1H, PT3H, 15:00"})
  void aScheduleThatHasNeverFiredFollowsANewInitialDelay(
      Duration old, Duration corrected, String expected) {
    JsonNode definition = ScheduleFixture.json("{'when':[{'every':'6h'}],'task':'t'}");
    one.declarations.declare("feed", definition, old, new Build("shop", clock.instant()), false);
    clock.tick(Duration.ofMinutes(10));
    Instant build = clock.instant();

    one.declarations.declare("feed", definition, corrected, new Build("shop", build), false);
    clock.tick(Duration.ofSeconds(30));
    one.declarations.declare("feed", definition, corrected, new Build("shop", build), false);

    assertThat(one.schedules.find("feed").progress().nextTick())
        .isEqualTo(Instant.parse("2026-11-22T" + expected + ":00Z"));
  }

  @Test
  void aTickHasOneTaskWithItsArguments() {
    one.put("hourly", "{" + HOURLY + ",'task':'t','args':['${tick}','${previousTick}']}");

    clock.tick(HOUR);
    one.poll();
    other.poll();
    finish("t");
    clock.tick(HOUR);
    other.poll();

    List<StoredTask> tasks = one.tasksOf("t");
    assertThat(tasks).hasSize(2);
    assertThat(one.tasks.content(tasks.get(1).id()).orElseThrow().args())
        .isEqualTo("[\"2026-11-22T13:00:00Z\",null]");
    assertThat(one.tasks.content(tasks.get(0).id()).orElseThrow().args())
        .isEqualTo("[\"2026-11-22T14:00:00Z\",\"2026-11-22T13:00:00Z\"]");
    assertThat(one.tasks.claimDue(clock.instant(), clock.instant().plusSeconds(4), 9, Set.of()))
        .singleElement()
        .satisfies(claim ->
            assertThat(claim.task().options().origin().scheduled())
                .hasToString("ScheduledTick[schedule=hourly, tick=2026-11-22T14:00:00Z]"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "none | MISSED late x72",
        "last | MISSED window x48, MISSED late x23, FIRED",
        "all  | MISSED window x48, 24 x FIRED"
      })
  void afterThreeDaysWithoutAProducerTicksAreCaughtUp(String catchUp, String expected) {
    one.put(
        "hourly",
        "{%s,'task':'t','overlap':'allow','catchUp':'%s','catchUpWindow':'24h'}"
            .formatted(HOURLY, catchUp));

    clock.tick(Duration.ofDays(3).plus(Duration.ofMinutes(1)));
    other.poll();

    String fired = String.join(", ", Collections.nCopies(24, "FIRED"));
    assertThat(one.outcomes("hourly")).isEqualTo(expected.replace("24 x FIRED", fired));
  }

  @ParameterizedTest
  @CsvSource({
    "skip, 1h, PT5H1M, 5",
    "queueOne, 1h, PT5H1M, 5",
    "queueAll, 1m, PT2H, 120",
    "skip, 3s, PT15S, 5"
  })
  void missedTicksRunInTurn(String overlap, String every, Duration outage, int missed) {
    one.put(
        "s",
        "{'when':[{'every':'%s'}],'task':'t','catchUp':'all','overlap':'%s'}"
            .formatted(every, overlap));
    clock.tick(outage);
    one.poll();
    clock.tick(Objects.requireNonNull(DurationText.parse(every))); // one more, while they wait

    for (int done = 0; done <= 5; done++) {
      other.poll();
      assertThat(one.tasksOf("t")).hasSize(done + 1);
      finish("t");
    }

    assertThat(one.runsOf("s"))
        .hasSize(missed + 1)
        .noneMatch(run -> run.outcome() == Outcome.SKIPPED);
  }

  @ParameterizedTest
  @CsvSource({"skip, false, 1", "skip, true, 1", "cancelRunning, false, 1", "allow, false, 3"})
  void aBackfillFollowsTheOverlapAndCountsWhatWillRun(
      String overlap, boolean isPaused, int atOnce) {
    one.put(
        "hourly",
        "{%s,'task':'t','overlap':'%s','args':['${previousTick}']}".formatted(HOURLY, overlap));
    clock.tick(HOUR);
    one.poll();
    finish("t");
    if (isPaused) {
      one.schedules.pause("hourly", "for now");
    }
    Instant to = clock.instant();
    Instant from = to.minus(HOUR.multipliedBy(3));

    assertThat(one.runs.backfill("hourly", new Backfill(from, to, true, false)))
        .isEqualTo(new BackfillView(4, 3, 0, true));
    assertThat(one.runs.backfill("hourly", new Backfill(from, to, false, false)))
        .isEqualTo(new BackfillView(4, 3, 3, false));
    assertThat(one.runs.backfill("hourly", new Backfill(from, to, true, false)).toRun()).isZero();
    other.poll();
    assertThat(one.tasksOf("t")).hasSize(1 + atOnce);
    for (int i = 0; i < 3; i++) {
      clock.tick(Duration.ofSeconds(1));
      finish("t");
      other.poll();
    }

    assertThat(one.outcomes("hourly")).isEqualTo("FIRED, FIRED, FIRED, FIRED");
    assertThat(one.tasks.content(one.tasksOf("t").get(0).id()).orElseThrow().args())
        .isEqualTo("[\"2026-11-22T11:00:00Z\"]");
    assertThat(one.schedules.find("hourly").note()).isEqualTo(isPaused ? "for now" : null);
  }

  @Test
  void aScheduleWhoseTasksWaitOrFailIsNotHealthy() {
    one.put("hourly", "{" + HOURLY + ",'task':'t'}");
    clock.tick(HOUR);
    one.poll();
    assertThat(health().level()).isEqualTo(Level.OK);

    clock.tick(Duration.ofMinutes(2));
    assertThat(health().level()).isEqualTo(Level.STALLED);

    one.tasks.apply(List.of(Updates.failure(one.tasksOf("t").get(0).id(), "no")), clock.instant());
    clock.tick(Duration.ofMinutes(58));
    one.poll();
    assertThat(health().level()).isEqualTo(Level.FAILING);
    assertThat(one.store.failing(9)).containsExactly("hourly");

    finish("t");
    assertThat(one.store.failing(9)).isEmpty();
    assertThat(health()).isEqualTo(new ScheduleHealth(Level.OK, null));
  }

  @Test
  void aTaskOfAMistypedNameHoldsUpNoTickOnceTheNameIsCorrected() {
    one.put("hourly", "{" + HOURLY + ",'task':'typo'}");
    clock.tick(HOUR);
    one.poll();
    one.tasks.apply(List.of(Updates.unknown(one.tasksOf("typo").get(0).id())), clock.instant());
    clock.tick(Duration.ofMinutes(2));
    assertThat(health().level()).isEqualTo(Level.STALLED);

    one.put("hourly", "{" + HOURLY + ",'task':'t'}");
    assertThat(health().level()).isEqualTo(Level.OK);
    clock.tick(Duration.ofMinutes(58));
    one.poll();
    assertThat(one.tasksOf("t")).hasSize(1);
  }

  private ScheduleHealth health() {
    return ScheduleHealth.of(one.store.standings(List.of("hourly")).get("hourly"), clock.instant());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "side tasks   | new       | tasks | false",
        "other side   | new       | side  | false",
        "side         | waits     | side  | false",
        "side         | succeeded | tasks | false",
        "other        | succeeded | tasks | false",
        "other        | new       | tasks | true"
      })
  void aScheduleInCodeSubmitsToAQueueOfItsWorkers(
      String queues, String history, String expected, boolean isFault) {
    String definition = "{" + HOURLY + ",'task':'t'}";
    if (!history.equals("new")) {
      declare(definition, clock.instant(), false);
      clock.tick(HOUR);
      one.poll();
    }
    if (history.equals("succeeded")) {
      finish("t");
    }
    List<String> consumed = List.of(queues.split(" "));

    JsonNode chosen =
        one.declarations.withQueue("nightly", ScheduleFixture.json(definition), consumed);
    one.declarations.declare("nightly", chosen, null, new Build("shop", clock.instant()), false);

    assertThat(one.reader.stored(one.schedules.find("nightly")).call().queue()).isEqualTo(expected);
    String fault = one.declarations.unreachable("nightly", chosen, consumed);
    if (isFault) {
      assertThat(fault)
          .contains(
              "consume [other], but it submits to 'tasks'",
              "learns up to 500 queues",
              "warren.queues");
    } else {
      assertThat(fault).isNull();
    }
  }

  @Test
  void exceptionsAndLocalTimesAreThoseOfTheExpressionsZone() {
    String definition =
        "{'when':[{'cron':'TZ=Asia/Tokyo 0 7 * * *'}],'except':{'cron':['* * * * SAT,SUN'],'dates':['2026-11-24']},'task':'t'}";

    var preview =
        new ScheduleForecast(one.store, one.reader)
            .preview("any", ScheduleFixture.json(definition), 5, clock.instant());

    assertThat(preview.ticks())
        .extracting(ScheduleForecast.TickView::local)
        .containsExactly(
            "2026-11-23T07:00",
            "2026-11-25T07:00",
            "2026-11-26T07:00",
            "2026-11-27T07:00",
            "2026-11-30T07:00");
  }

  @Test
  void aClockThatIsSetBackRepeatsNoTick() {
    one.put("hourly", "{" + HOURLY + ",'task':'t','overlap':'allow'}");
    clock.tick(HOUR.multipliedBy(2));
    one.poll();

    clock.tick(HOUR.negated());
    one.poll();
    clock.tick(HOUR);
    other.poll();

    assertThat(one.outcomes("hourly")).isEqualTo("MISSED late, FIRED");
  }

  /** As if yesterday's backup had only the schedule. */
  @Test
  void aTickThatFiresAgainFindsItsTask() {
    one.put("hourly", "{" + HOURLY + ",'task':'t','overlap':'allow'}");
    StoredSchedule before = one.schedules.find("hourly");
    clock.tick(HOUR);
    one.poll();

    one.store.change("hourly", locked -> ScheduleChange.to(before));
    clock.tick(Duration.ofSeconds(1));
    one.store.pruneRuns(clock.instant(), 100);
    one.poll();

    assertThat(one.outcomes("hourly")).isEqualTo("DUPLICATE");
    assertThat(one.tasksOf("t")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "skip          | FIRED, SKIPPED overlap, FIRED",
        "queueOne      | FIRED, FIRED, SKIPPED buffer-full",
        "queueAll      | FIRED, FIRED, BUFFERED",
        "allow         | FIRED, FIRED, FIRED"
      })
  void aTickThatMeetsARunningTaskFollowsThePolicy(String overlap, String expected) {
    one.put("hourly", "{%s,'task':'t','overlap':'%s'}".formatted(HOURLY, overlap));
    clock.tick(HOUR);
    one.poll();
    clock.tick(HOUR);
    one.poll();
    if (overlap.equals("skip")) {
      finish("t");
    }
    clock.tick(HOUR);
    other.poll();
    finish("t");
    other.poll();

    assertThat(one.outcomes("hourly")).isEqualTo(expected);
  }

  /** The task of a lost worker stays STARTED, and runs again. */
  @ParameterizedTest
  @CsvSource({
    "STARTED, SKIPPED overlap",
    "RETRY, SKIPPED overlap",
    "FAILURE, FIRED",
    "REVOKED, FIRED"
  })
  void aTaskIsRunningUntilItHasAFinalState(TaskStatus status, String expected) {
    one.put("hourly", "{" + HOURLY + ",'task':'t'}");
    clock.tick(HOUR);
    one.poll();
    UUID task = one.tasksOf("t").get(0).id();
    TaskUpdate update =
        switch (status) {
          case STARTED -> Updates.started(task, 1);
          case RETRY -> Updates.retry(task, 1);
          case FAILURE -> Updates.failure(task, "no");
          default -> Updates.revoked(task, "cancelled");
        };
    one.tasks.apply(List.of(update), clock.instant());

    clock.tick(HOUR);
    one.poll();

    assertThat(one.outcomes("hourly")).isEqualTo("FIRED, " + expected);
  }

  @ParameterizedTest
  @CsvSource({"0 2 * * *, true", "0 2 30W * *, false", "TZ=Asia/Tokyo 0 2 * * *, false"})
  void newerTimeZoneDataOrRulesCorrectTheNextTick(String cron, boolean hasOldZones) {
    one.put(
        "nightly", "{'when':[{'cron':'%s'}],'zone':'Europe/Berlin','task':'t'}".formatted(cron));
    String version = hasOldZones ? "2000a" : TimeZoneData.VERSION.replace(".1", "");
    StoredSchedule right = one.schedules.find("nightly");
    Progress progress = right.progress();
    Instant wrong = progress.activeSince().plus(HOUR);
    StoredSchedule outdated =
        new StoredSchedule(
            right.id(),
            new Definition("t", right.definition().json(), version, false),
            right.status(),
            null,
            new Progress(wrong, wrong, null, 0, 0, progress.activeSince(), null),
            null,
            right.revision());
    one.store.change("nightly", locked -> ScheduleChange.to(outdated));

    assertThat(new TimeZoneData(other.store, other.reader, clock).updateSome()).isTrue();

    assertThat(one.schedules.find("nightly")).isEqualTo(right);
  }

  @Test
  void metersShowTicksThatAreLateMissedOrSkipped() {
    one.put("hourly", "{" + HOURLY + ",'task':'t','catchUp':'none'}");
    clock.tick(Duration.ofDays(3).plusMinutes(1));
    one.poll();
    clock.tick(Duration.ofMinutes(59).plusSeconds(5));
    one.poll();
    clock.tick(HOUR);
    one.poll();

    assertThat(one.outcomes("hourly")).isEqualTo("MISSED late x72, FIRED, SKIPPED overlap");
    assertThat(one.meters.get("warren.schedule.missed").tag("id", "hourly").counter().count())
        .isEqualTo(72);
    assertThat(one.meters.get("warren.schedule.skipped").counter().count()).isEqualTo(1);
    assertThat(one.meters.get("warren.schedule.lag").timer())
        .returns(1L, Timer::count)
        .returns(5.0, timer -> timer.totalTime(TimeUnit.SECONDS));
  }

  @Test
  void aTickMayReplaceTheTaskOfTheOneBefore() {
    one.put("hourly", "{" + HOURLY + ",'task':'t','overlap':'cancelRunning'}");
    clock.tick(HOUR);
    one.poll();
    UUID first = one.tasksOf("t").get(0).id();
    one.tasks.apply(List.of(Updates.started(first, 1)), clock.instant());

    clock.tick(HOUR);
    one.poll();
    assertThat(one.outcomes("hourly")).isEqualTo("FIRED, BUFFERED");
    one.tasks.apply(List.of(Updates.revoked(first, "cancelled")), clock.instant());
    one.poll();

    assertThat(one.outcomes("hourly")).isEqualTo("FIRED, FIRED");
    assertThat(one.tasks.find(first)).get().returns(TaskState.REVOKED, StoredTask::state);
  }

  @Test
  void failuresInARowPauseAScheduleUntilSomebodyResumesIt() {
    one.put("hourly", "{" + HOURLY + ",'task':'t','pauseAfterFailures':2}");
    for (int i = 0; i < 2; i++) {
      clock.tick(HOUR);
      one.poll();
      UUID latest = one.tasksOf("t").get(0).id();
      one.tasks.apply(List.of(Updates.failure(latest, "no")), clock.instant());
    }

    clock.tick(HOUR);
    one.poll();

    StoredSchedule paused = one.schedules.find("hourly");
    assertThat(paused.status()).isEqualTo(Status.PAUSED);
    assertThat(paused.note()).contains(one.tasksOf("t").get(0).id().toString());
    one.schedules.resume("hourly", true);
    clock.tick(Duration.ofSeconds(1));
    other.poll();
    assertThat(one.outcomes("hourly")).isEqualTo("FIRED, FIRED, FIRED");
  }

  @Test
  void ticksWaitForRoomInTheStoreAndNoneIsLost() {
    ScheduleFixture small = new ScheduleFixture(source, clock, 2);
    small.put("hourly", "{" + HOURLY + ",'task':'t','overlap':'allow','catchUp':'none'}");
    for (int i = 0; i < 5; i++) {
      clock.tick(HOUR);
      small.poll();
    }
    assertThat(small.outcomes("hourly")).isEqualTo("FIRED, FIRED");

    one.poll(); // has room

    assertThat(one.outcomes("hourly")).isEqualTo("FIRED, FIRED, FIRED, FIRED, FIRED");
  }

  @Test
  void manySchedulesOfOneSecondFireInSeveralPasses() {
    for (int i = 0; i < 250; i++) {
      one.put("hourly-" + i, "{" + HOURLY + ",'task':'t'}");
    }

    clock.tick(HOUR);
    one.poll();

    assertThat(one.tasksOf("t")).hasSize(250);
  }

  /** Two producers poll, while four callers change the schedules. */
  @Test
  void eachTickHasOneOutcomeWhateverHappensAtTheSameTime() throws Exception {
    List<Callable<Void>> work = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      one.put("s" + i, "{'when':[{'every':'1s'}],'task':'t" + i + "','overlap':'allow'}");
    }
    for (ScheduleFixture producer : List.of(one, other)) {
      work.add(() -> repeat(300, i -> producer.poll(), () -> clock.tick(Duration.ofMillis(500))));
      work.add(() -> repeat(150, i -> change(producer, new Random(i)), () -> {}));
      work.add(() -> repeat(150, i -> change(producer, new Random(-i)), () -> {}));
    }
    ExecutorService threads = Executors.newFixedThreadPool(work.size());
    for (Future<Void> done : threads.invokeAll(work, 60, TimeUnit.SECONDS)) {
      done.get();
    }
    threads.shutdown();

    for (int i = 0; i < 5; i++) {
      List<ScheduleRun> fired =
          one.runsOf("s" + i).stream().filter(run -> run.outcome() == Outcome.FIRED).toList();
      assertThat(fired).extracting(ScheduleRun::tick).doesNotHaveDuplicates();
      assertThat(one.runsOf("s" + i)).noneMatch(run -> run.outcome() == Outcome.DUPLICATE);
      assertThat(new HashSet<>(one.tasksOf("t" + i).stream().map(StoredTask::id).toList()))
          .hasSize(fired.size());
    }
  }

  private static void change(ScheduleFixture producer, Random random) {
    String id = "s" + random.nextInt(5);
    try {
      switch (random.nextInt(4)) {
        case 0 -> producer.schedules.pause(id, null);
        case 1 -> producer.schedules.resume(id, random.nextBoolean());
        case 2 ->
            producer.put(
                id,
                "{'when':[{'every':'%ds'}],'task':'t%s','overlap':'allow'}"
                    .formatted(1 + random.nextInt(3), id.substring(1)));
        default -> producer.schedules.delete(id);
      }
    } catch (RefusalException e) {
      assertThat(e.refusal()).isEqualTo(Refusal.SCHEDULE_NOT_FOUND);
    }
  }

  /** Something that is done again and again. */
  private interface Step {
    void run(int number);
  }

  private static Void repeat(int times, Step step, Runnable after) {
    for (int i = 0; i < times; i++) {
      step.run(i);
      after.run();
    }
    return null;
  }

  @Test
  void theNewestBuildOfTheCodeCountsAndAChangeByACallerWins() {
    Instant old = clock.instant().minus(Duration.ofDays(2));
    Instant recent = clock.instant().minus(Duration.ofDays(1));
    declare("{" + HOURLY + ",'task':'old'}", old, false);
    declare("{" + HOURLY + ",'task':'new'}", recent, false);
    declare("{" + HOURLY + ",'task':'old'}", old, false); // a worker that is not replaced yet
    assertThat(one.schedules.find("nightly").definition().task()).isEqualTo("new");

    clock.tick(Duration.ofMinutes(16)); // a rollback
    declare("{" + HOURLY + ",'task':'old'}", old, false);
    assertThat(one.schedules.find("nightly").definition().task()).isEqualTo("old");

    one.put("nightly", "{" + HOURLY + ",'task':'mine'}");
    declare("{" + HOURLY + ",'task':'new'}", recent, false);
    assertThat(one.schedules.find("nightly").definition().task()).isEqualTo("mine");
    assertThat(one.schedules.reset("nightly").definition().task()).isEqualTo("new");

    declare("{" + HOURLY + ",'task':'bound'}", recent.plusSeconds(1), true);
    assertThatThrownBy(() -> one.put("nightly", "{" + HOURLY + ",'task':'mine'}"))
        .isInstanceOf(RefusalException.class)
        .hasMessageContaining("override");
  }

  @Test
  void onlyANewerBuildOfItsApplicationRemovesASchedule() {
    Instant built = clock.instant();
    declare("{" + HOURLY + ",'task':'t'}", built, false);
    Build newer = new Build("shop", built.plusSeconds(1));

    one.declarations.pauseRemoved(new Build("shop", built), Set.of(), false, Instant.MAX);
    one.declarations.pauseRemoved(
        new Build("shop", built.minusSeconds(1)), Set.of(), false, Instant.MAX);
    one.declarations.pauseRemoved(new Build("billing", newer.time()), Set.of(), false, Instant.MAX);
    one.declarations.pauseRemoved(newer, Set.of("nightly"), false, Instant.MAX);
    assertThat(one.schedules.find("nightly").status()).isEqualTo(Status.ACTIVE);

    one.declarations.pauseRemoved(newer, Set.of(), false, Instant.MAX);
    assertThat(one.schedules.find("nightly").status()).isEqualTo(Status.PAUSED);
  }

  @Test
  void aTickThatWasMissedForDaysFires() {
    one.put("monthly", "{'when':[{'every':'30d'}],'task':'t'}");
    clock.tick(
        Duration.between(clock.instant(), one.schedules.find("monthly").progress().nextTick())
            .plusDays(3));
    one.poll();

    assertThat(one.schedules.find("monthly").progress().fired()).isOne();
  }

  @Test
  void codeMaySwitchAScheduleOffAndOnAgain() {
    declare("{" + HOURLY + ",'task':'t'}", clock.instant(), false);
    one.declarations.declare(
        "nightly", null, null, new Build("shop", clock.instant().plusSeconds(1)), false);
    assertThat(one.schedules.find("nightly").status()).isEqualTo(Status.PAUSED);

    clock.tick(HOUR.multipliedBy(3));
    declare("{" + HOURLY + ",'task':'t'}", clock.instant(), false);

    StoredSchedule on = one.schedules.find("nightly");
    assertThat(on.status()).isEqualTo(Status.ACTIVE);
    assertThat(on.progress().nextTick()).isEqualTo(clock.instant().plus(HOUR));
  }

  @Test
  void anIntervalAfterTheEndWaitsForItsTaskAndMissesNothing() {
    one.put("poll", "{'when':[{'every':'1h','afterEnd':true}],'task':'t'}");
    clock.tick(HOUR);
    one.poll();
    clock.tick(Duration.ofMinutes(150).plusMillis(1));
    other.poll();
    clock.tick(Duration.ofMinutes(10));
    finish("t");

    clock.tick(HOUR.minusSeconds(1));
    one.poll();
    assertThat(one.tasksOf("t")).hasSize(1);
    clock.tick(Duration.ofSeconds(2));
    other.poll();
    assertThat(one.tasksOf("t")).hasSize(2);

    finish("t");
    clock.tick(Duration.ofDays(3));
    one.poll();
    assertThat(one.outcomes("poll")).isEqualTo("FIRED, FIRED, FIRED");
  }

  @Test
  void anIntervalAfterTheEndKeepsItsExceptionsAndStandsAlone() {
    String delay = "{'every':'1h','afterEnd':true}";
    one.put("poll", "{'when':[%s],'except':{'cron':['* 14 * * *']},'task':'t'}".formatted(delay));
    clock.tick(HOUR.plusSeconds(60));
    one.poll();
    clock.tick(Duration.ofMinutes(30));
    finish("t");
    clock.tick(HOUR);
    one.poll();

    assertThat(one.outcomes("poll")).isEqualTo("FIRED");
    assertThatThrownBy(
            () -> one.put("two", "{'when':[%s,{'cron':'@daily'}],'task':'t'}".formatted(delay)))
        .hasMessageContaining("afterEnd");
  }

  @Test
  void anInitialDelayCountsFromTheFirstDeclaration() {
    JsonNode hourly = ScheduleFixture.json("{" + HOURLY + ",'task':'t'}");
    Instant first = clock.instant().plusSeconds(600);

    one.declarations.declare(
        "rate", hourly, Duration.ofMinutes(10), new Build("shop", clock.instant()), false);
    clock.tick(Duration.ofMinutes(5));
    other.declarations.declare(
        "rate", hourly, Duration.ofMinutes(10), new Build("shop", clock.instant()), false);

    assertThat(one.schedules.find("rate").progress().nextTick()).isEqualTo(first);
    clock.tick(Duration.ofMinutes(5));
    one.poll();
    assertThat(one.schedules.find("rate").progress().nextTick()).isEqualTo(first.plus(HOUR));
  }

  @Test
  void aScheduleIsOrphanedAWeekAfterItsLastDeclaration() {
    String hourly = "{" + HOURLY + ",'task':'t'}";
    declare(hourly, clock.instant(), false);
    one.put("by-hand", hourly);

    clock.tick(Duration.ofDays(6));
    assertThat(one.store.pausedOrOrphaned(clock.instant(), 9)).isEmpty();
    clock.tick(Duration.ofDays(2));
    assertThat(one.store.pausedOrOrphaned(clock.instant(), 9))
        .extracting(StoredSchedule::id)
        .containsExactly("nightly");
  }

  private void declare(String definition, Instant build, boolean isBinding) {
    one.declarations.declare(
        "nightly", ScheduleFixture.json(definition), null, new Build("shop", build), isBinding);
  }

  /** Ends all unfinished tasks of a name. */
  private void finish(String task) {
    TaskStore store = one.tasks;
    one.tasksOf(task).stream()
        .filter(one -> !one.state().isFinished())
        .forEach(one -> store.apply(List.of(Updates.success(one.id(), "1")), clock.instant()));
  }
}
