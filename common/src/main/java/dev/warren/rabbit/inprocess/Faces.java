package dev.warren.rabbit.inprocess;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets a class stand for an interface of the AMQP client, although it has only some of its methods.
 * The interfaces have over a hundred, and other ones in each version of the client.
 */
final class Faces<T> {
  private final Class<T> type;
  private final Class<?> implementation;
  private final Map<Method, Method> methods = new ConcurrentHashMap<>();

  Faces(Class<T> type, Class<?> implementation) {
    this.type = type;
    this.implementation = implementation;
  }

  /** Returns an object that calls the target's public method of the same signature. */
  T of(Object target) {
    InvocationHandler handler = (face, method, arguments) -> call(target, face, method, arguments);
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  @SuppressWarnings("ReferenceEquality") // a face is equal only to itself
  private @Nullable Object call(
      Object target, Object face, Method method, Object @Nullable [] arguments) throws Throwable {
    if (method.getName().equals("equals")) {
      return arguments != null && face == arguments[0];
    }
    if (method.isDefault()) {
      return InvocationHandler.invokeDefault(face, method, arguments);
    }
    try {
      return methods.computeIfAbsent(method, this::implemented).invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private Method implemented(Method method) {
    try {
      Method found = implementation.getMethod(method.getName(), method.getParameterTypes());
      found.trySetAccessible();
      return found;
    } catch (NoSuchMethodException e) {
      throw Refusal.unsupported(type.getSimpleName() + "." + method.getName());
    }
  }
}
