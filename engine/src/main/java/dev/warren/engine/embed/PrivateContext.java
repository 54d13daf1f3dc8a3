package dev.warren.engine.embed;

import dev.warren.engine.Standalone;
import dev.warren.transport.Transport;
import dev.warren.wire.WireFormat;
import io.micrometer.core.instrument.MeterRegistry;
import javax.sql.DataSource;
import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ClassPathBeanDefinitionScanner;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;

/**
 * Fills a context that reads the settings of an application, but is no child of it. So neither side
 * sees beans or events of the other, and their names and types cannot collide.
 */
final class PrivateContext {
  private PrivateContext() {}

  /** Registers the components of a package, except those that are {@link Standalone}. */
  static void scan(GenericApplicationContext context, ApplicationContext application, String root) {

    context.setClassLoader(application.getClassLoader());
    context.setEnvironment((ConfigurableEnvironment) application.getEnvironment());
    scan(context, root);
  }

  /** As above, for a context that has its class loader and its settings. */
  static void scan(GenericApplicationContext context, String root) {
    context.setId(root);
    ClassPathBeanDefinitionScanner scanner = new ClassPathBeanDefinitionScanner(context);
    scanner.addExcludeFilter(new AnnotationTypeFilter(Standalone.class));
    scanner.addExcludeFilter(new AnnotationTypeFilter(AutoConfiguration.class));
    scanner.scan(root);
  }

  /** Registers what an engine takes from its surroundings. */
  static void supply(
      GenericApplicationContext context,
      Transport broker,
      WireFormat wire,
      MeterRegistry meters,
      DataSource pool) {
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    beans.registerSingleton("broker", broker);
    beans.registerSingleton("wire", wire);
    beans.registerSingleton("warrenSettings", broker.settings());
    beans.registerSingleton("meters", meters);
    beans.registerSingleton("storePool", pool);
    context.registerBean("validator", LocalValidatorFactoryBean.class, PrivateContext::validator);
  }

  private static LocalValidatorFactoryBean validator() {
    LocalValidatorFactoryBean validator = new LocalValidatorFactoryBean();
    validator.setMessageInterpolator(new ParameterMessageInterpolator());
    validator.setConfigurationInitializer(configuration -> configuration.ignoreXmlConfiguration());
    return validator;
  }
}
