package dev.warren.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.payload.AesGcmCodec;
import dev.warren.wire.step.PlanFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class ArrivalCipherTest {
  private final WireFormat wire = new WireFormat(1024);
  private final Payloads payloads = wire.payloads();

  ArrivalCipherTest() {
    payloads.add(new AesGcmCodec("k1", Map.of("k1", "A".repeat(43) + "=")));
  }

  private JsonNode json(String text) {
    return wire.mapper().readTree(text.replace('\'', '"'));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'task': 'in.sight', 'args': ['a text', null, 1.10, {'a': ['a text']}], 'kwargs': {'b': 'a text'}}",
        "{'task': 'a', 'options': {'onFailure': {'task': 'in.sight', 'args': ['a text']}}}",
        "{'task': 'celery.map', 'args': [{'task': 'in.sight'}, ['a text']]}",
        "{'task': 'celery.starmap', 'kwargs': {'task': {'task': 'in.sight'}, 'it': [['a text', 2]]}}",
        "{'task': '"
            + PlanFormat.WORKFLOW
            + "', 'args': [{'calls': [{'task': 'in.sight', 'args': ['a text']}]}]}",
        "{'task': '"
            + PlanFormat.UNDO
            + "', 'args': [{'call': {'task': 'in.sight', 'args': ['a text']}}]}"
      })
  void aCallKeepsItsNamesInSightAndMayPassTwice(String text) {
    JsonNode call = json(text);

    JsonNode encrypted = payloads.cipher("first").call(call);

    assertThat(encrypted.toString()).contains("in.sight").doesNotContain("a text");
    assertThat(payloads.decode(encrypted)).isEqualTo(call).isEqualTo(json(text));
    assertThat(payloads.cipher("second").call(encrypted)).isEqualTo(encrypted);
  }

  @Test
  void onlyEqualValuesOfOneOwnerHaveEqualBytes() {
    JsonNode bytes = payloads.cipher("first").value(json("4111")).get("data");

    assertThat(payloads.cipher("first").value(json("4111")).get("data")).isEqualTo(bytes);
    assertThat(payloads.cipher("second").value(json("4111")).get("data")).isNotEqualTo(bytes);
    assertThat(payloads.cipher("first").value(json("4112")).get("data").asString())
        .doesNotStartWith(bytes.asString().substring(0, 20));
  }

  @Test
  void aWorkerGetsPythonsValuesAsWithoutEncryption() {
    JsonNode day = json("[{'__type__': 'date', '__value__': '2030-04-01'}]");

    assertThat(payloads.decode(payloads.cipher("id").value(day))).isEqualTo(json("['2030-04-01']"));
  }
}
