package dev.warren.process;

import dev.warren.ReferencedMethod.Target;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.codec.ImmutableTypes;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The static fields of a method's own class that the method reads. A child initializes them anew,
 * so it would silently compute without what its parent has set. Thread-safe.
 *
 * <ul>
 *   <li>The parent sends a hash of each value, once. The child refuses the method unless it has the
 *       same value, or had it before its own initializer and tasks changed it.
 *   <li>The parent refuses a call if a value has changed since then.
 * </ul>
 */
@NullMarked
public final class StaticFields {
  /** Values up to this many parts are hashed for every call. */
  private static final int MAX_CHEAP_PARTS = 1_000;

  /** Larger values are hashed at most for this share of the time: a twentieth. */
  private static final int PAUSE_FACTOR = 20;

  private static final String REMEDY =
      "pass the value as an argument, or set the field in the pool's initializer. A cache or a counter that each process keeps for itself belongs in another class";

  /** In a child, the hashes of a class's fields before any initializer or task has used it. */
  private static final ClassValue<Map<String, Long>> INITIAL =
      new ClassValue<>() {
        @Override
        protected Map<String, Long> computeValue(Class<?> type) {
          Map<String, Long> hashes = new HashMap<>();
          variables(type)
              .forEach(field -> hashes.put(key(field), new ValueHash(type).of(read(field))));
          return hashes;
        }
      };

  private final Target target;
  private final List<Field> fields = new ArrayList<>();
  private final List<Long> hashes = new ArrayList<>();
  private final String digest;
  private volatile long nextCheck = System.nanoTime(); // written by any caller

  /** Reads the values that the fields have now, in the parent. */
  public StaticFields(Target target) {
    this.target = target;
    List<Field> variables = variables(target.owner());
    List<String> sent = new ArrayList<>();
    if (!variables.isEmpty()) {
      FieldAccesses accesses = new FieldAccesses(classes(target.owner()), target.method());
      for (Field field : variables.stream().filter(accesses::isRead).toList()) {
        Object value = read(field);
        ValueHash hasher = new ValueHash(target.owner());
        long hash = hasher.of(value);
        boolean isOpaque = value != null && hasher.isOpaque(value);
        boolean isFinal = Modifier.isFinal(field.getModifiers());
        if (isFinal && (isOpaque || value == null || ImmutableTypes.contains(value.getClass()))) {
          continue;
        }
        fields.add(field);
        hashes.add(hash);
        boolean isUnset =
            isFinal ? isEmpty(value) : isDefault(field, value) && !accesses.isInitialized(field);
        // Two objects that show only their class look alike, so a replaced one must match no
        // child's.
        boolean mayBeReplaced =
            isOpaque && accesses.isInitialized(field) && accesses.isAssigned(field);
        if (!isUnset) {
          sent.add(key(field) + "=" + (mayBeReplaced ? ~hash : hash));
        }
      }
    }
    this.digest = String.join(" ", sent);
  }

  /** Returns the hashes for {@link #requireValues}; empty if the parent has set nothing. */
  public String digest() {
    return digest;
  }

  /**
   * Compares the fields with their values at the first call, in the parent.
   *
   * @throws IllegalArgumentException if one has changed
   */
  void requireUnchanged() {
    if (fields.isEmpty() || System.nanoTime() - nextCheck < 0) {
      return;
    }
    long start = System.nanoTime();
    ValueHash hasher = new ValueHash(target.owner());
    for (int i = 0; i < fields.size(); i++) {
      if (hasher.of(read(fields.get(i))) != hashes.get(i)) {
        throw new IllegalArgumentException(
            "%s reads the static field %s, which has changed in this process, but not in its children; %s"
                .formatted(target, fields.get(i).getName(), REMEDY));
      }
    }
    if (hasher.parts() > MAX_CHEAP_PARTS) {
      nextCheck = start + PAUSE_FACTOR * (System.nanoTime() - start);
    }
  }

  /** Notes the values with which a class begins, in a child. Only the first call has an effect. */
  public static void noteInitialValues(Class<?> type) {
    var _ = INITIAL.get(type);
  }

  /**
   * Compares the fields with the parent's {@link #digest}, in a child.
   *
   * @throws ConfigurationException if the parent has a value that this process lacks
   */
  public static void requireValues(Target target, String digest) {
    if (digest.isEmpty()) {
      return;
    }
    Class<?> type = target.owner();
    Map<String, Long> parents =
        Arrays.stream(digest.split(" ", -1))
            .map(entry -> entry.split("=", -1))
            .collect(Collectors.toMap(entry -> entry[0], entry -> Long.valueOf(entry[1])));
    for (Field field : variables(type)) {
      Long hash = parents.get(key(field));
      if (hash != null
          && !hash.equals(INITIAL.get(type).get(key(field)))
          && hash != new ValueHash(type).of(read(field))) {
        throw new ConfigurationException(
            "%s reads the static field %s, whose value in the parent does not travel to a child; %s"
                .formatted(target, field.getName(), REMEDY),
            null);
      }
    }
  }

  /** Returns a class and its superclasses, without those of the JDK. */
  private static List<Class<?>> classes(Class<?> type) {
    return Stream.<Class<?>>iterate(
            type, one -> one != null && !ValueHash.isJdk(one), Class::getSuperclass)
        .toList();
  }

  /** Returns the static fields whose values a program may change. Initializes no class. */
  private static List<Field> variables(Class<?> type) {
    ValueHash hasher = new ValueHash(type);
    return classes(type).stream()
        .flatMap(owner -> Arrays.stream(owner.getDeclaredFields()))
        .filter(field -> Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
        .filter(field ->
            !Modifier.isFinal(field.getModifiers())
                || (!ImmutableTypes.contains(field.getType()) && hasher.canRead(field.getType())))
        .filter(Field::trySetAccessible)
        .toList();
  }

  private static String key(Field field) {
    return field.getDeclaringClass().getName() + "." + field.getName();
  }

  private static @Nullable Object read(Field field) {
    try {
      return field.get(null);
    } catch (IllegalAccessException | LinkageError e) {
      return null; // a class that only a child can initialize has nothing that the parent has set
    }
  }

  private static boolean isDefault(Field field, @Nullable Object value) {
    Class<?> type = field.getType();
    return value == null
        || (type.isPrimitive() && value.equals(Array.get(Array.newInstance(type, 1), 0)));
  }

  private static boolean isEmpty(@Nullable Object value) {
    return switch (value) {
      case Collection<?> all -> all.isEmpty();
      case Map<?, ?> map -> map.isEmpty();
      case AtomicReference<?> one -> one.get() == null;
      case null, default -> false;
    };
  }
}
