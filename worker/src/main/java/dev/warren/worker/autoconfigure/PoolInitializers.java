package dev.warren.worker.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.PoolInitializer;
import dev.warren.worker.execute.BeanMethod;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;

/** Runs the {@link PoolInitializer} methods of this process's beans. */
final class PoolInitializers implements Runnable {

  private static final Logger log = LoggerFactory.getLogger(PoolInitializers.class);

  private final ListableBeanFactory beans;

  PoolInitializers(ListableBeanFactory beans) {
    this.beans = beans;
  }

  /**
   * Runs the methods one after the other on the calling thread.
   *
   * @throws ConfigurationException if a method has parameters, is not public, or throws
   */
  @Override
  public void run() {
    AnnotatedMethods.forEach(
        beans, PoolInitializer.class, (bean, method, annotation) -> run(bean, method));
  }

  private void run(String beanName, Method method) {
    String place = method.getDeclaringClass().getSimpleName() + "." + method.getName();
    if (method.getParameterCount() > 0 || !Modifier.isPublic(method.getModifiers())) {
      throw new ConfigurationException(
          "@PoolInitializer %s: such a method must be public and have no parameters"
              .formatted(place),
          null);
    }
    BeanMethod way = ProxiedMethods.of(beans.getBean(beanName), method, Object.class);
    try {
      Method callable = way.invocable();
      callable.setAccessible(true); // a public method of a package-private bean
      callable.invoke(way.receiver());
    } catch (InvocationTargetException e) { // the user's code
      Throwable thrown = e.getCause() == null ? e : e.getCause();
      throw new ConfigurationException(
          "@PoolInitializer %s failed: %s".formatted(place, thrown), thrown);
    } catch (IllegalAccessException e) {
      throw new ConfigurationException(
          "@PoolInitializer %s cannot be called: %s".formatted(place, e), e);
    }
    log.info("@PoolInitializer {} has run", place);
  }
}
