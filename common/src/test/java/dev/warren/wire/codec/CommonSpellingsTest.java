package dev.warren.wire.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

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

  enum Size {
    SMALL,
    LARGE
  }

  @JsonFormat(shape = JsonFormat.Shape.NUMBER)
  enum Rank {
    FIRST,
    SECOND
  }

  enum Code {
    OK;

    @JsonValue
    int number() {
      return 200;
    }
  }

  record Meant(
      boolean flag,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) Size size,
      Rank rank,
      Code code,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER_INT) LocalDate day,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) Instant at,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) Duration took,
      Locale locale,
      double zero) {}

  @ParameterizedTest
  @ValueSource(strings = {"1893578400", "1893578400000", "1.5", "\"1893578400000\""})
  void noNumberIsATime(String number) {
    for (Class<?> type :
        List.of(
            Instant.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            LocalDateTime.class,
            LocalDate.class,
            LocalTime.class,
            Duration.class,
            Period.class,
            Date.class,
            Timestamp.class,
            Calendar.class)) {
      assertThatThrownBy(() -> Json.forTrees().readValue(number, type), "%s", type)
          .isInstanceOf(JacksonException.class);
    }
  }

  @Test
  void negativeZeroKeepsItsSignWhereTheTypeIsOpen() {
    JsonMapper json = Json.forTrees();
    Map<String, Class<?>> types =
        Map.of(
            "-0.0",
            Object.class,
            "[-0.0]",
            Number[].class,
            "[{\"a\":[-0.0,1.50]}]",
            Object.class,
            "{\"a\":-0.0}",
            Map.class);

    types.forEach((text, type) -> {
      assertThat(json.writeValueAsString(json.readValue(text, type))).isEqualTo(text);
      JsonNode sent = json.readTree(text);
      for (JsonNode value : List.of(sent, HintedJson.foreign(sent))) {
        assertThat(json.writeValueAsString(ValueReader.read(json.readerFor(type), value)))
            .isEqualTo(text);
      }
    });
  }

  @Test
  void aNumberWhoseMeaningIsCertainIsRead() {
    JsonNode sent =
        Json.forTrees()
            .readTree(
                """
                {"flag": 1, "size": 1, "rank": 1, "code": 200, "day": 1, "at": 1.5, "took": 2, "locale": "", "zero": -0.0}
                """);

    assertThat(Json.forTrees().treeToValue(sent, Meant.class))
        .isEqualTo(
            new Meant(
                true,
                Size.LARGE,
                Rank.SECOND,
                Code.OK,
                LocalDate.ofEpochDay(1),
                Instant.ofEpochMilli(1500),
                Duration.ofSeconds(2),
                Locale.ROOT,
                -0.0));
    for (Class<?> type : List.of(int[].class, short[].class, Byte[].class, BigInteger[].class)) {
      assertThat(Json.forTrees().writeValueAsString(Json.forTrees().readValue("[1, 12.0]", type)))
          .isEqualTo("[1,12]");
    }
    assertThat(
            Json.forTrees()
                .treeToValue(Json.forTrees().readTree("[9007199254740993.0, -0.0]"), long[].class))
        .containsExactly(9007199254740993L, 0);
  }

  @Test
  void aValueWhoseMeaningWouldBeAGuessIsRefused() {
    Map.<String, List<Class<?>>>of(
            "2", List.of(boolean.class, Boolean.class, LocalDate.class),
            "1", List.of(Size.class),
            "\"1\"", List.of(Size.class),
            "[2.5]", List.of(int[].class),
            "\"\"",
                List.of(
                    Integer.class,
                    Double.class,
                    BigDecimal.class,
                    Boolean.class,
                    Size.class,
                    UUID.class,
                    Instant.class,
                    LocalDate.class,
                    Duration.class))
        .forEach((json, types) ->
            types.forEach(type ->
                assertThatThrownBy(
                        () -> Json.forTrees().readValue(json, type), "%s as %s", json, type)
                    .isInstanceOf(JacksonException.class)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.5", "3000000000.0", "1e999999999", "NaN"})
  void aNumberThatAnIntWouldChangeIsRefused(String number) {
    assertThatThrownBy(() -> Json.forTrees().readValue(number, int.class))
        .isInstanceOf(JacksonException.class);
  }
}
