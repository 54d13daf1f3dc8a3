package dev.warren.wire.codec;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a sealed type that has no annotation. Java names the subtype in a hint, so the JSON stays
 * that of the record. REST and Celery name it in {@code "@type"}. A name only chooses among the
 * permitted subtypes.
 */
@NullMarked
public final class SealedSubtypes {
  /** The member in which REST and Celery name a subtype. */
  public static final String MEMBER = "@type";

  /** The member with a subtype whose JSON is no object, such as an enum constant. */
  static final String CONTENT = "@value";

  private static final ClassValue<Optional<String>> NAMES =
      new ClassValue<>() {
        @Override
        protected Optional<String> computeValue(Class<?> type) {
          JsonTypeName given = type.getAnnotation(JsonTypeName.class);
          return supertypes(type).anyMatch(Class::isSealed)
                  && Stream.concat(Stream.of(type), supertypes(type))
                      .noneMatch(one -> one.isAnnotationPresent(JsonTypeInfo.class))
              ? Optional.of(given == null ? type.getSimpleName() : given.value())
              : Optional.empty();
        }
      };

  private static final ClassValue<List<Class<?>>> SUBTYPES =
      new ClassValue<>() {
        @Override
        protected List<Class<?>> computeValue(Class<?> type) {
          return concrete(type).distinct().toList();
        }
      };

  private SealedSubtypes() {}

  private static Stream<Class<?>> supertypes(Class<?> type) {
    return Stream.<Class<?>>concat(
            Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .filter(one -> !ValueCheck.isJdk(one))
        .flatMap(one -> Stream.concat(Stream.of(one), supertypes(one)));
  }

  private static Stream<Class<?>> concrete(Class<?> type) {
    if (type.isEnum()) {
      return Stream.of(type);
    }
    return Stream.concat(
        Modifier.isAbstract(type.getModifiers()) ? Stream.empty() : Stream.of(type),
        type.isSealed()
            ? Stream.of(type.getPermittedSubclasses()).flatMap(SealedSubtypes::concrete)
            : Stream.empty());
  }

  /** Returns the name of a class among the subtypes of a sealed type; null if it needs none. */
  static @Nullable String nameOf(Class<?> type) {
    return NAMES.get(type).orElse(null);
  }

  /** Returns the names that choose a type's subtypes; none unless this class reads that type. */
  public static List<String> namesIn(Class<?> type) {
    return type.isSealed() && Modifier.isAbstract(type.getModifiers()) && !type.isEnum()
        ? SUBTYPES.get(type).stream().flatMap(one -> NAMES.get(one).stream()).toList()
        : List.of();
  }

  /**
   * Reads the value at the parser's current token.
   *
   * @param hinted the name in its hint; null if it has none
   */
  static Object read(
      JavaType sealed, @Nullable String hinted, JsonParser parser, DeserializationContext context) {
    if (hinted != null) {
      return context.readValue(parser, subtype(sealed, hinted, parser, context));
    }
    JsonNode tree = context.readTree(parser);
    JavaType subtype = subtype(sealed, tree.path(MEMBER).stringValue(null), parser, context);
    boolean isWrapped = tree.size() == 2 && tree.has(CONTENT) && !tree.get(CONTENT).isObject();
    return context.readTreeAsValue(
        isWrapped ? tree.get(CONTENT) : ((ObjectNode) tree).deepCopy().without(MEMBER), subtype);
  }

  private static JavaType subtype(
      JavaType sealed, @Nullable String name, JsonParser parser, DeserializationContext context) {
    List<Class<?>> all = SUBTYPES.get(sealed.getRawClass());
    List<Class<?>> named =
        all.stream().filter(one -> name != null && name.equals(nameOf(one))).toList();
    if (named.size() == 1) {
      return context.constructSpecializedType(sealed, named.getFirst());
    }
    String type = sealed.getRawClass().getSimpleName();
    if (named.size() > 1) {
      throw new ValueReader.Explained(
          parser,
          "two subtypes of %s have the name %s; give one @JsonTypeName".formatted(type, name));
    }
    if (name != null) {
      DroppedFields.unknownSubtype(sealed.getRawClass(), name);
    }
    throw new ValueReader.Explained(
        parser,
        "a %s needs the name of its subtype in \"%s\", one of %s"
            .formatted(type, MEMBER, all.stream().map(SealedSubtypes::nameOf).toList()));
  }
}
