package dev.warren.wire.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.type.ArrayType;

/**
 * Refuses a number of which Jackson would make another one: infinity, zero, a negative byte, or a
 * whole number with other digits. Only a fraction is rounded, as for any float. Also refuses
 * numbers beyond {@link JsonLimits} in strings and keys.
 */
final class NumberReading extends ValueDeserializerModifier {

  private static final long serialVersionUID = 1L;

  /** Below these, a float and a double hold every whole number. */
  private static final double FLOAT_DIGITS = 0x1p24;

  private static final double DOUBLE_DIGITS = 0x1p53;

  private static final Pattern DECIMAL =
      Pattern.compile("\\s*+[-+]?[0-9.]++([eE][-+]?[0-9]++)?[fFdD]?\\s*+");
  private static final Pattern WHOLE = Pattern.compile("\\s*+[-+]?[0-9]++(\\.0++)?\\s*+");
  private static final Pattern ZERO = Pattern.compile("\\s*+[-+]?[0.]++([^1-9].*+)?");

  private static final Set<Class<?>> TYPES =
      Set.of(
          byte.class,
          Byte.class,
          float.class,
          Float.class,
          double.class,
          Double.class,
          BigDecimal.class,
          BigInteger.class,
          Number.class);

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> reader) {
    return TYPES.contains(bean.getBeanClass()) ? new One(reader) : reader;
  }

  @Override
  public KeyDeserializer modifyKeyDeserializer(
      DeserializationConfig config, JavaType type, KeyDeserializer reader) {
    return TYPES.contains(type.getRawClass()) ? new Key(reader) : reader;
  }

  @Override
  public ValueDeserializer<?> modifyArrayDeserializer(
      DeserializationConfig config,
      ArrayType type,
      BeanDescription.Supplier bean,
      ValueDeserializer<?> reader) {
    Class<?> element = type.getContentType().getRawClass();
    return (element == byte.class || element == float.class || element == double.class)
            && Coercions.isJacksons(reader)
        ? new Elements(reader, element)
        : reader;
  }

  /** Returns the reader that this class has wrapped, or else the given one. */
  static ValueDeserializer<?> unchecked(ValueDeserializer<?> reader) {
    return reader instanceof One || reader instanceof Elements ? reader.getDelegatee() : reader;
  }

  private static final class One extends DelegatingDeserializer {

    One(ValueDeserializer<?> reader) {
      super(reader);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> reader) {
      return new One(reader);
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
      Object number = super.deserialize(parser, context);
      boolean isSafe =
          switch (number) {
            case Double wide -> isSafe(wide, DOUBLE_DIGITS);
            case Float narrow -> isSafe(narrow, FLOAT_DIGITS);
            case Byte small -> small >= 0;
            case BigDecimal decimal -> JsonLimits.allow(decimal);
            case null, default -> true;
          };
      if (!isSafe) {
        requireUnchanged(number, String.valueOf(parser.getString()), context);
      }
      return number;
    }
  }

  /** Returns whether a number needs no look at its text, which most do not. */
  private static boolean isSafe(double number, double digits) {
    return number != 0 && Math.abs(number) < digits;
  }

  /** Compares a number with its text. The text {@code Infinity} is allowed: it has no digit. */
  private static void requireUnchanged(
      @Nullable Object number, String text, DeserializationContext context) {
    if (number instanceof BigDecimal decimal && !JsonLimits.allow(decimal)) {
      throw tooLarge(context);
    }
    if (!(number instanceof Double || number instanceof Float || number instanceof Byte)
        || text.equals("0.0")
        || !DECIMAL.matcher(text).matches()) {
      return;
    }
    double read = ((Number) number).doubleValue();
    if (Double.isInfinite(read)
        || (number instanceof Byte && read < 0 && !text.strip().startsWith("-"))) {
      throw tooLarge(context);
    }
    if (read == 0 && !ZERO.matcher(text).matches()) {
      throw new ValueReader.Explained(
          context.getParser(), "it is too small a number; declare a BigDecimal");
    }
    if (WHOLE.matcher(text).matches()) {
      BigDecimal sent = new BigDecimal(text.strip());
      // JavaScript writes a large double as its shortest digits, followed by zeros.
      if (sent.compareTo(new BigDecimal(read)) != 0
          && sent.compareTo(new BigDecimal(number.toString())) != 0) {
        throw new ValueReader.Explained(
            context.getParser(),
            "it has more digits than its type can hold; declare a long or a BigDecimal");
      }
    }
  }

  private static RuntimeException tooLarge(DeserializationContext context) {
    return new ValueReader.Explained(context.getParser(), "it is too large a number");
  }

  /** Checks the length of a key, because Jackson parses a numeric key of any length. */
  private static final class Key extends KeyDeserializer {

    private final KeyDeserializer reader;

    Key(KeyDeserializer reader) {
      this.reader = reader;
    }

    @Override
    public @Nullable Object deserializeKey(String key, DeserializationContext context) {
      JsonLimits.checkLength(key);
      Object number = reader.deserializeKey(key, context);
      requireUnchanged(number, key, context);
      return number;
    }
  }

  /** Checks the elements of a primitive array, which Jackson reads without their deserializer. */
  private static final class Elements extends DelegatingDeserializer {
    private final Class<?> element;

    Elements(ValueDeserializer<?> reader, Class<?> element) {
      super(reader);
      this.element = element;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> reader) {
      return new Elements(reader, element);
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
      if (!parser.isExpectedStartArrayToken()) {
        return super.deserialize(parser, context);
      }
      ValueDeserializer<?> one =
          context.findContextualValueDeserializer(context.constructType(element), null);
      double[] read = new double[16];
      int size = 0;
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        if (size == read.length) {
          read = Arrays.copyOf(read, 2 * size);
        }
        try {
          Object number =
              parser.hasToken(JsonToken.VALUE_NULL)
                  ? one.getNullValue(context)
                  : one.deserialize(parser, context);
          read[size] = ((Number) number).doubleValue();
        } catch (JacksonException e) {
          throw e.prependPath(element.arrayType(), size);
        }
        size++;
      }
      return narrowed(read, size);
    }

    private Object narrowed(double[] read, int size) {
      if (element == double.class) {
        return Arrays.copyOf(read, size);
      }
      if (element == float.class) {
        float[] floats = new float[size];
        for (int i = 0; i < size; i++) {
          floats[i] = (float) read[i];
        }
        return floats;
      }
      byte[] bytes = new byte[size];
      for (int i = 0; i < size; i++) {
        bytes[i] = (byte) read[i];
      }
      return bytes;
    }
  }
}
