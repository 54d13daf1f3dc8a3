package dev.warren.worker.autoconfigure;

import java.io.File;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.type.MethodMetadata;
import org.springframework.util.ClassUtils;

/**
 * Adapts an application's beans to a child, which creates them as its worker does. Only Warren's
 * own beans wait until something needs them, because they connect to the broker and the database.
 *
 * @param folder is deleted with the child; empty for none
 */
record ChildBeans(String folder) implements BeanFactoryPostProcessor, BeanPostProcessor {

  private static final Pattern WARRENS =
      Pattern.compile("dev\\.warren\\.(autoconfigure|jdbc|worker\\.autoconfigure)\\..*");

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    for (String name : beans.getBeanDefinitionNames()) {
      if (beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition
          && isWarrens(definition.getFactoryMethodMetadata())
          && !beans.isTypeMatch(name, SmartInitializingSingleton.class)) {
        definition.setLazyInit(true);
      }
    }
  }

  private static boolean isWarrens(@Nullable MethodMetadata method) {
    return method != null && WARRENS.matcher(method.getDeclaringClassName()).matches();
  }

  /** A web server deletes its temporary folders at an orderly exit, but a child is killed. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!folder.isEmpty() && ClassUtils.getUserClass(bean).getName().endsWith("WebServerFactory")) {
      BeanWrapper factory = PropertyAccessorFactory.forBeanPropertyAccess(bean);
      for (String property : List.of("baseDirectory", "documentRoot")) {
        if (factory.isWritableProperty(property)) {
          factory.setPropertyValue(property, new File(folder));
        }
      }
    }
    return bean;
  }
}
