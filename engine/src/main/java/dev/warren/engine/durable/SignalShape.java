package dev.warren.engine.durable;

import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Secrets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the values that certainly do not fit the schema of a wait. The worker judges all others.
 */
final class SignalShape {
  private SignalShape() {}

  /** Returns what is wrong with a value, or null. The text has no part of the value. */
  static @Nullable String misfit(JsonNode schema, JsonNode value) {
    return Envelope.isIn(value) || !Secrets.reveal(value).equals(value)
        ? null
        : misfit(schema, HintedJson.plain(value), "");
  }

  private static @Nullable String misfit(JsonNode schema, JsonNode value, String path) {
    String type = schema.path("type").asString("");
    if (!value.isNull() && !fits(type, value)) {
      return "%s must be of type %s".formatted(path.isEmpty() ? "the value" : path, type);
    }
    return schema
        .path("properties")
        .propertyStream()
        .filter(member -> value.has(member.getKey()))
        .map(member ->
            misfit(member.getValue(), value.get(member.getKey()), path + "/" + member.getKey()))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** A schema says how a type is written. It may also be read from a text, or in another form. */
  private static boolean fits(String type, JsonNode value) {
    return switch (type) {
      case "object" -> value.isObject();
      case "array" -> value.isArray();
      case "integer", "number" ->
          value.isNumber()
              || (value.isString()
                  && value.asString().strip().matches("[-+]?([0-9.eE+-]*|NaN|Infinity)"));
      case "boolean" -> !value.isContainer();
      default -> true;
    };
  }
}
