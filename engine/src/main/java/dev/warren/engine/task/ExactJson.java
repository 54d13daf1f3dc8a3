package dev.warren.engine.task;

import dev.warren.wire.codec.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads the calls and results that the store has, so that numbers keep their digits. */
public final class ExactJson {
  private static final JsonMapper JSON = new Json(Integer.MAX_VALUE, List.of()).mapper();

  private static final JsonMapper CANONICAL =
      JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

  private ExactJson() {}

  /** Returns a text that does not depend on the order of members. Stored hashes depend on it. */
  public static String canonical(JsonNode node) {
    return CANONICAL.writeValueAsString(
        CANONICAL.reader().with(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS).readTree(write(node)));
  }

  /** Throws {@link IllegalArgumentException} if the text is no JSON. */
  public static JsonNode read(String text) {
    try {
      return JSON.readTree(text);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("this is no JSON: " + e.getOriginalMessage(), e);
    }
  }

  public static String write(JsonNode node) {
    return new String(
        JSON.writeValueAsBytes(node), StandardCharsets.UTF_8); // escapes lone surrogates
  }
}
