package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.Chores.APPROVAL;
import static dev.warren.it.oneprocess.Chores.APPROVED;
import static dev.warren.it.oneprocess.Chores.FLAKY;
import static dev.warren.it.oneprocess.Chores.HOLD;
import static dev.warren.it.oneprocess.Chores.JOURNEY;
import static dev.warren.it.oneprocess.Chores.ONCE;
import static dev.warren.it.oneprocess.Chores.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StoredTasks;
import dev.warren.TaskQuery;
import dev.warren.TaskStatus;
import dev.warren.engine.embed.WarrenEngineAutoConfiguration;
import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.Release;
import dev.warren.it.kit.TestPostgres;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Today's code finishes what the last release has left without RabbitMQ. See {@code .ci/upgrade}.
 */
@NullMarked
@EnabledIfSystemProperty(named = Release.EARLIER, matches = ".+")
@Tag(Ci.SLOW)
class UpgradeWithoutBrokerTest {

  /** Runs on the last release, and has a task in each state until it is killed. */
  @EnableAutoConfiguration
  @ImportAutoConfiguration(WarrenEngineAutoConfiguration.class)
  @Import(Chores.class)
  static class OldApplication {
    public static void main(String[] args) throws InterruptedException {
      StoredTasks tasks =
          SpringApplication.run(OldApplication.class, args).getBean(StoredTasks.class);
      Duration wait = Duration.ofHours(1);
      Stream.of(
              APPROVAL.with("waiting"),
              JOURNEY.with("sleeping", 15_000),
              FLAKY.with("retrying").retryDelay(Duration.ofSeconds(15)),
              ONCE.with("delayed").countdown(Duration.ofSeconds(15)),
              HOLD.with("running"),
              HOLD.with("running").key("k").inOrder(),
              ONCE.with("behind").key("k").inOrder(),
              PLAIN.with("queued"))
          .forEach(tasks::enqueue);
      Thread.sleep(wait.toMillis());
    }
  }

  @Test
  void runningRetryingAndDelayedTasksFinishOnTheNewInstances(@TempDir Path folder)
      throws Exception {
    String url = TestPostgres.shared().newDatabase();
    Release release = new Release(Path.of(System.getProperty(Release.EARLIER)), folder);
    Map<String, String> settings = ChoresApplication.settings(url);
    settings.put("warren.worker.concurrency", "2");
    try (Instance one = new Instance(url);
        Instance other = new Instance(url);
        AppProcess old = release.startWithEngine("old", OldApplication.class, settings)) {
      Deadline.await(
          "it starts",
          Deadline.APP_START,
          () -> !old.isAlive() || old.log().contains(": Started "));
      Deadline.awaitAsserted(
          "its tasks are under way",
          Deadline.TASK,
          () ->
              assertThat(one.jdbc.queryForList("select state from store.task", String.class))
                  .hasSize(8)
                  .contains("STARTED", "RETRYING", "SCHEDULED", "QUEUED"));
      one.awaitEffects("running", "began", 2);
      old.kill9();

      one.start();
      other.start();

      one.awaitEffects("running", "began", 4);
      assertThat(one.count("behind", "once")).isZero();
      Chores.release(one.jdbc, "running");
      for (TaskStatus<?> task : one.tasks().search(TaskQuery.all()).items()) {
        if (task.task().equals(APPROVAL.name())) {
          other.tasks().signal(task.id(), APPROVED, "yes");
        }
        other.result(task.id());
      }
      assertThat(one.jdbc.queryForList("select tag || ' ' || what from effect", String.class))
          .filteredOn(effect -> !effect.startsWith("running"))
          .containsExactlyInAnyOrder(
              "waiting once",
              "sleeping once",
              "sleeping ran",
              "retrying ran",
              "retrying ran",
              "delayed once",
              "behind once",
              "queued ran");
    }
  }
}
