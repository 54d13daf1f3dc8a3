package dev.warren.it.broker;

import static dev.warren.it.broker.BrokerTasks.NOTE;
import static dev.warren.it.broker.BrokerTasks.NOTES;
import static dev.warren.it.broker.BrokerTasks.PRIORITY;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.AsyncResult;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.AmqpProxy.Method;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerUris;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What differs between versions of RabbitMQ. A proxy stands in for the behaviour of 4.3. */
class BrokerVersionsTest {

  private static final Pattern VERSION = Pattern.compile("(?s)(\\x07versionS.{4})([0-9.]+)");

  private final TestBroker server = TestBroker.shared();
  private final String queue = TestBroker.uniqueName("versions");
  @AutoClose private final AmqpProxy proxy = new AmqpProxy(server);

  /** From 4.0 on, a quorum queue lets urgent messages overtake, and a level is a quorum queue. */
  @Test
  void aMessageWaitsInItsDelayLevelWithoutAPriority() throws Exception {
    String uri = server.newVirtualHost();
    BrokerUris uris = BrokerUris.parse(uri);
    try (Broker broker =
            new Broker(uris.factory(), uris.addresses(), WarrenSettings.defaults(), "levels");
        PlainAmqp amqp = PlainAmqp.to(uri)) {
      assertThat(broker.start()).isNull();
      Deadline.await("it is up", Deadline.TASK, () -> broker.state() == Broker.State.UP);
      for (int priority = 0; priority < 10; priority++) {
        BasicProperties properties = new BasicProperties.Builder().priority(priority).build();
        byte[] body = {(byte) priority};
        broker.delays().publish(queue, Duration.ofSeconds(40), properties, body).get();
      }

      assertThat(amqp.takeAll("warren.delay.32s"))
          .allMatch(one -> one.getProps().getPriority() == null)
          .map(one -> (int) one.getBody()[0])
          .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
    }
  }

  @Test
  void aDelayedTaskHasItsPriorityWhenItRuns() throws Exception {
    try (EmbeddedWorker worker = worker(server.uri()).startEmbedded();
        Warren warren = Warren.connect(server.uri())) {
      AsyncResult<String> later =
          warren
              .pool(queue)
              .applyAsync(PRIORITY.with().priority(7).countdown(Duration.ofSeconds(2)));

      assertThat(later.get(Deadline.TASK)).as(worker.name()).isEqualTo("7");
    }
  }

  /** There a message without a priority counts as 4, and would run before priorities 1 to 3. */
  @Test
  void on43ATaskWithoutAPriorityHasTheLowest() throws Exception {
    proxy.toClient(AmqpProxy.changing(BrokerVersionsTest::of43));
    try (Warren warren = Warren.connect(proxy.before(server.uri()));
        PlainAmqp amqp = PlainAmqp.to(server.uri())) {
      warren.pool(queue).applyAsync(PRIORITY.with()).acceptance().join();
      warren.pool(queue).applyAsync(PRIORITY.with().priority(2)).acceptance().join();

      assertThat(amqp.takeAll(queue))
          .map(one -> one.getProps().getPriority())
          .containsExactly(0, 2);
    }
  }

  @Test
  void on43AConsumerTimeOutIsNoDeletedQueueAndEndsTheDeliveries() throws Exception {
    AtomicReference<Callable<Void>> timeOut = new AtomicReference<>();
    proxy.toClient((frame, onward) -> {
      if (frame.is(Method.BASIC_DELIVER) && frame.shortString(4).startsWith(queue + "#")) {
        timeOut.compareAndSet(null, () -> send(onward, frame.cancellation()));
      }
      onward.send(of43(frame));
    });
    try (EmbeddedWorker worker =
            worker(proxy.before(server.uri()))
                .set("warren.queues." + queue + ".type", "quorum")
                .startEmbedded();
        Warren warren = Warren.connect(server.uri())) {
      AsyncResult<String> slow = warren.pool(queue).applyAsync(NOTE, queue, 4);
      Deadline.await("it runs", Deadline.TASK, () -> NOTES.contains(queue));

      timeOut.get().call();

      assertThat(slow.get(Deadline.TASK)).isEqualTo(queue);
      assertThat(worker.log()).contains("consumer_timeout").doesNotContain("was deleted");
      assertThat(warren.pool(queue).apply(NOTE, "next", 0)).isEqualTo("next");
    }
  }

  private static Void send(AmqpProxy.Pipe pipe, AmqpProxy.Frame frame) throws IOException {
    pipe.send(frame);
    return null;
  }

  private WorkerProcess.Spec worker(String uri) {
    return WorkerProcess.on(uri).running(BrokerTasks.class).queue(queue);
  }

  private static AmqpProxy.Frame of43(AmqpProxy.Frame frame) {
    return frame.is(Method.CONNECTION_START)
        ? frame.with(
            VERSION
                .matcher(frame.text())
                .replaceFirst(found -> "$1" + "4.3.5555".substring(0, found.group(2).length())))
        : frame;
  }
}
