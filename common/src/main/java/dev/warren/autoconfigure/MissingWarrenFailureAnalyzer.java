package dev.warren.autoconfigure;

import dev.warren.Warren;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;

/**
 * Explains a start that failed because there is no {@link Warren} to inject: the library alone has
 * no Spring AMQP, which the starter adds.
 */
@Order(Ordered.HIGHEST_PRECEDENCE) // before Spring's own analyzer, which cannot name the starter
class MissingWarrenFailureAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable rootFailure, NoSuchBeanDefinitionException cause) {
    ResolvableType type = cause.getResolvableType();
    if (type == null
        || type.resolve() != Warren.class
        || cause instanceof NoUniqueBeanDefinitionException) {
      return null;
    }
    return new FailureAnalysis(
        "There is no bean of type dev.warren.Warren, because Spring AMQP is missing or its"
            + " auto-configuration is excluded.",
        "Add the dependency dev.warren:warren-client-spring-boot-starter, and do not set warren.enabled=false.",
        cause);
  }
}
