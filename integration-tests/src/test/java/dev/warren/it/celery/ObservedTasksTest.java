package dev.warren.it.celery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Celery;
import dev.warren.it.kit.CeleryWorker;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.CommandLine;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A producer shows the tasks that Python programs and Java clients have submitted. */
class ObservedTasksTest {

  private static final TaskRef<Integer> WORDS = TaskRef.of("text.word_count", Integer.class);
  private static final TaskRef<Double> SLEEP = TaskRef.of("demo.sleep", Double.class);

  private static final String QUEUE = TestBroker.uniqueName("observed");
  private static final String PYTHON_QUEUE = QUEUE + "-python";
  private static final String TASKS = "/api/v1/tasks";
  private static final String URI = TestBroker.shared().uri();
  private static final ProducerProcess.Spec PRODUCER =
      ProducerProcess.on(URI).queue(QUEUE).set("warren.producer.observe", "tasks");

  @AutoClose private static EmbeddedWorker java;
  @AutoClose private static CeleryWorker python;
  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static Warren warren;
  private static WorkerPool pool;
  private static Rest rest;

  @BeforeAll
  static void start() {
    java = WorkerProcess.on(URI).queue(QUEUE).startEmbedded();
    python = CeleryWorker.startReady(URI, PYTHON_QUEUE, QUEUE, "python@observed", 1);
    producer = PRODUCER.startEmbedded();
    rest = producer.rest();
    warren = Warren.connect(URI);
    pool = warren.pool(QUEUE);
    Deadline.await(
        "both workers send events",
        Deadline.HEALED,
        () -> {
          pool.apply(WORDS, "hello");
          return python.log().contains("enabled by remote")
              && !list("source=observed&task=text.word_count").isEmpty();
        });
  }

  private static JsonNode list(String filter) {
    return rest.get(TASKS + "?" + filter).json().path("tasks");
  }

  private static JsonNode await(String id, String state) {
    return Deadline.awaitValue(
        id + " is " + state,
        Deadline.TASK,
        () -> {
          JsonNode task = rest.get(TASKS + "/" + id).json();
          return task.path("state").asString("").equals(state) ? task : null;
        });
  }

  @Test
  void aTaskOfAPythonProgramIsListedWithItsResult() {
    String id =
        CommandLine.output(
                Celery.cli(URI, "call", "p.add", "--args=[2, 3]", "--queue=" + PYTHON_QUEUE),
                Map.of())
            .strip();

    JsonNode task = await(id, "SUCCEEDED");

    assertThat(task.path("source").asString()).isEqualTo("observed");
    assertThat(task.path("task").asString()).isEqualTo("p.add");
    assertThat(task.path("result").asString()).isEqualTo("5");
    assertThat(task.path("worker").asString()).isEqualTo("python@observed");
    assertThat(rest.get(TASKS + "/" + id + "/arguments").json().path("args").asString())
        .isEqualTo("[2, 3]");
    assertThat(list("source=observed&q=task:p.*+state:succeeded").toString()).contains(id);
    assertThat(list("task=p.add")).isEmpty();
  }

  @Test
  void aStoredTaskOnACeleryWorkerGetsWorkerAndStartFromTheEvents() {
    String id =
        warren
            .stored()
            .enqueue(TaskRef.of("p.echo", Integer.class).with(1).onQueue(PYTHON_QUEUE))
            .toString();
    await(id, "SUCCEEDED");

    Deadline.awaitAsserted(
        "the start is known",
        Deadline.TASK,
        () -> {
          JsonNode task = rest.get(TASKS + "/" + id).json();
          assertThat(task.path("worker").asString("")).isEqualTo("python@observed");
          assertThat(task.path("startedAt").isString()).isTrue();
        });
  }

  @Test
  void aTaskOfAJavaClientIsShownAndCancelled() {
    AsyncResult<Double> running = pool.applyAsync(SLEEP, 600);

    assertThat(await(running.id(), "STARTED").path("queue").asString()).isEqualTo(QUEUE);
    Rest.Answer cancelled = rest.post(TASKS + "/" + running.id() + "/cancel", Map.of());

    assertThat(cancelled.status()).isEqualTo(202);
    assertThatThrownBy(() -> running.get(Deadline.TASK)).isInstanceOf(TaskRevokedException.class);
    await(running.id(), "REVOKED");
  }

  @Test
  void aTaskOfAJavaClientThatWaitsIsShownIfTheClientSaysSo() {
    String idle = QUEUE + "-idle";
    try (Warren events = Warren.connect(URI, WarrenSettings.defaults().withSentEvents(true))) {
      String id = events.pool(idle).applyAsync(WORDS, "it waits").id();

      JsonNode task = await(id, "QUEUED");

      assertThat(task.path("task").asString()).isEqualTo("text.word_count");
      assertThat(task.path("queue").asString()).isEqualTo(idle);
      assertThat(task.path("worker").isNull()).isTrue();
      assertThat(rest.get(TASKS + "/" + id + "/arguments").json().path("args").asString())
          .isEqualTo("('it waits',)");
      assertThat(list("source=all&args=true&q=" + id).at("/0/argsBrief").asString())
          .isEqualTo("('it waits',)");
      assertThat(rest.get(TASKS + "/" + id + "/why").json().findValuesAsString("code"))
          .containsExactly("no-consumer", "position");
    }
  }

  @Test
  void aTaskOfTheRestApiIsListedOnce() throws Exception {
    String id = producer.tasks().accepted("text.word_count", "one two");
    producer.tasks().awaitDone(id, Deadline.TASK);
    String later = pool.applyAsync(WORDS, "three").id();
    await(later, "SUCCEEDED"); // the events of the first task came before

    assertThat(list("source=all&limit=1000").findValuesAsString("id")).containsOnlyOnce(id, later);
    assertThat(list("source=observed&limit=1000").toString()).doesNotContain(id);
  }

  @Test
  @Tag(Ci.SLOW)
  void aKilledProducerLosesNoEvent() throws Exception {
    producer.stop();
    List<String> ids = new ArrayList<>();
    try (ProducerProcess victim = PRODUCER.startReady()) {
      victim.sigstop(); // it receives events, and neither stores nor acknowledges them
      for (int i = 0; i < 200; i++) {
        AsyncResult<Double> task = pool.applyAsync(SLEEP, 0.01);
        task.get(Deadline.TASK);
        ids.add(task.id());
      }
      victim.kill9();
    }
    producer = PRODUCER.startEmbedded();

    ids.forEach(id -> await(id, "SUCCEEDED"));
  }
}
