package dev.warren.it.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.Turn;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends the same random operations to the broker in this process and to RabbitMQ. */
class SameAsRabbitTest {
  private static final int STEPS = 60;

  static IntStream seeds() {
    int first = Math.toIntExact(Turn.seed("warren.fuzz.seed"));
    return IntStream.range(
        first, first + Integer.getInteger("warren.fuzz.times", Ci.count(24, 200)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void randomOperationsGetTheSameAnswersDeliveriesAndErrors(int seed) throws Exception {
    Assumptions.assumeFalse(TestBroker.isInProcess(), "this test needs RabbitMQ");
    ConnectionFactory rabbit = new ConnectionFactory();
    rabbit.setUri(TestBroker.shared().uri());
    rabbit.setAutomaticRecoveryEnabled(false);
    String prefix = TestBroker.uniqueName("same");
    try (InProcessBroker inProcess = new InProcessBroker();
        AmqpSession ours = new AmqpSession(inProcess.factory(), prefix, new Random(seed));
        AmqpSession theirs = new AmqpSession(rabbit, prefix, new Random(seed))) {
      for (int step = 0; step < STEPS; step++) {
        ours.step();
        List<String> expected = ours.seenOnce(() -> inProcess.pendingCallbacks() == 0);
        theirs.step();
        theirs.awaitState(ours);
        List<String> real = theirs.seen();
        assertThat(expected)
            .as(
                "seed %d, step %d; only RabbitMQ has %s",
                seed, step, real.stream().filter(line -> !expected.contains(line)).toList())
            .isEqualTo(real);
      }
    }
  }

  @Test
  void whatTheBrokerInThisProcessLacksIsRefusedByName() throws Exception {
    try (InProcessBroker broker = new InProcessBroker();
        Connection connection = broker.factory().newConnection()) {
      Channel channel = connection.createChannel();
      assertThatThrownBy(channel::txSelect)
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessageContainingAll("Channel.txSelect", "use RabbitMQ");
      assertThatThrownBy(
              () -> channel.queueDeclare("q", true, false, false, Map.of("x-queue-mode", "lazy")))
          .hasMessageContaining("x-queue-mode");
    }
  }

  @Test
  void deadLettersInMemoryAreBoundedAndTheNewestStay() throws Exception {
    try (InProcessBroker broker = new InProcessBroker();
        Connection connection = broker.factory().newConnection()) {
      Channel channel = connection.createChannel();
      channel.queueDeclare("q.dead", true, false, false, Map.of());
      for (int number = 0; number < 20; number++) {
        byte[] body = new byte[1_000_000];
        body[0] = (byte) number;
        channel.basicPublish("", "q.dead", null, body);
      }
      assertThat(channel.messageCount("q.dead")).isEqualTo(8);
      assertThat(channel.basicGet("q.dead", true).getBody()[0]).isEqualTo((byte) 12);
    }
  }
}
