package dev.warren.wire.codec;

import dev.warren.Shared;
import java.io.File;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Knows the classes whose values never change: the JDK's scalars, enums, and records of those. */
@NullMarked
public final class ImmutableTypes {
  /** A record may contain itself. */
  private static final int MAX_DEPTH = 8;

  private static final Set<Class<?>> SCALARS =
      Set.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class,
          URI.class,
          File.class,
          Locale.class);

  private static final ClassValue<Boolean> KNOWN =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return isImmutable(type, 0);
        }
      };

  private ImmutableTypes() {}

  /** Returns whether no value of a class can change. */
  public static boolean contains(Class<?> type) {
    return KNOWN.get(type);
  }

  private static boolean isImmutable(Class<?> type, int depth) {
    if (type.isRecord() && !Shared.class.isAssignableFrom(type)) {
      return depth < MAX_DEPTH
          && Arrays.stream(type.getRecordComponents())
              .map(RecordComponent::getType)
              .allMatch(part -> part == type || isImmutable(part, depth + 1));
    }
    return type.isPrimitive()
        || SCALARS.contains(type)
        || Enum.class.isAssignableFrom(type)
        || Path.class.isAssignableFrom(type)
        || Shared.class.isAssignableFrom(type)
        || (!type.isArray() && type.getPackageName().equals("java.time"));
  }
}
