package dev.warren.worker.execute;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.json.JsonMapper;

/** Finds a sealed type that cannot be read, because its JSON does not say which subtype it is. */
final class SealedTypes {

  private final JsonMapper mapper;
  private final Set<JavaType> seen = new HashSet<>();

  private SealedTypes(JsonMapper mapper) {
    this.mapper = mapper;
  }

  /** Returns why a type, or a type inside it, cannot be read; null if there is no such reason. */
  static @Nullable String fault(JavaType type, JsonMapper mapper) {
    try {
      Class<?> sealed = new SealedTypes(mapper).unreadable(type);
      return sealed == null
          ? null
          : "the sealed type %s has no type information; annotate it with @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)"
              .formatted(sealed.getName());
    } catch (RuntimeException | LinkageError e) { // another fault, which a call reports
      return null;
    }
  }

  /** Asks Jackson only about types that lead to a sealed one, because that slows the start. */
  private @Nullable Class<?> unreadable(JavaType type) {
    if (!seen.add(type) || !leadsToSealed(type, new HashSet<>())) {
      return null;
    }
    DeserializationContext context = mapper._deserializationContext();
    ValueDeserializer<?> reader = context.findNonContextualValueDeserializer(type);
    List<JavaType> parts = new ArrayList<>();
    if (type.getContentType() != null) {
      parts.add(type.getContentType());
    } else if (reader instanceof BeanDeserializerBase bean) {
      plainTypes(bean).forEach(parts::add);
    } else if (reader instanceof AbstractDeserializer && type.getRawClass().isSealed()) {
      if (context.findTypeDeserializer(type) == null) {
        return type.getRawClass();
      }
      parts.addAll(subtypes(type.getRawClass()));
    }
    return parts.stream().map(this::unreadable).filter(Objects::nonNull).findFirst().orElse(null);
  }

  /** An annotation of a property may say how to read it, or that it is not read. */
  static boolean isPlain(SettableBeanProperty property) {
    return !property.isIgnorable()
        && Stream.of(JsonTypeInfo.class, JsonDeserialize.class, JsonIgnore.class)
            .allMatch(annotation -> property.getAnnotation(annotation) == null);
  }

  /** The types of those properties of a bean that are {@linkplain #isPlain plain}. */
  static Stream<JavaType> plainTypes(BeanDeserializerBase bean) {
    List<SettableBeanProperty> all = new ArrayList<>();
    bean.properties().forEachRemaining(all::add);
    return all.stream().filter(SealedTypes::isPlain).map(SettableBeanProperty::getType);
  }

  private List<JavaType> subtypes(Class<?> sealed) {
    return Arrays.stream(sealed.getPermittedSubclasses()).map(mapper::constructType).toList();
  }

  private boolean leadsToSealed(JavaType type, Set<Class<?>> visited) {
    Class<?> raw = type.getRawClass();
    List<JavaType> parts = new ArrayList<>(type.getBindings().getTypeParameters());
    if (type.isArrayType()) {
      parts.add(type.getContentType());
    }
    if (!raw.isEnum() && !raw.getName().startsWith("java.") && visited.add(raw)) {
      if (raw.isSealed()) {
        return true;
      }
      for (Field field : raw.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          parts.add(mapper.constructType(field.getGenericType()));
        }
      }
      if (type.getSuperClass() != null) {
        parts.add(type.getSuperClass());
      }
    }
    return parts.stream().anyMatch(part -> leadsToSealed(part, visited));
  }
}
