package dev.warren.worker.reflect;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.ArrayList;
import java.util.EventObject;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.util.ClassUtil;

/**
 * Finds why a value would not come out of its JSON as it went in. This is for stored methods, whose
 * callers pass objects. Other tasks may take JSON from any program.
 */
public final class JsonFaults {

  static final String TYPE_INFO = "seal it, or annotate it with @JsonTypeInfo and @JsonSubTypes";

  public static final String KOTLIN_MODULE =
      "add the dependency tools.jackson.module:jackson-module-kotlin";

  private final JsonMapper mapper;
  private final DeserializationContext context;
  private final Set<JavaType> seen = new HashSet<>();

  private JsonFaults(JsonMapper mapper) {
    this.mapper = mapper;
    this.context = mapper._deserializationContext();
  }

  /**
   * Returns the cause and the remedy for a type, or a type inside it; null if there is no fault.
   */
  public static @Nullable String of(JavaType type, JsonMapper mapper) {
    try {
      return new JsonFaults(mapper).fault(type);
    } catch (JacksonException e) {
      return e.getOriginalMessage() + "; pass a record or an id";
    }
  }

  /** As above, for a value that must arrive with its class. */
  public static @Nullable String ofArgument(JavaType type, JsonMapper mapper) {
    return type.isJavaLangObject()
        ? "an Object would arrive as a map; declare its class"
        : of(type, mapper);
  }

  private @Nullable String fault(JavaType type) {
    if (!seen.add(type)) {
      return null;
    }
    ValueDeserializer<?> found = context.findNonContextualValueDeserializer(type);
    // Warren wraps the reader of an abstract type, to apply hints.
    ValueDeserializer<?> reader =
        found.getDelegatee() instanceof AbstractDeserializer inner ? inner : found;
    Class<?> raw = type.getRawClass();
    if (type.getContentType() != null) {
      return fault(type.getContentType());
    }

    if (!(reader instanceof AbstractDeserializer || reader instanceof BeanDeserializerBase)) {
      return null; // Jackson or the application knows how
    }
    boolean hasSubtypes = context.findTypeDeserializer(type) != null;
    if (reader instanceof BeanDeserializerBase bean && !hasSubtypes) {
      return fault(type, bean);
    }
    if (!hasSubtypes && (!raw.isSealed() || ClassUtil.isJDKClass(raw))) {
      return "%s is abstract, and JSON does not say which subtype a value has; pass a record or an id, or %s"
          .formatted(raw.getName(), TYPE_INFO);
    }
    if (raw.isSealed()) {
      return first(
          Stream.of(raw.getPermittedSubclasses())
              .map(one -> context.constructSpecializedType(type, one)));
    }
    return reader instanceof BeanDeserializerBase bean && type.isFinal() ? fault(type, bean) : null;
  }

  private @Nullable String fault(JavaType type, BeanDeserializerBase reader) {
    String name = type.getRawClass().getName();
    for (BeanPropertyWriter written : SecretParameters.properties(mapper, type)) {
      if (written.getMember().getDeclaringClass() == EventObject.class) {
        return "%s has a source, which is an object of its process; publish a record instead"
            .formatted(name);
      }
      if (written
          .getType()
          .getRawClass()
          .getName()
          .equals("org.springframework.core.ResolvableType")) {
        return "%s would write its ResolvableType; annotate %s with @JsonIgnore"
            .formatted(name, written.getMember().getName());
      }
    }
    if (!reader.getValueInstantiator().canInstantiate()) {
      boolean needsModule =
          KotlinFunction.isKotlin(type.getRawClass()) && !KotlinFunction.isKnownTo(mapper);
      return "%s has no constructor that Jackson can use; %s"
          .formatted(
              name,
              needsModule
                  ? KOTLIN_MODULE
                  : "annotate one with @JsonCreator, or pass a record with its values");
    }
    if (type.getBindings().getTypeParameters().stream().anyMatch(JavaType::isJavaLangObject)) {
      return "the content of a %s would arrive as a map; declare its type arguments"
          .formatted(name);
    }
    if (!reader.properties().hasNext() && reader.getValueInstantiator().canCreateUsingDefault()) {
      var _ = mapper.writeValueAsString(mapper.readValue("{}", type)); // throws if it shows nothing
    }
    List<SettableBeanProperty> properties = new ArrayList<>();
    reader.properties().forEachRemaining(properties::add);
    return first(
        properties.stream().filter(JsonFaults::isPlain).map(SettableBeanProperty::getType));
  }

  /** An annotation of a property may say how to read it, or that it is not read. */
  private static boolean isPlain(SettableBeanProperty property) {
    return !property.isIgnorable()
        && Stream.of(JsonTypeInfo.class, JsonDeserialize.class, JsonIgnore.class)
            .allMatch(annotation -> property.getAnnotation(annotation) == null);
  }

  private @Nullable String first(Stream<JavaType> types) {
    return types.map(this::fault).filter(Objects::nonNull).findFirst().orElse(null);
  }
}
