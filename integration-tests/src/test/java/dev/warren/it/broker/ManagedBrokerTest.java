package dev.warren.it.broker;

import static dev.warren.it.broker.BrokerTasks.LENGTH;
import static dev.warren.it.broker.BrokerTasks.NOTE;
import static dev.warren.it.broker.BrokerTasks.NOTES;
import static dev.warren.it.broker.BrokerTasks.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Chain;
import dev.warren.Warren;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.it.kit.BrokerUsers;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The shipped accounts on a broker with the default limits of Amazon MQ: ten consumers on a
 * channel, messages of 512 KiB, and no streams.
 */
@Tag(Ci.SLOW)
class ManagedBrokerTest {

  private static final int LARGEST = 524_288;
  private static final int TOO_LARGE = 600_000;
  private static final int BOUND = 3;

  private static TestBroker broker;
  private static BrokerUsers users;
  private static EmbeddedWorker worker;
  private static EmbeddedProducer producer;
  private static Warren warren;

  @BeforeAll
  static void start() {
    broker = TestBroker.own("max_message_size = " + LARGEST + "\n");
    limitConsumers(10);
    users = BrokerUsers.on(broker);
    worker = worker();
    producer =
        ProducerProcess.on(users.uri("warren-producer"))
            .queue("tasks", BOUND)
            .set("warren.streams", false)
            .startEmbedded();
    warren =
        Warren.connect(users.uri("warren-client"), WarrenSettings.defaults().withStreams(false));
  }

  /** Brokers before 3.13 have no such limit, and would refuse it in their configuration. */
  private static void limitConsumers(int most) {
    broker.eval("application:set_env(rabbit, consumer_max_per_channel, " + most + ")");
  }

  private static EmbeddedWorker worker() {
    return worker(2);
  }

  private static EmbeddedWorker worker(int slots) {
    return WorkerProcess.on(users.uri("warren-worker"))
        .concurrency(slots)
        .running(BrokerTasks.class)
        .queue("tasks", BOUND)
        .set("warren.streams", false)
        .startEmbedded();
  }

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable one : new AutoCloseable[] {warren, producer, worker, users, broker}) {
      if (one != null) {
        one.close();
      }
    }
  }

  @AfterEach
  void noStreamIsDeclaredAndNoConnectionIsLost() {
    try (PlainAmqp admin = PlainAmqp.to(users.uri("warren-admin"))) {
      assertThat(List.of("warren.revoked", "warren.paused")).noneMatch(admin::exists);
    }
    assertThat(worker.log() + producer.log()).doesNotContain("connection lost");
  }

  @Test
  void postsFillTheBoundedQueueAndCancelledTasksMakeRoomForTheirResults() {
    TaskApi tasks = producer.tasks();
    List<String> running =
        List.of(tasks.accepted("note", "a", 600), tasks.accepted("note", "b", 600));
    running.forEach(
        id -> Deadline.await("it runs", Deadline.TASK, () -> tasks.state(id).equals("STARTED")));
    List<String> waiting = new ArrayList<>();
    Rest.Answer answer = tasks.post("length", "four");
    while (answer.status() == 202 && waiting.size() < 1_000) {
      waiting.add(TaskApi.id(answer));
      answer = tasks.post("length", "four");
    }
    assertThat(answer.status()).isEqualTo(429);

    running.forEach(id -> producer.rest().post("/api/v1/tasks/" + id + "/cancel", Map.of()));

    assertThat(waiting)
        .hasSizeGreaterThanOrEqualTo(BOUND)
        .allMatch(id -> tasks.awaitDone(id, Deadline.TASK).path("result").asInt() == 4);
  }

  @Test
  void aDelayedTaskRuns() throws Exception {
    AsyncResult<Integer> later =
        warren.pool().applyAsync(LENGTH.with("abc").countdown(Duration.ofSeconds(3)));

    assertThat(later.get(Deadline.TASK)).isEqualTo(3);
  }

  @Test
  void aWorkerWithManySlotsKeepsItsConnection() {
    try (EmbeddedWorker large = worker(100)) {
      assertThat(large.log()).doesNotContain("connection lost");
    }
  }

  @Test
  void aWorkerLearnsALowerLimitOfConsumersFromOneRefusal() {
    limitConsumers(4);
    try (EmbeddedWorker second = worker();
        PlainAmqp admin = PlainAmqp.to(users.uri("warren-admin"))) {
      Deadline.await(
          "both move delayed tasks", Deadline.TASK, () -> admin.consumers("warren.delay.1s") == 2);

      assertThat(second.log().lines().filter(line -> line.contains("connection lost")))
          .hasSizeLessThanOrEqualTo(1);
    } finally {
      limitConsumers(10);
    }
  }

  @Test
  void aWorkerThatStartsDuringAPauseTakesNoTask() throws Exception {
    producer.rest().post("/api/v1/queues/tasks/pause", Map.of());
    try (PlainAmqp admin = PlainAmqp.to(users.uri("warren-admin"))) {
      Deadline.await("nobody consumes", Deadline.TASK, () -> admin.consumers("tasks") == 0);
      AsyncResult<String> held = warren.pool().applyAsync(NOTE, "during the pause", 0);
      held.acceptance().join();
      try (EmbeddedWorker late = worker()) {
        Deadline.await("it knows", Deadline.TASK, () -> late.log().contains("is paused"));
        assertThat(NOTES).doesNotContain("during the pause");
      }
      producer.rest().post("/api/v1/queues/tasks/resume", Map.of());
      assertThat(held.get(Deadline.TASK)).isEqualTo("during the pause");
    } finally {
      producer.rest().post("/api/v1/queues/tasks/resume", Map.of());
    }
  }

  @Test
  void aTaskAboveTheBrokersLimitFailsWithBothSizesAndNoOtherIsSentTwice() throws Exception {
    try (Warren fresh = Warren.connect(users.uri("warren-admin"));
        PlainAmqp admin = PlainAmqp.to(users.uri("warren-admin"))) {
      WorkerPool pool = fresh.pool("without-workers");
      List<AsyncResult<Integer>> others = new ArrayList<>();
      AsyncResult<Integer> large = null;
      for (int i = 0; i < 400; i++) {
        others.add(pool.applyAsync(LENGTH, "x".repeat(i == 100 ? LARGEST - 1_000 : 1)));
        large = i == 200 ? pool.applyAsync(LENGTH, "x".repeat(TOO_LARGE)) : large;
      }
      AsyncResult<Integer> refused = large;

      assertThatThrownBy(() -> refused.get(Deadline.TASK))
          .isInstanceOf(EncodingException.class)
          .hasMessageContainingAll(" 6000", " " + LARGEST, "warren.max-message-bytes");
      others.forEach(one -> one.acceptance().join());
      assertThat(admin.count("without-workers")).isEqualTo(400);
    }
  }

  @Test
  void aResultAboveTheBrokersLimitFailsItsTaskAndItsChain() {
    WorkerPool pool = warren.pool();
    for (AsyncResult<?> handle :
        List.of(
            pool.applyAsync(TEXT, TOO_LARGE),
            pool.applyAsync(Chain.of(TEXT.with(TOO_LARGE)).then(LENGTH.with())))) {
      assertThatThrownBy(() -> handle.get(Deadline.TASK))
          .isInstanceOf(TaskFailedException.class)
          .hasMessageContaining("accepts at most " + LARGEST);
    }
  }

  @Test
  void aPostAboveTheBrokersLimitIsRefusedAndADelayedOneFails() {
    String text = "x".repeat(TOO_LARGE);
    Rest.Answer now = producer.tasks().post("length", text);
    Rest.Answer later =
        producer
            .rest()
            .post(
                "/api/v1/tasks",
                Map.of(
                    "task", "length", "args", List.of(text), "options", Map.of("countdown", 3600)));
    producer.rest().post("/api/v1/tasks/" + TaskApi.id(later) + "/resume?now=true", Map.of());

    assertThat(now.status()).isEqualTo(413);
    assertThat(now.body()).contains(" " + LARGEST);
    assertThat(
            producer.tasks().awaitDone(TaskApi.id(later), Deadline.TASK).path("error").toString())
        .contains(" " + LARGEST);
  }
}
