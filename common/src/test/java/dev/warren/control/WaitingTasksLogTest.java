package dev.warren.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.rabbit.connection.QueueCounts;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class WaitingTasksLogTest {

  @Test
  void workersGetTimeToReconnectBeforeTheyAreMissed(CapturedOutput log) {
    WaitingTasksLog waiting = new WaitingTasksLog();
    QueueCounts noConsumer = new QueueCounts(3, 0, 0);

    waiting.silent("orders", 3, noConsumer, Duration.ofSeconds(5));
    assertThat(log).doesNotContain("'orders'");

    waiting.silent("orders", 3, noConsumer, Duration.ofSeconds(30));
    assertThat(log).contains("'orders', on which no worker listens", "if it is paused");
  }

  @Test
  void aQueueThatIsKnownToBePausedMissesNoWorker(CapturedOutput log) {
    WaitingTasksLog waiting = new WaitingTasksLog("mail"::equals);

    waiting.silent("mail", 3, new QueueCounts(3, 0, 0), Duration.ofSeconds(30));

    assertThat(log).doesNotContain("'mail'");
  }
}
