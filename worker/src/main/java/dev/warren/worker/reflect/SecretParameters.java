package dev.warren.worker.reflect;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.Secret;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.codec.SecretModule;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.BeanPropertyWriter;

/**
 * Collects the {@link SecretPlaces} of one method. A value whose secrets have no fixed places, such
 * as one of a recursive or a polymorphic type, is a secret as a whole. Not thread-safe.
 */
public final class SecretParameters {

  private static final int DEEPEST = 16;

  private final JsonMapper mapper;
  private final Class<?> owner;
  private final Method method;
  private final ObjectNode args;
  private final ObjectNode kwargs;
  private boolean hasAny;

  public SecretParameters(JsonMapper mapper, Class<?> owner, Method method) {
    this.mapper = mapper;
    this.owner = owner;
    this.method = method;
    this.args = mapper.createObjectNode();
    this.kwargs = mapper.createObjectNode();
  }

  /**
   * Adds the next parameter that takes one argument.
   *
   * @param index among all parameters of the method
   */
  public void add(int index, String name, JavaType type) {
    JsonNode place = place(index, type);
    args.set(String.valueOf(args.size()), place);
    kwargs.set(name, place);
  }

  /** Adds the parameter that takes all further positional arguments, each of this type. */
  public void addRest(int index, JavaType type) {
    args.set(SecretPlaces.EACH, place(index, type));
  }

  /** Adds the map that takes all other keywords. */
  public void addKeywords(int index, JavaType map) {
    kwargs.set(SecretPlaces.EACH, place(index, map.getContentType()));
  }

  public SecretPlaces places() {
    return hasAny
        ? new SecretPlaces(
            mapper.createObjectNode().set(SecretPlaces.ARGS, args).set(SecretPlaces.KWARGS, kwargs))
        : SecretPlaces.NONE;
  }

  /** Returns the places of the secrets in a value of a type; false if it has none. */
  public static JsonNode placesIn(JavaType type, JsonMapper mapper) {
    try {
      return inside(mapper, type, List.of());
    } catch (LinkageError | TypeNotPresentException e) { // names a class of an absent library
      return BooleanNode.FALSE;
    }
  }

  private JsonNode place(int index, JavaType type) {
    JsonNode place;
    try {
      place = isAnnotated(owner, method, index) ? BooleanNode.TRUE : placesIn(type, mapper);
    } catch (LinkageError | TypeNotPresentException e) { // names a class of an absent library
      place = BooleanNode.FALSE;
    }
    hasAny |= !place.equals(BooleanNode.FALSE);
    return place;
  }

  /** Returns whether a parameter is marked, here or in any method that this one overrides. */
  public static boolean isAnnotated(@Nullable Class<?> type, Method method, int index) {
    if (method.getParameters()[index].isAnnotationPresent(Secret.class)) {
      return true;
    }
    return type != null
        && (Arrays.stream(type.getDeclaredMethods())
                .filter(other -> overrides(method, other))
                .anyMatch(other -> other.getParameters()[index].isAnnotationPresent(Secret.class))
            || isAnnotated(type.getSuperclass(), method, index)
            || Arrays.stream(type.getInterfaces())
                .anyMatch(api -> isAnnotated(api, method, index)));
  }

  private static boolean overrides(Method method, Method other) {
    boolean fits =
        other.getName().equals(method.getName())
            && other.getParameterCount() == method.getParameterCount();
    for (int i = 0; fits && i < method.getParameterCount(); i++) {
      fits = other.getParameterTypes()[i].isAssignableFrom(method.getParameterTypes()[i]);
    }
    return fits;
  }

  private static JsonNode inside(JsonMapper mapper, JavaType type, List<JavaType> path) {
    if (!hasSecret(mapper, type, name -> true, new HashSet<>())) {
      return BooleanNode.FALSE;
    }
    if (path.contains(type) || path.size() > DEEPEST) {
      return BooleanNode.TRUE;
    }
    List<JavaType> longer = Stream.concat(path.stream(), Stream.of(type)).toList();
    if (type.isReferenceType()) {
      return inside(mapper, type.getContentType(), longer);
    }
    ObjectNode places = mapper.createObjectNode();
    if (type.isContainerType()) {
      return places.set(SecretPlaces.EACH, inside(mapper, type.getContentType(), longer));
    }
    if (type.isAbstract() || type.getRawClass().isAnnotationPresent(JsonTypeInfo.class)) {
      return BooleanNode.TRUE;
    }
    for (BeanPropertyWriter property : properties(mapper, type)) {
      JsonNode place =
          SecretModule.isSecret(property)
              ? BooleanNode.TRUE
              : inside(mapper, property.getType(), longer);
      if (!place.equals(BooleanNode.FALSE)) {
        if (property.getAnnotation(JsonUnwrapped.class) != null) {
          return BooleanNode.TRUE;
        }
        places.set(property.getName(), place);
        JsonAlias aliases = property.getAnnotation(JsonAlias.class);
        Stream.of(aliases == null ? new String[0] : aliases.value())
            .forEach(alias -> places.set(alias, place));
      }
    }
    return places.isEmpty() ? BooleanNode.TRUE : places;
  }

  /** The properties with their names in JSON; none if Jackson does not write the type as a bean. */
  static List<BeanPropertyWriter> properties(JsonMapper mapper, JavaType type) {
    List<BeanPropertyWriter> all = new ArrayList<>();
    JsonObjectFormatVisitor collector =
        new JsonObjectFormatVisitor.Base(null) {
          @Override
          public void property(BeanProperty property) {
            optionalProperty(property);
          }

          @Override
          public void optionalProperty(BeanProperty property) {
            if (property instanceof BeanPropertyWriter writer) {
              all.add(writer);
            }
          }
        };
    try {
      mapper.acceptJsonFormatVisitor(
          type,
          new JsonFormatVisitorWrapper.Base() {
            @Override
            public JsonObjectFormatVisitor expectObjectFormat(JavaType bean) {
              return collector;
            }
          });
      return List.copyOf(all);
    } catch (RuntimeException e) { // a type that can be read need not be one that can be written
      return List.of();
    }
  }

  /** Returns whether a type has, at any depth, a secret member with one of some names. */
  public static boolean hasSecret(Type type, Predicate<String> names) {
    JsonMapper mapper = JsonMapper.shared();
    try {
      return hasSecret(mapper, mapper.constructType(type), names, new HashSet<>());
    } catch (LinkageError | TypeNotPresentException e) { // names a class of an absent library
      return false;
    }
  }

  /** Uses only reflection, because Jackson's introspection of all types would slow each start. */
  private static boolean hasSecret(
      JsonMapper mapper, JavaType type, Predicate<String> names, Set<Object> seen) {
    Class<?> raw = type.getRawClass();
    if (!seen.add(type.toCanonical())) {
      return false;
    }
    List<JavaType> parts = new ArrayList<>(type.getBindings().getTypeParameters());
    if (type.getContentType() != null) {
      parts.add(type.getContentType());
    }
    if (!raw.isPrimitive()
        && !raw.isEnum()
        && !raw.getName().startsWith("java.")
        && seen.add(raw)) {
      if (Arrays.stream(raw.getDeclaredConstructors())
          .flatMap(constructor -> Arrays.stream(constructor.getParameters()))
          .filter(parameter -> parameter.isAnnotationPresent(Secret.class))
          .anyMatch(parameter -> names.test(parameter.getName()))) {
        return true;
      }
      for (Field field : raw.getDeclaredFields()) {
        if (field.isAnnotationPresent(Secret.class) && names.test(field.getName())) {
          return true;
        }
        if (!Modifier.isStatic(field.getModifiers())) {
          parts.add(mapper.constructType(field.getGenericType()));
        }
      }
      Stream.concat(Stream.ofNullable(raw.getSuperclass()), subtypes(raw))
          .forEach(relative -> parts.add(mapper.constructType(relative)));
    }
    return parts.stream().anyMatch(part -> hasSecret(mapper, part, names, seen));
  }

  /** Returns the classes that a type permits, or names in {@code @JsonSubTypes}. */
  private static Stream<Class<?>> subtypes(Class<?> type) {
    JsonSubTypes named = type.getAnnotation(JsonSubTypes.class);
    return Stream.concat(
        type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.empty(),
        named == null ? Stream.empty() : Stream.of(named.value()).map(JsonSubTypes.Type::value));
  }
}
