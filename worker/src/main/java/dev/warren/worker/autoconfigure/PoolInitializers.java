package dev.warren.worker.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.PoolInitializer;
import dev.warren.worker.execute.Initializer;
import java.lang.reflect.Method;
import org.springframework.beans.factory.ListableBeanFactory;

/** Runs the {@link PoolInitializer} methods of this process's beans. */
final class PoolInitializers implements Runnable {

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
    Initializer.call(
        method, () -> ProxiedMethods.of(beans.getBean(beanName), method, Object.class));
  }
}
