package dev.warren.wire.codec;

import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.jsontype.TypeSerializer;

/**
 * A value with its own way into JSON.
 *
 * @param value the value, for those who show it
 * @param writer writes the value
 */
public record WrittenValue(Object value, Consumer<JsonGenerator> writer)
    implements JacksonSerializable {

  @Override
  public void serialize(JsonGenerator json, SerializationContext context) {
    writer.accept(json);
  }

  @Override
  public void serializeWithType(
      JsonGenerator json, SerializationContext context, TypeSerializer types) {
    writer.accept(json);
  }
}
