package dev.warren.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.annotation.RabbitListenerAnnotationBeanPostProcessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses a {@code @RabbitListener} that nothing would start. It compiles with the library that
 * Warren's starters bring, but runs only with Spring Boot's own starter or {@code @EnableRabbit}.
 */
@NullMarked
record ListenerCheck(ListableBeanFactory beans) implements SmartInitializingSingleton {

  @Override
  public void afterSingletonsInstantiated() {
    if (beans.getBeanNamesForType(RabbitListenerAnnotationBeanPostProcessor.class, true, false)
            .length
        > 0) {
      return;
    }
    for (String name : beans.getBeanDefinitionNames()) {
      Class<?> type = beans.getType(name, false);
      if (type != null && listens(ClassUtils.getUserClass(type))) {
        throw new ConfigurationException(
            "the @RabbitListener of bean '%s' would never run; add the dependency spring-boot-starter-rabbitmq (on Spring Boot 4.1: spring-boot-starter-amqp)"
                .formatted(name),
            null);
      }
    }
  }

  private static boolean listens(Class<?> type) {
    if (type.getName().startsWith("org.springframework.")
        || !AnnotationUtils.isCandidateClass(type, RabbitListener.class)) {
      return false;
    }
    try {
      return Stream.concat(Stream.of(type), Stream.of(ReflectionUtils.getAllDeclaredMethods(type)))
          .anyMatch(element -> MergedAnnotations.from(element).isPresent(RabbitListener.class));
    } catch (
        IllegalStateException missingClass) { // of an optional library, in a method's signature
      return false;
    }
  }
}
