package dev.warren.worker.autoconfigure;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.util.ClassUtils;

/**
 * Starts an application's lifecycle beans in a child, except those that take work from outside:
 * servers, message listeners and schedulers. That work is the worker's, and so are the ports.
 */
final class ChildLifecycle extends DefaultLifecycleProcessor {

  private static final Pattern TAKES_WORK =
      Pattern.compile(
          "org\\.springframework\\.(amqp|scheduling\\.quartz|grpc\\.server"
              + "|boot\\.(web\\.server|actuate\\.autoconfigure\\.web|rsocket))\\..*"
              + "|.*Listener(Container|ContainerRegistry|EndpointRegistry)");

  private @Nullable ConfigurableListableBeanFactory beans;

  @Override
  public void setBeanFactory(BeanFactory beanFactory) {
    super.setBeanFactory(beanFactory);
    beans = (ConfigurableListableBeanFactory) beanFactory;
  }

  /** As the inherited method, but without the beans that take work. */
  @Override
  protected Map<String, Lifecycle> getLifecycleBeans() {
    ConfigurableListableBeanFactory all = Objects.requireNonNull(beans);
    Map<String, Lifecycle> found = new LinkedHashMap<>();
    for (String name : all.getBeanNamesForType(Lifecycle.class, false, false)) {
      Class<?> type = all.getType(name, false);
      boolean isMade = all.containsSingleton(BeanFactoryUtils.transformedBeanName(name));
      if (type != null
          && !TAKES_WORK.matcher(ClassUtils.getUserClass(type).getName()).matches()
          && (isMade || SmartLifecycle.class.isAssignableFrom(type))
          && all.getBean(name) instanceof Lifecycle bean
          && bean != this) {
        found.put(name, bean);
      }
    }
    return found;
  }
}
