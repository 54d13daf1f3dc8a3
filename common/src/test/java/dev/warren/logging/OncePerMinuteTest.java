package dev.warren.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A cause that persists does not fill the log. */
class OncePerMinuteTest {

  private long now;
  private final OncePerMinute causes = new OncePerMinute(() -> now);

  @Test
  void aCauseIsNewsOnceAMinute() {
    assertThat(causes.tryAcquire("demo Error")).isTrue();
    assertThat(causes.tryAcquire("demo Error")).isFalse();
    assertThat(causes.tryAcquire("demo OtherError")).isTrue();

    now += Duration.ofMinutes(1).toNanos();
    assertThat(causes.tryAcquire("demo Error")).isTrue();
  }

  @Test
  void onlyTheLatestThousandCausesAreRemembered() {
    for (int i = 0; i <= 1_000; i++) {
      causes.tryAcquire("cause " + i);
    }

    assertThat(causes.tryAcquire("cause 1000")).isFalse();
    assertThat(causes.tryAcquire("cause 0")).isTrue();
  }
}
