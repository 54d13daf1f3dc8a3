package dev.warren.wire.codec;

import dev.warren.wire.WireFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.BinaryNode;
import tools.jackson.databind.node.NumericNode;
import tools.jackson.databind.util.ClassUtil;

/**
 * Reads numbers, strings and lists of them, which are the results of most maps, without the cost of
 * a general mapper. The result is the same as the mapper's.
 *
 * <p>An application's module may read such values differently. Then this class leaves all values to
 * the mapper. Immutable and thread-safe.
 */
public final class PlainValues {

  private static final List<Class<?>> SCALARS =
      List.of(
          int.class,
          Integer.class,
          long.class,
          Long.class,
          double.class,
          Double.class,
          String.class);

  private final JsonMapper mapper;
  private final boolean usable;
  private final Map<JavaType, Boolean> standardArrays = new ConcurrentHashMap<>();

  /**
   * Creates a reader with the results of a mapper.
   *
   * @param mapper like {@link WireFormat#mapper()}, with Jackson's defaults for such values
   */
  public PlainValues(JsonMapper mapper) {
    this.mapper = mapper;
    this.usable =
        SCALARS.stream().map(mapper::constructType).allMatch(type -> isStandard(mapper, type))
            && Stream.of(Integer.class, Long.class, String.class)
                .map(of -> mapper.getTypeFactory().constructCollectionType(List.class, of))
                .allMatch(type -> isStandard(mapper, type));
  }

  private static boolean isStandard(JsonMapper mapper, JavaType type) {
    ValueDeserializer<?> reader = mapper._deserializationContext().findRootValueDeserializer(type);
    return ClassUtil.isJacksonStdImpl(NumberReading.unchecked(reader));
  }

  /**
   * Returns the value in a node, if the value is plain and fits the type without conversion.
   *
   * @return null if the mapper has to read the value
   */
  public @Nullable Object read(JsonNode node, JavaType type) {
    if (!usable) {
      return null;
    }
    JsonNode bare =
        node instanceof HintedScalarNode hinted && !type.isJavaLangObject() ? hinted.scalar : node;
    return bare instanceof NumericNode ? scalar(bare, type.getRawClass()) : other(bare, type);
  }

  private @Nullable Object other(JsonNode node, JavaType type) {
    if (node instanceof NumberArrayNode numbers && type.hasRawClass(numbers.type())) {
      return standardArrays.computeIfAbsent(type, its -> isStandard(mapper, its))
          ? numbers.array()
          : null;
    }
    if (HintedJson.isWrapper(node)) { // these types need no hints
      return type.isJavaLangObject() ? null : read(node.get(HintedJson.MARK), type);
    }
    if (node instanceof BinaryNode bytes) { // packed as they are; in JSON they are text
      return type.hasRawClass(byte[].class)
          ? bytes.binaryValue()
          : type.isJavaLangObject() ? bytes.asString() : null;
    }
    return node.isArray() ? list(node, type) : scalar(node, type.getRawClass());
  }

  private static @Nullable List<Object> list(JsonNode array, JavaType type) {
    if (type.getRawClass() != List.class) {
      return null;
    }
    Class<?> of = type.getContentType().getRawClass();
    List<Object> values = new ArrayList<>(array.size());
    for (JsonNode node : array) {
      Object value = scalar(node, of);
      if (value == null) {
        return null;
      }
      values.add(value);
    }
    return values;
  }

  private static @Nullable Object scalar(JsonNode node, Class<?> raw) {
    if (node.isInt()) {
      return raw == int.class || raw == Integer.class
          ? (Object) node.intValue()
          : raw == long.class || raw == Long.class ? (Object) node.longValue() : null;
    }
    if (node.isLong()) {
      return raw == long.class || raw == Long.class ? (Object) node.longValue() : null;
    }
    if (node.isDouble()) {
      return (raw == double.class || raw == Double.class) && Double.isFinite(node.doubleValue())
          ? (Object) node.doubleValue()
          : null;
    }
    return node.isString() && raw == String.class ? node.stringValue() : null;
  }

  /** Returns whether the mapper reads integers and strings in Jackson's own way. */
  public boolean isUsable() {
    return usable;
  }
}
