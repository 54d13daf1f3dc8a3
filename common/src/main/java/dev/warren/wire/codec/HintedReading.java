package dev.warren.wire.codec;

import java.io.Serializable;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JacksonStdImpl;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.MapType;
import tools.jackson.databind.util.ClassUtil;

/**
 * Applies {@link TypeHints} where the declared type leaves the class open. A type that says more
 * reads the plain JSON, so a sender need not know what its receiver declares.
 */
@NullMarked
final class HintedReading extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1L;

  private static final Set<Class<?>> OPEN =
      Set.of(
          Object.class,
          Serializable.class,
          Number.class,
          Date.class,
          Calendar.class,
          ZonedDateTime.class);

  /**
   * The attribute of a reader with the hints of its value.
   *
   * @param root tells the value's own parser from that of a part, which a deserializer may create
   * @param isCheck whether a part that cannot be restored becomes a tree, and is not refused
   */
  record Source(TypeHints hints, TokenStreamContext root, boolean isCheck) {
    TypeHints at(@Nullable TokenStreamContext place) {
      if (place == null || place.inRoot()) {
        return place != null && Secrets.isIdentical(place, root) ? hints : TypeHints.NONE;
      }
      TypeHints outer = at(place.getParent());
      return place.inArray()
          ? outer.item(place.getCurrentIndex())
          : outer.field(place.currentName());
    }
  }

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> reader) {
    Class<?> type = bean.getBeanClass();
    boolean isAbstract = reader instanceof AbstractDeserializer;
    return OPEN.contains(type)
            || PlainTypes.isTimestamp(type)
            || (isAbstract && (type.isSealed() || ValueCheck.isJdk(type)))
        ? new Hinted(reader, bean.getType())
        : reader;
  }

  @Override
  public ValueDeserializer<?> modifyMapDeserializer(
      DeserializationConfig config,
      MapType type,
      BeanDescription.Supplier bean,
      ValueDeserializer<?> reader) {
    return type.getRawClass().isAssignableFrom(CaselessMap.class)
            && ClassUtil.isJacksonStdImpl(reader)
        ? new HintedMap(reader, type)
        : reader;
  }

  /** Returns the module that applies hints. */
  static SimpleModule module() {
    return new SimpleModule("warren-hints")
        .setDeserializerModifier(new HintedReading())
        .setDeserializers(new HintedContainers());
  }

  @Override
  public KeyDeserializer modifyKeyDeserializer(
      DeserializationConfig config, JavaType type, KeyDeserializer reader) {
    return type.isJavaLangObject() ? new HintedKey() : reader;
  }

  /** Returns the hints of the value at the parser's current token. */
  static TypeHints hints(JsonParser parser, DeserializationContext context) {
    if (!(context.getAttribute(Source.class) instanceof Source source)) {
      return TypeHints.NONE;
    }
    TokenStreamContext place = parser.streamReadContext();
    JsonToken token = parser.currentToken();
    boolean isInside = token.isStructStart() || token == JsonToken.PROPERTY_NAME;
    return source.at(isInside ? place.getParent() : place);
  }

  /** Jackson also asks for a null value where the JSON has none, as for an absent property. */
  static TypeHints hintsOfNull(DeserializationContext context) {
    JsonParser parser = context.getParser();
    return parser != null && parser.hasToken(JsonToken.VALUE_NULL)
        ? hints(parser, context)
        : TypeHints.NONE;
  }

  private static boolean isCheck(DeserializationContext context) {
    return context.getAttribute(Source.class) instanceof Source source && source.isCheck;
  }

  private static class Hinted extends DelegatingDeserializer {
    final JavaType declared;

    Hinted(ValueDeserializer<?> reader, JavaType declared) {
      super(reader);
      this.declared = declared;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> reader) {
      return new Hinted(reader, declared);
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
      TypeHints hints = hints(parser, context);
      Object value =
          read(
              hints,
              declared.isTypeOrSuperTypeOf(Double.class) ? NegativeZero.keeping(parser) : parser,
              context);
      return isOptional(hints) ? Optional.ofNullable(value) : value;
    }

    @Override
    public @Nullable Object getNullValue(DeserializationContext context) {
      return isOptional(hintsOfNull(context)) ? Optional.empty() : super.getNullValue(context);
    }

    private boolean isOptional(TypeHints hints) {
      return hints.isOptional() && declared.isJavaLangObject();
    }

    private @Nullable Object read(
        TypeHints hints, JsonParser parser, DeserializationContext context) {
      if (declared.getRawClass().isSealed() && !ValueCheck.isJdk(declared.getRawClass())) {
        return SealedSubtypes.read(declared, hints.detail(), parser, context);
      }
      if (hints.isEmpty()) {
        return super.deserialize(parser, context);
      }
      Class<?> sent = PlainTypes.named(hints.type());
      if (sent != null && !declared.hasRawClass(sent) && declared.isTypeOrSuperTypeOf(sent)) {
        return context.readValue(parser, sent);
      }
      Object value =
          declared.isJavaLangObject()
              ? readUntyped(hints, parser, context)
              : super.deserialize(parser, context);
      if (value instanceof Map<?, ?> map && TypeHints.CASELESS_MAP.equals(hints.type())) {
        return new CaselessMap(map);
      }
      return sent != null && sent.isInstance(value) && hints.detail() != null
          ? PlainTypes.withDetail(value, hints.detail())
          : value;
    }

    /** Jackson's own reader of an {@code Object} would read the parts without their hints. */
    private @Nullable Object readUntyped(
        TypeHints hints, JsonParser parser, DeserializationContext context) {
      if (TypeHints.OBJECT.equals(hints.type())) {
        if (isCheck(context)) {
          return context.readTree(parser);
        }
        throw new ValueReader.Explained(
            parser,
            "an enum, a record or another object would arrive as a plain text, List or Map; declare its class instead of Object, or declare a JsonNode");
      }
      if (parser.hasToken(JsonToken.START_OBJECT)) {
        Map<Object, @Nullable Object> map = new LinkedHashMap<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
          Object key = key(name, hints, context);
          map.put(
              key,
              parser.nextToken() == JsonToken.VALUE_NULL
                  ? getNullValue(context)
                  : deserialize(parser, context));
        }
        return map;
      }
      if (!parser.hasToken(JsonToken.START_ARRAY)) {
        return super.deserialize(parser, context);
      }
      List<@Nullable Object> list = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        list.add(
            parser.hasToken(JsonToken.VALUE_NULL)
                ? getNullValue(context)
                : deserialize(parser, context));
      }
      return TypeHints.SET.equals(hints.type())
          ? new LinkedHashSet<>(list)
          : TypeHints.ARRAY.equals(hints.type()) ? list.toArray() : list;
    }
  }

  @JacksonStdImpl // else the reader of an Object would call it, without its context
  private static final class HintedMap extends Hinted {
    HintedMap(ValueDeserializer<?> reader, JavaType declared) {
      super(reader, declared);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> reader) {
      return new HintedMap(reader, declared);
    }
  }

  private static Object key(String name, TypeHints map, DeserializationContext context) {
    Class<?> sent = PlainTypes.named(map.keys());
    if (sent != null) {
      return context
          .findKeyDeserializer(context.constructType(sent), null)
          .deserializeKey(name, context);
    }
    if (map.keys() != null && !isCheck(context)) {
      throw new ValueReader.Explained(
          context.getParser(),
          "the keys of a map would arrive as plain texts; declare their class instead of Object");
    }
    return name;
  }

  private static final class HintedKey extends KeyDeserializer {
    @Override
    public Object deserializeKey(String name, DeserializationContext context) {
      return context.getAttribute(Source.class) instanceof Source source
          ? key(name, source.at(context.getParser().streamReadContext().getParent()), context)
          : name;
    }
  }
}
