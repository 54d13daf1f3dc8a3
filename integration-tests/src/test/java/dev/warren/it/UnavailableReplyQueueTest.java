package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.GetResponse;
import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reply queue that takes no replies holds up nobody but its own caller. */
@Tag(Ci.SLOW)
class UnavailableReplyQueueTest {

  private static final TestBroker BROKER = TestBroker.shared();
  private static final String QUEUE = TestBroker.uniqueName("unavailable");
  private static final TaskRef<Integer> WORD_COUNT = TaskRef.of("text.word_count", Integer.class);
  private static final int MANY = 40;

  /** What its replies may take, after a look at a queue that was refused twice. */
  private static final Duration SOON = Duration.ofSeconds(20);

  @AutoClose private static EmbeddedWorker worker;
  @AutoClose private static PlainAmqp amqp;

  @BeforeAll
  static void start() {
    worker = WorkerProcess.on(BROKER.uri()).queue(QUEUE).startEmbedded();
    amqp = PlainAmqp.to(BROKER.uri());
  }

  @Test
  void otherCallersGetTheirResultsMeanwhile() throws Exception {
    String full = fullReplyQueue();
    submit(full);

    try (Warren warren = Warren.connect(BROKER.uri())) {
      AsyncResult<Integer> others = warren.pool(QUEUE).applyAsync(WORD_COUNT, "a b");

      assertThat(others.get(SOON)).isEqualTo(2);
    }
  }

  @Test
  void itsTasksAreAcknowledgedMeanwhile() {
    String queue = TestBroker.uniqueName("unavailable");
    String full = fullReplyQueue();
    try (EmbeddedWorker own = WorkerProcess.on(BROKER.uri()).queue(queue).startEmbedded()) {
      submit(queue, full);

      Deadline.await(
          "none waits and none is unacknowledged",
          Deadline.TASK,
          () -> own.log().contains("rejects replies") && BROKER.messages("/", queue) == 0);
    }
  }

  @Test
  void itsRepliesComeOnceItTakesThem() {
    String full = fullReplyQueue();
    Set<String> ids = submit(full);
    Deadline.await("it is told", Deadline.TASK, () -> worker.log().contains(warning(full)));

    Set<String> answered = new HashSet<>();
    Deadline.await(
        "all have come",
        Deadline.HEALED,
        () -> {
          for (GetResponse one = amqp.take(full); one != null; one = amqp.take(full)) {
            answered.add(String.valueOf(one.getProps().getCorrelationId()));
            assertThat(one.getProps().getHeaders() == null ? Map.of() : one.getProps().getHeaders())
                .doesNotContainKeys("warren_reply_to", "warren_reply_until", "warren_reply_task");
          }
          return answered.containsAll(ids);
        });
  }

  @Test
  void oneLineTellsWhichItIs() {
    String full = fullReplyQueue();
    submit(full);
    Deadline.await("it is told", Deadline.TASK, () -> worker.log().contains(warning(full)));
    Deadline.await("all have run", Deadline.TASK, () -> amqp.count(QUEUE) == 0);

    assertThat(worker.log().split("'" + full + "'", -1)).hasSize(2);
  }

  @Test
  void aClientWhoseQueueWasFullGetsItsResultAndLosesNoTask() throws Exception {
    try (Warren warren = Warren.connect(BROKER.uri())) {
      String nobodys = TestBroker.uniqueName("nobodys");
      warren.pool(nobodys).applyAsync(WORD_COUNT, "x");
      String replies = amqp.awaitOne(nobodys, Deadline.TASK).getProps().getReplyTo();
      String policy = TestBroker.uniqueName("full");
      BROKER.ctl(
          "set_policy",
          policy,
          "^" + replies.replace(".", "\\.") + "$",
          "{\"max-length\": 0, \"overflow\": \"reject-publish\"}");
      AsyncResult<Integer> result;
      try {
        result = warren.pool(QUEUE).applyAsync(WORD_COUNT, "a b");
        Deadline.await("it is told", Deadline.TASK, () -> worker.log().contains(warning(replies)));
      } finally {
        BROKER.ctl("clear_policy", policy);
      }

      assertThat(result.get(Deadline.HEALED)).isEqualTo(2);
    }
  }

  private static String warning(String queue) {
    return "reply queue '" + queue + "' rejects replies";
  }

  /** A queue that rejects what comes, until one message was taken out of it. */
  private static String fullReplyQueue() {
    String queue = TestBroker.uniqueName("full");
    amqp.declare(
        queue, Map.of("x-max-length", 1, "x-overflow", "reject-publish", "x-expires", 300_000));
    amqp.put(queue, new BasicProperties(), new byte[0]);
    return queue;
  }

  private static Set<String> submit(String replyTo) {
    return submit(QUEUE, replyTo);
  }

  private static Set<String> submit(String queue, String replyTo) {
    Set<String> ids = new LinkedHashSet<>();
    for (int i = 0; i < MANY; i++) {
      String id = UUID.randomUUID().toString();
      ids.add(id);
      BasicProperties properties =
          new BasicProperties.Builder()
              .contentType("application/json")
              .contentEncoding("utf-8")
              .correlationId(id)
              .replyTo(replyTo)
              .headers(CeleryHeaders.of("text.word_count", id))
              .build();
      amqp.put(queue, properties, "[[\"a b\"], {}, {}]".getBytes(StandardCharsets.UTF_8));
    }
    return ids;
  }
}
