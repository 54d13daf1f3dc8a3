package dev.warren.rabbit.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LingerTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a single caller never waits, 2, 5000, 0",
    "a fast commit means a short wait, 3, 200, 400",
    "a stalled database does not stall the next batch, 63, 3000000, 8000",
    "a backlog is not delayed, 64, 5000, 0"
  })
  void thePreviousBatchDecides(String rule, int items, long batchMicros, long waitMicros) {
    assertThat(Linger.nanosAfter(items, batchMicros * 1000)).isEqualTo(waitMicros * 1000);
  }
}
