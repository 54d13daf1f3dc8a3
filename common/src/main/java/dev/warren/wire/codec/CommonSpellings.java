package dev.warren.wire.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.temporal.Temporal;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JacksonStdImpl;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.util.ClassUtil;

/**
 * Reads values as spreadsheets, databases and Python write them: {@code 12.0} for a whole number,
 * and a time with a space for its {@code T}.
 */
@NullMarked
public final class CommonSpellings extends SimpleModule {
  private static final long serialVersionUID = 1L;
  private static final Set<Class<?>> WHOLE =
      Set.of(
          byte.class,
          Byte.class,
          short.class,
          Short.class,
          int.class,
          Integer.class,
          long.class,
          Long.class);

  @Override
  public void setupModule(SetupContext setup) {
    setup.addHandler(new SpacedTimes());
    setup.addDeserializerModifier(new WholeNumbers());
  }

  private static final class SpacedTimes extends DeserializationProblemHandler {
    @Override
    public Object handleWeirdStringValue(
        DeserializationContext context, Class<?> type, String text, String failure) {
      String iso = Timestamps.withT(text);
      return Temporal.class.isAssignableFrom(type) && !iso.equals(text)
          ? context.readTreeAsValue(context.getNodeFactory().stringNode(iso), type)
          : NOT_HANDLED;
    }
  }

  private static final class WholeNumbers extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> reader) {
      return bean.getBeanClass() == BigInteger.class // NumberReading has wrapped its reader
              || (WHOLE.contains(bean.getBeanClass())
                  && ClassUtil.isJacksonStdImpl(NumberReading.unchecked(reader)))
          ? new WholeNumber(reader)
          : reader;
    }

    /** Jackson reads the elements of a primitive array without their deserializer. */
    @Override
    public ValueDeserializer<?> modifyArrayDeserializer(
        DeserializationConfig config,
        ArrayType type,
        BeanDescription.Supplier bean,
        ValueDeserializer<?> reader) {
      JavaType element = type.getContentType();
      return element.isPrimitive()
              && WHOLE.contains(element.getRawClass())
              && !element.hasRawClass(byte.class)
              && ClassUtil.isJacksonStdImpl(reader)
          ? new WholeNumber(reader)
          : reader;
    }
  }

  @JacksonStdImpl // it reads integers as Jackson does, so PlainValues may skip it
  private static final class WholeNumber extends DelegatingDeserializer {
    WholeNumber(ValueDeserializer<?> reader) {
      super(reader);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> reader) {
      return new WholeNumber(reader);
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
      return super.deserialize(
          parser.hasToken(JsonToken.VALUE_NUMBER_INT) ? parser : new WithoutZeroFractions(parser),
          context);
    }
  }

  /** Shows {@code 12.0} as an integer. */
  private static final class WithoutZeroFractions extends JsonParserDelegate {
    WithoutZeroFractions(JsonParser parser) {
      super(parser);
    }

    @Override
    public JsonToken nextToken() {
      delegate.nextToken();
      return currentToken();
    }

    @Override
    public JsonToken currentToken() {
      if (delegate.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && !isNaN()) {
        BigDecimal number = getDecimalValue();
        if (JsonLimits.allow(number) && number.stripTrailingZeros().scale() <= 0) {
          return JsonToken.VALUE_NUMBER_INT;
        }
      }
      return delegate.currentToken();
    }

    /** Jackson may take a whole number with a fraction through a {@code double}, which rounds. */
    @Override
    public long getLongValue() {
      BigInteger exact = getDecimalValue().toBigInteger();
      return exact.bitLength() < Long.SIZE ? exact.longValue() : super.getLongValue();
    }

    @Override
    public int currentTokenId() {
      return currentToken().id();
    }

    @Override
    public boolean isExpectedNumberIntToken() {
      return currentToken() == JsonToken.VALUE_NUMBER_INT;
    }
  }
}
