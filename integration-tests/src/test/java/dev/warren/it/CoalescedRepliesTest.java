package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.GetResponse;
import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.wire.CoalescedReplies;
import dev.warren.wire.codec.WireMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Several results in one message, for a Warren client that is ready for them, and for nobody else.
 */
class CoalescedRepliesTest {

  private static final String URI = TestBroker.shared().uri();
  private static final String QUEUE = TestBroker.uniqueName("coalesced");
  private static final TaskRef<Integer> WORD_COUNT = TaskRef.of("text.word_count", Integer.class);
  private static final int MANY = 2_000;

  @AutoClose private static EmbeddedWorker worker;
  @AutoClose private static PlainAmqp amqp;

  @BeforeAll
  static void start() {
    worker = WorkerProcess.on(URI).queue(QUEUE).startEmbedded();
    amqp = PlainAmqp.to(URI);
  }

  @Test
  void resultsThatAreReadyTogetherComeTogetherAndEachOnce() {
    List<WireMessage> messages = repliesTo(Map.of("warren_bundled_replies", true));

    assertThat(messages).hasSizeLessThan(MANY);
    assertThat(ids(messages)).hasSize(MANY).doesNotHaveDuplicates();
  }

  @Test
  void theStartsOfAProducersTasksComeTogetherToo() {
    // A task of under 10 ms would not report its start.
    List<WireMessage> messages =
        repliesTo(
            "demo.sleep",
            "0.02",
            Map.of("warren_bundled_replies", true, "warren_track_started", true));

    assertThat(messages)
        .filteredOn(CoalescedReplies::is)
        .anyMatch(one -> new String(one.body(), StandardCharsets.UTF_8).contains("STARTED"));
  }

  @Test
  void whoDoesNotAskForThatGetsAMessageForEach() {
    List<WireMessage> messages = repliesTo(Map.of());

    assertThat(messages)
        .hasSize(MANY)
        .allSatisfy(one -> assertThat(one.contentType()).isEqualTo("application/json"))
        .extracting(WireMessage::correlationId)
        .doesNotHaveDuplicates();
  }

  @Test
  void oneFailureDoesNotTouchItsNeighbours() throws Exception {
    try (Warren warren = Warren.connect(URI)) {
      WorkerPool pool = warren.pool(QUEUE);
      List<AsyncResult<Integer>> all = new ArrayList<>();
      for (int i = 0; i < MANY; i++) {
        all.add(pool.applyAsync(WORD_COUNT, i % 10 == 3 ? List.of() : "a b"));
      }

      for (int i = 0; i < MANY; i++) {
        AsyncResult<Integer> one = all.get(i);
        if (i % 10 == 3) {
          assertThatThrownBy(() -> one.get(Deadline.TASK)).isInstanceOf(TaskFailedException.class);
        } else {
          assertThat(one.get(Deadline.TASK)).isEqualTo(2);
        }
      }
    }
  }

  @Test
  void aReplyThatCannotBeReadFailsItsTaskAndNoOther() throws Exception {
    String nobodys = TestBroker.uniqueName("nobodys");
    try (Warren warren = Warren.connect(URI)) {
      List<AsyncResult<Integer>> all = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        all.add(warren.pool(nobodys).applyAsync(WORD_COUNT, "a b"));
      }
      String replies = amqp.awaitOne(nobodys, Deadline.TASK).getProps().getReplyTo();

      amqp.put(
          replies,
          new BasicProperties.Builder().contentType("application/x-warren-replies").build(),
          (success(all.get(0).id()) + all.get(1).id() + " {{{\n" + success(all.get(2).id()))
              .getBytes(StandardCharsets.UTF_8));

      assertThat(all.get(0).get(Deadline.TASK)).isEqualTo(2);
      assertThat(all.get(2).get(Deadline.TASK)).isEqualTo(2);
      assertThatThrownBy(() -> all.get(1).get(Deadline.TASK))
          .isInstanceOf(TaskFailedException.class)
          .hasMessageContaining("UnreadableReply");
    }
  }

  @Test
  void aClientThatIsToldNotToAsksForNone() throws Exception {
    String nobodys = TestBroker.uniqueName("nobodys");
    try (Warren warren =
        Warren.connect(URI, WarrenSettings.defaults().withCoalescedReplies(false))) {
      warren.pool(nobodys).applyAsync(WORD_COUNT, "a b");

      assertThat(amqp.awaitOne(nobodys, Deadline.TASK).getProps().getHeaders())
          .doesNotContainKey("warren_bundled_replies");
    }
  }

  private static String success(String id) {
    return id + " {\"task_id\": \"" + id + "\", \"status\": \"SUCCESS\", \"result\": 2}\n";
  }

  /** The replies to many short tasks that waited for their worker, when all have come. */
  private static List<WireMessage> repliesTo(Map<String, Object> headers) {
    return repliesTo("text.word_count", "\"a b\"", headers);
  }

  private static List<WireMessage> repliesTo(
      String task, String argument, Map<String, Object> headers) {
    String queue = TestBroker.uniqueName("waiting");
    String replies = amqp.replyQueue();
    amqp.declare(queue, Map.of());
    for (int i = 0; i < MANY; i++) {
      String id = UUID.randomUUID().toString();
      Map<String, Object> all = CeleryHeaders.of(task, id);
      all.putAll(headers);
      BasicProperties properties =
          new BasicProperties.Builder()
              .contentType("application/json")
              .contentEncoding("utf-8")
              .correlationId(id)
              .replyTo(replies)
              .headers(all)
              .build();
      amqp.put(
          queue, properties, "[[%s], {}, {}]".formatted(argument).getBytes(StandardCharsets.UTF_8));
    }
    List<WireMessage> all = new ArrayList<>();
    try (EmbeddedWorker own = WorkerProcess.on(URI).queue(queue).concurrency(32).startEmbedded()) {
      Deadline.await(
          "all have come",
          Deadline.TASK,
          () -> {
            for (GetResponse one = amqp.take(replies); one != null; one = amqp.take(replies)) {
              all.add(AmqpMessages.read(one.getProps(), one.getBody()));
            }
            return ids(all).size() >= MANY;
          });
      assertThat(own.isAlive()).isTrue();
    }
    return all;
  }

  private static List<String> ids(List<WireMessage> messages) {
    List<String> ids = new ArrayList<>();
    for (WireMessage message : messages) {
      if (CoalescedReplies.is(message)) {
        CoalescedReplies.read(message).forEach(one -> ids.add(one.correlationId()));
      } else {
        ids.add(message.correlationId());
      }
    }
    return ids;
  }
}
