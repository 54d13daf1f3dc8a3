package dev.warren.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.transport.QueueCounts;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class WaitingTasksLogTest {

  private final AtomicLong nanos = new AtomicLong();
  private final WaitingTasksLog waiting = new WaitingTasksLog("mail"::equals, nanos::get);

  @Test
  void workersGetTimeToStartBeforeTheyAreMissed(CapturedOutput log) {
    QueueCounts noConsumer = new QueueCounts(3, 0, 0);

    waiting.silent("orders", 3, noConsumer, Duration.ofDays(1));
    assertThat(log).doesNotContain("'orders'");

    nanos.set(Duration.ofMinutes(1).toNanos());
    waiting.silent("orders", 3, noConsumer, Duration.ofDays(1));
    assertThat(log).contains("'orders', on which no worker listens");
  }

  @Test
  void workersGetTimeToReconnectBeforeTheyAreMissed(CapturedOutput log) {
    nanos.set(Duration.ofMinutes(1).toNanos());
    QueueCounts noConsumer = new QueueCounts(3, 0, 0);

    waiting.silent("orders", 3, noConsumer, Duration.ofSeconds(5));
    assertThat(log).doesNotContain("'orders'");

    waiting.silent("orders", 3, noConsumer, Duration.ofSeconds(30));
    assertThat(log).contains("'orders', on which no worker listens", "if it is paused");
  }

  @Test
  void aQueueThatIsKnownToBePausedMissesNoWorker(CapturedOutput log) {
    nanos.set(Duration.ofMinutes(1).toNanos());

    waiting.silent("mail", 3, new QueueCounts(3, 0, 0), Duration.ofSeconds(30));

    assertThat(log).doesNotContain("'mail'");
  }
}
