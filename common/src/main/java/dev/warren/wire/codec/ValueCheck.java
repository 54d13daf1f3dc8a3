package dev.warren.wire.codec;

import dev.warren.Secret;
import dev.warren.Shared;
import java.lang.reflect.Field;
import java.lang.reflect.TypeVariable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.ByteArrayBuilder;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/**
 * Finds out whether a value arrives equal: writes it as JSON, reads it back and compares the two.
 * Thread-safe.
 *
 * <p>A class whose values cannot change is checked once. After that its answer costs one look-up,
 * and allocates nothing.
 */
@NullMarked
public final class ValueCheck {
  /** No copy of a larger value fits the heap. Only a blob can carry one. */
  private static final int MAX_BYTES =
      (int) Math.min(Runtime.getRuntime().maxMemory() / 8, Integer.MAX_VALUE - 8);

  private static final Set<Class<?>> SCALARS =
      Set.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class);

  private static final Set<Class<?>> PLAIN_CONTAINERS =
      Set.of(List.class, Set.class, Collection.class, Iterable.class, Map.class, Optional.class);

  private static final String TYPED =
      "an object with the keys __type__ and __value__ would arrive as the value that Celery writes so; rename a key, or pass the object as text";

  private final JsonMapper mapper;
  private final ObjectWriter writer;
  private final ObjectReader reader;

  /** For each class that has passed once, whether all of its values do. */
  private final Map<Class<?>, Boolean> alwaysEqual = new ConcurrentHashMap<>();

  public ValueCheck(JsonMapper mapper) {
    this.mapper = mapper;
    this.writer = SecretModule.withoutMarks(mapper.writer());
    this.reader =
        mapper
            .reader()
            .with(mapper.deserializationConfig().withNoProblemHandlers())
            .withAttribute(
                SharedJson.Source.class, (SharedJson.Source) (json, type) -> new Unread());
  }

  /** Stands for a shared value, which was checked when it was shared. */
  private static final class Unread implements Shared<Object> {
    @Override
    public Object get() {
      throw new IllegalStateException("a check does not fetch a shared value");
    }

    @Override
    public void close() {}
  }

  /**
   * Returns what JSON would change in a value, with the remedy; null if it arrives equal. The text
   * quotes no secret. A value that cannot be written at all passes, because writing it says why.
   *
   * @param declared the type that the receiver reads. Null if the sender does not know it: then
   *     each object must come back as its own class, unless no Java program can read that class
   */
  public @Nullable String loss(@Nullable Object value, @Nullable JavaType declared) {
    try {
      return loss(value, declared, false);
    } catch (StackOverflowError | RuntimeException e) { // it contains itself, or cannot be loaded
      return null;
    }
  }

  private @Nullable String loss(
      @Nullable Object value, @Nullable JavaType declared, boolean isSecret) {
    if (value == null || isJsonValue(value, declared)) {
      return null;
    }
    if (value instanceof Secret.Value secret) {
      return loss(secret.value(), declared, true);
    }
    Class<?> own = value instanceof Enum<?> one ? one.getDeclaringClass() : value.getClass();
    JavaType type = declared != null && declared.getRawClass().isInstance(value) ? declared : null;
    boolean isExact = type == null || type.hasRawClass(own);
    if ((isExact && alwaysEqual.getOrDefault(own, false))
        || value instanceof Shared<?>
        || value instanceof BaseStream<?, ?>) { // a check would consume it
      return null;
    }
    if (type == null || (PLAIN_CONTAINERS.contains(type.getRawClass()) && isJdk(own))) {
      Collection<?> parts = parts(value, type);
      if (parts != null) {
        String loss = ofContainer(value, type);
        return loss != null ? loss : firstLoss(parts, content(value, type), isSecret);
      }
    }
    String loss = roundTrip(value, type == null ? ownType(own) : type, type != null, isSecret);
    if (loss == null && isExact && !alwaysEqual.containsKey(own)) {
      alwaysEqual.put(own, isConstant(own, 0));
    }
    return loss;
  }

  /** Returns whether JSON has a value's type itself, so that no mapper changes the value. */
  static boolean isJsonValue(Object value, @Nullable JavaType declared) {
    return value instanceof String
        || value instanceof Integer
        || value instanceof Long
        || value instanceof Double
        || value instanceof Boolean
        || value instanceof JsonNode
        || (value.getClass().isArray()
            && value.getClass().getComponentType().isPrimitive()
            && (declared == null || declared.hasRawClass(value.getClass())));
  }

  /** Returns the parts of a container that can be checked one by one; else null. */
  private static @Nullable Collection<?> parts(Object value, @Nullable JavaType type) {
    if (value instanceof Map<?, ?> map) {
      return type == null || type.containedTypeOrUnknown(0).hasRawClass(String.class)
          ? map.values()
          : null;
    }
    if (value instanceof Optional<?> optional) {
      return optional.stream().toList();
    }
    if (value instanceof Object[] array) {
      return Arrays.asList(array);
    }
    return value instanceof Collection<?> all ? all : null;
  }

  /** Returns what a container itself would lose, apart from its parts. */
  private @Nullable String ofContainer(Object value, @Nullable JavaType type) {
    if (value instanceof Map<?, ?> map
        && map.size() == 2
        && map.keySet().stream().anyMatch("__type__"::equals)
        && TypedJson.changes(mapper.valueToTree(map))) {
      return TYPED;
    }
    boolean hasComparator =
        value instanceof SortedSet<?> set
            ? set.comparator() != null
            : value instanceof SortedMap<?, ?> map && map.comparator() != null;
    return hasComparator && type == null
        ? "a %s would arrive without its comparator; pass a List, a LinkedHashSet or a LinkedHashMap, which keep their order"
            .formatted(value.getClass().getName())
        : null;
  }

  /**
   * Returns the type of a container's parts; null if the sender does not know it. The values of a
   * map have no type but Object if only some of them are texts, numbers or booleans.
   */
  private @Nullable JavaType content(Object container, @Nullable JavaType type) {
    if (type != null) {
      return type.containedTypeOrUnknown(container instanceof Map<?, ?> ? 1 : 0);
    }
    return container instanceof Map<?, ?> map
            && map.values().stream()
                .anyMatch(
                    one -> one instanceof String || one instanceof Number || one instanceof Boolean)
        ? mapper.constructType(Object.class)
        : null;
  }

  private @Nullable String firstLoss(
      Collection<?> values, @Nullable JavaType declared, boolean isSecret) {
    for (Object value : values) {
      String loss = loss(value, declared, isSecret);
      if (loss != null) {
        return loss;
      }
    }
    return null;
  }

  /** Reads unknown type arguments as trees, so that their values are checked by their own class. */
  private @Nullable JavaType ownType(Class<?> own) {
    if (Path.class.isAssignableFrom(own)) { // Jackson reads only the interface
      return mapper.constructType(Path.class);
    }
    TypeVariable<?>[] variables = own.getTypeParameters();
    if (Stream.of(variables).anyMatch(one -> one.getBounds()[0] != Object.class)) {
      return null;
    }
    Class<?>[] trees = Stream.of(variables).map(one -> JsonNode.class).toArray(Class<?>[]::new);
    return variables.length == 0
        ? mapper.constructType(own)
        : mapper.getTypeFactory().constructParametricType(own, trees);
  }

  private @Nullable String roundTrip(
      Object value, @Nullable JavaType type, boolean isDeclared, boolean isSecret) {
    byte[] json = type == null ? null : written(writer, value);
    if (type == null || json == null) {
      return null;
    }
    try {
      if (TypedJson.isIn(json) && TypedJson.changes(mapper.readTree(json))) {
        return TYPED;
      }
      Object copy = reader.forType(type).readValue(json);
      return new ValueComparison(this, mapper).difference(value, copy, type);
    } catch (RuntimeException e) { // a type's own code may throw anything
      if (!isDeclared
          && (e instanceof InvalidDefinitionException || writtenProperties(value.getClass()) < 0)) {
        return null; // the class only writes JSON, so its receiver declares another one
      }
      byte[] marked = written(mapper.writer(), value);
      boolean mayQuote = !isSecret && marked != null && !Secrets.mayBeIn(marked);
      return "a %s cannot be read back as %s (%s); make it a record, or give each field and constructor parameter one name with @JsonProperty"
          .formatted(
              value.getClass().getName(),
              type.getRawClass().getSimpleName(),
              mayQuote && e instanceof JacksonException unfit
                  ? OneLine.of(unfit.getOriginalMessage())
                  : e.getClass().getSimpleName());
    }
  }

  private static byte @Nullable [] written(ObjectWriter writer, Object value) {
    try (ByteArrayBuilder bytes = new ByteArrayBuilder(256);
        BoundedOutput bounded = new BoundedOutput(bytes, MAX_BYTES)) {
      writer.writeValue(bounded, value);
      return bytes.toByteArray();
    } catch (RuntimeException | Error e) { // a value's own getters may throw anything
      return null;
    }
  }

  /** Returns whether JSON treats all values of a class alike, so that one stands for all. */
  private boolean isConstant(Class<?> type, int depth) {
    if (type.isPrimitive()
        || SCALARS.contains(type)
        || type.getPackageName().equals("java.time")
        || (type.isArray() && type.getComponentType().isPrimitive())) {
      return true;
    }
    if (type.isEnum()) {
      JavaType declared = mapper.constructType(type);
      return Stream.of(type.getEnumConstants())
          .allMatch(constant -> roundTrip(constant, declared, true, false) == null);
    }
    List<Field> fields = ValueComparison.fields(type);
    return type.isRecord()
        && depth < 8 // a record may contain itself
        && mapper.serializationConfig().findMixInClassFor(type) == null
        && writtenProperties(type) == fields.size()
        && fields.stream()
            .allMatch(
                field -> !hasJacksonAnnotation(field) && isConstant(field.getType(), depth + 1));
  }

  private static boolean hasJacksonAnnotation(Field field) {
    return Stream.of(field.getAnnotations())
        .anyMatch(one -> one.annotationType().getName().contains(".jackson."));
  }

  /** Returns how many properties Jackson writes; -1 for a class with a serializer of its own. */
  int writtenProperties(Class<?> type) {
    int[] count = {0};
    try {
      var serializer = mapper._serializationContext().findValueSerializer(type);
      if (!(serializer instanceof BeanSerializerBase
          || serializer.getDelegatee() instanceof BeanSerializerBase)) {
        return -1;
      }
      serializer.properties().forEachRemaining(property -> count[0]++);
    } catch (JacksonException e) { // it is never written
      return -1;
    }
    return count[0];
  }

  static boolean isJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }
}
