package dev.warren.it.celery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.CeleryWorker;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TestBroker;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A producer knows Celery's workers, counts their slots, and pauses their queues. */
class CeleryOperationsTest {

  private static final String QUEUE = TestBroker.uniqueName("celery-operations");
  private static final String PATH = "/api/v1/queues/" + QUEUE;

  private static final String URI = TestBroker.shared().uri();

  @AutoClose private static CeleryWorker worker;
  @AutoClose private static EmbeddedProducer producer;

  @BeforeAll
  static void start() {
    worker = CeleryWorker.startReady(URI, QUEUE, QUEUE + "-java", "python@operations", 2);
    producer = ProducerProcess.on(URI).queue(QUEUE).startEmbedded();
  }

  @Test
  void aPythonTaskKnowsItsScheduleAndItsTick() {
    Rest rest = producer.rest();
    rest.put(
        "/api/v1/schedules/python",
        "{\"when\":[{\"every\":\"1s\"}],\"limit\":1,\"task\":\"p.tick\"}");
    String tick =
        Deadline.awaitValue(
            "the schedule has fired",
            Deadline.TASK,
            () -> {
              JsonNode last = rest.get("/api/v1/schedules/python").json().path("lastTick");
              return last.isString() ? last.asString() : null;
            });

    String task =
        rest.get("/api/v1/schedules/python/runs")
            .json()
            .path("runs")
            .path(0)
            .path("task")
            .asString();
    assertThat(producer.tasks().awaitDone(task, Deadline.TASK).path("result"))
        .hasToString("[\"python\",\"%s\"]".formatted(tick));
  }

  @Test
  void aQueueOfACeleryWorkerIsMeasuredPausedAndResumed() {
    Rest rest = producer.rest();
    Deadline.await(
        "its slots count",
        Deadline.HEALED,
        () -> rest.get(PATH + "/load").json().path("slots").path("all").asInt() == 2);

    Rest.Answer paused = rest.post(PATH + "/pause", Map.of());
    assertThat(paused.json().path("workers").path("celery").asInt()).as(worker.log()).isEqualTo(1);
    Deadline.await(
        "it no longer listens",
        Deadline.HEALED,
        () -> rest.get(PATH).json().path("consumers").asInt() == 0);
    String id = producer.tasks().accepted("p.add", 2, 3);

    rest.post(PATH + "/resume", Map.of());

    assertThat(producer.tasks().awaitDone(id, Deadline.TASK).path("result").asInt()).isEqualTo(5);
  }
}
