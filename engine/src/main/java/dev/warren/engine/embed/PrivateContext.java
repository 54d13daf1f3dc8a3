package dev.warren.engine.embed;

import dev.warren.engine.Standalone;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ClassPathBeanDefinitionScanner;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.filter.AnnotationTypeFilter;

/**
 * Fills a context that reads the settings of an application, but is no child of it. So neither side
 * sees beans or events of the other, and their names and types cannot collide.
 */
public final class PrivateContext {
  private PrivateContext() {}

  /** Registers the components of a package, except those that are {@link Standalone}. */
  public static void scan(
      GenericApplicationContext context, ApplicationContext application, String root) {
    context.setId(root);
    context.setClassLoader(application.getClassLoader());
    context.setEnvironment((ConfigurableEnvironment) application.getEnvironment());
    ClassPathBeanDefinitionScanner scanner = new ClassPathBeanDefinitionScanner(context);
    scanner.addExcludeFilter(new AnnotationTypeFilter(Standalone.class));
    scanner.addExcludeFilter(new AnnotationTypeFilter(AutoConfiguration.class));
    scanner.scan(root);
  }
}
