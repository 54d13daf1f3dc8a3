package dev.warren.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {

  private final Backoff backoff = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(1));

  @Test
  void eachPauseIsTwiceAsLongAsTheOneBeforeUpToTheMaximum() {
    assertThat(Stream.generate(() -> backoff.next().toMillis()).limit(5))
        .containsExactly(200L, 400L, 800L, 1_000L, 1_000L);
  }

  @Test
  void afterASuccessThePausesBeginAnew() {
    backoff.next();
    backoff.next();

    backoff.reset();

    assertThat(backoff.next()).isEqualTo(Duration.ofMillis(200));
  }

  @Test
  void manyFailuresDoNotOverflow() {
    for (int i = 0; i < 100; i++) {
      backoff.next();
    }

    assertThat(backoff.next()).isEqualTo(Duration.ofSeconds(1));
    assertThat(backoff.after(Long.MAX_VALUE)).isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void aPauseCanBeAskedForByTheNumberOfFailures() {
    assertThat(backoff.after(0)).isZero();
    assertThat(backoff.after(1)).isEqualTo(Duration.ofMillis(200));
    assertThat(backoff.after(3)).isEqualTo(Duration.ofMillis(800));
    assertThat(backoff.next()).isEqualTo(Duration.ofMillis(200));
  }
}
