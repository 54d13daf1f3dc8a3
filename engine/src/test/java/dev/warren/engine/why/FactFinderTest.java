package dev.warren.engine.why;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.QueueStatus;
import dev.warren.control.RemoteControl;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.worker.CeleryWorkers;
import dev.warren.engine.worker.Throughput;
import dev.warren.engine.worker.WorkerEvent;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.rabbit.Broker;
import dev.warren.transport.Queues;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Which workers count for a waiting task, and at what rate. Each worker has two slots. */
class FactFinderTest {
  private static final String HEARTBEAT =
      """
      {"type": "worker-heartbeat", "sw_ident": "warren", "hostname": "%s", "active": %d,
       "warren": {"slots": 2, "queues": {"tasks": {"running": %<d, "finished": %d}}}}\
      """;

  private final AtomicLong nanos = new AtomicLong();
  private final WorkerRegistry workers =
      new WorkerRegistry(new CeleryWorkers(), new Throughput(Set.of(), nanos::get), nanos::get);
  private final Map<String, Double> finished = new HashMap<>();
  private final Map<String, JsonNode> answers = new HashMap<>();

  /** Lets time pass, in which these workers report and each ends tasks at this rate. */
  private void work(int seconds, double perSecond, String... names) {
    for (int i = 0; i < seconds; i += 2) {
      nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
      for (String name : names) {
        long total = finished.merge(name, 2 * perSecond, Double::sum).longValue();
        String json = HEARTBEAT.formatted(name, perSecond > 0 ? 2 : 0, total);
        workers.add(WorkerEvent.read(JsonMapper.shared().readTree(json), Instant.EPOCH));
      }
    }
  }

  private List<Reason> reasons(int consumers) {
    return reasons(TaskState.QUEUED, Queues.State.UP, consumers);
  }

  private List<Reason> reasons(TaskState state, Queues.State brokerState, int consumers) {
    Broker broker = mock();
    when(broker.state()).thenReturn(brokerState);
    when(broker.queueStatus("tasks")).thenReturn(new QueueStatus("tasks", 50, 99, consumers, 0, 0));
    RemoteControl commands = mock();
    when(commands.askEach(any(), any(), any(), any()))
        .thenReturn(CompletableFuture.completedFuture(answers));
    return new FactFinder(
            broker, mock(), mock(), mock(), mock(), workers, commands, Clock.systemUTC())
        .explain(ReasonsTest.task(state, null), null)
        .reasons();
  }

  private void assertRate(double perSecond) {
    assertThat((double) reasons(2).get(0).fields().get("perSecond"))
        .isCloseTo(perSecond, withinPercentage(20));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "just killed,         0, 0, false, no-consumer position,   false",
    "killed,             40, 0, false, no-consumer position,   false",
    "frozen,             40, 2, false, worker-silent position, false",
    "slow to answer,      0, 2, false, position busy,          true",
    "full of long tasks,  0, 0, true,  position busy,          true",
    "heartbeats are late, 40, 2, true, position busy,          true"
  })
  void onlyAWorkerThatShowsSignsOfLifeIsBusyAndGivesAnExpectedStart(
      String name, int silence, int consumers, boolean isAnswering, String codes, boolean starts) {
    work(10, 2, name);
    work(silence, 0);
    if (isAnswering) {
      answers.put(name, JsonMapper.shared().readTree("[\"mail.send\"]"));
    }

    List<Reason> reasons = reasons(consumers);

    assertThat(reasons).extracting(Reason::code).containsExactly(codes.split(" "));
    assertThat(reasons)
        .filteredOn(reason -> reason.fields().containsKey("expectedStart"))
        .hasSize(starts ? 1 : 0);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "just killed,           0, 0, false, UP,   running no-consumer",
    "killed,               40, 0, false, UP,   worker-silent running no-consumer",
    "killed long ago,     700, 0, false, UP,   worker-silent running no-consumer",
    "frozen,               40, 2, false, UP,   worker-silent running",
    "slow to answer,        0, 2, false, UP,   running",
    "full of long tasks,    0, 0, true,  UP,   running",
    "heartbeats are late,  40, 2, true,  UP,   running",
    "the broker is away,   40, 0, false, DOWN, running"
  })
  void aStartedTaskNamesItsWorkerIfThatShowsNoSignOfLife(
      String name,
      int silence,
      int consumers,
      boolean isAnswering,
      Queues.State broker,
      String codes) {
    work(10, 2, "1@host");
    work(silence, 0);
    if (isAnswering) {
      answers.put("1@host", JsonMapper.shared().readTree("[\"mail.send\"]"));
    }

    assertThat(reasons(TaskState.STARTED, broker, consumers))
        .extracting(Reason::code)
        .containsExactly(codes.split(" "));
  }

  @Test
  void aSilentWorkerBesideAnotherOneDelaysOnlyItsOwnTasks() {
    work(10, 2, "1@host", "2@host");
    work(40, 2, "2@host");

    assertThat(reasons(4)).extracting(Reason::code).containsExactly("position", "busy");
    assertThat(reasons(TaskState.STARTED, Queues.State.UP, 4).get(0).fields())
        .containsEntry("worker", "1@host")
        .containsEntry("workerSilentFor", 40.0);
  }

  @Test
  void idleTimeDoesNotLowerTheRate() {
    work(60, 0, "a");
    work(6, 2, "a");
    assertRate(2);

    work(40, 0, "a");
    work(2, 2, "a");
    assertRate(2);
  }

  @ParameterizedTest
  @CsvSource({"0", "40"})
  void aWorkerThatRestartsUnderItsNameGetsANewRate(int silence) {
    work(60, 10, "a");
    work(silence, 0);
    finished.clear();
    work(6, 2, "a");

    assertRate(2);
  }

  @Test
  void theRateFollowsWorkersThatComeAndGo() {
    work(60, 2, "a");
    work(6, 2, "a", "b");
    assertRate(4);

    work(10, 2, "b");
    assertRate(2);

    finished.clear(); // it starts again under its name
    work(6, 5, "b");
    assertRate(5);
  }

  @Test
  void theTimeInWhichAWorkerWasFrozenDoesNotLowerTheRate() {
    work(10, 2, "a");
    work(44, 0);
    work(4, 2, "a");

    assertRate(2);
  }

  @Test
  void aWorkerWhoseTasksHangHasNoRate() {
    work(22, 1_000, "a");
    work(60, 0.001, "a");

    assertRate(0);
  }

  @Test
  void theRateFollowsAChangeFromShortTasksToLongOnes() {
    work(60, 1_000, "a");
    work(44, 2, "a");
    assertRate(2);

    work(3_090, 0.01, "a");
    assertRate(0.01);
  }
}
