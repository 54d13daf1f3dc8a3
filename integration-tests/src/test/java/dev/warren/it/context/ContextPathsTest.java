package dev.warren.it.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.Calls;
import dev.warren.TaskCall;
import dev.warren.Warren;
import dev.warren.it.context.ContextWorker.Seen;
import dev.warren.it.context.ContextWorker.Witness;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.ShortWaits;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/**
 * The paths that need a child, an engine's schedule, or a loss. {@code ProbeContract} has the
 * others.
 */
@SuppressWarnings("try") // a proxy is closed early, and some workers only have to run
@ExtendWith(ShortWaits.class)
class ContextPathsTest {

  private static final Calls<Witness> WITNESS = Calls.of(Witness.class);

  private static String uri;
  @AutoClose private static WorkerProcess worker;
  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static Warren warren;

  @TempDir private Path folder;

  enum Way {
    DIRECT,
    STORED;

    <R> AsyncResult<R> submit(Warren caller, TaskCall<R> call) {
      return this == DIRECT
          ? caller.pool().applyAsync(call)
          : caller.stored().result(caller.stored().enqueue(call));
    }
  }

  @BeforeAll
  static void start() {
    uri = TestBroker.shared().newVirtualHost();
    worker = worker(uri, "tasks").jvm(ShortWaits.JVM_OPTION).start();
    producer =
        ProducerProcess.on(uri)
            .queue("tasks")
            .set("warren.queues.DIRECT.max-length", 9)
            .set("warren.queues.STORED.max-length", 9)
            .startEmbedded();
    worker.awaitReady();
    warren = connect();
  }

  private static WorkerProcess.Spec worker(String broker, String queue) {
    return WorkerProcess.on(broker)
        .queue(queue)
        .concurrency(1)
        .running(ContextWorker.class)
        .set("warren.context.mdc", "tenant")
        .set("warren.context.locale", true)
        .set("warren.worker.max-lost-attempts", 2);
  }

  private static Warren connect() {
    return Warren.connect(uri)
        .intercept(
            call -> call.header("context-mdc-tenant", "acme").header("context-locale", "fr-CA"));
  }

  @ParameterizedTest
  @EnumSource
  void contextAndInterceptorsReachARetryInAChildAndNoTaskAfterIt(Way way) throws Exception {
    Seen seen =
        way.submit(warren, WITNESS.call(witness -> witness.inChild(1))).get(Deadline.APP_START);

    assertThat(seen).isEqualTo(new Seen("acme", "fr-CA", 2, seen.pid()));
    assertThat(seen.pid()).isNotEqualTo(worker.pid());
    try (Warren other = Warren.connect(uri)) {
      Seen next = way.submit(other, WITNESS.call(witness -> witness.inChild(0))).get(Deadline.TASK);
      assertThat(next).isEqualTo(new Seen("null", "none", 1, seen.pid()));
    }
  }

  @Test
  void theTaskOfAScheduleHasTheContextInItsOptions() throws Exception {
    Deadline.await(
        "it is declared",
        Deadline.TASK,
        () -> producer.rest().get("/api/v1/schedules/nightly").status() == 200);

    Rest.Answer run = producer.rest().post("/api/v1/schedules/nightly/run", "application/json", "");

    JsonNode done =
        producer.tasks().awaitDone(run.json().path("id").asString(), Deadline.APP_START);
    assertThat(done.at("/result/tenant").asString()).as(done.toString()).isEqualTo("night");
  }

  @Test
  void theProducerTellsTheParametersThatAWorkerDescribes() {
    String path = "/api/v1/task-names/parameters";
    Deadline.awaitAsserted(
        "the worker is known",
        Deadline.TASK,
        () ->
            assertThat(
                    producer.rest().get(path + "?task=Witness.inChild").json().path("parameters"))
                .hasToString(
                    "[{\"name\":\"failures\",\"kind\":\"required\",\"schema\":{\"type\":\"integer\"}}]"));

    assertThat(producer.rest().get(path + "?task=none").json().get("parameters").isNull()).isTrue();
    assertThat(producer.rest().get(path + "?task=").problem()).endsWith("invalid-parameter");
    assertThat(producer.rest().get(path).status()).isEqualTo(400);
  }

  private TaskCall<Void> followed(TaskCall<Void> call) {
    return call.onFailure(WITNESS.run(witness -> witness.follow(folder.toString())));
  }

  private TaskCall<Void> failsWhenTold() {
    return followed(WITNESS.run(witness -> witness.failWhenTold(folder.toString())));
  }

  private void awaitBegun() {
    Deadline.await("it has begun", Deadline.TASK, () -> Files.exists(folder.resolve("begun")));
  }

  private void awaitFollowUpOf(String id) {
    Deadline.awaitAsserted(
        "it has followed",
        Deadline.APP_START,
        () -> assertThat(folder.resolve("followed")).hasContent(id + " acme"));
  }

  @ParameterizedTest
  @EnumSource
  void aFollowUpRunsAlthoughItsCallerIsGone(Way way) throws IOException {
    String id;
    try (AmqpProxy proxy = new AmqpProxy(TestBroker.shared());
        Warren caller =
            Warren.connect(proxy.before(uri))
                .intercept(call -> call.header("context-mdc-tenant", "acme"))) {
      id = way.submit(caller, failsWhenTold()).id();
      awaitBegun();
      proxy.close(); // so the caller cannot cancel its task
    }

    Files.createFile(folder.resolve("fail"));

    awaitFollowUpOf(id);
  }

  @Test
  void aFollowUpRunsAfterTheLossOfAChild() {
    awaitFollowUpOf(warren.pool().applyAsync(followed(WITNESS.run(Witness::haltChild))).id());
  }

  @ParameterizedTest
  @EnumSource
  void aFollowUpRunsAfterTheLossOfTheLastWorker(Way way) throws IOException {
    try (AmqpProxy first = new AmqpProxy(TestBroker.shared());
        EmbeddedWorker lost = worker(first.before(uri), way.name()).startEmbedded()) {
      String id = way.submit(warren, failsWhenTold().onQueue(way.name())).id();
      awaitBegun();
      Files.delete(folder.resolve("begun"));
      first.close();

      try (AmqpProxy second = new AmqpProxy(TestBroker.shared());
          EmbeddedWorker lostToo = worker(second.before(uri), way.name()).startEmbedded()) {
        awaitBegun();
        second.close();
        try (EmbeddedWorker last = worker(uri, way.name()).startEmbedded()) {
          awaitFollowUpOf(id);
        } finally {
          Files.createFile(folder.resolve("fail"));
        }
      }
    }
  }
}
