package dev.warren.worker.autoconfigure;

import dev.warren.autoconfigure.EmbeddedSettings;
import dev.warren.worker.bean.StoredMethod;
import java.lang.reflect.Method;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.EnvironmentAware;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfiguration;

/**
 * Spring's own scheduling, without the stored methods: the engine fires those. A child process
 * schedules nothing, because its application does.
 */
final class LocalScheduling extends ScheduledAnnotationBeanPostProcessor
    implements EnvironmentAware {
  private boolean isChild;

  @Override
  public void setEnvironment(Environment environment) {
    isChild = EmbeddedSettings.isChild(environment);
  }

  /** The refresh of the context starts the scheduled methods, and the tasks of configurers. */
  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    if (!isChild) {
      super.onApplicationEvent(event);
    }
  }

  /**
   * Takes the place of the bean that {@code @EnableScheduling} defines. Its name differs between
   * versions of Spring.
   */
  static void install(ConfigurableListableBeanFactory beans) {
    BeanDefinitionRegistry registry = (BeanDefinitionRegistry) beans;
    for (String name : beans.getBeanDefinitionNames()) {
      if (SchedulingConfiguration.class
              .getName()
              .equals(beans.getBeanDefinition(name).getFactoryBeanName())
          && beans.getType(name, false) == ScheduledAnnotationBeanPostProcessor.class) {
        RootBeanDefinition own = new RootBeanDefinition(LocalScheduling.class);
        own.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
        registry.removeBeanDefinition(name);
        registry.registerBeanDefinition(name, own);
      }
    }
  }

  /**
   * Checks that no other scheduler fires a stored method, which would run once for each instance.
   */
  static void requireAlone(StoredMethod stored, ListableBeanFactory beans) {
    if (ScheduledFields.of(stored.method()).isEmpty()) {
      return;
    }
    for (String name :
        beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false)) {
      if (!beans.isTypeMatch(name, LocalScheduling.class)) {
        throw stored.refused(
            "the application's own bean '%s' would also fire it on each instance; use Warren's @Schedule in place of @Scheduled"
                .formatted(name));
      }
    }
  }

  @Override
  protected void processScheduled(Scheduled scheduled, Method method, Object bean) {
    if (!isChild && !StoredMethod.isMarked(method)) {
      super.processScheduled(scheduled, method, bean);
    }
  }
}
