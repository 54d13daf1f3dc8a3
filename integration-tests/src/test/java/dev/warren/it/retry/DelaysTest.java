package dev.warren.it.retry;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ShortWaits;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tasks with an earliest start. */
@ExtendWith(ShortWaits.class)
class DelaysTest {

  private static final String DEAD = "warren.delay.stranded";
  private static final TaskRef<Long> NOW = TaskRef.of("retry.now", Long.class);

  private final String uri = TestBroker.shared().uri();
  private final String queue = TestBroker.uniqueName("delays");

  @AutoClose private EmbeddedWorker worker;
  @AutoClose private Warren warren;
  @AutoClose private PlainAmqp amqp;

  @BeforeEach
  void start() {
    worker = worker().startEmbedded();
    warren = Warren.connect(uri);
    amqp = PlainAmqp.to(uri);
    Deadline.await("levels are there", Deadline.TASK, () -> amqp.exists("warren.delay.4096s"));
  }

  private WorkerProcess.Spec worker() {
    return WorkerProcess.on(uri).queue(queue).running(RetryWorker.class);
  }

  @Test
  void aTaskStartsNotBeforeItsMoment() throws Exception {
    WorkerPool pool = warren.pool(queue);
    List<Instant> etas = new ArrayList<>();
    List<AsyncResult<Long>> handles = new ArrayList<>();
    for (int i = 1; i <= 10; i++) {
      Instant eta = Instant.now().plusMillis(i * 370L);
      etas.add(eta);
      handles.add(pool.applyAsync(NOW.with().notBefore(eta)));
    }

    for (int i = 0; i < handles.size(); i++) {
      assertThat(handles.get(i).get(Deadline.HEALED))
          .isGreaterThanOrEqualTo(etas.get(i).toEpochMilli());
    }
  }

  @Test
  void aCelerysEtaIsKept() throws Exception {
    String replies = amqp.replyQueue();
    Instant eta = Instant.now().plusSeconds(2);
    putDelayed(queue, Duration.ofSeconds(2), replies);

    JsonNode reply = new JsonMapper().readTree(amqp.awaitOne(replies, Deadline.HEALED).getBody());
    assertThat(reply.path("status").asString()).isEqualTo("SUCCESS");
    assertThat(reply.path("result").asLong()).isGreaterThanOrEqualTo(eta.toEpochMilli());
  }

  @Test
  void whatIsDelayedOutlivesAllWorkers() throws Exception {
    worker.close();
    AsyncResult<Long> handle;
    try (WorkerProcess victim = worker().startReady()) {
      handle = warren.pool(queue).applyAsync(NOW.with().countdown(Duration.ofSeconds(4)));
      awaitHeld();
      victim.kill9();
    }

    try (EmbeddedWorker another = worker().startEmbedded()) {
      assertThat(handle.get(Deadline.HEALED)).isPositive();
      assertThat(another.isAlive()).isTrue();
    }
  }

  /** {@code -Dwarren.delays=20000} for more; the lateness is printed. */
  @Test
  void manyAtOnceDoNotDelayEachOther() throws Exception {
    int count = Integer.getInteger("warren.delays", 1_000);
    WorkerPool pool = warren.pool(queue);
    Instant first = Instant.now().plusMillis(5_000 + count * 2L);
    List<Instant> etas = new ArrayList<>();
    List<AsyncResult<Long>> handles = new ArrayList<>();
    for (int i = 0; i < count; i++) { // the last ones first
      Instant eta = first.plusMillis((count - i) * 5L);
      etas.add(eta);
      handles.add(pool.applyAsync(NOW.with().notBefore(eta)));
    }

    long[] late = new long[count];
    for (int i = 0; i < count; i++) {
      late[i] = handles.get(i).get(Duration.ofMinutes(5)) - etas.get(i).toEpochMilli();
    }

    Arrays.sort(late);
    System.out.printf(
        "[delays] %d tasks, one every 5 ms: late by %d ms (median), %d ms (99 %%), %d ms (most)%n",
        count, late[count / 2], late[count * 99 / 100], late[count - 1]);
    assertThat(late[0]).isNotNegative();
    assertThat(late[count - 1]).isLessThan(Deadline.TASK.toMillis());
  }

  @Test
  void whatWasDelayedForAQueueThatIsGoneHoldsUpNoOther() throws Exception {
    Duration soon = Duration.ofMillis(250);
    WorkerPool pool = warren.pool(queue);
    pool.applyAsync(NOW.with().countdown(soon)).get(Deadline.HEALED); // the levels are there now
    String gone = TestBroker.uniqueName("gone");
    long before = amqp.count(DEAD);

    for (int i = 0; i < 1_000; i++) {
      amqp.put("warren.delay.1s", delayedFor(gone, Instant.now()), new byte[1]);
    }

    for (int i = 0; i < 10; i++) {
      pool.applyAsync(NOW.with().countdown(soon)).get(Deadline.HEALED);
    }
    Deadline.await("they are kept", Deadline.TASK, () -> amqp.count(DEAD) >= before + 1_000);
  }

  @Test
  void whatFoundNoQueueIsSentOnWhenTheQueueIsDeclared() throws Exception {
    String late = TestBroker.uniqueName("late");
    String replies = amqp.replyQueue();
    putIn(DEAD, late, Instant.now(), replies);

    try (EmbeddedWorker itsOwn =
        WorkerProcess.on(uri).queue(late).running(RetryWorker.class).startEmbedded()) {
      assertThat(amqp.awaitOne(replies, Deadline.HEALED).getBody()).isNotEmpty();
      assertThat(itsOwn.isAlive()).isTrue();
    }
  }

  /**
   * Workers look at the kept tasks again and again; RabbitMQ 4 drops a message after 20 returns.
   */
  @Test
  void whatFoundNoQueueIsKeptHoweverOftenItIsLookedAt() {
    putIn(DEAD, TestBroker.uniqueName("gone"), Instant.now(), amqp.replyQueue());
    long kept = amqp.count(DEAD);

    for (int i = 0; i < 25; i++) {
      amqp.look(DEAD);
    }

    Deadline.await("all have returned", Deadline.TASK, () -> amqp.count(DEAD) >= kept);
  }

  /** As a worker delays it. */
  private void putIn(String level, String target, Instant due, String replies) {
    String id = UUID.randomUUID().toString();
    BasicProperties delayed = delayedFor(target, due);
    Map<String, Object> headers = new HashMap<>(delayed.getHeaders());
    headers.putAll(Map.of("lang", "py", "task", "retry.now", "id", id));
    amqp.put(
        level,
        delayed
            .builder()
            .contentType("application/json")
            .contentEncoding("utf-8")
            .correlationId(id)
            .replyTo(replies)
            .headers(headers)
            .build(),
        "[[], {}, {}]".getBytes(StandardCharsets.UTF_8));
  }

  private static BasicProperties delayedFor(String queue, Instant due) {
    return new BasicProperties.Builder()
        .headers(
            Map.of(
                "warren_delay_queue", queue,
                "warren_delay_due", due.toEpochMilli(),
                "warren_delay_leaves", due.toEpochMilli()))
        .build();
  }

  @Test
  void whatIsDelayedFindsItsQueueThatWasDeclaredAgain() throws Exception {
    WorkerPool pool = warren.pool(queue);
    AsyncResult<Long> handle = pool.applyAsync(NOW.with().countdown(Duration.ofSeconds(5)));
    awaitHeld();

    amqp.delete(queue + ".due");

    assertThat(handle.get(Deadline.HEALED)).isPositive();
  }

  @Test
  void whatIsDelayedFindsItsQueueThatWasDeclaredAgainWhileNoWorkerRan() throws Exception {
    String another = TestBroker.uniqueName("again");
    String replies = amqp.replyQueue();
    warren.pool(another);
    putIn("warren.delay.4s", another, Instant.now().plusSeconds(4), replies);
    amqp.delete(another);
    amqp.delete(another + ".due");

    try (Warren anew = Warren.connect(uri)) {
      anew.pool(another);
      Deadline.await("it is due", Deadline.TASK, () -> amqp.count(another + ".due") == 1);
    }
  }

  /** In a topic's pattern the second name would be the first one, and many more. */
  @Test
  void aNameThatLooksLikeAPatternIsLiteral() {
    String pattern = queue + ".#";
    String literal = queue + ".a";
    String replies = amqp.replyQueue();
    try (EmbeddedWorker both =
        WorkerProcess.on(uri)
            .set("warren.worker.queues", literal + "," + pattern)
            .running(RetryWorker.class)
            .startEmbedded()) {
      putDelayed(literal, Duration.ofMillis(500), replies);
      putDelayed(pattern, Duration.ofMillis(500), replies);
      putDelayed(literal, Duration.ofSeconds(4), replies);

      Deadline.await("all have run", Deadline.TASK, () -> amqp.count(replies) >= 3);
      assertThat(amqp.count(replies)).isEqualTo(3);
      assertThat(both.isAlive()).isTrue();
    }
  }

  private String putDelayed(String target, Duration countdown, String replies) {
    String id = UUID.randomUUID().toString();
    String eta = Instant.now().plus(countdown).toString();
    amqp.put(
        target,
        new BasicProperties.Builder()
            .contentType("application/json")
            .contentEncoding("utf-8")
            .correlationId(id)
            .replyTo(replies)
            .headers(Map.of("lang", "py", "task", "retry.now", "id", id, "eta", eta, "retries", 0))
            .build(),
        "[[], {}, {}]".getBytes(StandardCharsets.UTF_8));
    return id;
  }

  private void awaitHeld() {
    Deadline.await("it is held", Deadline.TASK, () -> amqp.count(queue) == 0);
  }

  /** A handle that waits for its moment is not looked for among the lost. */
  @Execution(ExecutionMode.CONCURRENT)
  @Test
  void aTaskThatIsDelayedIsNotLost() throws Exception {
    AsyncResult<Long> handle =
        warren.pool(queue).applyAsync(NOW.with().countdown(Duration.ofSeconds(8)));

    assertThat(handle.get(Deadline.HEALED)).isPositive();
  }
}
