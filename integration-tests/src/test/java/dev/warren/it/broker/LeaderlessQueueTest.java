package dev.warren.it.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.BoundedQueue;
import dev.warren.QueueSettings;
import dev.warren.QueueType;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.AmqpProxy.Method;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.LogLines;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.core.type.TypeReference;

/** A crash of RabbitMQ can leave a quorum queue or a stream declared, but without any member. */
@Tag(Ci.SLOW)
class LeaderlessQueueTest {
  private static final TaskRef<Integer> COUNT = TaskRef.of("text.word_count", Integer.class);
  private static final String LEVEL = "warren.delay.4s";
  private static final TypeReference<Integer> INTEGER = new TypeReference<>() {};

  @AutoClose private final TestBroker broker = TestBroker.own();

  @Test
  void aWorkerGoesRoundADelayLevelWithoutALeaderAndReportsItUntilItIsDeleted() throws Exception {
    try (EmbeddedWorker first = WorkerProcess.on(broker.uri()).startEmbedded()) {
      awaitConsumer(first);
    }
    removeMember(LEVEL);

    try (EmbeddedWorker worker = WorkerProcess.on(broker.uri()).startEmbedded();
        EmbeddedProducer producer = ProducerProcess.on(broker.uri()).startEmbedded();
        Warren warren = Warren.connect(broker.uri())) {
      // It enters the level of 8 s, and would go on to the broken one.
      TaskCall<Integer> delayed = COUNT.with("two words").countdown(Duration.ofSeconds(14));
      Deadline.await(
          "the problem is listed",
          Deadline.HEALED,
          () -> producer.rest().get("/api/v1/overview").json().toString().contains("no leader"));
      assertThat(warren.pool().applyAsync(delayed).get(Deadline.HEALED)).isEqualTo(2);

      broker.ctl("delete_queue", LEVEL);
      awaitConsumer(worker);
      assertThat(worker.log()).containsOnlyOnce("connection lost");
    }
  }

  /** The broker may reset such a consumer's connection without naming the queue. */
  @Test
  void aWorkerFindsQueuesThatDoNotAnswerItsConsumersWithoutBeingTold() throws Exception {
    List<String> silent = List.of(LEVEL, "warren.replies.retry", "broken");
    WorkerProcess.Spec ofBoth =
        WorkerProcess.on(broker.uri())
            .set("warren.worker.queues", "broken,tasks")
            .set("warren.queues.broken.type", "quorum");
    try (EmbeddedWorker first = ofBoth.startEmbedded()) {
      awaitConsumer(first);
    }
    silent.forEach(this::removeMember);
    broker.restart(); // from now on they answer nothing, not even with an error

    try (WorkerProcess worker = ofBoth.start(); // it never gets ready
        Warren warren = Warren.connect(broker.uri())) {
      Deadline.await(
          "it reports each of them",
          Deadline.HEALED,
          () -> silent.stream().allMatch(queue -> worker.log().contains(queue + "' is not used")));
      assertThat(worker.log()).doesNotContain("connection lost");

      TaskCall<Integer> delayed = COUNT.with("two words").countdown(Duration.ofSeconds(3));
      assertThat(warren.pool().applyAsync(delayed).get(Deadline.HEALED)).isEqualTo(2);
    }
  }

  @Test
  @SuppressWarnings("try") // the worker only has to run
  void aSlotConsumesAQueueWhoseProbeHasPassedWhileTheSlotWasOpening() throws Exception {
    AtomicBoolean isSwallowed = new AtomicBoolean();
    CountDownLatch slotOpens = new CountDownLatch(1);
    CountDownLatch probeEnds = new CountDownLatch(1);
    try (AmqpProxy proxy = new AmqpProxy(broker);
        PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      proxy.toBroker((frame, onward) -> {
        boolean consumes = frame.is(Method.BASIC_CONSUME) && frame.text().contains("tasks");
        if (consumes && isSwallowed.compareAndSet(false, true)) {
          return; // the first consumer of tasks.due
        } else if (consumes && slotOpens.getCount() > 0) {
          slotOpens.countDown();
          probeEnds.await(Deadline.TASK.toSeconds(), TimeUnit.SECONDS);
          Thread.sleep(500); // the probe's result follows its close
        } else if (frame.text().contains("warren-leader-probe")) {
          slotOpens.await(Deadline.TASK.toSeconds(), TimeUnit.SECONDS);
        } else if (frame.is(Method.CONNECTION_CLOSE)) {
          probeEnds.countDown();
        }
        onward.send(frame);
      });

      try (EmbeddedWorker worker = WorkerProcess.on(proxy.before(broker.uri())).startEmbedded()) {
        assertThat(amqp.consumers("tasks.due")).isOne();
      }
    }
  }

  @Test
  void aTakeFromAQueueThatDoesNotAnswerGoesOnOnceItIsDeleted() throws Exception {
    QueueSettings quorum = QueueSettings.bounded(10).withType(QueueType.QUORUM);
    try (Warren first = Warren.connect(broker.uri())) {
      first.queue("items", quorum, INTEGER);
    }
    removeMember("items");
    broker.restart();

    try (LogLines log = new LogLines("dev.warren.rabbit");
        Warren warren = Warren.connect(broker.uri())) {
      BoundedQueue<Integer> items = warren.queue("items", quorum, INTEGER);
      FutureTask<Integer> taken = new FutureTask<>(() -> items.take(Deadline.HEALED));
      new Thread(taken).start();
      Deadline.await(
          "it is reported", Deadline.TASK, () -> log.all.toString().contains("no leader"));

      broker.ctl("delete_queue", "items");
      items.put(1);
      assertThat(taken.get()).isEqualTo(1);
    }
  }

  @Test
  void aTaskForAQueueWithoutALeaderWaitsInTheStoreWhileOtherQueuesGoOn() throws Exception {
    String type = "warren.queues.broken.type";
    WorkerProcess.Spec ofBroken =
        WorkerProcess.on(broker.uri()).queue("broken").set(type, "quorum");
    ofBroken.startEmbedded().close();
    removeMember("broken");
    broker.restart(); // from now on the queue answers nothing, not even with an error

    try (EmbeddedWorker worker = WorkerProcess.on(broker.uri()).startEmbedded();
        EmbeddedProducer producer =
            ProducerProcess.on(broker.uri()).set(type, "quorum").startEmbedded();
        Warren warren = Warren.connect(broker.uri())) {
      StoredTasks tasks = warren.stored();
      TaskId<Integer> waiting = tasks.enqueue(COUNT.with("one").onQueue("broken"));
      Deadline.await(
          "the engine knows", Deadline.HEALED, () -> producer.log().contains("no leader"));
      assertThat(producer.rest().get("/api/v1/overview").json().toString()).contains("no leader");
      awaitSuccess(producer, tasks.enqueue(COUNT.with("one")), worker);

      broker.ctl("delete_queue", "broken");
      try (EmbeddedWorker second = ofBroken.startEmbedded()) {
        awaitSuccess(producer, waiting, second);
      }
    }
  }

  @Test
  void tasksRunWithoutTheStreamsThatACrashHasLeftHalfCreatedUntilTheyAreDeleted() throws Exception {
    List<String> streams = List.of("warren.revoked", "warren.paused");
    WorkerProcess.on(broker.uri()).startEmbedded().close();
    streams.forEach(this::removeWriter);

    try (EmbeddedWorker worker = WorkerProcess.on(broker.uri()).startEmbedded();
        EmbeddedProducer producer = ProducerProcess.on(broker.uri()).startEmbedded();
        Warren warren = Warren.connect(broker.uri());
        PlainAmqp amqp = PlainAmqp.to(broker.uri());
        LogLines client = new LogLines("dev.warren.rabbit")) {
      List<String> ids = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        AsyncResult<Integer> cancelled =
            warren.pool().applyAsync(COUNT.with("one").countdown(Duration.ofMinutes(5)));
        cancelled.acceptance().join();
        cancelled.cancel();
        ids.add(cancelled.id());
        assertThat(warren.pool().applyAsync(COUNT, "two words").get(Deadline.TASK)).isEqualTo(2);
      }
      for (String stream : streams) {
        Deadline.await(
            stream + " is listed",
            Deadline.HEALED,
            () -> producer.rest().get("/api/v1/overview").json().toString().contains(stream));
      }

      for (String stream : streams) {
        broker.ctl("delete_queue", stream);
        Deadline.await(stream + " is back", Deadline.HEALED, () -> amqp.exists(stream));
      }
      List<String> kept = amqp.stream("warren.revoked");
      Deadline.awaitAsserted(
          "the new stream has the cancels",
          Deadline.TASK,
          () -> assertThat(String.join("", kept)).contains(ids));
      assertThat(worker.log().lines().filter(line -> line.contains("connection lost")))
          .hasSize(streams.size())
          .allMatch(line -> line.contains(".publish"));
      assertThat(client.all).filteredOn(line -> line.contains("connection lost")).hasSize(1);
    }
  }

  private void removeWriter(String stream) {
    broker.eval(
        """
        {ok, Queue} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"/">>, queue, <<"%s">>)),
        Id = maps:get(name, amqqueue:get_type_state(Queue)),
        {ok, ok, _} = rabbit_stream_coordinator:process_command({delete_stream, Id, #{}})\
        """
            .formatted(stream));
  }

  private static void awaitSuccess(EmbeddedProducer producer, TaskId<?> id, EmbeddedWorker worker) {
    Deadline.await(
        worker.name() + " has run " + id,
        Deadline.HEALED,
        () ->
            producer
                .rest()
                .get("/api/v1/tasks/" + id)
                .json()
                .path("state")
                .asString("")
                .equals("SUCCEEDED"));
  }

  private void removeMember(String queue) {
    broker.eval("ok = ra:force_delete_server(quorum_queues, {'%2F_" + queue + "', node()})");
  }

  private void awaitConsumer(EmbeddedWorker worker) {
    try (PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      Deadline.await(
          worker.name() + " consumes " + LEVEL,
          Deadline.HEALED,
          () -> amqp.exists(LEVEL) && amqp.consumers(LEVEL) > 0);
    }
  }
}
