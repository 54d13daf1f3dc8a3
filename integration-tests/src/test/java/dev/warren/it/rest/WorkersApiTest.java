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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What a producer knows of workers, and its commands to them. */
class WorkersApiTest {

  private static final String WORKERS = "/api/v1/workers/";
  private static final String QUEUE = TestBroker.uniqueName("workers-api");

  private static EmbeddedProducer producer;
  private static WorkerProcess worker;
  private static Rest rest;

  @BeforeAll
  static void start() {
    String uri = TestBroker.shared().uri();
    worker =
        WorkerProcess.on(uri)
            .queue(QUEUE)
            .set("warren.worker.control.allow", "pool_grow,revoke,stack")
            .set("warren.worker.isolation", "process")
            .startReady();
    producer =
        ProducerProcess.on(uri).queue(QUEUE).startEmbedded(); // after the worker's first event
    rest = producer.rest();
  }

  @AfterAll
  static void stop() {
    producer.close();
    worker.close();
  }

  private static JsonNode awaitWorker(String name, String status) {
    return Deadline.awaitValue(
        name + " is " + status,
        Deadline.HEALED,
        () -> {
          for (JsonNode one : rest.get("/api/v1/workers").json()) {
            if (one.path("name").asString().equals(name)
                && one.path("status").asString().equals(status)) {
              return one;
            }
          }
          return null;
        });
  }

  private static Rest.Answer command(String name, String command, Map<String, ?> arguments) {
    return rest.post(
        WORKERS + name + "/commands", Map.of("command", command, "arguments", arguments));
  }

  @Test
  void aWorkerIsKnownThatStartedBeforeTheProducer() {
    JsonNode known = awaitWorker(worker.name(), "online");

    assertThat(known.path("kind").asString()).isEqualTo("warren");
    assertThat(known.path("queues").path(0).path("name").asString()).isEqualTo(QUEUE);
    assertThat(known.path("process").path("memoryBytes").asLong()).isPositive();
  }

  @Test
  void aWorkerAnswersWhatItRuns() {
    awaitWorker(worker.name(), "online");
    TaskApi tasks = producer.tasks();
    String id = tasks.accepted("demo.sleep", 600);
    Deadline.await("it runs", Deadline.TASK, () -> tasks.state(id).equals("STARTED"));

    JsonNode live = rest.get(WORKERS + worker.name()).json().path("live");

    assertThat(live.path("running").path(0).path("id").asString()).isEqualTo(id);
    assertThat(live.path("tasks").toString()).contains("demo.sleep");
    assertThat(live.path("commands").toString()).isEqualTo("[\"pool_grow\"]");
    rest.post("/api/v1/tasks/" + id + "/cancel", Map.of());
  }

  /** The task runs in a child process. */
  @Test
  void aRunningTaskShowsItsStack() {
    TaskApi tasks = producer.tasks();
    String id = tasks.accepted("demo.sleep", 600);
    Deadline.await("it runs", Deadline.TASK, () -> tasks.state(id).equals("STARTED"));

    JsonNode run =
        Deadline.awaitValue(
            "the child has begun it",
            Deadline.TASK,
            () -> {
              JsonNode first = rest.get("/api/v1/tasks/" + id + "/stack").json().at("/runs/0");
              return first.path("frames").toString().contains("Thread.sleep") ? first : null;
            });

    assertThat(run.path("isolation").asString()).isEqualTo("process");
    assertThat(rest.get("/api/v1/tasks/" + id + "/log").json().path("unavailable").asString())
        .isEqualTo("log is not allowed here: add it to warren.worker.control.allow");
    rest.post("/api/v1/tasks/" + id + "/cancel", Map.of());
    Deadline.await("it has ended", Deadline.TASK, () -> tasks.state(id).equals("REVOKED"));
    assertThat(rest.get("/api/v1/tasks/" + id + "/stack").problem()).isEqualTo("not-running");
  }

  @Test
  void aWorkerObeysOnlyTheCommandsThatItAllows() {
    awaitWorker(worker.name(), "online");

    Rest.Answer done = command(worker.name(), "pool_grow", Map.of("n", 1));
    Rest.Answer refused = command(worker.name(), "pool_shrink", Map.of());

    assertThat(done.json().path("answer").path("ok").asString()).isEqualTo("pool will grow");
    assertThat(refused.problem()).isEqualTo("command-refused");
    assertThat(refused.json().path("detail").asString()).contains("warren.worker.control.allow");
  }

  @Test
  void wrongCommandsAreRefusedBeforeTheyAreSent() {
    assertThat(command("nobody@nowhere", "pool_grow", Map.of()).problem())
        .isEqualTo("worker-not-found");
    assertThat(command(worker.name(), "enable_events", Map.of()).problem())
        .isEqualTo("invalid-parameter");
    assertThat(rest.post(WORKERS + worker.name() + "/commands", List.of()).problem())
        .isEqualTo("invalid-parameter");
  }

  @Test
  void aWorkerThatStopsIsOffline() {
    try (WorkerProcess other =
        WorkerProcess.on(TestBroker.shared().uri()).queue(QUEUE).startReady()) {
      awaitWorker(other.name(), "online");

      other.sigterm();

      awaitWorker(other.name(), "offline");
    }
  }
}
