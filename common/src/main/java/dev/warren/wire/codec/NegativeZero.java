package dev.warren.wire.codec;

import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.deser.jackson.JsonNodeDeserializer;

/** Reads trees so that {@code -0.0} keeps its sign, which a {@code BigDecimal} cannot hold. */
@NullMarked
final class NegativeZero extends JsonNodeDeserializer {
  private static final String TEXT = "-0.0";

  @Override
  public JsonNode deserialize(JsonParser parser, DeserializationContext context) {
    return super.deserialize(keeping(parser), context);
  }

  /** Returns a parser from which a reader that chooses the class takes it as a double. */
  static JsonParser keeping(JsonParser parser) {
    return parser instanceof Keeping ? parser : new Keeping(parser);
  }

  private static final class Keeping extends JsonParserDelegate {
    Keeping(JsonParser parser) {
      super(parser);
    }

    // Jackson reads a number as a double if this says that no decimal holds it.
    @Override
    public boolean isNaN() {
      return super.isNaN()
          || (hasToken(JsonToken.VALUE_NUMBER_FLOAT)
              && getStringLength() == TEXT.length()
              && getString().equals(TEXT));
    }
  }
}
