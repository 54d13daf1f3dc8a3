package dev.warren.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.GetResponse;
import dev.warren.AsyncResult;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.journal.Journal;
import dev.warren.it.journal.JournalWorker;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.LogLines;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks that are cancelled where no worker was, on a broker that goes away meanwhile. */
@Tag(Ci.SLOW)
class CancelAheadTest {

  private static final TaskRef<String> WORK = TaskRef.of(Journal.TASK, String.class);
  private static final String REVOKED = "warren.revoked";

  private final String queue = TestBroker.uniqueName("cancel");

  @AutoClose private final TestBroker broker = TestBroker.own();
  @AutoClose private final Warren warren = Warren.connect(broker.uri());

  @TempDir private Path folder;

  @Test
  void whatIsCancelledBeforeThereWasAWorkerOrWhileTheBrokerIsAwayNeverRuns() throws Exception {
    Journal journal = Journal.in(folder);
    AsyncResult<String> early = submit(journal, "early");
    AsyncResult<String> away = submit(journal, "away");
    early.acceptance().join();
    away.acceptance().join();

    early.cancel();
    broker.stop();
    away.cancel();
    broker.start();
    Deadline.awaitAsserted( // the stream comes back later than its broker
        "the broker was told",
        Deadline.HEALED,
        () -> assertThatNoException().isThrownBy(() -> awaitRevoked(early.id(), away.id())));

    AsyncResult<String> last = submit(journal, "last");
    try (EmbeddedWorker worker =
        WorkerProcess.on(broker.uri()).queue(queue).running(JournalWorker.class).startEmbedded()) {
      assertThat(last.get(Deadline.HEALED)).isEqualTo("last");
      assertThat(worker.isAlive()).isTrue();
    }
    assertThat(journal.begun()).containsExactly("last");
  }

  private void awaitRevoked(String... ids) {
    try (PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      List<String> told = amqp.stream(REVOKED);
      Deadline.awaitAsserted(
          "the stream has them",
          Deadline.TASK,
          () -> assertThat(String.join("", told)).contains(ids));
    }
  }

  @Test
  void aRevocationThatOnlyTheConnectedWorkersHaveGotIsSentAgain() {
    try (PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      amqp.declare(REVOKED, Map.of("x-max-length", 1, "x-overflow", "reject-publish"));
      Journal journal = Journal.in(folder);
      cancelled(submit(journal, "takes the only place"));
      Deadline.await("the queue is full", Deadline.TASK, () -> amqp.count(REVOKED) == 1);
      String commands = amqp.listen("celery.pidbox");

      String id = cancelled(submit(journal, "refused"));
      Deadline.await(
          "workers are told", Deadline.TASK, () -> text(amqp.take(commands)).contains(id));

      Deadline.await("it is kept", Deadline.TASK, () -> text(amqp.take(REVOKED)).contains(id));
    }
  }

  @Test
  void aCancelDeclaresTheStreamAgainAfterItWasDeleted() {
    try (PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      for (String key : List.of("before", "after")) {
        String id = cancelled(submit(Journal.in(folder), key));
        Deadline.await("the stream exists", Deadline.TASK, () -> amqp.exists(REVOKED));
        awaitRevoked(id);
        amqp.delete(REVOKED);
      }
    }
  }

  @Test
  void theCancelOfAUserWhoMayNotDeclareTheStreamIsKeptOnceItExists() {
    broker.addAccount("client", "secret");
    broker.grant("/", "client", "^(?!warren\\.revoked$).*", ".*", ".*");
    try (Warren client = Warren.connect(broker.uri("client", "secret"));
        LogLines log = new LogLines("dev.warren.control");
        PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      String first = cancelled(submit(Journal.in(folder), "declares the exchange"));
      Deadline.await("the stream exists", Deadline.TASK, () -> amqp.exists(REVOKED));
      awaitRevoked(first);
      amqp.delete(REVOKED);
      String commands = amqp.listen("celery.pidbox");
      String id = cancelled(client.pool(queue).applyAsync(WORK, "", "refused", 0));
      Deadline.await(
          "workers are told", Deadline.TASK, () -> text(amqp.take(commands)).contains(id));

      amqp.declare(REVOKED, Map.of("x-queue-type", "stream"));

      awaitRevoked(id);
      assertThat(log.all).anyMatch(line -> line.contains("may begin a cancelled task"));
    }
  }

  /** Other accounts may lack the permission. */
  @Test
  void aRunningWorkerDeclaresDeletedStreamsAgain() {
    List<String> streams = List.of(REVOKED, "warren.paused");
    try (EmbeddedWorker worker = WorkerProcess.on(broker.uri()).queue(queue).startEmbedded();
        PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      streams.forEach(amqp::delete);

      Deadline.await("both exist", Deadline.TASK, () -> streams.stream().allMatch(amqp::exists));
      assertThat(worker.log()).doesNotContain("connection lost");
    }
  }

  private static String cancelled(AsyncResult<String> task) {
    task.acceptance().join();
    task.cancel();
    return task.id();
  }

  private static String text(@Nullable GetResponse message) {
    return message == null ? "" : new String(message.getBody(), UTF_8);
  }

  /** The stream of revocations is bounded: the message of a delayed task tells its own, too. */
  @Test
  void whatIsCancelledWhileItIsDelayedNeverRunsAlthoughNoStreamTellsOfIt() throws Exception {
    Journal journal = Journal.in(folder);
    String other = TestBroker.uniqueName("other");
    String id = UUID.randomUUID().toString();
    warren.pool(other);
    try (PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      String replies = amqp.replyQueue();
      try (EmbeddedWorker mover =
          WorkerProcess.on(broker.uri())
              .queue(queue)
              .running(JournalWorker.class)
              .startEmbedded()) {
        Deadline.await("levels are there", Deadline.TASK, () -> amqp.exists("warren.delay.4096s"));
        putDelayed(amqp, id, other, journal, replies);
        Deadline.await("it is held", Deadline.TASK, () -> amqp.count("warren.delay.2048s") == 0);

        amqp.publish(
            "celery.pidbox",
            new BasicProperties.Builder()
                .contentType("application/json")
                .contentEncoding("utf-8")
                .build(),
            "{\"method\": \"revoke\", \"arguments\": {\"task_id\": [\"%s\"]}}"
                .formatted(id)
                .getBytes(UTF_8));

        Deadline.await("it is sent on", Deadline.TASK, () -> amqp.count(other + ".due") == 1);
        assertThat(mover.isAlive()).isTrue();
      }
      amqp.delete(REVOKED);

      try (EmbeddedWorker worker =
          WorkerProcess.on(broker.uri())
              .queue(other)
              .running(JournalWorker.class)
              .startEmbedded()) {
        assertThat(new String(amqp.awaitOne(replies, Deadline.TASK).getBody(), UTF_8))
            .contains("REVOKED");
        assertThat(worker.isAlive()).isTrue();
      }
    }
    assertThat(journal.begun()).isEmpty();
  }

  /** As a worker delays it, for an hour. */
  private static void putDelayed(
      PlainAmqp amqp, String id, String queue, Journal journal, String replies) {
    long now = System.currentTimeMillis();
    amqp.put(
        "warren.delay.2048s",
        new BasicProperties.Builder()
            .contentType("application/json")
            .contentEncoding("utf-8")
            .correlationId(id)
            .replyTo(replies)
            .headers(
                Map.of(
                    "lang",
                    "py",
                    "task",
                    Journal.TASK,
                    "id",
                    id,
                    "eta",
                    Instant.ofEpochMilli(now + 3_600_000).toString(),
                    "warren_delay_queue",
                    queue,
                    "warren_delay_due",
                    now + 3_600_000,
                    "warren_delay_leaves",
                    now + 2_048_000))
            .build(),
        "[[\"%s\", \"delayed\", 0], {}, {}]".formatted(journal.file()).getBytes(UTF_8));
  }

  private AsyncResult<String> submit(Journal journal, String key) {
    return warren.pool(queue).applyAsync(WORK, journal.file(), key, 0);
  }
}
