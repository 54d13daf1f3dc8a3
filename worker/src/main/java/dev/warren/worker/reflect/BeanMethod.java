package dev.warren.worker.reflect;

import dev.warren.ReferencedMethod.Receiver;
import dev.warren.WarrenException.ConfigurationException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * A method of a bean, and the way to call it.
 *
 * @param receiver the object to call, which may be a proxy
 * @param written the method as its author wrote it, with names and annotations
 * @param invocable the method of the receiver that leads to it
 * @param beanClass the class of the bean behind its proxies
 * @param declared the type that the bean is declared with, for type arguments that its class lacks
 * @param isStored whether it has {@code @Stored}, and so need not be public, and may return a
 *     future
 * @param referenced whose method it is, if a pool has named it; it need not be public then
 */
public record BeanMethod(
    Object receiver,
    Method written,
    Method invocable,
    Class<?> beanClass,
    Type declared,
    boolean isStored,
    @Nullable Receiver referenced) {

  /** A method that only a child calls. Its worker needs the rules, and creates no object. */
  public static BeanMethod inChild(Class<?> type, Method method) {
    return new BeanMethod(type, method, method, type, type, false, null);
  }

  /** A method of an object without a proxy. */
  public static BeanMethod of(Object bean, Method method) {
    return new BeanMethod(bean, method, method, bean.getClass(), bean.getClass(), false, null);
  }

  /** Returns the error for a method that cannot be a task. */
  public static ConfigurationException refused(Method method, String why) {
    return new ConfigurationException(
        "%s.%s cannot be a task: %s"
            .formatted(method.getDeclaringClass().getName(), method.getName(), why),
        null);
  }
}
