package dev.warren.wire.codec;

import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.TokenBuffer;

/**
 * A value for REST and Celery, which know no hints. Each subtype of a sealed type has its name in
 * {@code "@type"}, exactly as {@link SealedSubtypes} wants it from them.
 */
@NullMarked
public record SubtypeNames(Object value, TypeHints hints) implements JacksonSerializable {

  /** Returns a tree without wrappers, and with the names; the tree itself if it has no wrapper. */
  public static JsonNode in(JsonNode value) {
    return HintedJson.isWrapper(value)
        ? add(HintedJson.plain(value), HintedJson.hints(value))
        : Secrets.inside(value, SubtypeNames::in);
  }

  /** As {@link #in}, without the name of the value's own subtype. */
  public static JsonNode inParts(JsonNode value) {
    return add(HintedJson.plain(value), HintedJson.hints(value).as(null, null));
  }

  /** Returns a tree with each name as the first member, wherever a REST caller has put it. */
  public static JsonNode first(JsonNode named) {
    JsonNode parts = Json.mapParts(named, (_, part) -> first(part), (_, part) -> first(part));
    JsonNode name = parts.path(SealedSubtypes.MEMBER);
    return name.isString() ? named(name.stringValue(), parts) : parts;
  }

  private static JsonNode add(JsonNode plain, TypeHints hints) {
    if (!hints.hasSubtype() || Secrets.isMark(plain) || Envelope.read(plain) != null) {
      return plain;
    }
    JsonNode parts =
        Json.mapParts(
            plain,
            (index, part) -> add(part, hints.item(index)),
            (name, part) -> add(part, hints.field(name)));
    String subtype = hints.subtype();
    return subtype == null ? parts : named(subtype, parts);
  }

  static JsonNode named(String subtype, JsonNode value) {
    ObjectNode named = JsonLimits.NODES.objectNode().put(SealedSubtypes.MEMBER, subtype);
    return value instanceof ObjectNode members
        ? named.setAll(members)
        : named.set(SealedSubtypes.CONTENT, value);
  }

  /** Copies tokens, because a tree would turn the doubles of a Celery result into decimals. */
  @Override
  public void serialize(JsonGenerator json, SerializationContext context) {
    try (TokenBuffer buffer = context.bufferForValueConversion()) {
      context.writeValue(buffer, value);
      try (JsonParser tokens = buffer.asParser()) {
        tokens.nextToken();
        copy(tokens, hints, json);
      }
    }
  }

  private static void copy(JsonParser tokens, TypeHints hints, JsonGenerator json) {
    String subtype = hints.subtype();
    if (tokens.hasToken(JsonToken.START_OBJECT)) {
      String name = tokens.nextName();
      json.writeStartObject();
      if (subtype != null && !Secrets.MARK.equals(name)) {
        json.writeStringProperty(SealedSubtypes.MEMBER, subtype);
      }
      for (; name != null; name = tokens.nextName()) {
        tokens.nextToken();
        copy(tokens, hints.field(name), json.writeName(name));
      }
      json.writeEndObject();
    } else if (subtype != null) {
      json.writeStartObject().writeStringProperty(SealedSubtypes.MEMBER, subtype);
      copy(tokens, hints.as(null, null), json.writeName(SealedSubtypes.CONTENT));
      json.writeEndObject();
    } else if (tokens.hasToken(JsonToken.START_ARRAY)) {
      json.writeStartArray();
      for (int i = 0; tokens.nextToken() != JsonToken.END_ARRAY; i++) {
        copy(tokens, hints.item(i), json);
      }
      json.writeEndArray();
    } else if (!tokens.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
      if (tokens.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT)
          && tokens.getEmbeddedObject() instanceof byte[] bytes) {
        json.writeBinary(bytes);
      } else {
        json.copyCurrentEvent(tokens);
      }
    } else {
      switch (tokens.getNumberType()) {
        case FLOAT -> json.writeNumber(tokens.getFloatValue());
        case DOUBLE -> json.writeNumber(tokens.getDoubleValue());
        default -> json.writeNumber(tokens.getDecimalValue());
      }
    }
  }

  @Override
  public void serializeWithType(
      JsonGenerator json, SerializationContext context, TypeSerializer types) {
    serialize(json, context);
  }
}
