package dev.warren.worker.autoconfigure;

import dev.warren.client.WarrenClient;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Registers the {@link ApplicationOrigin} as a bean, and gives it to the application's clients: its
 * data is available only in this event.
 */
final class OriginListener implements ApplicationListener<ApplicationPreparedEvent> {

  @Override
  public void onApplicationEvent(ApplicationPreparedEvent event) {
    ConfigurableApplicationContext context = event.getApplicationContext();
    if (context.getParent() != null) {
      return;
    }
    ApplicationOrigin origin =
        ApplicationOrigin.of(
            event.getSpringApplication(), event.getArgs(), context.getEnvironment());
    context.getBeanFactory().registerSingleton(ApplicationOrigin.BEAN, origin);
    context
        .getBeanFactory()
        .addBeanPostProcessor(
            new BeanPostProcessor() {
              @Override
              public Object postProcessBeforeInitialization(Object bean, String name) {
                if (bean instanceof WarrenClient client) {
                  client.belongTo(origin.forPools());
                }
                return bean;
              }
            });
  }
}
