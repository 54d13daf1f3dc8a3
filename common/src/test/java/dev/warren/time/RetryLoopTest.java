package dev.warren.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryLoopTest {
  private final List<Duration> pauses = new ArrayList<>();
  private int attempts;

  private RetryLoop loop() {
    return new RetryLoop(Duration.ofSeconds(1), Duration.ofSeconds(3)).pausingWith(pauses::add);
  }

  private int fifthSucceeds() throws IOException {
    if (++attempts < 5) {
      throw new IOException("attempt " + attempts);
    }
    return attempts;
  }

  @Test
  void thePausesDoubleUpToTheirMaximumAndOnlyTheFirstFailureIsReported() throws IOException {
    List<Throwable> reported = new ArrayList<>();

    assertThat(loop().onFirstRetry(reported::add).call(this::fifthSucceeds)).isEqualTo(5);

    assertThat(pauses).map(Duration::toSeconds).containsExactly(1L, 2L, 3L, 3L);
    assertThat(reported).map(Throwable::getMessage).containsExactly("attempt 1");
  }

  @Test
  void eachBoundEndsItWithTheLastFailure() {
    assertEnds(loop().until(Deadline.in(Duration.ZERO)), "attempt 1");
    assertEnds(loop().on(failure -> attempts < 2), "attempt 2");
    assertEnds(loop().pausingWith(time -> false), "attempt 1");
  }

  @Test
  void anInterruptEndsItAndStaysSet() {
    Thread.currentThread().interrupt();

    assertEnds(new RetryLoop(Duration.ofSeconds(1), Duration.ofSeconds(1)), "attempt 1");

    assertThat(Thread.interrupted()).isTrue();
  }

  private void assertEnds(RetryLoop loop, String failure) {
    attempts = 0;
    assertThatThrownBy(() -> loop.call(this::fifthSucceeds)).hasMessage(failure);
  }
}
