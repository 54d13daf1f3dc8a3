package dev.warren.process;

import dev.warren.wire.codec.ImmutableTypes;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Hashes a value so that equal data has the same hash in each JVM. It reads the JDK's values and
 * containers, records, and the fields of the program's own classes. Any other object, such as a
 * logger or a connection, is opaque: only its class counts. Not thread-safe.
 */
@NullMarked
final class ValueHash {
  private static final int MAX_DEPTH = 10;
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  /** Besides the immutable scalars, these show their whole value in {@code toString}. */
  private static final List<Class<?>> TEXTS =
      List.of(
          CharSequence.class,
          Number.class,
          AtomicBoolean.class,
          AtomicIntegerArray.class,
          AtomicLongArray.class,
          BitSet.class,
          Charset.class,
          Class.class,
          Date.class,
          Pattern.class);

  private static final List<Class<?>> CONTAINERS =
      List.of(Collection.class, Map.class, Optional.class, AtomicReference.class);

  private final Class<?> program;
  private final Set<Object> ancestors = Collections.newSetFromMap(new IdentityHashMap<>(4));
  private long parts;

  /**
   * @param program a class whose folder or jar has the program's own classes
   */
  ValueHash(Class<?> program) {
    this.program = program;
  }

  /** Returns how many values this object has hashed so far. */
  long parts() {
    return parts;
  }

  boolean isOpaque(Object value) {
    return !canRead(value.getClass());
  }

  /** Returns whether the values of a class show more than that class. */
  boolean canRead(Class<?> type) {
    return type.isArray()
        || hasFields(type)
        || isText(type)
        || CONTAINERS.stream().anyMatch(container -> container.isAssignableFrom(type));
  }

  long of(@Nullable Object value) {
    parts++;
    if (value == null) {
      return 0;
    }
    if (isText(value.getClass())) {
      return ofText(value instanceof Enum<?> constant ? constant.name() : value.toString());
    }
    if (ancestors.size() >= MAX_DEPTH || !ancestors.add(value)) {
      return 1;
    }
    try {
      return ofParts(value);
    } catch (ConcurrentModificationException e) {
      return System.nanoTime(); // it is changing, so it equals no other value
    } finally {
      ancestors.remove(value);
    }
  }

  private long ofParts(Object value) {
    Class<?> type = value.getClass();
    return switch (value) {
      case SequencedCollection<?> all when !(all instanceof Set<?>) -> inOrder(all);
      // The order of a set or a map may differ between two JVMs.
      case Collection<?> all -> all.stream().mapToLong(part -> mix(1, of(part))).sum();
      case Map<?, ?> map ->
          map.entrySet().stream()
              .mapToLong(one -> mix(mix(2, of(one.getKey())), of(one.getValue())))
              .sum();
      case Optional<?> one -> mix(3, of(one.orElse(null)));
      case AtomicReference<?> one -> mix(4, of(one.get()));
      case Object[] all -> inOrder(Arrays.asList(all));
      case Object primitives when type.isArray() -> {
        parts += Array.getLength(primitives);
        yield mix(Array.getLength(primitives), Arrays.deepHashCode(new Object[] {primitives}));
      }
      case Object own when hasFields(type) -> ofFields(own);
      default -> ofText(type.isHidden() ? "lambda" : type.getName());
    };
  }

  private long inOrder(Collection<?> values) {
    long hash = 5;
    for (Object value : values) {
      hash = mix(hash, of(value));
    }
    return hash;
  }

  private long ofFields(Object value) {
    long hash = ofText(value.getClass().getName());
    for (Class<?> type = value.getClass();
        type != null && hasFields(type);
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
          try {
            hash += mix(ofText(field.getName()), of(field.get(value)));
          } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was made accessible", e);
          }
        }
      }
    }
    return hash;
  }

  private boolean hasFields(Class<?> type) {
    return type.isRecord()
        || (!type.isHidden()
            && !isJdk(type)
            && Objects.equals(
                type.getProtectionDomain().getCodeSource(),
                program.getProtectionDomain().getCodeSource()));
  }

  private static boolean isText(Class<?> type) {
    return ImmutableTypes.contains(type)
        ? !type.isRecord()
        : isJdk(type) && TEXTS.stream().anyMatch(text -> text.isAssignableFrom(type));
  }

  static boolean isJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  private static long ofText(String text) {
    long hash = 6;
    for (int i = 0; i < text.length(); i++) {
      hash = mix(hash, text.charAt(i));
    }
    return hash;
  }

  private static long mix(long hash, long part) {
    long mixed = (hash * GOLDEN_RATIO + part) * GOLDEN_RATIO;
    return mixed ^ (mixed >>> Integer.SIZE);
  }
}
