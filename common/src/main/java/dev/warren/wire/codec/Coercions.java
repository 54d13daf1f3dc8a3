package dev.warren.wire.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.util.ClassUtil;

/**
 * Refuses where Jackson would guess: a number as a boolean, an enum constant or a time, and an
 * empty text as null. A boolean may still be 0 or 1, and {@code @JsonFormat} may ask for a number.
 */
@NullMarked
final class Coercions extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1L;

  /** Jackson reads a number as seconds for some of these, and as milliseconds for others. */
  private static final List<Class<?>> TIMES =
      List.of(
          Instant.class,
          OffsetDateTime.class,
          ZonedDateTime.class,
          Duration.class,
          Date.class,
          Calendar.class);

  private Coercions() {}

  static JsonMapper.Builder refuse(JsonMapper.Builder mapper) {
    for (LogicalType type :
        List.of(
            LogicalType.Integer, LogicalType.Float, LogicalType.Boolean, LogicalType.DateTime)) {
      mapper.withCoercionConfig(
          type, its -> its.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail));
    }
    return mapper
        .withCoercionConfig(
            UUID.class, its -> its.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail))
        .withCoercionConfig(
            LogicalType.Boolean,
            its -> its.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail))
        .withCoercionConfig(
            LocalDate.class,
            its -> its.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail))
        .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .addModule(new SimpleModule("warren-times").setDeserializerModifier(new ExactTimes()))
        .addModule(new SimpleModule("warren-coercions").setDeserializerModifier(new Coercions()));
  }

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> reader) {
    Class<?> type = bean.getBeanClass();
    if (TIMES.stream().anyMatch(time -> time.isAssignableFrom(type)) && isJacksons(reader)) {
      return new TextOnly(reader, type);
    }
    return type == boolean.class || type == Boolean.class || type == LocalDate.class
        ? new MeantNumber(reader, type, type != LocalDate.class)
        : reader;
  }

  @Override
  public ValueDeserializer<?> modifyEnumDeserializer(
      DeserializationConfig config,
      JavaType type,
      BeanDescription.Supplier bean,
      ValueDeserializer<?> reader) {
    return ClassUtil.isJacksonStdImpl(reader) && bean.get().findJsonValueAccessor() == null
        ? new MeantNumber(
            reader, type.getRawClass(), isNumeric(bean.findExpectedFormat(type.getRawClass())))
        : reader;
  }

  /** An application's own reader decides itself what a number means. */
  static boolean isJacksons(ValueDeserializer<?> reader) {
    return reader instanceof DelegatingDeserializer outer
        ? isJacksons(outer.getDelegatee())
        : reader.getClass().getName().startsWith("tools.jackson.");
  }

  private static boolean isNumeric(JsonFormat.@Nullable Value format) {
    return format != null && format.getShape().isNumeric();
  }

  /** Refuses a number as a time, also in quotes, unless a format or a module asks for numbers. */
  private static final class TextOnly extends DelegatingDeserializer {
    private static final Pattern NUMBER = Pattern.compile("\\s*[-+]?[0-9]+(\\.[0-9]*)?\\s*");

    private final Class<?> type;

    TextOnly(ValueDeserializer<?> reader, Class<?> type) {
      super(reader);
      this.type = type;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> reader) {
      return new TextOnly(reader, type);
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property) {
      ValueDeserializer<?> reader =
          context.handleSecondaryContextualization(
              _delegatee, property, context.constructType(type));
      JsonFormat.Value format = findFormatOverrides(context, property, type);
      boolean isMeant =
          isNumeric(format)
              || (format != null && format.hasPattern())
              || context.isEnabled(
                  type == Duration.class
                      ? DateTimeFeature.WRITE_DURATIONS_AS_TIMESTAMPS
                      : DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS);
      return isMeant ? reader : new TextOnly(reader, type);
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
      return parser.currentToken().isNumeric()
              || (parser.hasToken(JsonToken.VALUE_STRING)
                  && NUMBER.matcher(parser.getString()).matches())
          ? context.reportInputMismatch(type, "a number is no time")
          : super.deserialize(parser, context);
    }
  }

  /** Reads the numbers that the settings above would refuse, although their meaning is certain. */
  private static final class MeantNumber extends DelegatingDeserializer {
    private final Class<?> type;
    private final boolean isMeant;

    MeantNumber(ValueDeserializer<?> reader, Class<?> type, boolean isMeant) {
      super(reader);
      this.type = type;
      this.isMeant = isMeant;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> reader) {
      return new MeantNumber(reader, type, isMeant);
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property) {
      ValueDeserializer<?> reader =
          context.handleSecondaryContextualization(
              _delegatee, property, context.constructType(type));
      return isMeant || isNumeric(findFormatOverrides(context, property, type))
          ? new MeantNumber(reader, type, true)
          : reader;
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
      if (isMeant && parser.hasToken(JsonToken.VALUE_NUMBER_INT)) {
        int number = parser.getIntValue();
        if (type == LocalDate.class) {
          return LocalDate.ofEpochDay(number);
        }
        Object[] values = type.isEnum() ? type.getEnumConstants() : new Object[] {false, true};
        if (number >= 0 && number < values.length) {
          return values[number];
        }
      }
      return super.deserialize(parser, context);
    }
  }
}
