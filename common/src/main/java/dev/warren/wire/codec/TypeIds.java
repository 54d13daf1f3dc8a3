package dev.warren.wire.codec;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.std.DelegatingSerializer;
import tools.jackson.databind.util.ClassUtil;

/**
 * Writes the type id of a class with {@link JsonTypeInfo} wherever its value stands. Jackson leaves
 * the id out where erasure hides the declared type, as in a list or an {@code Optional}, but the
 * reader knows that type and needs the id. Each subtype inherits the annotation, so the value's
 * class says the same as the declared type, also for a caller that has none.
 */
final class TypeIds extends ValueSerializerModifier {

  private static final long serialVersionUID = 1L;

  @Override
  public ValueSerializer<?> modifySerializer(
      SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> plain) {
    // An application's own serializer may not be able to write an id.
    boolean isStandard = plain instanceof BeanSerializerBase || ClassUtil.isJacksonStdImpl(plain);
    return isStandard && bean.getClassInfo().hasAnnotation(JsonTypeInfo.class)
        ? new WithId(plain, bean.getType(), null)
        : plain;
  }

  @Override
  public ValueSerializer<?> modifyEnumSerializer(
      SerializationConfig config,
      JavaType type,
      BeanDescription.Supplier bean,
      ValueSerializer<?> plain) {
    return modifySerializer(config, bean, plain);
  }

  private static final class WithId extends DelegatingSerializer {
    private final JavaType type;
    private final @Nullable TypeSerializer ids;

    WithId(ValueSerializer<?> plain, JavaType type, @Nullable TypeSerializer ids) {
      super(plain);
      this.type = type;
      this.ids = ids;
    }

    @Override
    protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> plain) {
      return new WithId(plain, type, ids);
    }

    /** A property with an annotation of its own keeps that, which may turn ids off. */
    @Override
    public ValueSerializer<?> createContextual(
        SerializationContext context, @Nullable BeanProperty property) {
      ValueSerializer<?> plain = context.handleSecondaryContextualization(_delegatee, property);
      return property != null && property.getAnnotation(JsonTypeInfo.class) != null
          ? plain
          : new WithId(plain, type, context.findTypeSerializer(type));
    }

    /** Jackson calls this only where it has not chosen to write the id itself. */
    @Override
    public void serialize(Object value, JsonGenerator json, SerializationContext context) {
      if (ids == null || isUnwrappingSerializer()) {
        _delegatee.serialize(value, json, context);
      } else {
        _delegatee.serializeWithType(value, json, context, ids);
      }
    }
  }
}
