package dev.warren.it.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The load of a queue counts work that the queue's length does not show. */
class QueueLoadApiTest {

  private static final String QUEUE = TestBroker.uniqueName("load");
  private static final int BOUND = 5;

  private static EmbeddedProducer producer;
  private static EmbeddedWorker worker;

  @BeforeAll
  static void start() {
    String uri = TestBroker.shared().uri();
    worker =
        WorkerProcess.on(uri)
            .queue(QUEUE, BOUND)
            .concurrency(1)
            .set("warren.worker.renew-after", "1s")
            .startEmbedded();
    producer = ProducerProcess.on(uri).queue(QUEUE, BOUND).startEmbedded();
  }

  @AfterAll
  static void stop() {
    producer.close();
    worker.close();
  }

  private static JsonNode awaitLoad(
      EmbeddedProducer from, String what, Predicate<JsonNode> condition) {
    AtomicReference<JsonNode> load = new AtomicReference<>();
    Deadline.awaitAsserted(
        what,
        Deadline.HEALED,
        () -> {
          load.set(from.rest().get("/api/v1/queues/" + QUEUE + "/load").json());
          assertThat(condition).accepts(load.get());
        });
    return load.get();
  }

  @Test
  void tasksThatWaitOutsideOfAFullQueueCount() {
    TaskApi tasks = producer.tasks();
    tasks.run("demo.sleep", 0.05);
    String running = tasks.accepted("demo.sleep", 600);
    try {
      checkLoadBehindALongTask();
    } finally { // or it would keep the only slot from a second try
      producer.rest().post("/api/v1/tasks/" + running + "/cancel", Map.of());
    }
  }

  private void checkLoadBehindALongTask() {
    JsonNode renewed =
        awaitLoad(
            producer,
            "the message of the long task has left the queue",
            load -> load.path("renewed").asInt() == 1);
    assertThat(renewed.path("running").asInt()).isEqualTo(1);
    assertThat(renewed.path("slots").path("all").asInt()).isEqualTo(1);

    String items = String.join(",", Collections.nCopies(40, "0"));
    String group = "{\"task\":\"demo.sleep\",\"chunkSize\":1,\"items\":[%s]}".formatted(items);
    assertThat(producer.rest().post("/api/v1/groups", "application/json", group).status())
        .isEqualTo(202);
    JsonNode full =
        awaitLoad( // broker and database are read one after the other, while tasks move
            producer,
            "the rest waits in the database, and all 41 tasks count",
            load -> load.path("outbox").asInt() >= 30 && load.path("backlog").asInt() == 41);

    assertThat(full.path("waiting").asInt()).isLessThanOrEqualTo(BOUND);
    assertThat(full.path("oldestSeconds").asDouble(-1)).isNotNegative();
  }

  @Test
  @SuppressWarnings("try") // the worker only has to run
  void aTaskThatWaitsInsideABusyWorkerCounts() {
    String uri = TestBroker.shared().newVirtualHost();
    try (EmbeddedWorker busy =
            WorkerProcess.on(uri)
                .queue(QUEUE)
                .concurrency(1)
                .set("warren.worker.queues", QUEUE + ",other")
                .set("warren.queues.other.max-length", BOUND)
                .startEmbedded();
        EmbeddedProducer own =
            ProducerProcess.on(uri)
                .queue(QUEUE)
                .set("warren.queues.other.max-length", BOUND)
                .startEmbedded()) {
      Map<String, Object> call =
          Map.of("task", "demo.sleep", "args", List.of(600), "queue", "other");
      String running = own.rest().post("/api/v1/tasks", call).json().path("id").asString();
      awaitLoad(own, "the only slot is busy", load -> load.at("/slots/busy").asInt() == 1);
      own.tasks().accepted("demo.sleep", 0);

      JsonNode load =
          awaitLoad(
              own,
              "the task counts, although neither database nor queue has it",
              one ->
                  one.path("backlog").asInt() == 1
                      && one.path("waiting").asInt() + one.path("outbox").asInt() == 0);

      assertThat(load.path("running").asInt()).isZero();
      assertThat(load.path("wantedSlots").asInt()).isOne();
      own.rest().post("/api/v1/tasks/" + running + "/cancel", Map.of());
    }
  }

  @Test
  void aRangeOutsideOfTheLimitsIsRefused() {
    for (String query : List.of("target=0", "target=61m", "max=0", "maximum=1")) {
      assertThat(producer.rest().get("/api/v1/queues/" + QUEUE + "/load?" + query).problem())
          .as(query)
          .isEqualTo("invalid-parameter");
    }
  }
}
