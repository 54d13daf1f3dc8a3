package dev.warren.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FailingJobsTest {
  private long seconds;
  private final FailingJobs jobs = new FailingJobs(() -> TimeUnit.SECONDS.toNanos(seconds));

  @Test
  void onlyAJobThatKeepsFailingForAMinuteIsStalled() {
    jobs.failed("once", "away", Duration.ofSeconds(45));
    for (; seconds < 60; seconds += 10) {
      jobs.failed("always", "at " + seconds, Duration.ofSeconds(45));
      assertThat(jobs.stalled()).isEmpty();
    }
    assertThat(jobs.stalled()).isEqualTo(Map.of("always", "at 50"));

    jobs.advanced("always");
    assertThat(jobs.stalled()).isEmpty();
  }
}
