package dev.warren.worker.execute;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.BeanPropertyWriter;

/**
 * Finds what a value loses on its way to JSON and back. {@link #losses} tells from a declared type
 * what may be meant; {@link #mismatch} tells from a value what never is. Both use one analysis of
 * each type, which is cached. A type with its own serializer is trusted. Thread-safe.
 */
@NullMarked
public final class RoundTrip {

  private enum Kind {
    /** Jackson or the application knows how to carry it. */
    OPAQUE,
    UNTYPED,
    ENUM,
    CONTAINER,
    BEAN,
    ENTITY
  }

  /**
   * What JSON does with one type.
   *
   * @param hasTypeId whether the JSON names the class of a value
   * @param losses of this type's own fields, each with its remedy
   * @param confused the constants of an enum that are read as another one
   */
  private record Shape(
      Kind kind,
      boolean hasTypeId,
      List<Property> properties,
      List<String> losses,
      Set<Object> confused) {}

  private record Property(BeanPropertyWriter writer, JavaType type) {}

  private final JsonMapper mapper;
  private final Map<JavaType, Shape> shapes = new ConcurrentHashMap<>();

  public RoundTrip(JsonMapper mapper) {
    this.mapper = mapper;
  }

  /** Returns what a value of this type may lose, each loss with its field and remedy. */
  public Set<String> losses(JavaType type) {
    Set<String> losses = new LinkedHashSet<>();
    collect(type, "it", new HashSet<>(), losses);
    return losses;
  }

  private void collect(JavaType type, String place, Set<JavaType> seen, Set<String> losses) {
    Shape shape = shape(type);
    if (shape.kind == Kind.UNTYPED) {
      losses.add(
          "%s holds values of type %s, so a Long may arrive as an Integer, and an object as a map; declare their class"
              .formatted(place, type.getRawClass().getSimpleName()));
    } else if (shape.kind == Kind.CONTAINER) {
      collect(type.getContentType(), place, seen, losses);
    } else if (seen.add(type)) {
      losses.addAll(shape.losses);
      String owner = type.getRawClass().getSimpleName() + ".";
      shape.properties.forEach(
          one -> collect(one.type, owner + one.writer.getName(), seen, losses));
      if (shape.hasTypeId) {
        subtypes(type.getRawClass())
            .filter(type.getRawClass()::isAssignableFrom)
            .forEach(one -> collect(narrow(type, one), place, seen, losses));
      }
    }
  }

  /** The classes that a type permits, or names in {@code @JsonSubTypes}. */
  static Stream<Class<?>> subtypes(Class<?> type) {
    JsonSubTypes named = type.getAnnotation(JsonSubTypes.class);
    return Stream.concat(
        type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.empty(),
        named == null ? Stream.empty() : Stream.of(named.value()).map(JsonSubTypes.Type::value));
  }

  /** Returns why a value would arrive as another one, with the remedy; else null. */
  public @Nullable String mismatch(@Nullable Object value, JavaType declared) {
    return mismatch(value, declared, Collections.newSetFromMap(new IdentityHashMap<>(4)));
  }

  private @Nullable String mismatch(@Nullable Object value, JavaType type, Set<Object> seen) {
    if (value == null || !type.getRawClass().isInstance(value)) {
      return null;
    }
    if (shape(type).hasTypeId) {
      type =
          narrow(type, value instanceof Enum<?> one ? one.getDeclaringClass() : value.getClass());
    }
    Shape shape = shape(type);
    return switch (shape.kind) {
      case OPAQUE, UNTYPED -> null;
      case ENUM ->
          shape.confused.contains(value)
              ? "its %s.%s would arrive as another constant; give each one its own toString() or @JsonProperty"
                  .formatted(type.getRawClass().getName(), ((Enum<?>) value).name())
              : null;
      case CONTAINER -> inContainer(value, type, seen);
      // The walk must not load an entity's lazy associations.
      case ENTITY -> subclass(value, type);
      case BEAN -> {
        String found = subclass(value, type);
        yield found != null || !seen.add(value) ? found : inProperties(value, shape, seen);
      }
    };
  }

  private @Nullable String inContainer(Object value, JavaType type, Set<Object> seen) {
    JavaType content = type.getContentType();
    if (value instanceof Map<?, ?> map && type.getKeyType() != null) {
      String found = inEach(map.keySet(), type.getKeyType(), seen);
      return found != null ? found : inEach(map.values(), content, seen);
    }
    if (value instanceof Optional<?> optional) {
      return mismatch(optional.orElse(null), content, seen);
    }
    if (value instanceof Object[] array) {
      return inEach(Arrays.asList(array), content, seen);
    }
    return value instanceof Collection<?> all ? inEach(all, content, seen) : null;
  }

  private @Nullable String inEach(Collection<?> values, JavaType type, Set<Object> seen) {
    Shape shape = shape(type);
    if (shape.kind == Kind.OPAQUE && !shape.hasTypeId) {
      return null;
    }
    for (Object value : values) {
      String found = mismatch(value, type, seen);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private @Nullable String inProperties(Object bean, Shape shape, Set<Object> seen) {
    for (Property property : shape.properties) {
      Shape its = shape(property.type);
      String found =
          its.kind == Kind.OPAQUE && !its.hasTypeId
              ? null
              : mismatch(read(property, bean), property.type, seen);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private static @Nullable Object read(Property property, Object bean) {
    try {
      return property.writer.get(bean);
    } catch (Exception e) { // writing the call reports it
      return null;
    }
  }

  /** Lets pass a proxy, and an anonymous class that only fills the fields of its superclass. */
  private static @Nullable String subclass(Object value, JavaType declared) {
    Class<?> actual = value.getClass();
    if (declared.hasRawClass(actual) || choosesSubclass(declared)) {
      return null;
    }
    boolean addsNothing =
        actual.getName().contains("$HibernateProxy")
            || (actual.isAnonymousClass()
                && Stream.<Member[]>of(actual.getDeclaredFields(), actual.getDeclaredMethods())
                    .flatMap(Stream::of)
                    .allMatch(Member::isSynthetic));
    return addsNothing && declared.getRawClass().equals(actual.getSuperclass())
        ? null
        : "its %s would arrive as a plain %s; %s"
            .formatted(actual.getName(), declared.getRawClass().getName(), JsonFaults.TYPE_INFO);
  }

  /** Returns whether the type's own builder, factory method or annotation may give a subclass. */
  private static boolean choosesSubclass(JavaType type) {
    JsonDeserialize own = type.getRawClass().getAnnotation(JsonDeserialize.class);
    return type.isAbstract()
        || (own != null && own.as() != Void.class)
        || Stream.of(type.getRawClass().getDeclaredMethods())
            .anyMatch(method -> method.isAnnotationPresent(JsonCreator.class));
  }

  private JavaType narrow(JavaType type, Class<?> subtype) {
    return mapper.getTypeFactory().constructSpecializedType(type, subtype, true);
  }

  private Shape shape(JavaType type) {
    return shapes.computeIfAbsent(type, this::analyze);
  }

  private Shape analyze(JavaType type) {
    try {
      DeserializationContext context = mapper._deserializationContext();
      boolean hasTypeId = context.findTypeDeserializer(type) != null;
      ValueDeserializer<?> reader = context.findNonContextualValueDeserializer(type);
      if (reader instanceof BeanDeserializerBase bean) {
        return analyzeBean(type, bean, hasTypeId);
      }
      Set<Object> confused = type.isEnumType() ? confusedConstants(type.getRawClass()) : Set.of();
      Kind kind = confused.isEmpty() ? Kind.OPAQUE : Kind.ENUM;
      if (type.isJavaLangObject() || type.hasRawClass(Number.class)) {
        kind = Kind.UNTYPED;
      } else if (type.getContentType() != null && isJdk(type)) {
        kind = Kind.CONTAINER;
      }
      return new Shape(kind, hasTypeId, List.of(), List.of(), confused);
    } catch (JacksonException | LinkageError | TypeNotPresentException e) {
      // Another fault, which JsonFaults or the call reports.
      return new Shape(Kind.OPAQUE, false, List.of(), List.of(), Set.of());
    }
  }

  private static boolean isJdk(JavaType type) {
    return type.isArrayType() || type.getRawClass().getName().startsWith("java.");
  }

  private Set<Object> confusedConstants(Class<?> type) {
    Set<Object> confused = new HashSet<>();
    for (Object constant : Objects.requireNonNullElse(type.getEnumConstants(), new Object[0])) {
      if (!constant.equals(mapper.readValue(mapper.writeValueAsString(constant), type))) {
        confused.add(constant);
      }
    }
    return confused;
  }

  private Shape analyzeBean(JavaType type, BeanDeserializerBase reader, boolean hasTypeId) {
    Class<?> raw = type.getRawClass();
    List<Property> properties = new ArrayList<>();
    Set<String> carried = new HashSet<>();
    List<BeanPropertyWriter> writers = SecretParameters.properties(mapper, type);
    for (BeanPropertyWriter writer : writers) {
      SettableBeanProperty read = reader.findProperty(PropertyName.construct(writer.getName()));
      if (read != null && !read.isIgnorable()) {
        carried.add(stem(writer.getName()));
        carried.add(stem(writer.getMember().getName()));
        if (SealedTypes.isPlain(read) && isWrittenWhole(writer, raw)) {
          properties.add(new Property(writer, read.getType()));
        }
      }
    }
    List<String> losses = new ArrayList<>();
    boolean isEntity =
        Stream.of(raw.getAnnotations())
            .anyMatch(one -> one.annotationType().getSimpleName().equals("Entity"));
    if (isEntity) {
      losses.add(
          "%s is an entity, so the task gets a detached copy; pass its id"
              .formatted(raw.getSimpleName()));
    }
    if (!writers.isEmpty() && !isJdk(type) && !hasOwnLayout(raw, reader)) {
      hierarchy(raw)
          .flatMap(one -> Stream.of(one.getDeclaredFields()))
          .filter(field -> isState(field) && !carried.contains(stem(field.getName())))
          .forEach(field -> losses.add(loss(field)));
    }
    return new Shape(isEntity ? Kind.ENTITY : Kind.BEAN, hasTypeId, properties, losses, Set.of());
  }

  private static boolean isWrittenWhole(BeanPropertyWriter writer, Class<?> owner) {
    return writer.getMember().getDeclaringClass().isAssignableFrom(owner)
        && Stream.of(JsonSerialize.class, JsonIgnoreProperties.class, JsonIncludeProperties.class)
            .allMatch(annotation -> writer.getAnnotation(annotation) == null);
  }

  /** Returns whether fields travel in another way than as properties of their own name. */
  private static boolean hasOwnLayout(Class<?> type, BeanDeserializerBase reader) {
    return reader.getValueInstantiator().canCreateUsingDelegate()
        || hierarchy(type)
            .flatMap(
                one ->
                    Stream.<AccessibleObject[]>of(
                        one.getDeclaredFields(), one.getDeclaredMethods()))
            .flatMap(Stream::of)
            .anyMatch(
                member ->
                    Stream.of(
                            JsonUnwrapped.class,
                            JsonAnyGetter.class,
                            JsonBackReference.class,
                            JacksonInject.class)
                        .anyMatch(member::isAnnotationPresent));
  }

  private static Stream<Class<?>> hierarchy(Class<?> type) {
    return Stream.iterate(type, one -> one != null, Class::getSuperclass);
  }

  /** Compilers and bytecode enhancers put a dollar sign in the names of their own fields. */
  private static boolean isState(Field field) {
    return !Modifier.isStatic(field.getModifiers()) && !field.getName().contains("$");
  }

  /** Returns what the names of a field and its getter share, as isPaid, _paid and getPaid do. */
  private static String stem(String name) {
    return name.replaceFirst("^_*((get|is|m)(?=[A-Z]))?(Is(?=[A-Z]))?", "")
        .toLowerCase(Locale.ROOT);
  }

  private static String loss(Field field) {
    return "%s.%s does not travel; if the task needs it, pass its value as another argument, or %s"
        .formatted(
            field.getDeclaringClass().getSimpleName(),
            field.getName(),
            Modifier.isTransient(field.getModifiers())
                ? "remove transient"
                : "give it @JsonProperty if all of the application's JSON may show it");
  }
}
