package dev.warren.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.AsyncResult;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.journal.Journal;
import dev.warren.it.journal.JournalWorker;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The same fault again and again, over a deep backlog. */
class BacklogCrashTest {
  private static final TaskRef<String> NOTE = TaskRef.of(Journal.NOTE, String.class);
  private static final TaskRef<Integer> BATCH = TaskRef.of(Journal.BATCH, Integer.class);
  private static final List<String> TYPES = List.of("classic", "quorum");
  private static final int KILLS = 5;

  /** Direct, stored and batched: so many of each, for each type of queue. */
  private static final int TASKS = Integer.getInteger("warren.backlog.tasks", 600);

  @TempDir private Path folder;

  @Test
  @Tag(Ci.SLOW)
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void fiveKillsOfTheBrokerFailNoTaskAndBatchesStayBatches() throws Exception {
    Journal journal = Journal.in(folder);
    try (TestBroker broker = TestBroker.own()) {
      WorkerProcess.Spec workers =
          WorkerProcess.on(broker.uri())
              .concurrency(4)
              .running(JournalWorker.class)
              .set("warren.worker.queues", "classic,quorum,classic-batch,quorum-batch");
      ProducerProcess.Spec producers = ProducerProcess.on(broker.uri()).queue("classic");
      for (String type : TYPES) {
        for (String queue : List.of(type, type + "-batch")) {
          workers =
              workers
                  .set("warren.queues." + queue + ".type", type)
                  .set("warren.queues." + queue + ".max-length", 10 * TASKS);
          producers =
              producers
                  .set("warren.queues." + queue + ".type", type)
                  .set("warren.queues." + queue + ".max-length", 10 * TASKS);
        }
      }
      declareSharedQueues(broker, workers);
      try (EmbeddedProducer producer = producers.startEmbedded();
          Warren warren = Warren.connect(broker.uri())) {
        List<AsyncResult<String>> direct = new ArrayList<>();
        List<AsyncResult<Integer>> batched = new ArrayList<>();
        List<TaskId<String>> stored = new ArrayList<>();
        for (String type : TYPES) {
          for (int i = 0; i < TASKS; i++) {
            direct.add(
                warren.pool(type).applyAsync(NOTE, journal.file(), "direct-" + type + i, 20));
            batched.add(
                warren
                    .pool(type + "-batch")
                    .applyAsync(BATCH, journal.file(), "batched-" + type + i, 400));
            stored.add(
                warren
                    .stored()
                    .enqueue(NOTE.with(journal.file(), "stored-" + type + i, 20).onQueue(type)));
          }
        }
        try (EmbeddedWorker worker = workers.startEmbedded()) {

          for (int kill = 0; kill < KILLS; kill++) {
            int next = journal.begun().size() + TASKS / 2;
            Deadline.await(
                "the work goes on", Deadline.HEALED, () -> journal.begun().size() > next);
            broker.kill9();
            broker.start();
          }
          assertThat(Set.copyOf(journal.begun()).size())
              .as("begun before the last kill")
              .isLessThan(6 * TASKS);
          for (AsyncResult<String> handle : direct) {
            assertThat(handle.get(Deadline.HEALED)).startsWith("direct");
          }
          int alone = 0;
          for (AsyncResult<Integer> handle : batched) {
            alone += handle.get(Deadline.HEALED) == 1 ? 1 : 0;
          }
          assertThat(alone).isLessThan(TASKS / 10);
          producer.awaitReady();
          for (AsyncResult<String> handle : stored.stream().map(warren.stored()::result).toList()) {
            assertThat(handle.get(Deadline.HEALED)).startsWith("stored");
          }
          assertThat(worker.log().lines().filter(line -> line.contains("(loss 2 of 3)"))).isEmpty();
          System.out.printf(
              "[crash] runs of %d tasks each: %s; losses: %d%n",
              TASKS,
              journal.begun().stream()
                  .collect(
                      Collectors.groupingBy(
                          key -> key.replaceAll("[0-9]", ""), Collectors.counting())),
              worker.log().lines().filter(line -> line.contains("lost its worker")).count());
        }
      }
    }
  }

  /** A quorum queue that RabbitMQ is creating when it is killed never gets a leader. */
  private static void declareSharedQueues(TestBroker broker, WorkerProcess.Spec workers) {
    try (EmbeddedWorker worker = workers.startEmbedded();
        PlainAmqp amqp = PlainAmqp.to(broker.uri())) {
      String level = "warren.delay.1s";
      Deadline.await(
          worker.name() + " has declared the delay levels",
          Deadline.HEALED,
          () -> amqp.exists(level) && amqp.consumers(level) > 0);
    }
  }

  /** Three crashes of 6e656701 leave a backlog so: in .due, with two losses, and redelivered. */
  @Test
  @Tag(Ci.EACH_VERSION)
  void aBacklogOnItsLastAttemptDrains() {
    String uri = TestBroker.shared().newVirtualHost();
    Journal journal = Journal.in(folder);
    WorkerProcess.Spec workers = WorkerProcess.on(uri).queue("tasks").running(JournalWorker.class);
    workers.startEmbedded().close();
    List<String> keys = IntStream.range(0, 200).mapToObj(i -> "k" + i).toList();
    try (PlainAmqp amqp = PlainAmqp.to(uri)) {
      for (String key : keys) {
        BasicProperties marked =
            new BasicProperties.Builder()
                .contentType("application/json")
                .headers(Map.of("task", Journal.NOTE, "id", key, "warren_lost_attempts", 2))
                .build();
        amqp.put(
            "tasks.due",
            marked,
            JsonMapper.shared()
                .writeValueAsBytes(List.of(List.of(journal.file(), key, 0), Map.of(), Map.of())));
      }
      amqp.hold("tasks.due");
      Deadline.await("all are delivered", Deadline.TASK, () -> amqp.count("tasks.due") == 0);
    }

    try (EmbeddedWorker worker = workers.startEmbedded()) {
      Deadline.await("all have run", Deadline.HEALED, () -> journal.begun().size() >= keys.size());
      assertThat(journal.begun()).containsExactlyInAnyOrderElementsOf(keys);
      assertThat(worker.log()).doesNotContain("Failed to move");
    }
  }
}
