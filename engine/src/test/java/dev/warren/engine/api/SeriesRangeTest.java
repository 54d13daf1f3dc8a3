package dev.warren.engine.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.wire.RefusalException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesRangeTest {

  private static final Instant NOW = Instant.parse("2026-12-20T12:00:02Z");

  private static SeriesRange last(Duration range, String step) {
    return SeriesRange.of(step, NOW.minus(range), null, NOW);
  }

  @ParameterizedTest
  @CsvSource({"PT15M, 5", "PT1H, 30", "PT2H, 30", "PT3H, 300", "PT24H, 300", "P7D, 3600"})
  void theStepIsTheShortestThatTheRangeAllows(Duration range, int step) {
    SeriesRange chosen = last(range, null);

    assertThat(chosen.step()).isEqualTo(step);
    assertThat((chosen.to() - chosen.from()) / step).isBetween(30L, 300L);
  }

  @Test
  void onlyWholeStepsThatAreWrittenHaveAPoint() {
    SeriesRange range = SeriesRange.of("1m", null, null, NOW);

    assertThat(Instant.ofEpochSecond(range.to())).isEqualTo("2026-12-20T11:59:00Z");
    assertThat(Instant.ofEpochSecond(range.from())).isEqualTo("2026-12-20T10:19:00Z");
  }

  @Test
  void aStepThatIsTooShortIsRefusedWithTheShortestPossibleOne() {
    assertThatThrownBy(() -> last(Duration.ofHours(3), "5s"))
        .isInstanceOf(RefusalException.class)
        .hasMessageContaining("5m or longer");
    assertThatThrownBy(() -> last(Duration.ofDays(13), null)).hasMessageContaining("300 hours");
    assertThatThrownBy(() -> last(Duration.ofHours(-1), null)).hasMessageContaining("earlier");
    assertThatThrownBy(() -> last(Duration.ofHours(1), "7s")).hasMessageContaining("one of 5s");
  }
}
