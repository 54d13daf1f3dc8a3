package dev.warren.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationFormatTest {

  @ParameterizedTest
  @CsvSource({"500ms,PT0.5S", "10,PT10S", "10s,PT10S", "5m,PT5M", "2h,PT2H", "7d,PT168H"})
  void durationsHaveUnits(String text, Duration duration) {
    assertThat(DurationFormat.parse(text)).isEqualTo(duration);
  }

  @Test
  void anythingElseIsRefused() {
    assertThatThrownBy(() -> DurationFormat.parse("soon")).hasMessageContaining("such as 500ms");
  }

  @ParameterizedTest
  @CsvSource({"PT59S,59s", "PT5M,5m", "PT26H,26h", "PT72H,3d"})
  void agesAreShort(Duration age, String text) {
    assertThat(DurationFormat.approximate(age)).isEqualTo(text);
  }
}
