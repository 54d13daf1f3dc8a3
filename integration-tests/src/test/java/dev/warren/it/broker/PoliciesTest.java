package dev.warren.it.broker;

import static dev.warren.it.broker.BrokerTasks.LENGTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.AsyncResult;
import dev.warren.QueueSettings;
import dev.warren.QueueType;
import dev.warren.Warren;
import dev.warren.WarrenException.TaskLostException;
import dev.warren.WarrenSettings;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.ShortWaits;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerUris;
import dev.warren.rabbit.deadletter.RabbitDeadLetters;
import dev.warren.rabbit.delay.DelayMover;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.transport.DeadLetter;
import dev.warren.transport.DeadLetters;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Policies that an operator has set for all queues of a virtual host. */
@ExtendWith(ShortWaits.class)
@Tag(Ci.SLOW)
class PoliciesTest {

  private static final int LIMIT = 2;
  private static final int OFTEN = LIMIT + 3;

  private final TestBroker server = TestBroker.shared();
  private final String uri = server.newVirtualHost();
  private final String virtualHost = uri.substring(uri.lastIndexOf('/') + 1);

  @AfterEach
  void removeTheVirtualHost() {
    server.deleteVirtualHost(virtualHost);
  }

  @ParameterizedTest(name = "the reader knows the type: {0}")
  @ValueSource(booleans = {true, false})
  void readingDeadLettersUsesUpNoDeliveryLimit(boolean knowsType) {
    policy("{\"delivery-limit\": " + LIMIT + "}");
    WarrenSettings quorum =
        WarrenSettings.defaults()
            .withQueue("tasks", QueueSettings.AS_IT_IS.withType(QueueType.QUORUM));
    try (Broker declaring = broker(quorum);
        Broker reading = broker(knowsType ? quorum : WarrenSettings.defaults());
        PlainAmqp amqp = PlainAmqp.to(uri)) {
      declaring.declare("tasks");
      for (String body : List.of("one", "two", "three")) {
        amqp.put("tasks.dead", new BasicProperties(), body.getBytes(StandardCharsets.UTF_8));
      }
      DeadLetters deadLetters = new RabbitDeadLetters(reading);
      List<String> keys = keys(deadLetters.list("tasks", 10, 10, all -> true));

      for (int i = 0; i < OFTEN; i++) {
        assertThat(keys(deadLetters.list("tasks", 1, 10, all -> true)))
            .containsExactly(keys.get(0));
        assertThat(deadLetters.find("tasks", keys.get(1), 10)).isNotNull();
        assertThat(deadLetters.dropAll("tasks", 10, letter -> false).left()).isEqualTo(3);
      }

      assertThat(deadLetters.drop("tasks", keys.get(1))).isTrue();
      assertThat(keys(deadLetters.list("tasks", 10, 10, all -> true)))
          .containsExactly(keys.get(0), keys.get(2));
    }
  }

  @Test
  void aDelayedTaskOutlivesMoreMoversThanTheDeliveryLimit() throws Exception {
    policy("{\"delivery-limit\": " + LIMIT + "}");
    try (Broker broker = broker(WarrenSettings.defaults())) {
      BasicProperties task = new BasicProperties.Builder().headers(Map.of("id", "late")).build();
      broker.delays().publish("tasks", Duration.ofHours(3), task, new byte[0]).get();

      for (int i = 0; i < OFTEN; i++) {
        try (DelayMover mover = mover(broker)) {
          Deadline.await(
              "mover " + i + " holds the task",
              Duration.ofSeconds(30),
              () -> !mover.heldOf(Set.of("late")).isEmpty());
        }
      }
    }
  }

  @Test
  void aDelayedTaskWithoutAQueueOutlivesMoreScansThanTheDeliveryLimit() throws Exception {
    policy("{\"delivery-limit\": " + LIMIT + "}");
    try (Broker broker = broker(WarrenSettings.defaults());
        DelayMover mover = mover(broker);
        PlainAmqp amqp = PlainAmqp.to(uri)) {
      Deadline.await("it moves", Deadline.TASK, mover::isMoving);
      BasicProperties plain = new BasicProperties();
      broker.delays().publish("missing", Duration.ofMillis(1), plain, new byte[0]).get();
      Deadline.await("it is kept", Deadline.TASK, () -> amqp.count(DelayQueues.DEAD) == 1);

      for (int i = 0; i < OFTEN; i++) {
        String queue = "marker-" + i; // a scan has run when a task for this queue has left
        BasicProperties marker =
            new BasicProperties.Builder().headers(Map.of("warren_delay_queue", queue)).build();
        amqp.put(DelayQueues.DEAD, marker, new byte[0]);
        broker.declare(queue);
        amqp.awaitOne(queue + ".due", Deadline.TASK);
      }
      broker.declare("missing");

      assertThat(amqp.awaitOne("missing.due", Duration.ofSeconds(30))).isNotNull();
    }
  }

  @Test
  void aTimeToLiveOnTheDelayLevelsIsLoggedAndShownAsAProblem() throws Exception {
    policy("{\"message-ttl\": 2000}");
    try (EmbeddedWorker worker = WorkerProcess.on(uri).running(BrokerTasks.class).startEmbedded();
        EmbeddedProducer producer = ProducerProcess.on(uri).startEmbedded()) {
      Deadline.await(
          "the overview has the problem",
          Deadline.TASK,
          () -> producer.rest().get("/api/v1/overview").body().contains("delays-expire"));

      assertThat(worker.log()).contains("message-ttl", "warren.delay.");
    }
  }

  @Test
  void theHandleOfEachDelayedTaskThatAPolicyHasDeletedEndsAsLost() throws Exception {
    server.ctl(
        "set_policy", "-p", virtualHost, "levels", "^warren\\.delay\\.", "{\"message-ttl\": 2000}");
    try (EmbeddedWorker worker = WorkerProcess.on(uri).running(BrokerTasks.class).startEmbedded();
        Warren warren = Warren.connect(uri)) {
      List<AsyncResult<Integer>> all = new ArrayList<>();
      for (int i = 0; i < 260; i++) { // more than a mover holds of a level
        all.add(warren.pool().applyAsync(LENGTH.with("a").countdown(Duration.ofSeconds(15))));
      }

      Deadline.await(
          worker.name() + " leaves no handle open",
          Deadline.HEALED,
          () -> all.stream().allMatch(AsyncResult::isReady));
      assertThat(all)
          .filteredOn(one -> !one.isSuccessful())
          .isNotEmpty()
          .allSatisfy(one -> assertThatThrownBy(one::get).isInstanceOf(TaskLostException.class));
    }
  }

  /** The pattern of docs/how-to/deploy.md. */
  @Test
  void aPolicyWithTheDocumentedPatternSparesDelayedTasks() throws Exception {
    server.ctl(
        "set_policy",
        "-p",
        virtualHost,
        "others",
        "^(?!warren\\.|tasks($|\\.))",
        "{\"message-ttl\": 1}");
    try (EmbeddedWorker worker = WorkerProcess.on(uri).running(BrokerTasks.class).startEmbedded();
        Warren warren = Warren.connect(uri)) {
      List<AsyncResult<Integer>> all = new ArrayList<>();
      for (int i = 0; i < 260; i++) { // more than a mover holds of a level
        all.add(warren.pool().applyAsync(LENGTH.with("a").countdown(Duration.ofSeconds(7))));
      }

      for (AsyncResult<Integer> one : all) {
        assertThat(one.get(Deadline.TASK)).isEqualTo(1);
      }
      assertThat(worker.log()).doesNotContain("message-ttl");
    }
  }

  private void policy(String definition) {
    server.ctl("set_policy", "-p", virtualHost, "--apply-to", "queues", "all", ".*", definition);
  }

  private Broker broker(WarrenSettings settings) {
    BrokerUris uris = BrokerUris.parse(uri);
    Broker broker = new Broker(uris.factory(), uris.addresses(), settings, "policies");
    assertThat(broker.start()).isNull();
    Deadline.await("it is up", Deadline.TASK, () -> broker.state() == Broker.State.UP);
    return broker;
  }

  private static DelayMover mover(Broker broker) {
    DelayMover mover =
        new DelayMover(broker, Clock.systemUTC(), Duration.ofMinutes(10), id -> false, id -> {});
    mover.start();
    return mover;
  }

  private static List<String> keys(List<DeadLetter> letters) {
    return letters.stream().map(DeadLetter::key).toList();
  }
}
