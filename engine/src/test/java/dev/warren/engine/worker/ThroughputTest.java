package dev.warren.engine.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ThroughputTest {

  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1_000);
  private final Throughput throughput = new Throughput(Set.of("tasks"), nanos::get);

  private static QueueShare total(long finished, double seconds) {
    return new QueueShare(1, 0, 0, 0, finished, seconds);
  }

  private void pass(int seconds) {
    nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  @Test
  void onlyWhatEndsBetweenTwoHeartbeatsCounts() {
    throughput.add("tasks", null, total(1_000_000, 5));
    assertThat(throughput.meanSeconds("tasks")).isNull();

    throughput.add("tasks", total(1_000_000, 5), total(1_000_060, 125));

    assertThat(throughput.perSecond("tasks")).isEqualTo(1);
    assertThat(throughput.meanSeconds("tasks")).isEqualTo(2);
  }

  @Test
  void aWorkerThatStartsAgainUnderItsNameCountsFromZero() {
    throughput.add("tasks", total(100, 100), total(6, 3));

    assertThat(throughput.perSecond("tasks")).isEqualTo(0.1);
    assertThat(throughput.meanSeconds("tasks")).isEqualTo(0.5);
  }

  @Test
  void theRateIsForgottenAfterAMinuteAndTheMeanAfterTen() {
    throughput.add("tasks", total(0, 0), total(60, 60));

    pass(60);
    assertThat(throughput.perSecond("tasks")).isZero();
    assertThat(throughput.meanSeconds("tasks")).isEqualTo(1);

    pass(540);
    assertThat(throughput.meanSeconds("tasks")).isNull();
  }

  @Test
  void otherQueuesAreNotMeasured() {
    throughput.add("other", total(0, 0), total(60, 60));

    assertThat(throughput.perSecond("other")).isZero();
  }
}
