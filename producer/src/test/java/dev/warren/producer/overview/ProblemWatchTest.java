package dev.warren.producer.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.QueueStatus;
import dev.warren.engine.console.ProducerInstance;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerEvent;
import dev.warren.producer.overview.OverviewView.ProblemView;
import dev.warren.producer.overview.Situation.QueueSituation;
import dev.warren.rabbit.Broker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ProblemWatchTest {

  private static final Instant BEGIN = Instant.parse("2026-12-20T12:00:00Z");
  private static final QueueStatus IDLE = new QueueStatus("mail", 0, 10, 4, 0, 0);

  private final ProblemWatch watch = new ProblemWatch();

  private void observe(int second, Broker.State broker, QueueSituation queue) {
    Instant now = BEGIN.plusSeconds(second);
    watch.observe(
        new Situation(now, broker, List.of(queue), true, List.of(), Backlog.NONE, List.of(), null));
  }

  private void observe(int second, QueueStatus status) {
    observe(second, Broker.State.UP, new QueueSituation("mail", status, null, null));
  }

  private List<String> codes() {
    return watch.latest().stream().map(ProblemView::code).toList();
  }

  @Test
  void aQueueWithoutWorkersIsAProblemOnceItLasts() {
    QueueStatus abandoned = new QueueStatus("mail", 3, 10, 0, 0, 0);
    observe(0, abandoned);
    assertThat(codes()).isEmpty();

    observe(10, abandoned);
    assertThat(watch.latest())
        .singleElement()
        .returns("no-worker", ProblemView::code)
        .returns("mail", ProblemView::name)
        .returns(BEGIN, ProblemView::since);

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
    observe(5, Broker.State.UP, unknown);
    assertThat(codes()).isEmpty();

    observe(30, new QueueStatus("mail", 10, 10, 0, 0, 8));
    assertThat(codes()).containsExactly("no-worker", "queue-full", "dead-letters");

    observe(35, Broker.State.DOWN, unknown);
    observe(40, new QueueStatus("mail", 10, 10, 0, 0, 8)); // the workers are connecting again
    assertThat(codes()).containsExactly("dead-letters");
  }

  @Test
  void aProducerThatKnowsNoWorkersDoesNotMissThem() {
    QueueStatus waiting = new QueueStatus("mail", 3, 10, 0, 0, 0);
    for (int second : List.of(0, 60)) {
      watch.observe(
          new Situation(
              BEGIN.plusSeconds(second),
              Broker.State.UP,
              List.of(new QueueSituation("mail", waiting, null, null)),
              false,
              List.of(),
              Backlog.NONE,
              List.of(),
              null));
    }

    assertThat(codes()).isEmpty();
  }

  @Test
  void aPausedQueueHasNoOtherProblemThanItsPause() {
    QueuePause pause = new QueuePause("mail", true, "no paper", "ada", BEGIN, null, 1, true);
    QueueSituation queue =
        new QueueSituation("mail", new QueueStatus("mail", 3, 10, 0, 0, 0), 7_000.0, pause);
    observe(0, Broker.State.UP, queue);
    observe(60, Broker.State.UP, queue);

    assertThat(watch.latest())
        .containsExactly(
            new ProblemView("queue-paused", "queue", "mail", "It is paused: no paper", BEGIN));
  }

  @Test
  void aBrokerThatIsAwayHidesWhatIsUnknown() {
    observe(0, Broker.State.DOWN, new QueueSituation("mail", null, null, null));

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
    watch.observe(
        new Situation(
            BEGIN, Broker.State.UP, List.of(), true, List.of(worker), outbox, List.of(), null));

    assertThat(codes()).containsExactly("outbox-lag", "worker-silent", "worker-clock");
    assertThat(watch.latest().get(2).detail()).isEqualTo("Its clock is 7 s ahead");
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
    assertThat(watch.latest())
        .containsExactly(
            new ProblemView(
                "producer-versions",
                "producer",
                null,
                "Producers have several versions: 1.0 on a, b; 1.1 on c, d",
                BEGIN.plusSeconds(30)));
  }

  private void observe(List<ProducerInstance> producers) {
    watch.observe(
        new Situation(
            BEGIN, Broker.State.UP, List.of(), true, List.of(), Backlog.NONE, producers, null));
  }

  private static ProducerInstance producer(String version, String host, int startedAt) {
    return new ProducerInstance(UUID.randomUUID(), version, host, BEGIN.plusSeconds(startedAt));
  }
}
