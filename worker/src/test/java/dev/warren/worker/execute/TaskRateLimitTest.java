package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskRateLimitTest {

  @Test
  void onlySoManyRunAtATime() {
    TaskRateLimit quota = quota(2, "");

    assertThat(quota.begin()).isNull();
    assertThat(quota.begin()).isNull();
    assertThat(quota.begin()).isPositive();

    quota.end();
    assertThat(quota.begin()).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1/h", "1/H", "2/day", "0.5/min", "1/3600s"})
  void onlySoManyBeginInATime(String rate) {
    TaskRateLimit quota = quota(0, rate);

    assertThat(quota.begin()).isNull();
    assertThat(quota.begin()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 100})
  void noSecondExceedsTheRateAfterAnIdleTimeAndABacklogReachesIt(int perSecond) {
    Instant[] now = {Instant.EPOCH};
    TaskRateLimit quota = quota(0, perSecond + "/s");
    quota.follow(((InstantSource) () -> now[0]).withZone(ZoneOffset.UTC));
    List<Integer> starts = new ArrayList<>();

    for (int millis = 5_000; millis < 15_000; millis += 3) {
      now[0] = Instant.ofEpochMilli(millis);
      while (quota.begin() == null) {
        starts.add(millis);
      }
    }

    assertThat(starts).hasSizeGreaterThanOrEqualTo(perSecond * 95 / 10);
    for (int i = perSecond; i < starts.size(); i++) {
      assertThat(starts.get(i) - starts.get(i - perSecond)).isGreaterThanOrEqualTo(1_000);
    }
  }

  @Test
  void whoeverWaitsAsksAgainBeforeItIsTakenForLost() {
    TaskRateLimit quota = quota(0, "1/h");
    quota.begin();

    assertThat(quota.begin()).isLessThanOrEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void itsRateCanBeChangedAndItsNumberStays() {
    TaskRateLimit quota = quota(2, "1/h");
    quota.begin();

    quota.changeRate("");
    assertThat(quota.rate()).isNull();
    assertThat(quota.begin()).isNull();
    assertThat(quota.begin()).as("a third at a time").isPositive();

    quota.end();
    quota.changeRate("1/m");
    assertThat(quota.rate()).isEqualTo("1/m");
    assertThat(quota.begin()).isNull();
    quota.end();
    assertThat(quota.begin()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fast", "0/s", "10/month", "-1/s", "/s"})
  void whatIsNoRateIsRefused(String rate) {
    assertThatThrownBy(() -> TaskRateLimit.of(0, rate))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(rate);
  }

  @Test
  void withoutLimitsThereIsNone() {
    assertThat(TaskRateLimit.of(0, "")).isNull();
  }

  private static TaskRateLimit quota(int mostRunning, String rate) {
    TaskRateLimit quota = TaskRateLimit.of(mostRunning, rate);
    assertThat(quota).isNotNull();
    return quota;
  }
}
