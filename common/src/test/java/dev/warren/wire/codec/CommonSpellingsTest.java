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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.ClassUtils;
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

  record Formatted(
      @JsonFormat(pattern = "dd.MM.yyyy") LocalDate day,
      @JsonFormat(pattern = "dd.MM.yyyy") Date date) {}

  record Keyed(Map<Byte, Integer> bytes, Map<Date, Integer> dates) {}

  private static Object read(String json, Class<?> type) {
    JsonMapper mapper = Json.forTrees();
    return ValueReader.read(mapper.readerFor(type), mapper.readTree(json.replace('\'', '"')));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          java.time.LocalDate     | '2030-03-14'          | '2030-03-14T23:00:00.000Z'
          java.time.LocalDate     | '2030-03-14'          | '2030-03-14T23:00:00'
          java.time.LocalDate     | '2030-03-14'          | '2030-03-14 23:00:00'
          java.time.LocalDateTime | '2030-03-14T23:00'    | '2030-03-14T23:00:00Z'
          java.time.LocalDateTime | '2030-03-14 23:00:00' | '2030-03-14 23:00:00Z'
          java.time.LocalTime     | '23:00'               | '2030-03-14T23:00:00'
          java.util.Date          | '2032-02-29'          | '2030-02-30'
          java.util.Date          | '2030-02-01T23:59:00Z' | '2030-02-01T25:61:00Z'
          java.util.Date          | '2030-02-01T01:00:00.123000Z' | '2030-02-01T01:00:00.123456Z'
          java.util.Date          | 'Thu, 28 Feb 2030 01:00:00 GMT' | 'Sat, 30 Feb 2030 01:00:00 GMT'
          java.util.Calendar      | '2030-02-28'          | '2030-02-30'
          java.sql.Date           | '2030-02-28'          | '2030-02-30'
          java.sql.Time           | '23:59:00'            | '25:61:00'
          java.sql.Timestamp      | '2030-02-28T01:00:00.123456Z' | '2030-02-30T01:00:00Z'
          byte                    | -128                  | 200
          java.lang.Byte          | 127.0                 | 200.0
          java.lang.Byte          | '-5'                  | '200'
          byte[]                  | [-1, 127]             | [1, 200]
          short                   | 32767                 | 40000
          short[]                 | [32767]               | [40000]
          char                    | 'a'                   | 'ab'
          char                    | 65                    | 70000
          float                   | 16777216              | 16777217
          float                   | 16777216.0            | 16777217.0
          float                   | 0.1234567890123       | 1e-60
          float[]                 | [0.1, 0, -0.0]        | [16777217]
          double                  | 123456789012345670000 | 9007199254740993
          double                  | 0e5                   | 1e-400
          double[]                | [1, 'NaN', '2']       | [9007199254740993]
          double[]                | []                    | [1e400]
          java.util.concurrent.atomic.AtomicInteger | 5   | 3000000000
          ~Formatted | {'day': '29.02.2032'}              | {'day': '30.02.2030'}
          ~Formatted | {'date': '29.02.2032'}             | {'date': '30.02.2030'}
          ~Keyed     | {'bytes': {'-1': 1}}               | {'bytes': {'200': 1}}
          ~Keyed     | {'dates': {'2030-02-28': 1}}       | {'dates': {'2030-02-30': 1}}
          """)
  void aConversionThatLosesInformationIsRefused(String name, String exact, String lossy)
      throws ClassNotFoundException {
    Class<?> type = ClassUtils.forName(name.replace("~", getClass().getName() + "$"), null);

    assertThat(read(exact, type)).isNotNull();
    assertThatThrownBy(() -> read(lossy, type)).isInstanceOf(ValueReader.MisfitException.class);
  }

  @Test
  void aTimestampKeepsItsMicroseconds() {
    assertThat(read("'2030-02-28T01:00:00.123456Z'", Timestamp.class))
        .isEqualTo(Timestamp.from(Instant.parse("2030-02-28T01:00:00.123456Z")));
  }
}
