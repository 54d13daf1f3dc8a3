package dev.warren.wire.codec;

import dev.warren.wire.codec.StyledValue.Style;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.util.RawValue;

/**
 * An argument, and the copy by which a store finds the repeats of its call. Only the copy is
 * sorted, so the task gets the order that its caller has.
 */
@NullMarked
public record ComparedValue(Object value, Object copy) implements JacksonSerializable {

  /**
   * Returns what to write in an argument's place; it has a copy only if that differs.
   *
   * @param isEncoded whether codecs will leave the store only a fingerprint of the bytes. Otherwise
   *     the store itself ignores hints, and the order of a map's keys
   */
  public static @Nullable Object of(@Nullable Object value, Json json, boolean isEncoded) {
    Object sorted = StyledValue.of(value, Style.COMPARED);
    if (value == null || !(sorted instanceof StyledValue)) {
      return value;
    }
    String text = text(value, json);
    String copy = text(isEncoded ? StyledValue.of(sorted, Style.SORTED_MAPS) : sorted, json);
    return copy.equals(isEncoded ? text : HintedJson.plain(text))
        ? new RawValue(text)
        : new ComparedValue(new RawValue(text), new RawValue(copy));
  }

  private static String text(@Nullable Object value, Json json) {
    return new String(
        json.ofAnySize().write("an argument", out -> out.writePOJO(value)), StandardCharsets.UTF_8);
  }

  @Override
  public void serialize(JsonGenerator json, SerializationContext context) {
    context.writeValue(json.writeStartObject().writeName(HintedJson.MARK), value);
    context.writeValue(json.writeName(HintedJson.COMPARED), copy);
    json.writeEndObject();
  }

  @Override
  public void serializeWithType(
      JsonGenerator json, SerializationContext context, TypeSerializer types) {
    serialize(json, context);
  }
}
