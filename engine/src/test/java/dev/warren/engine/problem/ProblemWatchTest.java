package dev.warren.engine.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.QueueStatus;
import dev.warren.engine.console.ProducerInstance;
import dev.warren.engine.history.TaskSeries.Ends;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.problem.Situation.QueueSituation;
import dev.warren.engine.problem.Situation.Store;
import dev.warren.engine.problem.Situation.Workers;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.engine.schedule.StoredSchedule;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerEvent;
import dev.warren.transport.QueueCounts;
import dev.warren.transport.Queues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class ProblemWatchTest {

  private static final Instant BEGIN = Instant.parse("2026-12-20T12:00:00Z");
  private static final QueueStatus IDLE = new QueueStatus("mail", 0, 10, 4, 0, 0);
  private static final Census.Turns NO_TURNS = new Census.Turns(0, null);

  private final ProblemWatch watch = new ProblemWatch();

  // What the next observation sees.
  private Workers workers = new Workers(true, List.of(worker("other@host", "other")), Map.of());
  private Store store = new Store(Backlog.NONE, null, null, List.of());
  private QueueCounts intake = new QueueCounts(0, 0, 1);
  private List<ProducerInstance> producers = List.of();

  private List<FoundProblem> latest = List.of();

  private static KnownWorker worker(String name, String queue) {
    return worker(name, queue, "1.0");
  }

  private static KnownWorker worker(String name, String queue, String version) {
    String event =
        """
        {"type":"worker-heartbeat","hostname":"%s","sw_ident":"warren","sw_ver":"%s",
         "warren":{"queues":{"%s":{}}}}
        """
            .formatted(name, version, queue);
    return new KnownWorker(
        Objects.requireNonNull(WorkerEvent.read(JsonMapper.shared().readTree(event), BEGIN)),
        KnownWorker.Status.ONLINE,
        Duration.ZERO);
  }

  private void observe(int second, Queues.State broker, QueueSituation queue) {
    Instant now = BEGIN.plusSeconds(second);
    latest =
        watch.observe(
            new Situation(now, broker, intake, List.of(queue), workers, store, producers));
  }

  private void unfinished(String task, long tasks, Census.Turns turns) {
    Census census =
        new Census(
            BEGIN,
            Map.of(
                new Census.Kind(task, "mail", null, null),
                new Census.Count(tasks, 0, tasks, BEGIN, turns)));
    store = new Store(Backlog.NONE, null, census, List.of());
  }

  private void observe(int second, QueueStatus status) {
    observe(second, Queues.State.UP, new QueueSituation("mail", status, null, null));
  }

  private List<String> codes() {
    return latest.stream().map(one -> one.cause().code()).toList();
  }

  @Test
  void aQueueWithoutWorkersIsAProblemOnceItLasts() {
    QueueStatus abandoned = new QueueStatus("mail", 3, 10, 0, 0, 0);
    observe(0, abandoned);
    assertThat(codes()).isEmpty();

    observe(10, abandoned);
    assertThat(latest)
        .singleElement()
        .returns(Cause.NO_WORKER, FoundProblem::cause)
        .returns("mail", FoundProblem::name)
        .returns(BEGIN, FoundProblem::since);

    observe(15, IDLE);
    observe(20, abandoned);
    assertThat(codes()).isEmpty(); // it counts anew
  }

  @Test
  void aFullQueueIsAProblemAfterHalfAMinute() {
    QueueStatus full = new QueueStatus("mail", 10, 10, 4, 0, 0);
    observe(0, full);
    observe(29, full);
    assertThat(codes()).isEmpty();

    observe(30, full);
    assertThat(codes()).containsExactly("queue-full");
  }

  @Test
  void onlyNewDeadLettersAreAProblemAndOnlyForAnHour() {
    observe(0, new QueueStatus("mail", 0, 10, 4, 0, 7));
    assertThat(codes()).isEmpty(); // they may be old

    observe(5, new QueueStatus("mail", 0, 10, 4, 0, 8));
    assertThat(codes()).containsExactly("dead-letters");

    observe(3_605, new QueueStatus("mail", 0, 10, 4, 0, 8));
    assertThat(codes()).isEmpty();
  }

  @Test
  void whoReadsDeadLettersHidesThemAndTheyAreNotNewAfterwards() {
    for (int second = 0; second < 300; second += 10) {
      observe(second, new QueueStatus("mail", 0, 10, 4, 0, 7));
      observe(second + 5, new QueueStatus("mail", 0, 10, 4, 0, 0));
    }
    observe(300, new QueueStatus("mail", 0, 10, 4, 0, 7));
    assertThat(codes()).isEmpty();

    observe(305, IDLE); // deleted
    observe(365, IDLE);
    observe(370, new QueueStatus("mail", 0, 10, 4, 0, 1));
    assertThat(codes()).containsExactly("dead-letters");
  }

  @Test
  void aFailedReadOfAQueueForgetsNothing() {
    QueueSituation unknown = new QueueSituation("mail", null, null, null);
    observe(0, new QueueStatus("mail", 10, 10, 0, 0, 7));
    observe(5, Queues.State.UP, unknown);
    assertThat(codes()).isEmpty();

    observe(30, new QueueStatus("mail", 10, 10, 0, 0, 8));
    assertThat(codes()).containsExactly("no-worker", "queue-full", "dead-letters");

    observe(35, Queues.State.DOWN, unknown);
    observe(40, new QueueStatus("mail", 10, 10, 0, 0, 8)); // the workers are connecting again
    assertThat(codes()).containsExactly("dead-letters");
  }

  @Test
  void aProducerThatKnowsNoWorkersDoesNotMissThem() {
    QueueStatus waiting = new QueueStatus("mail", 3, 10, 0, 0, 0);
    workers = new Workers(false, List.of(), Map.of());
    unfinished("mail.send", 3, NO_TURNS);
    observe(0, waiting);
    observe(60, waiting);

    assertThat(codes()).isEmpty();
  }

  @Test
  void aPausedQueueHasNoOtherProblemThanItsPause() {
    QueuePause pause = new QueuePause("mail", true, "no paper", "ada", BEGIN, null, 1, true);
    QueueSituation queue =
        new QueueSituation("mail", new QueueStatus("mail", 3, 10, 0, 0, 0), 7_000.0, pause);
    observe(0, Queues.State.UP, queue);
    observe(60, Queues.State.UP, queue);

    assertThat(latest)
        .containsExactly(
            new FoundProblem(
                Cause.QUEUE_PAUSED, "mail", 1, "It is paused by ada: no paper", BEGIN));
  }

  @Test
  void aBrokerThatIsAwayHidesWhatIsUnknown() {
    observe(0, Queues.State.DOWN, new QueueSituation("mail", null, null, null));

    assertThat(codes()).containsExactly("broker-unavailable");
  }

  @Test
  void workersThatAreSilentOrHaveAnotherTimeAreProblems() {
    String event =
        "{\"type\":\"worker-heartbeat\",\"hostname\":\"1@host\",\"timestamp\":%d}"
            .formatted(BEGIN.getEpochSecond() + 7);
    KnownWorker worker =
        new KnownWorker(
            Objects.requireNonNull(WorkerEvent.read(JsonMapper.shared().readTree(event), BEGIN)),
            KnownWorker.Status.SILENT,
            Duration.ofSeconds(20));
    Backlog outbox = new Backlog(5, 0, 0, BEGIN.minusSeconds(31));
    workers = new Workers(true, List.of(worker, worker("a", "mail")), Map.of());
    store = new Store(outbox, null, null, List.of());
    observe(0, IDLE);

    assertThat(codes()).containsExactly("outbox-lag", "worker-silent", "worker-clock");
    assertThat(latest.get(2).detail()).isEqualTo("Its clock is 7 s ahead");
  }

  @Test
  void producersOfSeveralVersionsAreNamedWithTheirHosts() {
    List<ProducerInstance> same =
        List.of(producer("1.0", "b", 0), producer("1.0", "a", 10), producer("1.0", "a", 20));
    observe(same);
    assertThat(codes()).isEmpty();

    observe(
        Stream.concat(same.stream(), Stream.of(producer("1.1", "c", 30), producer("1.1", "d", 40)))
            .toList());
    assertThat(latest)
        .containsExactly(
            new FoundProblem(
                Cause.PRODUCER_VERSIONS,
                null,
                1,
                "Producers have several versions: 1.0 on a, b; 1.1 on c, d",
                BEGIN.plusSeconds(30)));
  }

  @Test
  void aNameIsUnknownOnlyWhenAllWorkersOfItsQueueHaveToldTheirs() {
    List<KnownWorker> all = List.of(worker("a", "mail"), worker("b", "mail"), worker("c", "other"));
    unfinished("mail.send", 3, NO_TURNS);
    workers = new Workers(true, all, Map.of("a", Set.of()));
    observe(0, IDLE);
    assertThat(codes()).isEmpty();

    workers = new Workers(true, all, Map.of("a", Set.of(), "b", Set.of("mail.send")));
    observe(5, IDLE);
    assertThat(codes()).isEmpty();

    workers =
        new Workers(true, all, Map.of("a", Set.of(), "b", Set.of(), "c", Set.of("mail.send")));
    observe(10, IDLE);
    assertThat(latest)
        .singleElement()
        .returns(Cause.TASK_UNKNOWN, FoundProblem::cause)
        .returns(3L, FoundProblem::count);

    unfinished("warren.workflow", 3, NO_TURNS);
    observe(15, IDLE);
    assertThat(codes()).isEmpty();
  }

  @Test
  void sleepersOfAQueueWithoutWorkersAreAWarningUntilTheyAreDue() {
    unfinished("mail.send", 3, NO_TURNS);
    observe(0, new QueueStatus("mail", 0, 10, 0, 0, 0));
    observe(10, new QueueStatus("mail", 0, 10, 0, 0, 0));
    assertThat(codes()).containsExactly("queue-unserved");

    observe(15, new QueueStatus("mail", 3, 10, 0, 0, 0));
    observe(25, new QueueStatus("mail", 3, 10, 0, 0, 0));
    assertThat(codes()).containsExactly("no-worker");
  }

  @Test
  void tasksBehindALimitOrAKeyAreAProblemAfterTenMinutes() {
    workers = new Workers(true, List.of(worker("a", "mail")), Map.of());
    unfinished("mail.send", 25, new Census.Turns(25, BEGIN));
    observe(599, IDLE);
    assertThat(codes()).isEmpty();

    observe(601, IDLE);
    assertThat(codes()).containsExactly("long-turn");
  }

  @Test
  void anIntakeThatStaysFilledIsAProblemAndWorseWithoutAConsumer() {
    intake = new QueueCounts(9, 0, 1);
    observe(0, IDLE);
    observe(29, IDLE);
    assertThat(codes()).isEmpty();
    observe(30, IDLE);
    assertThat(codes()).containsExactly("intake-backlog");

    intake = new QueueCounts(9, 0, 0);
    observe(35, IDLE);
    observe(45, IDLE);
    assertThat(codes()).containsExactly("intake-unread");
  }

  @Test
  void workersAreMissedAndComparedWithEachOther() {
    workers = new Workers(true, List.of(), Map.of());
    observe(0, IDLE);
    assertThat(codes()).isEmpty();
    observe(10, IDLE);
    assertThat(codes()).containsExactly("workers-absent");

    workers =
        new Workers(true, List.of(worker("a", "mail", "1"), worker("b", "mail", "2")), Map.of());
    observe(15, IDLE);
    assertThat(latest)
        .map(FoundProblem::detail)
        .containsExactly("Workers have several versions of Warren: 1, 2");
  }

  @Test
  void failuresAreAProblemIfTheyAreManyAndNoRareException() {
    assertThat(failing(new Ends("a", 19, 0))).isEmpty();
    assertThat(failing(new Ends("a", 300, 100_000))).isEmpty();
    assertThat(failing(new Ends("a", 20, 300), new Ends("b", 1, 100_000)))
        .containsExactly("task list --state failed --task a");
    assertThat(failing(new Ends("a", 10, 0), new Ends("b", 10, 0)))
        .containsExactly("task list --state failed");
    assertThat(failing(new Ends("it's $(odd)", 20, 0)))
        .containsExactly("task list --state failed --task 'it'\\''s $(odd)'");
  }

  private static List<String> failing(Ends... ends) {
    return StoredProblems.failures(List.of(ends), BEGIN).stream()
        .map(FoundProblem::command)
        .toList();
  }

  private void heartbeat(int active, int overdue, int handled, String jobs) {
    String event =
        """
        {"type":"worker-heartbeat","hostname":"a","sw_ident":"warren","active":%d,
         "warren":{"slots":4,"overdue":%d,"queues":{"mail":{"handled":%d}},"stalledJobs":%s}}
        """
            .formatted(active, overdue, handled, jobs);
    KnownWorker worker =
        new KnownWorker(
            WorkerEvent.read(JsonMapper.shared().readTree(event), BEGIN),
            KnownWorker.Status.ONLINE,
            Duration.ZERO);
    workers = new Workers(true, List.of(worker), Map.of());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "idle slots and a trickle, 0, 0, 1, true",
    "slots that are stuck, 4, 4, 0, true",
    "long tasks, 4, 0, 0, false",
    "short tasks or a rate limit, 0, 0, 50, false"
  })
  void waitingTasksAreAStallAfterAMinuteWithoutWork(
      String name, int active, int overdue, int inTenSeconds, boolean isStall) {
    for (int second = 0; second <= 300; second += 10) {
      heartbeat(active, overdue, inTenSeconds * second / 10, "{}");
      observe(second, new QueueStatus("mail", 5, 10, 4, 0, 0));
      assertThat(codes().contains("queue-stalled"))
          .as("after %d s", second)
          .isEqualTo(isStall && second >= 60);
    }
    observe(310, IDLE);
    assertThat(codes()).isEmpty();
  }

  @Test
  void aJobThatAWorkerReportsAsStalledIsAProblem() {
    heartbeat(0, 0, 0, "{\"blob-sweep\":\"away\"}");
    observe(0, IDLE);

    assertThat(latest)
        .map(FoundProblem::detail)
        .containsExactly("It does not advance on worker a: away");
  }

  @Test
  void theManualHasEachCode() throws IOException {
    assertThat(Files.readString(Path.of("../docs/how-to/operate.md")))
        .contains(Stream.of(Cause.values()).map(cause -> "`" + cause.code() + "`").toList());
  }

  private void observe(List<ProducerInstance> running) {
    producers = running;
    observe(0, IDLE);
  }

  private static ProducerInstance producer(String version, String host, int startedAt) {
    return new ProducerInstance(UUID.randomUUID(), version, host, BEGIN.plusSeconds(startedAt));
  }

  @Test
  void aScheduleWhoseLastTaskHasFailedIsAProblem() {
    ScheduleStore.TaskOfSchedule last =
        new ScheduleStore.TaskOfSchedule(UUID.randomUUID(), TaskState.FAILED, "q", BEGIN, "Boom");
    ScheduleStore schedules = mock();
    when(schedules.failing(anyInt())).thenReturn(List.of("nightly"));
    when(schedules.standings(List.of("nightly")))
        .thenReturn(Map.of("nightly", new ScheduleStore.Standing(last, null)));

    assertThat(new StoredProblems(mock(), mock(), schedules, mock(), mock()).read(BEGIN).problems())
        .singleElement()
        .returns("schedule-failing", problem -> problem.cause().code())
        .returns("nightly", FoundProblem::name);
  }

  @Test
  void anOrphanedScheduleIsAProblemSinceItsLastDeclaration() {
    Instant now = BEGIN.plus(Duration.ofDays(8));
    StoredSchedule nightly =
        new StoredSchedule(
            "nightly",
            new StoredSchedule.Definition("report", "{}", "", false),
            StoredSchedule.Status.ACTIVE,
            null,
            new StoredSchedule.Progress(now, now, null, 0, 0, BEGIN, null),
            new StoredSchedule.Declaration("{}", Instant.EPOCH, BEGIN, false, null),
            new StoredSchedule.Revision(1, now, now));
    ScheduleStore schedules = mock();
    when(schedules.pausedOrOrphaned(eq(now), anyInt())).thenReturn(List.of(nightly));

    assertThat(new StoredProblems(mock(), mock(), schedules, mock(), mock()).read(now).problems())
        .singleElement()
        .returns("schedule-orphaned", problem -> problem.cause().code())
        .returns("nightly", FoundProblem::name)
        .returns(BEGIN, FoundProblem::since);
  }
}
