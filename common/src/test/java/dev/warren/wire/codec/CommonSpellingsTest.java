package dev.warren.wire.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;

class CommonSpellingsTest {
  record Row(int count, Long id, Instant at, OffsetDateTime due, LocalDateTime local) {}

  @Test
  void aRowOfAnExportIsReadWithoutLoss() {
    String row =
        """
        {"count": 12.0, "id": 9007199254740993.0, "at": "2026-01-02 03:04:05Z",
         "due": "2026-01-02 03:04:05+01:00", "local": "2026-01-02 03:04:05"}
        """;

    assertThat(Json.forTrees().readValue(row, Row.class))
        .isEqualTo(
            new Row(
                12,
                9007199254740993L,
                Instant.parse("2026-01-02T03:04:05Z"),
                OffsetDateTime.parse("2026-01-02T03:04:05+01:00"),
                LocalDateTime.parse("2026-01-02T03:04:05")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.5", "3000000000.0", "1e999999999", "NaN"})
  void aNumberThatAnIntWouldChangeIsRefused(String number) {
    assertThatThrownBy(() -> Json.forTrees().readValue(number, int.class))
        .isInstanceOf(JacksonException.class);
  }
}
