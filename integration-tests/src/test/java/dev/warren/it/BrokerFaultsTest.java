package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.it.journal.Journal;
import dev.warren.it.journal.JournalWorker;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.AmqpProxy.Frame;
import dev.warren.it.kit.AmqpProxy.Method;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.LogLines;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.plain.Worker;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * The broker restarts, crashes, freezes and runs out of memory, one after the other, under the same
 * running applications; after each of it all goes on.
 */
@Tag(Ci.SLOW)
class BrokerFaultsTest {

  private static final int TASKS = 20;
  private static final int MILLIS = 200;

  /** Longer than it takes to fill a queue. */
  private static final int LONG_MILLIS = 3_000;

  private static final int SLOTS = 2;
  private static final int FEW = 5;
  private static final String QUEUE = TestBroker.uniqueName("faults");
  private static final TaskRef<String> WORK = TaskRef.of(Journal.TASK, String.class);

  /** The longest that a post may take, whatever the broker does: its confirm timeout, and a bit. */
  private static final Duration BOUND = Duration.ofSeconds(20);

  /** Not after a limit of the broker's, the least of which is 10 s. */
  private static final Duration SOON = Duration.ofSeconds(8);

  @AutoClose private static TestBroker broker;
  @AutoClose private static EmbeddedWorker worker;
  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static Warren warren;

  private final TaskApi tasks = producer.tasks();

  @TempDir private Path folder;

  @BeforeAll
  static void start() {
    broker = TestBroker.own();
    worker =
        WorkerProcess.on(broker.uri()).queue(QUEUE).running(JournalWorker.class).startEmbedded();
    producer = ProducerProcess.on(broker.uri()).queue(QUEUE).startEmbedded();
    warren = Warren.connect(broker.uri());
  }

  @Test
  void allHandlesCompleteOverARestart() throws Exception {
    allComeBackAfter(() -> broker.restart());
  }

  @Test
  void allHandlesCompleteOverACrash() throws Exception {
    warren.pool(QUEUE);
    broker.restart(); // or the broker may not yet have written down that there is a reply queue
    allIsWell();
    allComeBackAfter(() -> {
      broker.kill9();
      broker.start();
    });
  }

  @Test
  void allHandlesCompleteWhenAllConnectionsAreCut() throws Exception {
    allComeBackAfter(() -> broker.ctl("close_all_connections", "maintenance"));
  }

  /** A task that runs until the test releases it. */
  public static final class Held {
    private final AtomicInteger starts = new AtomicInteger();
    private final CompletableFuture<String> release = new CompletableFuture<>();

    @Task("held")
    public String run() {
      starts.incrementAndGet();
      return release.join();
    }

    @Durable("held.durable")
    public String runDurably(TaskContext context) {
      return run();
    }
  }

  /** As in a rolling restart of three nodes, the worker is connected again at once. */
  @Test
  @SuppressWarnings("try") // the worker only has to run
  void connectionsThatTheBrokerClosesDoNotUseUpATasksLostAttempts() throws Exception {
    Held held = new Held();
    try (Worker own = workerOf(held, broker.uri());
        LogLines log = new LogLines("dev.warren.worker")) {
      AsyncResult<String> handle = warren.pool().applyAsync(TaskRef.of("held", String.class));
      Deadline.await("it runs", Deadline.TASK, () -> held.starts.get() == 1);
      for (int close = 0; close < 3; close++) {
        log.all.clear();
        broker.ctl("close_all_connections", "maintenance");
        Deadline.await(
            "it comes again",
            Deadline.HEALED,
            () -> held.starts.get() > 1 || has(log, handle.id() + " still runs"));
        assertThat(log.all).noneMatch(line -> line.contains("lost its worker"));
      }
      held.release.complete("done");

      assertThat(handle.get(Deadline.HEALED)).isEqualTo("done");
      Deadline.await(
          "its copy is settled",
          Deadline.TASK,
          () -> held.starts.get() > 1 || has(log, "redelivery is dropped"));
      assertThat(held.starts).hasValue(1);
    }
    allIsWell();
  }

  /** RabbitMQ ends the channels of a connection one by one, and only then tells its client. */
  @Test
  @SuppressWarnings("try") // the worker only has to run
  void aRedeliveryOnAConnectionThatIsBeingClosedCountsNoLoss() throws Exception {
    String uri = broker.newVirtualHost();
    Held held = new Held();
    held.release.complete("done");
    try (Warren client = Warren.connect(uri);
        AmqpProxy proxy = new AmqpProxy(broker);
        LogLines log = new LogLines("dev.warren.worker")) {
      workerOf(held, uri).close(); // declares the queue
      AsyncResult<String> handle = client.pool().applyAsync(TaskRef.of("held", String.class));
      try (PlainAmqp amqp = PlainAmqp.to(uri)) {
        Deadline.await("the task waits", Deadline.TASK, () -> amqp.count("tasks") == 1);
        amqp.look("tasks");
      }
      proxy.toClient(
          AmqpProxy.changing(
              frame -> frame.is(Method.CHANNEL_FLOW_OK) ? Frame.connectionForced() : frame));

      try (Worker own = workerOf(held, proxy.before(uri))) {
        assertThat(handle.get(Deadline.HEALED)).isEqualTo("done");
      }

      assertThat(log.all).noneMatch(line -> line.contains("lost its worker"));
      assertThat(held.starts).hasValue(1);
    }
  }

  /** The worker that gets the task next has seen nothing of the close. */
  @ParameterizedTest
  @ValueSource(strings = {"held", "held.durable"})
  @SuppressWarnings("try") // the workers only have to run
  void aLastAttemptOutlivesTheCloseOfItsOwnWorkersConnections(String name) throws Exception {
    String uri = broker.newVirtualHost();
    broker.ctl("add_user", name, "secret");
    broker.ctl(
        "set_permissions", "-p", URI.create(uri).getPath().substring(1), name, ".*", ".*", ".*");
    Held held = new Held();
    try (EmbeddedProducer engine = ProducerProcess.on(uri).queue("tasks").startEmbedded();
        Warren client = Warren.connect(uri);
        AmqpProxy toLost = new AmqpProxy(broker);
        AmqpProxy toClosed = new AmqpProxy(broker);
        Worker lost = workerOf(held, toLost.before(uri));
        LogLines log = new LogLines("dev.warren.worker")) {
      TaskId<String> id = client.stored().enqueue(TaskRef.of(name, String.class).with());
      Deadline.await("it runs", Deadline.TASK, () -> held.starts.get() == 1);
      toLost.close();
      try (Worker closed =
          workerOf(held, toClosed.before(uri).replaceFirst("//(.*@)?", "//" + name + ":secret@"))) {
        Deadline.await("its last attempt runs", Deadline.TASK, () -> held.starts.get() == 2);
        try (Worker next = workerOf(held, uri)) {
          toClosed.toBroker((frame, onward) -> {
            if (frame.text().contains("PLAIN")) { // it logs in again
              Deadline.await("the next has it", Deadline.TASK, () -> has(log, "has lost 2"));
            }
            onward.send(
                frame.is(AmqpProxy.Method.BASIC_CONSUME) // so that it does not get the task back
                    ? frame.with(frame.text().replace("\11tasks.due", "\5tasks"))
                    : frame);
          });

          broker.ctl("close_all_user_connections", name, "maintenance");

          Deadline.await("the next has it", Deadline.TASK, () -> has(log, "has lost 2"));
          assertThat(client.stored().find(id).orElseThrow().attempts())
              .as("no claim voids the run that goes on")
              .isLessThan(3);

          Deadline.await(
              "it is judged", Deadline.TASK, () -> held.starts.get() > 2 || has(log, "2 times"));
          held.release.complete("done");
          assertThat(log.all.toString()).contains("does not count").doesNotContain("2 times");
          assertThat(client.stored().result(id).get(Deadline.TASK)).isEqualTo("done");
        }
      }
    }
  }

  /** As when a limit of connections leaves a worker only one of its two. */
  @Test
  @SuppressWarnings("try") // the worker only has to run
  void aWorkerThatCannotPublishGivesItsMessagesBackAndTakesNoneUntilItCan() throws Exception {
    String uri = broker.newVirtualHost();
    List<String> queues = List.of("tasks", "warren.delay.1s", "warren.replies.retry");
    try (AmqpProxy proxy = new AmqpProxy(broker);
        PlainAmqp amqp = PlainAmqp.to(uri);
        Worker worker = workerOf(new Held(), proxy.before(uri));
        LogLines log = new LogLines("dev.warren.rabbit")) {
      IntSupplier consumed = () -> (int) queues.stream().filter(q -> amqp.consumers(q) > 0).count();
      Deadline.await("it declares", Deadline.TASK, () -> queues.stream().allMatch(amqp::exists));
      Deadline.await("it consumes", Deadline.TASK, () -> consumed.getAsInt() == queues.size());

      proxy.toBroker((frame, onward) -> {
        if (frame.is(Method.BASIC_PUBLISH) || frame.text().contains("warren-worker.publish")) {
          throw new IOException("too many connections");
        }
        onward.send(frame);
      });

      Deadline.await("its consumers are gone", Deadline.HEALED, () -> consumed.getAsInt() == 0);
      Deadline.await(
          "it has tried to consume",
          Deadline.HEALED,
          () -> consumed.getAsInt() > 0 || has(log, "takes no messages"));
      assertThat(consumed.getAsInt()).isZero();
      proxy.toBroker(AmqpProxy.UNCHANGED);
      Deadline.await(
          "it consumes again", Deadline.HEALED, () -> consumed.getAsInt() == queues.size());
    }
  }

  /** Its heartbeats go on, because they use the other connection. */
  @Test
  @SuppressWarnings("try") // the worker only has to run
  void aWorkerThatCannotConsumeIsListedAsAProblemUntilItCan() throws Exception {
    String uri = broker.newVirtualHost();
    try (AmqpProxy proxy = new AmqpProxy(broker);
        Worker worker = workerOf(new Held(), proxy.before(uri));
        EmbeddedProducer engine = ProducerProcess.on(uri).startEmbedded()) {
      BooleanSupplier isListed =
          () -> engine.rest().get("/api/v1/overview").json().toString().contains("max-connections");

      proxy.toBroker((frame, onward) -> {
        if (frame.text().contains("warren-worker.consume")) {
          throw new IOException("too many connections");
        }
        onward.send(frame);
      });
      proxy.disconnect();

      Deadline.await("it is listed", Deadline.HEALED, isListed::getAsBoolean);
      proxy.toBroker(AmqpProxy.UNCHANGED);
      Deadline.await("it is not listed", Deadline.HEALED, () -> !isListed.getAsBoolean());
    }
  }

  private static Worker workerOf(Held held, String uri) {
    return Worker.builder(uri)
        .register(held)
        .properties(WorkerProperties.defaults().withConcurrency(4).withMaxLostAttempts(2))
        .start();
  }

  private static boolean has(LogLines log, String text) {
    return log.all.toString().contains(text);
  }

  /** The broker would throw out the oldest tasks of a full queue, which are those that run. */
  @Test
  void aCrashThrowsNoTaskOutOfAFullQueue() throws Exception {
    String full = TestBroker.uniqueName("full");
    Journal journal = Journal.in(folder);
    Map<String, AsyncResult<String>> handles = new LinkedHashMap<>();
    try (EmbeddedWorker busy =
        WorkerProcess.on(broker.uri())
            .queue(full)
            .concurrency(SLOTS)
            .set("warren.queues." + full + ".max-length", FEW)
            .running(JournalWorker.class)
            .startEmbedded()) {
      warren.pool(full);
      broker.restart(); // as above
      Deadline.await("it takes tasks again", Deadline.HEALED, busy::isReady);
      for (int i = 0; i < SLOTS; i++) {
        handles.put("full" + i, submit(full, "full" + i));
      }
      Deadline.await("all slots run", Deadline.TASK, () -> journal.begun().size() == SLOTS);
      for (int i = SLOTS; i < SLOTS + FEW; i++) {
        handles.put("full" + i, submit(full, "full" + i));
      }

      broker.kill9();
      broker.start();

      for (var handle : handles.entrySet()) {
        assertThat(handle.getValue().get(Deadline.HEALED)).isEqualTo(handle.getKey());
      }
      try (PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
        assertThat(amqp.count(full + ".dead")).isZero();
      }
    }
    allIsWell();
  }

  private AsyncResult<String> submit(String queue, String key) {
    String file = Journal.in(folder).file();
    AsyncResult<String> handle = warren.pool(queue).applyAsync(WORK, file, key, LONG_MILLIS);
    handle.acceptance().join(); // the publish timeout bounds it
    return handle;
  }

  private void allComeBackAfter(Runnable fault) throws Exception {
    Journal journal = Journal.in(folder);
    Map<String, String> posted = new LinkedHashMap<>();
    Map<String, AsyncResult<String>> handles = new LinkedHashMap<>();
    for (int i = 0; i < TASKS; i++) {
      posted.put(tasks.accepted(Journal.TASK, journal.file(), "rest" + i, MILLIS), "rest" + i);
      handles.put(
          "lib" + i, warren.pool(QUEUE).applyAsync(WORK, journal.file(), "lib" + i, MILLIS));
    }
    Deadline.await("some have run", Deadline.TASK, () -> journal.ended().size() > 4);

    fault.run();

    for (var handle : handles.entrySet()) {
      assertThat(handle.getValue().get(Deadline.HEALED)).isEqualTo(handle.getKey());
    }
    posted.forEach((id, key) -> {
      JsonNode done = tasks.awaitDone(id, Deadline.HEALED);
      assertThat(done.path("state").asString()).isEqualTo("SUCCEEDED");
      assertThat(done.path("result").asString()).isEqualTo(key);
    });
    allIsWell();
  }

  @Test
  void aFrozenBrokerIsAnsweredInTimeAndAllGoesOnAfterwards() {
    broker.freeze();
    try {
      Rest.Answer answer = post("frozen");
      assertThat(answer.status()).as("stored, or refused").isIn(202, 503);
      assertThat(answer.took()).isLessThan(BOUND);
      Deadline.await("the producer is not ready", Deadline.HEALED, () -> !producer.isReady());
      Rest.Answer later = post("later");
      assertThat(later.status()).isEqualTo(503);
      assertThat(later.took()).isLessThan(SOON);
      Rest.Answer queue = producer.rest().get("/api/v1/queues/" + QUEUE);
      assertThat(queue.status()).isEqualTo(503);
      assertThat(queue.took()).isLessThan(BOUND);
    } finally {
      broker.thaw();
    }
    allIsWell();
  }

  @Test
  void aBrokerShortOfMemoryIsSaidAtOnceAndReadingGoesOn() {
    String done = tasks.accepted(Journal.TASK, Journal.in(folder).file(), "before", 1);
    tasks.awaitDone(done, Deadline.TASK);
    Warren impatient =
        Warren.connect(
            broker.uri(), WarrenSettings.defaults().withPublishTimeout(Duration.ofSeconds(2)));
    TaskId<Object> id = TaskId.of(done);
    assertThat(impatient.stored().find(id)).isPresent();
    String running = tasks.accepted(Journal.TASK, Journal.in(folder).file(), "running", 3_000);
    broker.ctl("set_vm_memory_high_watermark", "0");
    try {
      Deadline.await("the producer is not ready", Deadline.TASK, () -> !producer.isReady());

      Rest.Answer blocked = post("blocked");

      assertThat(blocked.status()).isEqualTo(503);
      assertThat(blocked.problem()).isEqualTo("broker-blocked");
      assertThat(Integer.parseInt(blocked.header("retry-after"))).isPositive();
      assertThat(blocked.took()).isLessThan(SOON);
      assertThat(tasks.get(done).json().path("result").asString()).isEqualTo("before");
      assertThat(tasks.queue(QUEUE).path("name").asString()).isEqualTo(QUEUE);
      assertThatThrownBy(() -> impatient.stored().result(id).get(Deadline.TASK))
          .hasMessageContaining("memory");
    } finally {
      broker.ctl("set_vm_memory_high_watermark", "0.6");
      impatient.close();
    }
    assertThat(tasks.awaitDone(running, Deadline.HEALED).path("result").asString())
        .isEqualTo("running");
    assertThat(Journal.in(folder).begun())
        .as("a refusal means that it does not run")
        .doesNotContain("blocked");
    allIsWell();
  }

  private Rest.Answer post(String key) {
    return tasks.post(Journal.TASK, Journal.in(folder).file(), key, 1);
  }

  /** The same processes take, run and answer tasks again. */
  private void allIsWell() {
    producer.awaitReady();
    worker.awaitReady();
    String id =
        TaskApi.id(
            Deadline.awaitValue(
                "a task is accepted again",
                Deadline.HEALED,
                () -> {
                  Rest.Answer answer = post("after");
                  return answer.status() == 202 ? answer : null;
                }));
    assertThat(tasks.awaitDone(id, Deadline.HEALED).path("state").asString())
        .isEqualTo("SUCCEEDED");
  }
}
