package dev.warren.it.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestProducer;
import dev.warren.it.kit.WorkerProcess;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A pause outlives every process that knows of it. */
@Tag(Ci.SLOW)
class PauseTest {

  private static final String QUEUE = "tasks";

  private static JsonNode change(TestProducer producer, String what, Map<String, ?> body) {
    Rest.Answer answer = producer.rest().post("/api/v1/queues/" + QUEUE + "/" + what, body);
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return answer.json();
  }

  @Test
  void noTaskBeginsUntilTheQueueIsResumedAlthoughAllProcessesStartAgain() {
    try (TestBroker broker = TestBroker.own()) {
      WorkerProcess.Spec workers = WorkerProcess.on(broker.uri()).queue(QUEUE);
      ProducerProcess.Spec producers = ProducerProcess.on(broker.uri()).queue(QUEUE);
      String id;
      try (WorkerProcess worker = workers.start();
          ProducerProcess producer = producers.startReady()) {
        worker.awaitReady();
        Deadline.await(
            "the worker is known",
            Deadline.HEALED,
            () -> producer.rest().get("/api/v1/workers").body().contains("online"));
        JsonNode pause = change(producer, "pause", Map.of("reason", "maintenance"));
        assertThat(pause.path("workers").path("confirmed").asInt()).isEqualTo(1);
        id = producer.tasks().accepted("demo.sleep", 0);
        assertThat(producer.tasks().queue(QUEUE).path("consumers").asInt()).isZero();
        assertThat(worker.isReady()).as("a worker with a paused queue is ready").isTrue();
        broker.kill9();
      }
      broker.start();
      try (EmbeddedWorker worker = workers.startEmbedded();
          EmbeddedProducer producer = producers.startEmbedded()) {
        TaskApi tasks = producer.tasks();
        assertThat(worker.log()).contains("queue 'tasks' is paused");
        JsonNode queue = tasks.queue(QUEUE);
        assertThat(queue.path("paused").path("reason").asString()).isEqualTo("maintenance");
        assertThat(queue.path("size").asInt()).as("the task stays in the database").isZero();
        assertThat(queue.path("consumers").asInt()).isZero();
        assertThat(tasks.state(id)).isEqualTo("QUEUED");

        change(producer, "resume", Map.of());
        tasks.awaitDone(id, Deadline.TASK);

        change(producer, "pause", Map.of("until", Instant.now().plusSeconds(10).toString()));
        producer.stop();
        Deadline.await(
            "the worker resumes without a producer",
            Deadline.HEALED,
            () -> worker.log().lines().filter(line -> line.contains("is resumed")).count() == 2);
      }
    }
  }
}
