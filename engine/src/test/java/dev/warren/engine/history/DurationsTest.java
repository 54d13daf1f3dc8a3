package dev.warren.engine.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {

  private final Durations durations = new Durations();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 7, 10, 45, 100, 999, 30_000, 3_600_000, 10_000_000})
  void aPercentileIsWithinAFifth(long millis) {
    durations.add(Duration.ofMillis(millis));

    double seconds = millis / 1000.0;
    assertThat(durations.percentile(95)).isCloseTo(seconds, within(seconds / 5));
  }

  @Test
  void fewLongOnesAreAboveThePercentile() {
    for (int i = 0; i < 96; i++) {
      durations.add(Duration.ofMillis(10));
    }
    for (int i = 0; i < 4; i++) {
      durations.add(Duration.ofMinutes(10));
    }

    assertThat(durations.percentile(95)).isLessThan(0.1);
    assertThat(durations.percentile(99)).isGreaterThan(400);
  }

  @Test
  void theTextsOfSeveralHistogramsAddUp() {
    durations.add("0:2 7:1");
    durations.add("7:3  47:1 0:1 "); // some are empty
    durations.add("");

    assertThat(durations.toText()).isEqualTo("0:3 7:4 47:1");
  }

  @Test
  void whatNoClockCanMeasureStaysInTheHistogram() {
    durations.add(Duration.ofSeconds(-3)); // the worker's clock is ahead
    durations.add(Duration.ofDays(400));

    assertThat(durations.toText()).isEqualTo("0:1 47:1");
    assertThat(new Durations().percentile(95)).isNull();
  }
}
