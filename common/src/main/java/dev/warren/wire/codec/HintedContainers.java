package dev.warren.wire.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.ext.jdk8.Jdk8OptionalDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.ReferenceType;

/**
 * Applies {@link TypeHints} where a {@code Collection} or an {@code Optional} is declared. {@link
 * HintedReading} cannot: a modifier sees the first as a list, and never sees the second.
 */
@NullMarked
final class HintedContainers extends SimpleDeserializers {
  private static final long serialVersionUID = 1L;

  @Override
  public @Nullable ValueDeserializer<?> findCollectionDeserializer(
      CollectionType type,
      DeserializationConfig config,
      BeanDescription.Supplier bean,
      @Nullable TypeDeserializer elementTypes,
      @Nullable ValueDeserializer<?> elements) {
    return type.hasRawClass(Collection.class) ? new ListOrSet(type, null) : null;
  }

  @Override
  public @Nullable ValueDeserializer<?> findReferenceDeserializer(
      ReferenceType type,
      DeserializationConfig config,
      BeanDescription.Supplier bean,
      @Nullable TypeDeserializer contentTypes,
      @Nullable ValueDeserializer<?> content) {
    return type.hasRawClass(Optional.class)
        ? new HintedOptional(type, contentTypes, content)
        : null;
  }

  private static final class ListOrSet extends StdDeserializer<Collection<?>> {
    private final JavaType declared;
    private final @Nullable ValueDeserializer<?> list; // null until it has its context

    ListOrSet(JavaType declared, @Nullable ValueDeserializer<?> list) {
      super(declared);
      this.declared = declared;
      this.list = list;
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property) {
      JavaType type =
          context.getTypeFactory().constructCollectionType(List.class, declared.getContentType());
      return new ListOrSet(declared, context.findContextualValueDeserializer(type, property));
    }

    @Override
    public @Nullable Collection<?> deserialize(JsonParser parser, DeserializationContext context) {
      boolean isSet = TypeHints.SET.equals(HintedReading.hints(parser, context).type());
      Collection<?> all = (Collection<?>) Objects.requireNonNull(list).deserialize(parser, context);
      return isSet && all != null ? new LinkedHashSet<>(all) : all;
    }

    @Override
    public Object deserializeWithType(
        JsonParser parser, DeserializationContext context, TypeDeserializer types) {
      return types.deserializeTypedFromArray(parser, context);
    }

    @Override
    public Object getEmptyValue(DeserializationContext context) {
      return new ArrayList<>();
    }
  }

  private static final class HintedOptional extends Jdk8OptionalDeserializer {
    HintedOptional(
        JavaType type, @Nullable TypeDeserializer types, @Nullable ValueDeserializer<?> content) {
      super(type, null, types, content);
    }

    @Override
    public HintedOptional withResolved(
        @Nullable TypeDeserializer types, @Nullable ValueDeserializer<?> content) {
      return new HintedOptional(_fullType, types, content);
    }

    @Override
    public Optional<?> deserialize(JsonParser parser, DeserializationContext context) {
      TypeHints hints = HintedReading.hints(parser, context);
      return single(super.deserialize(parser, context), hints);
    }

    @Override
    @SuppressWarnings("NullableOptional") // its sender had a null
    public @Nullable Optional<?> getNullValue(DeserializationContext context) {
      TypeHints hints = HintedReading.hintsOfNull(context);
      return hints.equals(TypeHints.NULL_OPTIONAL)
          ? null
          : single(super.getNullValue(context), hints);
    }

    /** The reader of an {@code Object} inside has restored the same {@code Optional}. */
    private static Optional<?> single(Optional<?> value, TypeHints hints) {
      return hints.isOptional() && value.orElse(null) instanceof Optional<?> inner ? inner : value;
    }
  }
}
