package dev.warren.wire.codec;

import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.exc.StreamWriteException;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.UTF8JsonGenerator;

/**
 * Creates parsers and generators for message bodies. Generators refuse values that no reader could
 * read ({@link JsonLimits}).
 *
 * <p>Like Python's {@code json}, they write non-finite numbers as {@code NaN}, {@code Infinity} and
 * {@code -Infinity}. Everything else is Jackson's own behaviour.
 */
final class BodyJsonFactory extends JsonFactory {

  private static final long serialVersionUID = 1L;

  /** Creates a factory with the settings of another one. */
  BodyJsonFactory(JsonFactory settings) {
    super(settings);
  }

  @Override
  public JsonFactory copy() {
    return new BodyJsonFactory(this);
  }

  @Override
  protected JsonGenerator _createUTF8Generator(
      ObjectWriteContext context, IOContext io, OutputStream out) {
    return new Generator(
        context,
        io,
        context.getStreamWriteFeatures(_streamWriteFeatures),
        context.getFormatWriteFeatures(_formatWriteFeatures),
        out);
  }

  private static final class Generator extends UTF8JsonGenerator {

    Generator(
        ObjectWriteContext context,
        IOContext io,
        int streamFeatures,
        int formatFeatures,
        OutputStream out) {
      super(context, io, streamFeatures, formatFeatures, out, null, null, null, 0, '"');
    }

    @Override
    public JsonGenerator writeName(String name) {
      for (int i = 0; i < name.length(); i++) {
        if (Character.isSurrogate(name.charAt(i))) {
          requirePairs(name, i);
          break;
        }
      }
      return super.writeName(name);
    }

    /**
     * Refuses an unpaired surrogate in a key. Jackson's parser accepts it in a value, but not in a
     * key.
     */
    private void requirePairs(String name, int from) {
      if (name.codePoints().skip(from).anyMatch(one -> one >= 0xD800 && one <= 0xDFFF)) {
        throw new StreamWriteException(this, "a key has half of a surrogate pair");
      }
    }

    @Override
    public JsonGenerator writeNumber(BigInteger number) {
      if (number != null) {
        JsonLimits.check(number);
      }
      return super.writeNumber(number);
    }

    @Override
    public JsonGenerator writeNumber(BigDecimal number) {
      if (number != null) {
        JsonLimits.check(number);
      }
      return super.writeNumber(number);
    }

    @Override
    public JsonGenerator writeNumber(double number) {
      return Double.isFinite(number)
          ? super.writeNumber(number)
          : super.writeNumber(String.valueOf(number));
    }

    @Override
    public JsonGenerator writeNumber(float number) {
      return Float.isFinite(number)
          ? super.writeNumber(number)
          : super.writeNumber(String.valueOf(number));
    }
  }
}
