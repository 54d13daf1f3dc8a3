package dev.warren.wire.codec;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** During a rollout, a process refuses the values that it would misread. */
class LaterReleaseTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'money'",
        "{'type':'set','unit':'cent'}",
        "{'items':{'0':{'fields':{'price':'money'}}}}",
        "{'items':{'0':{'unit':'cent'}}}"
      })
  void aValueWithAnUnknownHintIsRefusedWithTheRemedy(String hints) {
    JsonMapper mapper = Json.forTrees();
    JsonNode value =
        mapper.readTree(
            "{'__warren_value__':[{'price':500}],'types':%s}".formatted(hints).replace('\'', '"'));

    assertThatThrownBy(() -> ValueReader.read(mapper.readerFor(Object.class), value))
        .isInstanceOf(ValueReader.MisfitException.class)
        .hasMessageContaining("upgrade this process");
  }
}
