package dev.warren.engine.submit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessorLoadTest {

  @ParameterizedTest
  @CsvSource({"NaN, 1", "-1, 1", "0, 1", "0.6, 1", "0.8, 4", "0.9, 10", "1, 10"})
  void requestsWaitLongerOnlyWhileTheProcessorsAreKnownToBeBusy(double load, double factor) {
    assertThat(ProcessorLoad.waitFactor(load)).isCloseTo(factor, within(0.001));
  }
}
