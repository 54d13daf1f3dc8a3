package dev.warren.wire.codec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.warren.Secret;
import dev.warren.Shared;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.TypeVariable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/**
 * Finds out whether a value arrives equal: writes it as JSON, reads it back with its {@link
 * TypeHints}, and compares the two. Thread-safe.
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

  private static final Set<Include> HARMLESS =
      Set.of(Include.USE_DEFAULTS, Include.ALWAYS, Include.NON_NULL, Include.NON_ABSENT);

  /** The remedy that is open to everybody, also for a class of a library. */
  static final String OR_A_RECORD = "; or pass a record with the values that the receiver needs";

  private static final String TYPED =
      "an object with the keys __type__ and __value__ would arrive as the value that Celery writes so; rename a key, or pass the object as text";

  private final JsonMapper mapper;
  private final ObjectWriter writer;
  private final ObjectReader reader;
  private final HintFinder finder;

  /** For each class that has passed once, whether all of its values do. */
  private final Map<Class<?>, Boolean> alwaysEqual = new ConcurrentHashMap<>();

  public ValueCheck(JsonMapper mapper) {
    this.mapper = mapper;
    this.finder = new HintFinder(mapper);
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
   * @param withZones whether the text of a time has its zone
   */
  public @Nullable String loss(
      @Nullable Object value, @Nullable JavaType declared, boolean withZones) {
    return guardedLoss(value, declared, new Mode(withZones, false));
  }

  /**
   * As above, for a result. An object inside an {@code Object} passes, because the work is done and
   * nobody may read the result. Its hint makes a reader refuse it who declares no class for it.
   */
  public @Nullable String lossOfResult(
      Object value, @Nullable JavaType declared, boolean withZones) {
    return guardedLoss(value, declared, new Mode(withZones, true));
  }

  /** How a value is written, and whether it is a result. */
  record Mode(boolean withZones, boolean isResult) {}

  private @Nullable String guardedLoss(
      @Nullable Object value, @Nullable JavaType declared, Mode mode) {
    try {
      return loss(value, declared, mode);
    } catch (StackOverflowError | RuntimeException e) { // it contains itself, or cannot be loaded
      return null;
    }
  }

  /** Returns what to write for a Celery caller: a result with its {@link SubtypeNames}, if any. */
  public Object withSubtypeNames(Object result, @Nullable JavaType declared) {
    TypeHints hints = hints(result, declared, null);
    return hints.hasSubtype() ? new SubtypeNames(result, hints) : result;
  }

  /** Returns the hints of a value; none if it cannot be written, because writing it says why. */
  TypeHints hints(
      Object value, @Nullable JavaType declared, @Nullable SerializationContext sorting) {
    try {
      return finder.ofSorted(value, declared, sorting);
    } catch (StackOverflowError | RuntimeException e) {
      return TypeHints.NONE;
    }
  }

  @Nullable String loss(@Nullable Object value, @Nullable JavaType declared, Mode mode) {
    if (value == null || isJsonValue(value, declared) || isExactInJson(value, declared)) {
      return null;
    }
    if (value instanceof Secret.Value secret) {
      return loss(secret.value(), declared, mode);
    }
    Class<?> own = value instanceof Enum<?> one ? one.getDeclaringClass() : value.getClass();
    JavaType type = declared != null && declared.getRawClass().isInstance(value) ? declared : null;
    boolean isExact =
        type == null
            || type.hasRawClass(own)
            || (type.isJavaLangObject() && PlainTypes.hintOf(value) != null);
    if ((isExact && alwaysEqual.getOrDefault(own, false))
        || value instanceof Shared<?>
        || value instanceof BaseStream<?, ?>) { // a check would consume it
      return null;
    }
    if (type == null || (PLAIN_CONTAINERS.contains(type.getRawClass()) && isJdk(own))) {
      Collection<?> parts = parts(value, type);
      if (parts != null) {
        String loss = ofContainer(value, type, mode);
        return loss != null ? loss : firstLoss(parts, content(value, type), mode);
      }
    }
    String loss = roundTrip(value, type == null ? ownType(value, own) : type, type != null, mode);
    if (loss == null && isExact && !alwaysEqual.containsKey(own)) {
      alwaysEqual.put(own, isConstant(own, 0));
    }
    return loss;
  }

  /** Returns whether a value needs neither a check nor a hint, because JSON has its type. */
  static boolean isJsonValue(Object value, @Nullable JavaType declared) {
    return value instanceof String
        || value instanceof Integer
        || value instanceof Boolean
        || value instanceof JsonNode
        || (declared != null
            && !declared.isJavaLangObject()
            && ((value instanceof Long || value instanceof Double)
                ? declared.isPrimitive() || declared.isFinal()
                : declared.hasRawClass(value.getClass())
                    && declared.isArrayType()
                    && declared.getContentType().isPrimitive()));
  }

  /** Returns whether a value needs at most a hint, and no check. */
  private static boolean isExactInJson(Object value, @Nullable JavaType declared) {
    return value instanceof Long
        || value instanceof Double
        || (value.getClass().isArray()
            && value.getClass().getComponentType().isPrimitive()
            && declared == null);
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
  private @Nullable String ofContainer(Object value, @Nullable JavaType type, Mode mode) {
    if (value instanceof Map<?, ?> map
        && map.size() == 2
        && map.keySet().stream().anyMatch("__type__"::equals)
        && TypedJson.changes(mapper.valueToTree(map))) {
      return TYPED;
    }
    if (value instanceof Optional<?> one && one.orElse(null) instanceof Optional<?>) {
      return "an Optional in an Optional would arrive as a single one" + OR_A_RECORD;
    }
    if (value instanceof Map<?, ?> map && type == null) {
      for (Object key : map.keySet()) {
        String loss = key == null || key instanceof String ? null : ofKey(key, mode);
        if (loss != null) {
          return loss;
        }
      }
    }
    boolean hasComparator =
        value instanceof SortedSet<?> set
            ? set.comparator() != null
            : value instanceof SortedMap<?, ?> map && map.comparator() != null;
    return hasComparator && type == null
        ? "a %s would arrive without its comparator; pass a List, a LinkedHashSet or a LinkedHashMap, which keep their order"
            .formatted(value.getClass().getName())
        : Lookups.loss(value);
  }

  /** Returns what the key of a map would lose, whose declared type the sender does not know. */
  private @Nullable String ofKey(Object key, Mode mode) {
    if (PlainTypes.hintOf(key) != null || key instanceof Enum<?>) {
      return mode.withZones || PlainTypes.detail(key) == null
          ? null
          : "the key of a map would lose its zone or its nanoseconds; use an Instant as the key";
    }
    JavaType type =
        mapper.getTypeFactory().constructMapType(Map.class, key.getClass(), Integer.class);
    return roundTrip(Map.of(key, 0), type, true, mode) == null
        ? null
        : "a %s would change as the key of a map; use a text, a number or an id as the key, or pass a list of records"
            .formatted(key.getClass().getName());
  }

  /** Returns the type of a container's parts; null if the sender does not know it. */
  private static @Nullable JavaType content(Object container, @Nullable JavaType type) {
    return type == null
        ? null
        : type.containedTypeOrUnknown(container instanceof Map<?, ?> ? 1 : 0);
  }

  private @Nullable String firstLoss(Collection<?> values, @Nullable JavaType declared, Mode mode) {
    for (Object value : values) {
      String loss = loss(value, declared, mode);
      if (loss != null) {
        return loss;
      }
    }
    return null;
  }

  /** Reads unknown type arguments as trees, so that their values are checked by their own class. */
  private @Nullable JavaType ownType(Object value, Class<?> own) {
    TypeHints plain = PlainTypes.hintOf(value);
    if (plain != null) { // of a Path or a ZoneId, Jackson reads only the public type
      return mapper.constructType(PlainTypes.named(plain.type()));
    }

    Object entity = ValueComparison.withoutProxy(value);
    if (!Secrets.isIdentical(entity, value)) {
      return ownType(entity, entity.getClass());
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
      Object value, @Nullable JavaType type, boolean isDeclared, Mode mode) {
    ObjectWriter styled =
        mode.withZones ? writer.with(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID) : writer;
    byte[] json = type == null ? null : written(styled, value);
    if (type == null || json == null) {
      return null;
    }
    try {
      JsonNode tree = mapper.readTree(json);
      if (TypedJson.isIn(json) && TypedJson.changes(tree)) {
        return TYPED;
      }
      Object copy = ValueReader.bind(reader.forType(type), tree, finder.of(value, type), true);
      return new ValueComparison(this, mapper, mode).difference(value, copy, type);
    } catch (RuntimeException e) { // a type's own code may throw anything
      if (!isDeclared
          && (e instanceof InvalidDefinitionException || writtenProperties(value.getClass()) < 0)) {
        return null; // the class only writes JSON, so its receiver declares another one
      }
      return "a %s cannot be read back as %s (%s); give each field and constructor parameter one name with @JsonProperty%s"
          .formatted(
              value.getClass().getName(),
              type.getRawClass().getSimpleName(),
              // A constructor's own message may quote a secret.
              e instanceof ValueInstantiationException
                  ? "its constructor has thrown"
                  : ValueReader.describe(e),
              OR_A_RECORD);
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
        // Within a record, a zone arrives only where its hint finds its place.
        || (type.getPackageName().equals("java.time")
            && (depth == 0 || type != ZonedDateTime.class))
        || (type.isArray() && type.getComponentType().isPrimitive())) {
      return true;
    }
    if (type.isEnum()) {
      JavaType declared = mapper.constructType(type);
      return Stream.of(type.getEnumConstants())
          .allMatch(
              constant -> roundTrip(constant, declared, true, new Mode(false, false)) == null);
    }
    List<Field> fields = ValueComparison.fields(type);
    return type.isRecord()
        && depth < 8 // a record may contain itself
        && mapper.serializationConfig().findMixInClassFor(type) == null
        && writtenProperties(type) == fields.size()
        && writesAllValues(type)
        && fields.stream()
            .allMatch(
                field -> !hasJacksonAnnotation(field) && isConstant(field.getType(), depth + 1));
  }

  /** Returns whether no rule of the class or the mapper leaves out empty or default values. */
  private boolean writesAllValues(Class<?> record) {
    SerializationConfig config = mapper.serializationConfig();
    ClassIntrospector classes = config.classIntrospectorInstance().forOperation(config);
    JsonInclude.Value own =
        config
            .getAnnotationIntrospector()
            .findPropertyInclusion(
                config, classes.introspectClassAnnotations(mapper.constructType(record)));
    return Stream.of(record.getRecordComponents())
        .allMatch(part ->
            !hasJacksonAnnotation(part.getAccessor())
                && Stream.of(own, config.getDefaultInclusion(record, part.getType()))
                    .filter(Objects::nonNull)
                    .allMatch(rule -> HARMLESS.contains(rule.getValueInclusion())));
  }

  private static boolean hasJacksonAnnotation(AnnotatedElement member) {
    return Stream.of(member.getAnnotations())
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
