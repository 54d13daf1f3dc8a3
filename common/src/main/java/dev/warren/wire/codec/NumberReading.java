package dev.warren.wire.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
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
 * Refuses numbers that are too large for their type, which Jackson would turn into infinity. Also
 * refuses numbers beyond {@link JsonLimits} in strings and keys.
 */
final class NumberReading extends ValueDeserializerModifier {

  private static final long serialVersionUID = 1L;

  private static final Set<Class<?>> TYPES =
      Set.of(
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
    return type.getContentType().getRawClass() == float.class ? new Floats(reader) : reader;
  }

  /** Returns the reader that this class has wrapped, or else the given one. */
  static ValueDeserializer<?> unchecked(ValueDeserializer<?> reader) {
    return reader instanceof One || reader instanceof Floats ? reader.getDelegatee() : reader;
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
      if (isTooLarge(number, parser::getString)) {
        throw tooLarge(context);
      }
      return number;
    }
  }

  /**
   * Returns whether a number exceeds the limits or became infinite. The text {@code Infinity} is
   * allowed: it has no digit.
   */
  private static boolean isTooLarge(@Nullable Object number, Supplier<String> text) {
    return number instanceof BigDecimal decimal
        ? !JsonLimits.allow(decimal)
        : (number instanceof Double || number instanceof Float)
            && Double.isInfinite(((Number) number).doubleValue())
            && text.get().chars().anyMatch(Character::isDigit);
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
      if (isTooLarge(number, () -> key)) {
        throw tooLarge(context);
      }
      return number;
    }
  }

  /**
   * Checks the elements of a {@code float[]}, which Jackson reads without their deserializer. Reads
   * them as a {@code double[]} first.
   */
  private static final class Floats extends DelegatingDeserializer {

    Floats(ValueDeserializer<?> reader) {
      super(reader);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> reader) {
      return new Floats(reader);
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
      if (!parser.isExpectedStartArrayToken()) {
        return super.deserialize(parser, context);
      }
      double[] read = context.readValue(parser, double[].class);
      float[] numbers = new float[read.length];
      for (int i = 0; i < read.length; i++) {
        numbers[i] = (float) read[i];
        if (Float.isInfinite(numbers[i]) && !Double.isInfinite(read[i])) {
          throw tooLarge(context);
        }
      }
      return numbers;
    }
  }
}
