package dev.warren.worker.reflect;

import dev.warren.wire.codec.SealedSubtypes;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonArrayFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonBooleanFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatTypes;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitable;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonIntegerFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonMapFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonNumberFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonStringFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonValueFormat;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.BeanPropertyWriter;

/**
 * The JSON Schema of a type, as the mapper's own serializers describe it. So it follows Jackson's
 * annotations and the application's modules. What they do not describe has the empty schema, which
 * allows any value.
 */
public final class TypeSchema extends JsonFormatVisitorWrapper.Base {

  /** Keeps the schema of a large model small enough for a message. */
  private static final int MOST_TYPES = 500;

  private static final int DEEPEST = 8;

  private static final Logger log = LoggerFactory.getLogger(TypeSchema.class);

  private final JsonMapper mapper;
  private final List<JavaType> path;
  private final AtomicInteger types;
  private final ObjectNode schema;

  private TypeSchema(JsonMapper mapper, List<JavaType> path, AtomicInteger types) {
    this.mapper = mapper;
    this.path = path;
    this.types = types;
    this.schema = mapper.createObjectNode();
  }

  public static ObjectNode of(JavaType type, JsonMapper mapper) {
    return new TypeSchema(mapper, List.of(), new AtomicInteger())
        .inner(type, mapper::acceptJsonFormatVisitor);
  }

  private ObjectNode inner(JavaType type, BiConsumer<JavaType, TypeSchema> visit) {
    List<JavaType> longer = new ArrayList<>(path);
    longer.add(type);
    TypeSchema inner = new TypeSchema(mapper, longer, types);
    inner.setContext(getContext());
    List<String> subtypes = SealedSubtypes.namesIn(type.getRawClass());
    if (!subtypes.isEmpty()) {
      ObjectNode name = inner.schema.putObject("properties").putObject(SealedSubtypes.MEMBER);
      subtypes.forEach(name.put("type", "string").putArray("enum")::add);
      inner.schema.putArray("required").add(SealedSubtypes.MEMBER);
    } else if (!path.contains(type)
        && path.size() < DEEPEST
        && types.incrementAndGet() <= MOST_TYPES) {
      try {
        visit.accept(type, inner);
      } catch (RuntimeException e) { // a type that can be read need not be one that can be written
        log.debug("Type {} has no schema", type, e);
        return mapper.createObjectNode();
      }
    }
    return inner.schema;
  }

  private ObjectNode writtenBy(JavaType type, JsonFormatVisitable serializer) {
    return inner(type, (its, visitor) -> serializer.acceptJsonFormatVisitor(visitor, its));
  }

  @Override
  public JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
    if (!type.isJavaLangObject()) {
      schema.put("type", "object");
    }
    return new JsonObjectFormatVisitor.Base(getContext()) {
      @Override
      public void property(BeanProperty property) {
        optionalProperty(property);
        schema.withArrayProperty("required").add(property.getName());
      }

      @Override
      public void optionalProperty(BeanProperty property) {
        schema
            .withObjectProperty("properties")
            .set(
                property.getName(),
                property instanceof BeanPropertyWriter writer && writer.hasSerializer()
                    ? writtenBy(property.getType(), writer.getSerializer())
                    : inner(property.getType(), mapper::acceptJsonFormatVisitor));
      }
    };
  }

  @Override
  public JsonArrayFormatVisitor expectArrayFormat(JavaType type) {
    if (type.hasRawClass(byte[].class)) { // its serializer says array, but writes a text
      schema.put("type", "string").put("contentEncoding", "base64");
      return new JsonArrayFormatVisitor.Base(getContext());
    }
    schema.put("type", "array");
    return new JsonArrayFormatVisitor.Base(getContext()) {
      @Override
      public void itemsFormat(JsonFormatVisitable serializer, JavaType item) {
        schema.set("items", writtenBy(item, serializer));
      }

      @Override
      public void itemsFormat(JsonFormatTypes item) {
        if (item != JsonFormatTypes.ANY) {
          schema.putObject("items").put("type", item.value());
        }
      }
    };
  }

  @Override
  public JsonMapFormatVisitor expectMapFormat(JavaType type) {
    schema.put("type", "object");
    return new JsonMapFormatVisitor.Base(getContext()) {
      @Override
      public void valueFormat(JsonFormatVisitable serializer, JavaType value) {
        schema.set("additionalProperties", writtenBy(value, serializer));
      }
    };
  }

  @Override
  public JsonStringFormatVisitor expectStringFormat(JavaType type) {
    schema.put("type", "string");
    return new JsonStringFormatVisitor.Base() {
      @Override
      public void format(JsonValueFormat format) {
        // Jackson calls a duration a date-time.
        schema.put(
            "format",
            type.isTypeOrSubTypeOf(TemporalAmount.class) ? "duration" : format.toString());
      }

      @Override
      public void enumTypes(Set<String> values) {
        values.forEach(schema.putArray("enum")::add);
      }
    };
  }

  @Override
  public JsonNumberFormatVisitor expectNumberFormat(JavaType type) {
    schema.put("type", "number");
    return new JsonNumberFormatVisitor.Base();
  }

  @Override
  public JsonIntegerFormatVisitor expectIntegerFormat(JavaType type) {
    schema.put("type", "integer");
    return new JsonIntegerFormatVisitor.Base();
  }

  @Override
  public JsonBooleanFormatVisitor expectBooleanFormat(JavaType type) {
    schema.put("type", "boolean");
    return new JsonBooleanFormatVisitor.Base();
  }
}
