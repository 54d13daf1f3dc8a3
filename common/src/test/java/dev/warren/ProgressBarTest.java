package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressBarTest {
  @Test
  void aLineHasTheRateOfWhatWasSeenAndTheTimeLeft() {
    assertThat(ProgressBar.line(new Progress(3_000, 100_000), 1_000, Duration.ofSeconds(2)))
        .isEqualTo("[..............................]   3%  3,000/100,000  500/s  3:14 left");
  }

  @Test
  void itGuessesNoTimeBeforeTheFirstItemOrAfterTheLast() {
    assertThat(ProgressBar.line(Progress.UNKNOWN, 0, Duration.ZERO)).endsWith("0%  0/0");
    assertThat(ProgressBar.line(new Progress(2, 2), 2, Duration.ofSeconds(4)))
        .endsWith("#] 100%  2/2  0.5/s");
  }
}
