package dev.warren.worker.reflect;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** Kotlin's {@code Result}, read without Kotlin's classes, which most applications lack. */
public final class KotlinResult {
  private KotlinResult() {}

  /** Returns the value of a success, and throws a failure. Returns any other object as it is. */
  public static @Nullable Object unwrap(@Nullable Object value) throws Throwable {
    if (value == null) {
      return null;
    }
    return switch (value.getClass().getName()) {
      case "kotlin.Result" -> unwrap(field(value, "value"));
      case "kotlin.Result$Failure" -> throw (Throwable) field(value, "exception");
      case "kotlin.Unit" -> null;
      default -> value;
    };
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
