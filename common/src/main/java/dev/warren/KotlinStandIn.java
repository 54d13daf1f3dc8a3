package dev.warren;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a lambda in Kotlin gets in place of a result that does not exist yet. It cannot get null,
 * because Kotlin checks each parameter. So it gets a blank object, of which only the identity
 * counts.
 */
final class KotlinStandIn {

  private KotlinStandIn() {}

  /** Returns null for a lambda in another language, and for a type that has no instances. */
  static @Nullable Object of(Class<?> type, Object lambda) {
    boolean isKotlin =
        Arrays.stream(lambda.getClass().getNestHost().getAnnotations())
            .anyMatch(
                annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    return isKotlin && type != Void.class ? blank(type) : null;
  }

  private static @Nullable Object blank(Class<?> type) {
    if (type.isArray()) {
      return Array.newInstance(type.getComponentType(), 0);
    }
    if (type.isSealed()) {
      return blank(type.getPermittedSubclasses()[0]);
    }
    if (type.isInterface()) {
      return Proxy.newProxyInstance(
          type.getClassLoader(),
          new Class<?>[] {type},
          (proxy, method, args) -> {
            throw new IllegalArgumentException(
                "the lambda cannot use the result of a task, which has not run yet");
          });
    }
    return Modifier.isAbstract(type.getModifiers()) ? null : withoutConstructor(type);
  }

  /** A constructor would check its own parameters. */
  private static Object withoutConstructor(Class<?> type) {
    try {
      Class<?> unsafe = Class.forName("sun.misc.Unsafe");
      Field instance = unsafe.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      return unsafe.getMethod("allocateInstance", Class.class).invoke(instance.get(null), type);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "a typed step in Kotlin needs the module jdk.unsupported; add it, or pass the call of a TaskRef",
          e);
    }
  }
}
