package dev.warren.wire.codec;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;

/**
 * Keeps an object from arriving as one of its superclasses, which would behave differently. A
 * sender that does not know the declared type names them in a hint, and the reader compares those
 * names with what it has read. Nothing is loaded by them.
 */
@NullMarked
final class Superclasses {
  private static final String PREFIX = "extends ";

  private Superclasses() {}

  /** Returns the detail of a class's hint; null if no reader could create a superclass of it. */
  static @Nullable String of(Class<?> type) {
    Class<?> parent = type.getSuperclass();
    if (parent == null || ValueCheck.isJdk(parent)) {
      return null;
    }
    List<String> names =
        Stream.<Class<?>>iterate(parent, one -> !ValueCheck.isJdk(one), Class::getSuperclass)
            .filter(one -> !Modifier.isAbstract(one.getModifiers()))
            .filter(one -> !ValueComparison.isSameClass(type, one))
            .map(Class::getName)
            .toList();
    return names.isEmpty() ? null : PREFIX + String.join(" ", names);
  }

  /**
   * Checks a value that was read, with the elements of its containers and the properties of its
   * beans. A sender does not know what a generic bean's reader declares.
   *
   * @throws ValueReader.MisfitException if one was sent as a subclass
   */
  static void requireNone(@Nullable Object value, TypeHints hints, MapperConfig<?> config) {
    if (!areNamedIn(hints)) {
      return;
    }
    switch (value) {
      case null -> {}
      case Optional<?> one -> requireNone(one.orElse(null), hints, config);
      case AtomicReference<?> one -> requireNone(one.get(), hints, config);
      case Object[] all -> requireNone(Arrays.asList(all), hints, config);
      case Map<?, ?> map ->
          map.forEach((key, part) -> requireNone(part, hints.field(String.valueOf(key)), config));
      case Collection<?> all -> {
        int index = 0;
        for (Object part : all) {
          requireNone(part, hints.item(index++), config);
        }
      }
      default -> {
        if (areNamedBy(hints)
            && (hints.detail() + " ").contains(" " + value.getClass().getName() + " ")) {
          throw new ValueReader.MisfitException(
              "a subclass would arrive as a plain %s; declare its own class, or a sealed interface, or a type with @JsonTypeInfo and @JsonSubTypes"
                  .formatted(value.getClass().getSimpleName()));
        }
        if (!ValueCheck.isJdk(value.getClass()) && !(value instanceof JsonNode)) {
          requireNoneInProperties(value, hints, config);
        }
      }
    }
  }

  private static void requireNoneInProperties(
      Object bean, TypeHints hints, MapperConfig<?> config) {
    if (hints.fields().values().stream().noneMatch(Superclasses::areNamedIn)) {
      return;
    }
    ClassIntrospector classes = config.classIntrospectorInstance().forOperation(config);
    JavaType type = config.constructType(bean.getClass());
    BeanDescription description =
        classes.introspectForSerialization(type, classes.introspectClassAnnotations(type));
    for (BeanPropertyDefinition property : description.findProperties()) {
      AnnotatedMember getter = property.getAccessor();
      TypeHints its = hints.field(property.getName());
      if (getter != null && areNamedIn(its)) {
        getter.fixAccess(true);
        requireNone(getter.getValue(bean), its, config);
      }
    }
  }

  static boolean areNamedBy(TypeHints hints) {
    String detail = hints.detail();
    return detail != null && detail.startsWith(PREFIX);
  }

  private static boolean areNamedIn(TypeHints hints) {
    return !hints.isEmpty()
        && (areNamedBy(hints)
            || hints.fields().values().stream().anyMatch(Superclasses::areNamedIn)
            || hints.items().values().stream().anyMatch(Superclasses::areNamedIn));
  }
}
