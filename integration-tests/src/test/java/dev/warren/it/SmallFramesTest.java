package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.GetResponse;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A broker whose frames are as small as they may be, and tasks whose headers fill one. */
@Tag(Ci.SLOW)
class SmallFramesTest {

  private static final int FRAME_MAX = 8_192;
  private static final String QUEUE = TestBroker.uniqueName("frames");
  private static final TaskRef<Integer> WORD_COUNT = TaskRef.of("text.word_count", Integer.class);

  @AutoClose private static TestBroker broker;
  @AutoClose private static EmbeddedWorker worker;
  @AutoClose private static PlainAmqp amqp;

  @BeforeAll
  static void start() {
    broker = TestBroker.own();
    broker.eval("application:set_env(rabbit, frame_max, " + FRAME_MAX + ")");
    worker = WorkerProcess.on(broker.uri()).queue(QUEUE).startEmbedded();
    amqp = PlainAmqp.to(broker.uri());
  }

  @AfterAll
  static void theConnectionWasNeverLost() {
    assertThat(worker.log()).doesNotContain("connection lost");
  }

  @Test
  void aTaskThatCannotBePutOffIsDeadLetteredAndTheOthersRun() throws Exception {
    String replies = amqp.replyQueue();
    put("no.such_task", replies);

    GetResponse kept = amqp.awaitOne(QUEUE + ".dead", Deadline.TASK);
    assertThat(String.valueOf(kept.getProps().getHeaders().get("x-warren-reason")))
        .isEqualTo("headers-too-large");
    assertThat(new String(amqp.awaitOne(replies, Deadline.TASK).getBody(), StandardCharsets.UTF_8))
        .contains("FAILURE");
    try (Warren warren = Warren.connect(broker.uri())) {
      assertThat(warren.pool(QUEUE).applyAsync(WORD_COUNT, "a b").get(Deadline.TASK)).isEqualTo(2);
    }
  }

  @Test
  void aTaskThatNeedsNoCopyRuns() {
    String replies = amqp.replyQueue();
    put("text.word_count", replies);

    assertThat(new String(amqp.awaitOne(replies, Deadline.TASK).getBody(), StandardCharsets.UTF_8))
        .contains("SUCCESS");
  }

  private static void put(String task, String replyTo) {
    String id = UUID.randomUUID().toString();
    Map<String, Object> headers = CeleryHeaders.of(task, id);
    headers.put("padding", "x".repeat(FRAME_MAX - 1_000));
    BasicProperties properties =
        new BasicProperties.Builder()
            .contentType("application/json")
            .contentEncoding("utf-8")
            .correlationId(id)
            .replyTo(replyTo)
            .headers(headers)
            .build();
    amqp.put(QUEUE, properties, "[[\"a b\"], {}, {}]".getBytes(StandardCharsets.UTF_8));
  }
}
