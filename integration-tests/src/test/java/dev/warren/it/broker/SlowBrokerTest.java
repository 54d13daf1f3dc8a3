package dev.warren.it.broker;

import static dev.warren.it.broker.BrokerTasks.LENGTH;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.AsyncResult;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.client.RabbitWarren;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.AmqpProxy.Method;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerUris;
import dev.warren.rabbit.connection.Channels;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A broker that is slow, or that answers heartbeats and leaves other things unanswered. */
@Tag(Ci.SLOW)
class SlowBrokerTest {

  private final TestBroker server = TestBroker.shared();
  private final String queue = TestBroker.uniqueName("slow");
  @AutoClose private final AmqpProxy proxy = new AmqpProxy(server);
  @AutoClose private final PlainAmqp amqp = PlainAmqp.to(server.uri());

  @AfterEach
  void deleteTheQueue() {
    amqp.delete(queue);
  }

  @Test
  void aBurstThatTakesLongerThanAllTimeOutsIsAcceptedOnce() {
    assertAcceptedOnce(Ci.count(16_000, 100_000), 100);
  }

  @Test
  void aBrokerThatNeedsLongerThanTheTimeOutForOneWindowGetsEachTaskOnce() {
    assertAcceptedOnce(160, 1);
  }

  private void assertAcceptedOnce(int tasks, int tasksPerPause) {
    AtomicInteger publishes = new AtomicInteger();
    proxy.toBroker((frame, onward) -> {
      if (frame.is(Method.BASIC_PUBLISH) && publishes.incrementAndGet() % tasksPerPause == 0) {
        Thread.sleep(50);
      }
      onward.send(frame);
    });
    Duration timeOut = Duration.ofSeconds(6);
    WarrenSettings settings =
        WarrenSettings.defaults().withConfirmTimeout(timeOut).withPublishTimeout(timeOut);
    try (Warren warren = Warren.connect(proxy.before(server.uri()), settings)) {
      WorkerPool pool = warren.pool(queue);
      List<AsyncResult<Integer>> all = new ArrayList<>();
      for (int i = 0; i < tasks; i++) {
        all.add(pool.applyAsync(LENGTH, "a"));
      }

      all.forEach(one -> one.acceptance().join());
      assertThat(amqp.count(queue)).isEqualTo(tasks);
    }
  }

  @Test
  void closeWaitsForTheConfirmsOfTasksWhoseHandlesNobodyReads() {
    proxy.toBroker((frame, onward) -> {
      Thread.sleep(frame.is(Method.BASIC_PUBLISH) ? 2 : 0);
      onward.send(frame);
    });
    Warren warren = Warren.connect(proxy.before(server.uri()));
    for (int i = 0; i < 1_500; i++) {
      warren.pool(queue).applyAsync(LENGTH, "a");
    }

    warren.close();

    assertThat(amqp.count(queue)).isEqualTo(1_500);
    assertThat(warren.unacceptedTasks()).isZero();
  }

  @Test
  void aPoolCostsNoCallToTheBrokerAfterTheFirst() {
    AtomicInteger calls = new AtomicInteger();
    try (Warren warren = Warren.connect(proxy.before(server.uri()))) {
      warren.pool(queue);
      proxy.toBroker((frame, onward) -> {
        if (frame.is(Method.QUEUE_DECLARE) && frame.text().contains(queue)) {
          calls.incrementAndGet();
        }
        onward.send(frame);
      });

      for (int i = 0; i < 20; i++) {
        warren.pool(queue);
      }

      assertThat(calls).hasValue(0);
    }
  }

  /** As a node in the minority of a partition. */
  @Test
  void aClientLeavesANodeThatConfirmsNothing() throws Exception {
    proxy.toClient(AmqpProxy.changing(frame -> frame.is(Method.BASIC_ACK) ? null : frame));
    BrokerUris uris = BrokerUris.parse(proxy.before(server.uri()) + ",127.0.0.1:" + server.port());
    WarrenSettings settings = WarrenSettings.defaults().withConfirmTimeout(Duration.ofSeconds(2));
    try (Broker broker = new Broker(uris.factory(), uris.addresses(), settings, "leaves")) {
      assertThat(broker.start()).isNull();
      assertThat(proxy.connections()).isEqualTo(2);
      try (Warren warren =
          RabbitWarren.on(
              broker,
              new WireFormat(settings.maxMessageBytes()),
              WarrenTelemetry.NONE,
              stored -> stored)) {
        warren.pool(queue).applyAsync(LENGTH, "a").acceptance().join();
      }

      Deadline.await("both connections have left", Deadline.TASK, () -> proxy.connections() == 0);
    }
  }

  /** The broker closes a connection on which an open channel's number is opened again. */
  @Test
  void theNumberOfAChannelWhoseCloseHasNoAnswerIsNotUsedAgain() throws Exception {
    BrokerUris uris = BrokerUris.parse(proxy.before(server.uri()));
    uris.factory().setRequestedChannelMax(3);
    try (Broker broker =
        new Broker(uris.factory(), uris.addresses(), WarrenSettings.defaults(), "numbers")) {
      assertThat(broker.start()).isNull();
      Connection connection = broker.consuming().connection();

      Channel stuck = connection.createChannel();
      proxy.toBroker(AmqpProxy.changing(frame -> frame.is(Method.CHANNEL_CLOSE) ? null : frame));
      Channels.abortQuietly(stuck);
      proxy.toBroker(AmqpProxy.UNCHANGED);

      for (int i = 0; i < 4; i++) {
        Channels.open(connection, fresh -> {}).close();
      }

      assertThat(connection.isOpen()).isTrue();
    }
  }

  @Test
  void aWorkerDeletesTheQueueOfAChordAlthoughItsFirstTryHasNoAnswer() throws Exception {
    AtomicReference<String> results = new AtomicReference<>();
    proxy.toBroker(
        AmqpProxy.changing(frame ->
            frame.is(Method.QUEUE_DELETE) && results.compareAndSet(null, frame.shortString(6))
                ? null
                : frame));
    TaskRef<Object> collect = TaskRef.of("celery.accumulate", Object.class);
    try (EmbeddedWorker worker =
            WorkerProcess.on(proxy.before(server.uri()))
                .running(BrokerTasks.class)
                .queue(queue)
                .startEmbedded();
        Warren warren = Warren.connect(server.uri())) {
      Chord<Object> chord = Chord.of(Group.of(List.of(LENGTH.with("a"))), collect.with());
      warren.pool(queue).applyAsync(chord).get(Deadline.TASK);

      Deadline.await(
          worker.name() + " has deleted the results",
          Deadline.TASK,
          () -> results.get() != null && !amqp.exists(results.get()));
    }
  }
}
