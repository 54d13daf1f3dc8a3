package dev.warren.autoconfigure;

import dev.warren.process.WorkerObjects;
import org.jspecify.annotations.NullMarked;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Lets method references name the only bean of a class, also where the worker is another instance
 * of the application. Thread-safe.
 */
@NullMarked
final class SingletonReceivers implements AutoCloseable {
  private final ConfigurableListableBeanFactory beans;
  private final Runnable removal;

  SingletonReceivers(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    this.removal = WorkerObjects.addContainer(this::isOnlyBean);
  }

  /** Within a bean that has a proxy, {@code this} is the proxy's target. */
  @SuppressWarnings("ReferenceEquality") // the very bean
  private boolean isOnlyBean(Object receiver) {
    String[] names = beans.getBeanNamesForType(ClassUtils.getUserClass(receiver), false, true);
    Object bean = names.length == 1 ? beans.getSingleton(names[0]) : null;
    while (bean != null && bean != receiver) {
      bean = AopProxyUtils.getSingletonTarget(bean);
    }
    return bean != null;
  }

  @Override
  public void close() {
    removal.run();
  }
}
