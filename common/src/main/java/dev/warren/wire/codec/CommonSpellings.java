package dev.warren.wire.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.temporal.Temporal;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JacksonStdImpl;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;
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
          Long.class,
          BigInteger.class);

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
      return WHOLE.contains(bean.getBeanClass()) && ClassUtil.isJacksonStdImpl(reader)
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
      if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && !parser.isNaN()) {
        BigDecimal number = parser.getDecimalValue();
        if (JsonLimits.allow(number) && number.stripTrailingZeros().scale() <= 0) {
          return context.readTreeAsValue(
              context.getNodeFactory().numberNode(number.toBigInteger()), handledType());
        }
      }
      return super.deserialize(parser, context);
    }
  }
}
