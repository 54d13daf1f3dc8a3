package dev.warren.wire.codec;

import dev.warren.wire.codec.StyledValue.Style;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.util.RawValue;

/**
 * An argument, and the copies by which a store finds the repeats of its call. Only the copies are
 * sorted, so the task gets the order that its caller has.
 *
 * @param copy its {@link HintedJson#compared} form; null if the store can derive that
 * @param identity its {@link ValueIdentity}; null if that is the copy
 */
@NullMarked
public record ComparedValue(Object value, @Nullable Object copy, @Nullable Object identity)
    implements JacksonSerializable {

  /**
   * Returns what to write in an argument's place; it has only the copies that a store cannot
   * derive.
   *
   * @param isEncoded whether codecs will leave the store only a fingerprint of the bytes. Otherwise
   *     the store itself applies hints, and ignores the order of a map's keys
   */
  public static @Nullable Object of(@Nullable Object value, Json json, boolean isEncoded) {
    if (value == null || !(StyledValue.of(value, Style.COMPARED) instanceof StyledValue)) {
      return value;
    }
    String text = text(value, json);
    Object ordered = isEncoded ? StyledValue.of(value, Style.SORTED_MAPS) : value;
    String copy = text(StyledValue.of(ordered, Style.COMPARED), json);
    String sorted = text(StyledValue.of(ordered, Style.SORTED_SETS), json);
    RawValue own = new RawValue(text);
    if (copy.equals(text) && sorted.equals(text)) {
      return own;
    }
    JsonMapper trees = Json.forTrees();
    JsonNode identity = ValueIdentity.ofSorted(trees.readTree(sorted), value);
    if (!isEncoded && copy.equals(HintedJson.plain(text))) {
      return identity.equals(ValueIdentity.of(trees.readTree(text)))
          ? own
          : new ComparedValue(own, null, identity);
    }
    return new ComparedValue(
        own, new RawValue(copy), identity.equals(trees.readTree(copy)) ? null : identity);
  }

  private static String text(@Nullable Object value, Json json) {
    return new String(
        json.ofAnySize().write("an argument", out -> out.writePOJO(value)), StandardCharsets.UTF_8);
  }

  @Override
  public void serialize(JsonGenerator json, SerializationContext context) {
    context.writeValue(json.writeStartObject().writeName(HintedJson.MARK), value);
    if (copy != null) {
      context.writeValue(json.writeName(HintedJson.COMPARED), copy);
    }
    context.writeValue(json.writeName(HintedJson.IDENTITY), identity);
    json.writeEndObject();
  }

  @Override
  public void serializeWithType(
      JsonGenerator json, SerializationContext context, TypeSerializer types) {
    serialize(json, context);
  }
}
