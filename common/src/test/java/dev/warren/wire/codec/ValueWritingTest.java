package dev.warren.wire.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.warren.wire.codec.StyledValue.Style;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.json.JsonMapper;

class ValueWritingTest {

  private static final ZonedDateTime BERLIN =
      ZonedDateTime.parse("2030-03-01T00:30+01:00[Europe/Berlin]");

  private final JsonMapper mapper = new Json(10_000, List.of()).mapper();

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
  interface Pay {}

  record Card(String last4) implements Pay {}

  record Bill(Pay pay, @JsonTypeInfo(use = JsonTypeInfo.Id.NONE) Card bare, Set<Pay> all) {}

  record Day(@JsonFormat(pattern = "dd.MM.yyyy HH:mm XXX") ZonedDateTime at) {}

  @JsonIgnoreProperties("obsolete")
  record Customer(@JsonAlias("mail") String email, String surname) {}

  private String written(Object value, Style style) {
    return mapper.writeValueAsString(StyledValue.of(value, style));
  }

  @Test
  void aTimeHasItsOffsetForPythonAndItsZoneOnlyOnRequest() {
    assertThat(mapper.writeValueAsString(BERLIN)).isEqualTo("\"2030-03-01T00:30:00+01:00\"");
    assertThat(written(BERLIN, Style.ZONES))
        .isEqualTo("\"2030-03-01T00:30:00+01:00[Europe/Berlin]\"");
  }

  @Test
  void aTimeWithAFormatOfItsOwnKeepsIt() {
    assertThat(written(new Day(BERLIN), Style.ZONES))
        .isEqualTo("{\"at\":\"01.03.2030 00:30 +01:00\"}");
  }

  @Test
  void timesWithoutAZoneAreReadWithTheirOffset() {
    for (String text : List.of("2030-03-01T00:30:00+01:00", "2030-02-28T23:30:00Z")) {
      assertThat(mapper.readValue('"' + text + '"', ZonedDateTime.class))
          .hasToString(ZonedDateTime.parse(text).toString());
      assertThat(mapper.readValue('"' + text + '"', OffsetDateTime.class))
          .hasToString(OffsetDateTime.parse(text).toString());
    }
  }

  @Test
  void strictNumbersAreReadAsTheyWere() {
    double[] numbers = {1.5, Double.NaN, Double.NEGATIVE_INFINITY};
    String json = written(numbers, Style.STRICT_NUMBERS);

    assertThat(json).isEqualTo("[1.5,\"NaN\",\"-Infinity\"]");
    assertThat(mapper.readValue(json, double[].class)).isEqualTo(numbers);
    assertThat(written(Float.NaN, Style.STRICT_NUMBERS)).isEqualTo("\"NaN\"");
  }

  @Test
  void aTypeIdIsWrittenOnceUnlessAPropertyTurnsItOff() {
    Card card = new Card("1");
    String json = "{\"kind\":\"card\",\"last4\":\"1\"}";

    assertThat(mapper.writeValueAsString(List.of(card, new Bill(card, card, Set.of(card)))))
        .isEqualTo("[%1$s,{\"pay\":%1$s,\"bare\":{\"last4\":\"1\"},\"all\":[%1$s]}]", json);
  }

  @Test
  void setsAndMapsKeepTheirOrderUnlessTheyAreToBeSorted() {
    Map<String, Set<Integer>> map = new LinkedHashMap<>();
    map.put("b", new LinkedHashSet<>(List.of(10, 9)));
    map.put("a", Set.of());

    assertThat(mapper.writeValueAsString(map)).isEqualTo("{\"b\":[10,9],\"a\":[]}");
    assertThat(written(map, Style.COMPARED)).isEqualTo("{\"b\":[9,10],\"a\":[]}");
    assertThat(written(map, Style.SORTED_MAPS)).isEqualTo("{\"a\":[],\"b\":[10,9]}");
  }

  @Test
  void aSortedSetOfRecordsKeepsTheirTypeIds() {
    Set<Pay> pays = new LinkedHashSet<>(List.of(new Card("2"), new Card("1")));

    assertThat(written(new Bill(new Card("0"), new Card("0"), pays), Style.COMPARED))
        .endsWith("[{\"kind\":\"card\",\"last4\":\"1\"},{\"kind\":\"card\",\"last4\":\"2\"}]}");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aDroppedFieldIsLoggedOnceWithoutItsValue(CapturedOutput output) {
    String json = "{\"mail\":\"a@b\",\"lastName\":\"Lovelace\",\"obsolete\":1}";

    mapper.readValue(json, Customer.class);

    assertThat(mapper.readValue(json, Customer.class).email()).isEqualTo("a@b");
    assertThat(output.getAll())
        .containsOnlyOnce("Customer has no field 'lastName'")
        .doesNotContain("Lovelace", "'obsolete'", "'mail'");
  }

  @Test
  void aSetIsReadInTheOrderOfItsSender() {
    Set<String> read = mapper.readerFor(Set.class).readValue("[\"c\", \"a\", \"b\"]");

    assertThat(read).containsExactly("c", "a", "b");
  }

  static class Pet {
    public long id;

    public boolean isNew() {
      return id == 0;
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aComputedPropertyIsNoDroppedField(CapturedOutput output) {
    mapper.readValue("{\"id\":1,\"new\":false,\"old\":true}", Pet.class);

    assertThat(output.getAll()).contains("Pet has no field 'old'").doesNotContain("'new'");
  }
}
