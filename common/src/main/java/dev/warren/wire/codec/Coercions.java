package dev.warren.wire.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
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
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.util.ClassUtil;

/**
 * Refuses where Jackson would guess: a number as a boolean, an enum constant or a day, and an empty
 * text as null. A boolean may still be 0 or 1, and {@code @JsonFormat} may ask for a number.
 */
@NullMarked
final class Coercions extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1L;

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
        .addModule(new SimpleModule("warren-coercions").setDeserializerModifier(new Coercions()));
  }

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> reader) {
    Class<?> type = bean.getBeanClass();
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

  private static boolean isNumeric(JsonFormat.@Nullable Value format) {
    return format != null && format.getShape().isNumeric();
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
