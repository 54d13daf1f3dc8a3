package dev.warren.engine.why;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.QueueStatus;
import dev.warren.engine.load.TaskPlace;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.why.Facts.BrokerFacts;
import dev.warren.engine.why.Facts.Silence;
import dev.warren.engine.why.Facts.WorkerFacts;
import dev.warren.rabbit.Broker;
import dev.warren.wire.TaskError;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ReasonsTest {

  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
  private static final Instant AGO = NOW.minusSeconds(10);
  private static final Instant LATER = NOW.plusSeconds(10);

  private static final BrokerFacts EMPTY = broker(Broker.State.UP, queue(0, 4));
  private static final WorkerFacts IDLE = workers(true, null, 0);
  private static final WorkerFacts FROZEN =
      new WorkerFacts(
          0, true, null, new Silence("1@host", Duration.ofSeconds(40), true), 0, 0, List.of(), 0);
  private static final TaskPlace IN_OUTBOX = new TaskPlace(false, AGO, 7, 0);
  private static final TaskPlace PUBLISHED = new TaskPlace(true, AGO, 0, 2);

  static StoredTask task(TaskState state, @Nullable Instant dueAt) {
    boolean hasRun = state != TaskState.SCHEDULED && state != TaskState.QUEUED;
    return new StoredTask(
        UUID.randomUUID(),
        "mail.send",
        "tasks",
        TaskOptions.NONE,
        state,
        hasRun ? 1 : 0,
        0,
        dueAt,
        hasRun ? "1@host" : null,
        AGO,
        hasRun ? AGO : null,
        state.isFinished() ? NOW : null,
        null,
        null,
        state == TaskState.RETRYING ? new TaskError("IOException", "no route", null) : null,
        null,
        StepState.NONE,
        null);
  }

  private static QueueStatus queue(long size, int consumers) {
    return new QueueStatus("tasks", size, 5, consumers, 0, 0);
  }

  private static BrokerFacts broker(Broker.State state, @Nullable QueueStatus queue) {
    return new BrokerFacts(state, AGO, queue);
  }

  private static WorkerFacts workers(boolean isKnown, @Nullable String holder, int busy) {
    return new WorkerFacts(2, isKnown, holder, null, busy, 4, List.of(), 0.5);
  }

  private static Facts facts(
      StoredTask task, @Nullable TaskPlace place, BrokerFacts broker, WorkerFacts workers) {
    return new Facts(task, place, null, broker, workers, NOW, null);
  }

  private static Arguments row(String codes, Facts facts) {
    return Arguments.of(codes, facts);
  }

  @Test
  void aSnoozeIsNoFailure() {
    TaskBuilder task = new TaskBuilder(task(TaskState.RETRYING, LATER));
    task.error = new TaskError(TaskError.SNOOZE, "", null);

    assertThat(Reasons.of(facts(task.done(), IN_OUTBOX, EMPTY, IDLE)).getFirst().detail())
        .contains("snoozes")
        .doesNotContain("failed");
  }

  static Stream<Arguments> rows() {
    StoredTask queued = task(TaskState.QUEUED, null);
    TaskPlace silent = new TaskPlace(true, NOW.minusSeconds(60), 0, 0);
    QueuePause pause = new QueuePause("tasks", true, "why", "me", AGO, null, 1, true);
    TaskBuilder sleeper = new TaskBuilder(task(TaskState.SCHEDULED, LATER));
    sleeper.steps = StepState.NONE.next(new StepState.Wait("nap", null, null, 0, null));
    return Stream.of(
        row("finished", facts(task(TaskState.FAILED, null), null, EMPTY, IDLE)),
        row("running", facts(task(TaskState.STARTED, null), PUBLISHED, EMPTY, IDLE)),
        row("scheduled", facts(task(TaskState.SCHEDULED, LATER), IN_OUTBOX, EMPTY, IDLE)),
        row("retry-wait", facts(task(TaskState.RETRYING, LATER), IN_OUTBOX, EMPTY, IDLE)),
        row("paused", new Facts(queued, IN_OUTBOX, pause, EMPTY, IDLE, NOW, null)),
        row("broker-unavailable", facts(queued, IN_OUTBOX, broker(Broker.State.DOWN, null), IDLE)),
        row("broker-blocked", facts(queued, IN_OUTBOX, broker(Broker.State.BLOCKED, null), IDLE)),
        row("queue-missing", facts(queued, IN_OUTBOX, broker(Broker.State.UP, null), IDLE)),
        row("queue-full", facts(queued, IN_OUTBOX, broker(Broker.State.UP, queue(5, 4)), IDLE)),
        row("outbox", facts(queued, IN_OUTBOX, EMPTY, IDLE)),
        row(
            "no-consumer position",
            facts(queued, PUBLISHED, broker(Broker.State.UP, queue(3, 0)), IDLE)),
        row("task-unknown put-off", facts(queued, PUBLISHED, EMPTY, workers(false, null, 0))),
        row("sleeping", facts(sleeper.done(), null, EMPTY, IDLE)),
        row("sleeping task-unknown", facts(sleeper.done(), null, EMPTY, workers(false, null, 0))),
        row("position", facts(queued, PUBLISHED, broker(Broker.State.UP, queue(3, 4)), IDLE)),
        row(
            "position busy",
            facts(queued, PUBLISHED, broker(Broker.State.UP, queue(3, 4)), workers(true, null, 4))),
        row("prefetched", facts(queued, PUBLISHED, EMPTY, workers(true, "1@host", 2))),
        row("worker-silent", facts(queued, PUBLISHED, EMPTY, FROZEN)),
        row("put-off", facts(queued, PUBLISHED, EMPTY, IDLE)),
        row("searching", facts(queued, silent, EMPTY, IDLE)),
        row("busy prefetched", facts(queued, null, EMPTY, workers(true, "1@host", 4))),
        row("unknown", facts(queued, null, EMPTY, IDLE)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void allReasonsAreGivenInTheirOrder(String codes, Facts facts) {
    assertThat(Reasons.of(facts)).extracting(Reason::code).containsExactly(codes.split(" "));
  }

  @Test
  void noStartIsPromisedForATaskThatNoWorkerKnows() {
    Facts facts =
        facts(task(TaskState.QUEUED, null), PUBLISHED, EMPTY, workers(false, "1@host", 0));

    assertThat(Reasons.of(facts))
        .extracting(Reason::detail)
        .noneMatch(text -> text.contains("begins"));
  }

  @Test
  void noLimitIsBlamedForATaskThatNoWorkerKnows() {
    Facts facts = facts(task(TaskState.QUEUED, null), PUBLISHED, EMPTY, workers(false, null, 0));

    assertThat(Reasons.of(facts)).last().extracting(Reason::detail).asString().contains("its name");
  }

  @Test
  void noStartIsExpectedWhileNoWorkerWouldTakeTheTask() {
    StoredTask task = task(TaskState.QUEUED, null);
    BrokerFacts served = broker(Broker.State.UP, queue(3, 4));
    QueuePause pause = new QueuePause("tasks", true, "why", "me", AGO, null, 1, true);

    assertThat(
            List.of(
                facts(task, PUBLISHED, broker(Broker.State.UP, queue(3, 0)), IDLE),
                facts(task, PUBLISHED, served, workers(false, null, 0)),
                new Facts(task, PUBLISHED, pause, served, IDLE, NOW, null)))
        .flatExtracting(Reasons::of)
        .filteredOn(reason -> reason.code().equals("position"))
        .extracting(reason -> reason.fields().get("expectedStart"))
        .containsExactly(null, null, null);
  }

  @Test
  void aPositionGivesTheExpectedStart() {
    Facts facts =
        facts(task(TaskState.QUEUED, null), PUBLISHED, broker(Broker.State.UP, queue(8, 4)), IDLE);

    assertThat(Reasons.of(facts).get(0).fields())
        .containsEntry("ahead", 5L) // 8 wait: this task, and 2 behind it
        .containsEntry("expectedStart", NOW.plusSeconds(10));
  }
}
