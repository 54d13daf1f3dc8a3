package dev.warren.it.broker;

import static dev.warren.it.broker.BrokerTasks.LENGTH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Chain;
import dev.warren.QueueSettings;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What a caller learns that never reads its handles. */
@ExtendWith(OutputCaptureExtension.class)
class UnreadHandlesTest {

  private final String uri = TestBroker.shared().uri();
  private final String queue = TestBroker.uniqueName("unread");

  @Test
  void tasksThatAFullQueueRejectsAreCountedAndLoggedOnceAndAtTheEnd(CapturedOutput log) {
    WarrenSettings settings = WarrenSettings.defaults().withQueue(queue, QueueSettings.bounded(5));
    try (Warren warren = Warren.connect(uri, settings)) {
      for (int i = 0; i < 20; i++) {
        warren.pool(queue).applyAsync(LENGTH, "a");
      }

      Deadline.await("all are counted", Deadline.TASK, () -> warren.unacceptedTasks() == 15);
    }

    assertThat(log.getAll().lines().filter(line -> line.contains("not accepted")))
        .satisfiesExactly(
            first -> assertThat(first).contains("length", queue, "1 in all"),
            last -> assertThat(last).contains("15 in all"));
    assertThat(log).doesNotContain("no setting names");
  }

  @Test
  void everyWayNotToBeAcceptedCountsOnceAndACancelledTaskDoesNot() {
    WarrenSettings settings =
        WarrenSettings.defaults().withMaxPending(1).withPublishTimeout(Duration.ofSeconds(1));
    try (Warren warren = Warren.connect(uri, settings)) {
      WorkerPool pool = warren.pool(queue);
      pool.applyAsync(LENGTH, "cancelled").cancel();
      pool.applyAsync(LENGTH, "x".repeat(2_000_000));
      pool.applyAsync(LENGTH.with("a").onQueue("missing-" + queue));
      Deadline.await("two are counted", Deadline.TASK, () -> warren.unacceptedTasks() == 2);

      pool.applyAsync(LENGTH.with("the only pending one").countdown(Duration.ofHours(1)));
      pool.applyAsync(LENGTH, "no room");
      pool.applyAsync(Chain.of(LENGTH.with("no room")).then(LENGTH.with()));

      assertThat(warren.unacceptedTasks()).isEqualTo(4);
    }
  }

  @Test
  void creatingAQueueThatNoSettingNamesIsLoggedOnce(CapturedOutput log) {
    for (int i = 0; i < 2; i++) {
      try (Warren warren = Warren.connect(uri)) {
        warren.pool(queue);
        warren.pool(queue);
      }
    }

    assertThat(log.getAll().lines().filter(line -> line.contains("no setting names")))
        .singleElement()
        .asString()
        .contains(queue);
  }
}
