package dev.warren.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.GetResponse;
import dev.warren.BoundedQueue;
import dev.warren.Warren;
import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProjectFiles;
import dev.warren.it.kit.Release;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What each release has left on a broker opens on today's code, whole. */
class StoredBrokerTest {

  private static final String RECORD = "warren.test.record";
  private static final Pattern RESULT = Pattern.compile("\"result\":\"(\\w+)\"");

  /** Where a delayed task waits for its missing queue: in the first two releases, and later. */
  private static final List<String> STRANDED =
      List.of("warren.delay.dead", "warren.delay.stranded");

  private final TestBroker broker = TestBroker.shared();
  private final String uri = broker.newVirtualHost();
  @AutoClose private final PlainAmqp amqp = PlainAmqp.to(uri);

  @ParameterizedTest
  @ValueSource(strings = {"90ec123", "1699a8be", "b9dd35bb", "6e656701", "fabbe99d", "dde6a643"})
  void eachTaskRunsOnceAndAllElseIsStillThere(String release) throws Exception {
    List<String> filled = BrokerRecording.replay(uri, Files.readAllLines(recording(release)));
    assertThat(filled)
        .contains("idle", "tasks.due", "tasks.dead", "items")
        .containsAnyElementsOf(STRANDED)
        .anyMatch(queue -> queue.matches("warren\\.delay\\.\\d+s?"));
    String replies = filled.stream().filter(q -> q.startsWith("warren.reply.")).findAny().get();
    List<String> results = new ArrayList<>();

    try (EmbeddedWorker worker = todaysWorker("tasks,idle")) {
      Deadline.await(
          "the stranded task is safe",
          Deadline.HEALED,
          () -> count("warren.delay.dead") == 0 && count("warren.delay.stranded") == 1);
      try (EmbeddedWorker late = todaysWorker("gone")) {
        Deadline.await(
            "all results have arrived",
            Deadline.HEALED,
            () -> {
              amqp.takeAll(replies).forEach(reply -> results.addAll(resultsIn(reply)));
              results.remove("first"); // read, but not yet acknowledged when its client crashed
              return results.size() >= 5;
            });
        assertThat(worker.isAlive() && late.isAlive()).isTrue();
      }
    }

    assertThat(results)
        .containsExactlyInAnyOrder("finished", "waiting", "due", "delayed", "stranded");
    assertThat(amqp.takeAll("tasks.dead"))
        .singleElement()
        .satisfies(letter ->
            assertThat(letter.getProps().getHeaders().get("task")).hasToString("user.fail"));
    try (Warren warren = Warren.connect(uri);
        BoundedQueue<String> items = warren.queue("items", 5, String.class)) {
      assertThat(items.take(Deadline.TASK)).isEqualTo("item");
    }
  }

  /** The first release cannot delay a task if that queue has other arguments than its own. */
  @Test
  void todaysWorkerLeavesTheQueueOfEarlierOnesUndeclared() {
    try (EmbeddedWorker worker = todaysWorker("tasks")) {
      Deadline.await("the levels exist", Deadline.TASK, () -> amqp.exists("warren.delay.1s"));

      assertThat(amqp.exists("warren.delay.dead")).isFalse();
      assertThat(worker.isAlive()).isTrue();
    }
  }

  /**
   * Records a release: {@code -Dwarren.test.earlier=CHECKOUT -Dwarren.test.record=NAME}. A second
   * worker, on another queue, moves the delayed tasks after the first one is gone.
   */
  @Test
  @EnabledIfSystemProperty(named = RECORD, matches = ".+")
  void recordWhatAReleaseLeavesBehind(@TempDir Path folder) throws Exception {
    Release release = new Release(Path.of(System.getProperty(Release.EARLIER)), folder);
    Path journal = folder.resolve("runs");
    String definitions;
    try (AppProcess worker = workerOf(release, "tasks,gone", journal);
        AppProcess mover = workerOf(release, "other", journal)) {
      for (AppProcess one : List.of(worker, mover)) {
        Deadline.await(
            "it runs", Deadline.APP_START, () -> one.log().contains("Started UserWorker"));
      }
      try (AppProcess client = release.start("client", UserClient.class, Map.of("broker", uri))) {
        assertThat(client.awaitExit(Deadline.APP_START)).isZero();
      }
      Deadline.await(
          "the slow task has run",
          Deadline.TASK,
          () -> Files.readString(journal).contains("finished"));
      worker.sigterm();
      Deadline.await("nobody consumes", Deadline.TASK, () -> amqp.consumers("gone.due") == 0);
      amqp.delete("gone.due");
      definitions = broker.ctl("-q", "export_definitions", "-");
      Deadline.await(
          "the short delays are over",
          Deadline.TASK,
          () -> count("tasks.due") == 1 && STRANDED.stream().anyMatch(queue -> count(queue) == 1));
      mover.kill9();
      worker.awaitExit();
    }
    Files.write(recording(System.getProperty(RECORD)), BrokerRecording.record(uri, definitions));
  }

  private long count(String queue) {
    return amqp.exists(queue) ? amqp.count(queue) : 0;
  }

  private AppProcess workerOf(Release release, String queues, Path journal) {
    return release.start(
        "worker",
        UserWorker.class,
        Map.of(
            "spring.rabbitmq.addresses",
            uri,
            "warren.worker.queues",
            queues,
            "journal",
            journal.toString()));
  }

  /** With the default bound of {@code ./warren up}, which the recorded queue does not have. */
  private EmbeddedWorker todaysWorker(String queues) {
    return WorkerProcess.on(uri)
        .running(UserWorker.class)
        .set("warren.worker.queues", queues)
        .set("warren.queues.tasks.default-max-length", 10_000)
        .startEmbedded();
  }

  private static List<String> resultsIn(GetResponse reply) {
    String body = new String(reply.getBody(), StandardCharsets.UTF_8);
    return RESULT.matcher(body).results().map(found -> found.group(1)).toList();
  }

  private static Path recording(String release) {
    return ProjectFiles.module("integration-tests/src/test/resources/upgrade")
        .resolve("broker-" + release + ".jsonl");
  }
}
