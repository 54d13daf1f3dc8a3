package dev.warren.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartFailuresTest {

  private final StartFailures failures = new StartFailures();

  @ParameterizedTest
  @CsvSource({"0, 0, true", "1, 200, true", "4, 1600, true", "5, 3200, false", "40, 30000, false"})
  void failuresInARowDoubleThePauseAndFiveEndReadiness(int count, long pause, boolean ready) {
    fail(count);

    assertThat(failures.pauseMillis()).isEqualTo(pause);
    assertThat(failures.isReady()).isEqualTo(ready);
  }

  @Test
  void onlyEveryFifthKillCountsAsAFailure() {
    for (int kill = 1; kill <= 10; kill++) {
      assertThat(failures.tolerateKill()).as("kill %d", kill).isEqualTo(kill != 5 && kill != 10);
    }
  }

  @Test
  void killsCauseAShortPauseThatDoesNotGrow() {
    failures.tolerateKill();
    failures.tolerateKill();

    assertThat(failures.pauseMillis()).isEqualTo(200);
  }

  @Test
  void aSuccessfulStartEndsTheBackOffAndKeepsTheLastFailureForWaitingCallers() {
    fail(5);
    failures.tolerateKill();

    failures.reset();

    assertThat(failures.pauseMillis()).isZero();
    assertThat(failures.isReady()).isTrue();
    assertThat(failures.total()).isEqualTo(5);
    assertThat(failures.last()).isEqualTo("failure 5");
  }

  private void fail(int count) {
    for (int i = 1; i <= count; i++) {
      failures.add("failure " + i);
    }
  }
}
