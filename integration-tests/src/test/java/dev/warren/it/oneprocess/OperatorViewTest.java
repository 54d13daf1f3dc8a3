package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.Chores.HOLD;
import static dev.warren.it.oneprocess.Chores.JOURNEY;
import static dev.warren.it.oneprocess.Chores.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus.State;
import dev.warren.control.RemoteControl;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.api.QueuesApi;
import dev.warren.engine.api.SchedulesApi;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.api.WhyApi;
import dev.warren.engine.embed.EmbeddedEngine;
import dev.warren.engine.load.Waiting;
import dev.warren.engine.problem.Cause;
import dev.warren.engine.problem.FoundProblem;
import dev.warren.engine.problem.ProblemList;
import dev.warren.engine.queue.QueuePauses;
import dev.warren.engine.schedule.StoredSchedule;
import dev.warren.engine.schedule.WorkerDeclarations;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.why.Reason;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestPostgres;
import dev.warren.transport.Transport;
import dev.warren.worker.Schedule;
import dev.warren.worker.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** What operators see of instances that claim their tasks, and what they can do there. */
class OperatorViewTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final TaskRef<Void> FAILING = TaskRef.of("view.failing", Void.class);

  public static class OldBuild {
    @Task("view.old")
    @Schedule(id = "old", every = "1h")
    public void old() {}
  }

  public static class NewBuild {
    @Task("view.new")
    @Schedule(id = "new", every = "1h")
    public void added() {}

    @Task(value = "view.failing", maxRetries = 9, backoff = "10m")
    public void failing() {
      throw new IllegalStateException("the partner is down");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void dueRowsAreTheQueueWithItsSizePositionsAndBound(boolean onPostgres) throws Exception {
    try (Instance one =
        new Instance(onPostgres ? TestPostgres.shared().newDatabase() : Instance.newH2())
            .set("warren.worker.concurrency", 1)
            .set("warren.queues.tasks.max-length", 4)
            .start()) {
      one.tasks().enqueue(HOLD.with("slot"));
      one.awaitEffects("slot", "began", 1);
      TaskId<String> delayed = one.tasks().enqueue(PLAIN.with("later").countdown(HOUR));
      one.tasks().enqueue(PLAIN.with("first"));
      TaskId<String> second = one.tasks().enqueue(PLAIN.with("second"));
      one.tasks().enqueue(PLAIN.with("urgent").priority(5));
      submit(one);

      assertThatThrownBy(() -> submit(one)).hasMessageContaining("max-length");
      assertThat(one.ofEngine(Transport.class).queueStatus("tasks").size()).isEqualTo(4);
      Deadline.awaitAsserted(
          "the figures",
          Deadline.TASK,
          () -> {
            Waiting load = one.ofEngine(QueuesApi.class).load("tasks", HOUR, 9).waiting();
            assertThat(List.of(load.waiting(), load.outbox())).containsExactly(4L, 0L);
            assertThat(load.oldestSeconds()).isPositive();
            List<Reason> why = why(one, second);
            assertThat(why).extracting(Reason::code).containsExactly("position", "busy");
            assertThat(why.get(0).fields()).containsEntry("ahead", 2L);
          });

      Chores.release(one.jdbc, "slot");
      assertThat(runNow(one, delayed)).isTrue();
      assertThat(one.result(delayed)).isEqualTo("later");
      submit(one);
    }
  }

  @Test
  void instancesKnowEachOthersWorkersNamesAndSchedulesWithoutAsking() throws Exception {
    String database = TestPostgres.shared().newDatabase();
    try (Instance old = named(database, "old").start(OldBuild.class);
        Instance next = named(database, "new").start(NewBuild.class)) {
      RemoteControl commands = old.ofEngine(RemoteControl.class);
      Deadline.await(
          "the other's schedules",
          Deadline.TASK,
          () ->
              !commands.reaches("new")
                  && !commands
                      .askEach(List.of("new"), "declared_schedules", Map.of(), HOUR)
                      .join()
                      .isEmpty());

      assertThat(old.ofEngine(WorkerRegistry.class).live())
          .map(KnownWorker::name)
          .containsExactly("new", "old");
      var names = commands.askAll("registered", Map.of(), 2, HOUR).get(10, TimeUnit.SECONDS);
      assertThat(names.get("new").toString()).contains("view.new").doesNotContain("view.old");
      assertThat(names.get("old").toString()).contains("view.old");
      assertThat(commands.askEach(List.of("new"), "stack", Map.of(), HOUR))
          .isCompletedWithValue(Map.of());
      assertThat(old.ofEngine(QueuesApi.class).pause(ApiCaller.TEST, "tasks", null, null).workers())
          .isEqualTo(new QueuePauses.WorkersView(2, 2, 0, 0));
      Deadline.awaitAsserted(
          "the schedule of the other",
          Deadline.TASK,
          () ->
              assertThatThrownBy(
                      () -> old.ofEngine(WorkerDeclarations.class).requireUndeclared("new"))
                  .hasMessageContaining("worker new"));
      assertThat(List.of("old", "new"))
          .map(id -> next.ofEngine(SchedulesApi.class).get(id))
          .allSatisfy(
              schedule -> assertThat(schedule.status()).isEqualTo(StoredSchedule.Status.ACTIVE));
    }
  }

  @Test
  void failingAttemptsRaiseAProblemAndAnOperatorEndsTheirWaitButNoSleep() {
    try (Instance one = new Instance(TestPostgres.shared().newDatabase()).start(NewBuild.class)) {
      TaskId<Void> ordered = one.tasks().enqueue(FAILING.with().key("k").inOrder());
      TaskId<String> asleep = one.tasks().enqueue(JOURNEY.with("asleep", HOUR.toMillis()));
      List<TaskId<Void>> plain =
          IntStream.range(0, 20).mapToObj(i -> one.tasks().enqueue(FAILING.with())).toList();

      Deadline.awaitAsserted(
          "the problem",
          Deadline.TASK,
          () ->
              assertThat(one.ofEngine(ProblemList.class).report().problems())
                  .extracting(FoundProblem::cause)
                  .contains(Cause.TASKS_RETRYING));
      for (TaskId<Void> id : List.of(ordered, plain.get(0))) {
        one.awaitState(id, State.RETRYING);
        assertThat(why(one, id).toString()).contains("--now");

        assertThat(runNow(one, id)).isTrue();
        Deadline.await("the second attempt", Deadline.TASK, () -> stored(one, id).attempts() == 2);
      }
      Deadline.await("the sleep", Deadline.TASK, () -> stored(one, asleep).waitsFor() != null);
      assertThat(runNow(one, asleep)).isFalse();
    }
  }

  @Test
  void dueRowsThatNoWorkerTakesAndThatWaitForLongAreProblems() {
    try (Instance one =
        new Instance(TestPostgres.shared().newDatabase())
            .set("warren.queues.reports.max-length", 9)
            .start()) {
      one.tasks().enqueue(PLAIN.with("unserved").onQueue("reports"));
      one.jdbc.update("update store.task set publish_at = publish_at - interval '1 h'");
      one.tasks().enqueue(PLAIN.with("another").onQueue("reports"));

      Deadline.awaitAsserted(
          "the problems",
          Deadline.TASK,
          () ->
              assertThat(one.ofEngine(ProblemList.class).report().problems())
                  .filteredOn(problem -> "reports".equals(problem.name()))
                  .extracting(FoundProblem::cause)
                  .containsExactly(Cause.NO_WORKER, Cause.LONG_WAIT));
    }
  }

  private static Instance named(String database, String worker) {
    return new Instance(database)
        .set("warren.worker.name", worker)
        .set("spring.application.name", "shop");
  }

  private static StoredTask stored(Instance instance, TaskId<?> id) {
    return instance.ofEngine(QueriesApi.class).find(UUID.fromString(id.toString())).orElseThrow();
  }

  /** Only a console has this part of the engine. */
  private static List<Reason> why(Instance instance, TaskId<?> id) {
    try (var console = new AnnotationConfigApplicationContext()) {
      console.setParent(instance.beans.getBean(EmbeddedEngine.class).context());
      console.register(WhyApi.class);
      console.refresh();
      return console.getBean(WhyApi.class).why(stored(instance, id)).reasons();
    }
  }

  private static boolean runNow(Instance instance, TaskId<?> id) {
    return instance.ofEngine(TasksApi.class).runNow(ApiCaller.TEST, stored(instance, id));
  }

  private static void submit(Instance instance) throws Exception {
    var call =
        JsonMapper.shared().valueToTree(Map.of("task", PLAIN.name(), "args", List.of("rest")));
    instance
        .ofEngine(TasksApi.class)
        .submit(call, null, Duration.ZERO)
        .stored()
        .get(10, TimeUnit.SECONDS);
  }
}
