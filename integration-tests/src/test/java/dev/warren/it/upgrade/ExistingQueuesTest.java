package dev.warren.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.QueueSettings;
import dev.warren.QueueType;
import dev.warren.Warren;
import dev.warren.WarrenException.TopologyMismatchException;
import dev.warren.WarrenSettings;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A default applies to a new queue. An existing queue is used as it is. */
class ExistingQueuesTest {

  private static final QueueSettings BY_DEFAULT = QueueSettings.AS_IT_IS.withDefaultMaxLength(3);

  private final String uri = TestBroker.shared().uri();
  private final String queue = TestBroker.uniqueName("existing");
  @AutoClose private final PlainAmqp amqp = PlainAmqp.to(uri);

  @Test
  void aNewQueueGetsTheDefaultBound() {
    assertThat(boundWith(BY_DEFAULT)).isEqualTo(3);

    assertThat(boundWith(QueueSettings.bounded(3))).as("the broker agrees").isEqualTo(3);
    assertThat(boundWith(BY_DEFAULT)).as("at the next start").isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"0, CLASSIC", "7, CLASSIC", "0, QUORUM"})
  void anExistingQueueKeepsItsBound(int bound, QueueType type) {
    QueueSettings before = QueueSettings.bounded(bound).withType(type);
    boundWith(before);

    assertThat(boundWith(BY_DEFAULT)).isNull();
    assertThat(boundWith(BY_DEFAULT.withType(type))).isNull();
  }

  @Test
  void aSettingThatContradictsTheQueueIsRefused() {
    boundWith(QueueSettings.AS_IT_IS);

    assertThatThrownBy(() -> boundWith(BY_DEFAULT.withMaxLength(3)))
        .isInstanceOf(TopologyMismatchException.class);
    assertThatThrownBy(() -> boundWith(BY_DEFAULT.withType(QueueType.QUORUM)))
        .isInstanceOf(TopologyMismatchException.class);
  }

  @Test
  void aProducerKeepsItsClassicResultQueueBesideAQuorumQueue(@TempDir Path data) {
    ProducerProcess.Spec producer =
        ProducerProcess.on(uri)
            .data(data)
            .queue(queue)
            .set("warren.queues." + queue + ".type", "quorum");
    producer.set("warren.producer.result-queue-type", "classic").startEmbedded().close();

    try (EmbeddedProducer again =
        producer.set("warren.producer.result-queue-type", "").startEmbedded()) {
      assertThat(again.isReady()).isTrue();
    }
  }

  /** The clients of the first release read only {@code exc_type}. */
  @ParameterizedTest
  @CsvSource({
    "warren.reply., IllegalArgumentException",
    "warren.results., IllegalArgumentException",
    "python., ValueError"
  })
  void eachCallerSeesTheExceptionNamesOfItsLanguage(String replies, String name) {
    String id = UUID.randomUUID().toString();
    amqp.declare(replies + id, Map.of("x-expires", 600_000));
    try (EmbeddedWorker worker = WorkerProcess.on(uri).queue(queue).startEmbedded()) {
      amqp.put(
          queue,
          new BasicProperties.Builder()
              .contentType("application/json")
              .replyTo(replies + id)
              .headers(Map.of("task", "demo.sleep", "id", id))
              .build(),
          "[[-1], {}, {}]".getBytes(StandardCharsets.UTF_8));

      byte[] reply = amqp.awaitOne(replies + id, Deadline.TASK).getBody();

      assertThat(new String(reply, StandardCharsets.UTF_8))
          .containsPattern("\"exc_type\":\"[\\w.]*" + name);
      assertThat(worker.isAlive()).isTrue();
    }
  }

  private @Nullable Integer boundWith(QueueSettings settings) {
    try (Warren warren =
        Warren.connect(uri, WarrenSettings.defaults().withQueue(queue, settings))) {
      return warren.pool(queue).queue().maxLength();
    }
  }
}
