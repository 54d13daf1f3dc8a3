package dev.warren.it.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What tasks log is visible over REST, whether they run in threads or in processes. */
class TaskLogTest {

  private static final String QUEUE = TestBroker.uniqueName("task-log");

  @AutoClose private static WorkerProcess threads;
  @AutoClose private static WorkerProcess processes;
  @AutoClose private static EmbeddedProducer producer;

  @BeforeAll
  static void start() {
    threads = worker("thread");
    processes = worker("process");
    producer =
        ProducerProcess.on(TestBroker.shared().uri())
            .set("warren.queues." + QUEUE + "-thread.max-length", 0)
            .set("warren.queues." + QUEUE + "-process.max-length", 0)
            .startEmbedded();
    threads.awaitReady();
    processes.awaitReady();
  }

  private static WorkerProcess worker(String isolation) {
    return WorkerProcess.on(TestBroker.shared().uri())
        .queue(QUEUE + "-" + isolation)
        .set("warren.worker.isolation", isolation)
        .set("warren.worker.control.allow", "revoke,log,stack")
        .start();
  }

  private static String post(String isolation, String task, Object... args) {
    return TaskApi.id(
        producer
            .rest()
            .post(
                "/api/v1/tasks",
                Map.of("task", task, "args", List.of(args), "queue", QUEUE + "-" + isolation)));
  }

  private static JsonNode log(String id) {
    Rest.Answer answer = producer.rest().get("/api/v1/tasks/" + id + "/log");
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return answer.json();
  }

  @ParameterizedTest
  @ValueSource(strings = {"thread", "process"})
  void theLogOfAFailedAttemptIsKept(String isolation) {
    String id = post(isolation, "demo.fail");
    producer.tasks().awaitDone(id, Deadline.TASK);

    JsonNode log = log(id);

    assertThat(log.path("running").asBoolean()).isFalse();
    assertThat(log.at("/lines/0/text").asString()).isEqualTo("This task fails on purpose");
    assertThat(log.at("/lines/0/logger").asString()).isEqualTo("dev.warren.demo.DemoTasks");
  }

  @ParameterizedTest
  @ValueSource(strings = {"thread", "process"})
  void aRunningTaskShowsItsLog(String isolation) {
    String id = post(isolation, "demo.progress", 1, 600);

    JsonNode log =
        Deadline.awaitValue(
            "it has logged a line",
            Deadline.TASK,
            () -> log(id).path("lines").isEmpty() ? null : log(id));

    assertThat(log.path("running").asBoolean()).isTrue();
    assertThat(log.at("/lines/0/text").asString()).isEqualTo("Taking 1 steps in 600.0 s");
    producer.rest().post("/api/v1/tasks/" + id + "/cancel", Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"thread", "process"})
  void aTaskNearItsTimeLimitLogsItsStackOnce(String isolation) {
    Map<String, ?> call =
        Map.of(
            "task",
            "demo.sleep",
            "args",
            List.of(600),
            "queue",
            QUEUE + "-" + isolation,
            "options",
            Map.of("softTimeLimit", 2));
    String id = TaskApi.id(producer.rest().post("/api/v1/tasks", call));
    producer.tasks().awaitDone(id, Deadline.TASK);

    assertThat(log(id).toString())
        .containsOnlyOnce("near its time limit after 1600 ms")
        .contains("DemoTasks.sleep");
    WorkerProcess worker = isolation.equals("thread") ? threads : processes;
    Deadline.await(
        "the worker's log has it",
        Deadline.TASK,
        () -> worker.log().contains(id + " is near its time limit"));
  }

  /** Without an answer within 2 s, the problem would be {@code worker-silent}. */
  @Test
  void aChildShowsItsStackAndItsWorkerAnswersForAStoppedOne() {
    String task = "/api/v1/tasks/" + post("process", "demo.sleep", 600);
    Deadline.await(
        "the stack has the task's method",
        Deadline.TASK,
        () ->
            producer
                .rest()
                .get(task + "/stack")
                .json()
                .at("/runs/0")
                .toString()
                .matches(".*\"process\".*DemoTasks.sleep.*"));

    processes.signalDescendants("STOP");
    try {
      Deadline.await(
          "the worker answers",
          Deadline.TASK,
          () -> producer.rest().get(task + "/stack").body().contains("process did not answer"));
    } finally {
      processes.signalDescendants("CONT");
      producer.rest().post(task + "/cancel", Map.of());
    }
  }
}
