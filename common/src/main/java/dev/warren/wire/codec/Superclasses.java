package dev.warren.wire.codec;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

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
   * Checks a value that was read, and the elements of its containers. The sender has checked the
   * fields of objects, whose types it knows.
   *
   * @throws ValueReader.MisfitException if one was sent as a subclass
   */
  static void requireNone(@Nullable Object value, TypeHints hints) {
    if (hints.isEmpty()) {
      return;
    }
    switch (value) {
      case null -> {}
      case Optional<?> one -> requireNone(one.orElse(null), hints);
      case Object[] all -> requireNone(Arrays.asList(all), hints);
      case Map<?, ?> map ->
          map.forEach((key, part) -> requireNone(part, hints.field(String.valueOf(key))));
      case Collection<?> all -> {
        int index = 0;
        for (Object part : all) {
          requireNone(part, hints.item(index++));
        }
      }
      default -> {
        String detail = hints.detail();
        if (detail != null
            && detail.startsWith(PREFIX)
            && (detail + " ").contains(" " + value.getClass().getName() + " ")) {
          throw new ValueReader.MisfitException(
              "a subclass would arrive as a plain %s; declare its own class, or a sealed interface, or a type with @JsonTypeInfo and @JsonSubTypes"
                  .formatted(value.getClass().getSimpleName()));
        }
      }
    }
  }
}
