package dev.warren.it.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.ProcessPoolSettings;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PackagedPool;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Schedules in the code of a worker: the producer finds them, and the task knows its tick. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class SchedulesTest {

  private static final String PATH = "/api/v1/schedules/";

  private static final TaskRef<List<String>> DECLARED =
      TaskRef.of("tick.declared", new TypeReference<>() {});

  private static String broker;
  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static EmbeddedWorker worker;

  @BeforeAll
  static void start() {
    broker = TestBroker.shared().newVirtualHost();
    producer = ProducerProcess.on(broker).startEmbedded();
    worker = WorkerProcess.on(broker).running(ScheduledWorker.class).startEmbedded();
  }

  @Test
  void aScheduleInCodeRunsItsTask() {
    JsonNode run =
        Deadline.awaitValue(
            "a tick has run",
            Deadline.TASK,
            () -> {
              JsonNode runs = producer.rest().get(PATH + "every-second/runs").json().path("runs");
              return runs.valueStream()
                  .filter(one -> one.path("state").asString("").equals("SUCCEEDED"))
                  .findFirst()
                  .orElse(null);
            });

    String task = run.path("task").asString();
    assertThat(producer.tasks().awaitDone(task, Deadline.TASK).path("result").asString())
        .isEqualTo("every-second %s true".formatted(run.path("tick").asString()));
  }

  @Test
  void onlyAWorkerDeclaresSchedulesAndNoProcessOfAPool() throws InterruptedException {
    try (Warren warren = Warren.connect(broker)) {
      assertThat(warren.pool("tasks").apply(DECLARED)).contains("every-second", "nightly");
      ProcessPoolSettings one = ProcessPoolSettings.of(1).running(ScheduledTasks.class);
      assertThat(PackagedPool.of(warren, one).apply(DECLARED)).isEmpty();
    }
  }

  @Test
  void aScheduleThatWouldReturnIsNotDeleted() {
    Deadline.await(
        "it exists",
        Deadline.TASK,
        () -> producer.rest().get(PATH + "nightly").json().has("origin"));

    assertThat(producer.rest().delete(PATH + "nightly").json().path("detail").asString())
        .contains("pause it, or remove its @Schedule");
    assertThat(producer.rest().get(PATH + "nightly").json().has("origin")).isTrue();
  }

  @Test
  void aScheduleSubmitsToAQueueThatTheProducerLearnsFromItsWorkers() {
    String own = TestBroker.shared().newVirtualHost();
    try (EmbeddedProducer lacking = ProducerProcess.on(own).startEmbedded();
        EmbeddedWorker billing =
            WorkerProcess.on(own).queue("billing").running(ScheduledWorker.class).startEmbedded()) {
      assertThat(billing).isNotNull();
      Deadline.await(
          "it submits to their queue",
          Deadline.TASK,
          () ->
              lacking
                  .rest()
                  .get(PATH + "nightly")
                  .json()
                  .path("queue")
                  .asString("")
                  .equals("billing"));
    }
  }

  @Test
  void aScheduleInCodeIsShownWithItsOrigin() {
    JsonNode schedule =
        Deadline.awaitValue(
            "the producer knows it",
            Deadline.TASK,
            () -> {
              JsonNode found = producer.rest().get(PATH + "nightly").json();
              return found.has("origin") ? found : null;
            });

    assertThat(schedule.path("origin").asString()).isEqualTo("code");
    assertThat(schedule.path("differs").size()).isZero();
    assertThat(schedule.path("words").asString()).isEqualTo("every day at 02:00 (Europe/Berlin)");
  }
}
