package dev.warren.wire.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.node.ArrayNode;

class IntegerNodesTest {

  private final Json json = new Json(1_000, List.of());

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "[1,2,3,4,5,6,7,8,-2147483648]",
        "[1,2147483648,3]",
        "[1,2.50,null,[3,[]],4]"
      })
  void anArrayEqualsTheMappersTree(String text) {
    Object read = read(text);

    assertThat(read)
        .isEqualTo(json.mapper().readTree(text))
        .hasSameHashCodeAs(json.mapper().readTree(text))
        .hasToString(text);
  }

  @Test
  void anArrayOfIntegersCanBeChanged() {
    ArrayNode array = read("[1,2,3]");

    array.remove(0);
    array.set(0, "a");
    array.add(4);

    assertThat(array.toString()).isEqualTo("[\"a\",3,4]");
    assertThat(read("[1,2]").removeAll().size()).isZero();
  }

  private ArrayNode read(String text) {
    try (JsonParser parser = json.mapper().createParser(text)) {
      parser.nextToken();
      return (ArrayNode) json.value(parser);
    }
  }
}
