package dev.warren.test;

import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.util.ClassUtils;

/** Resets the probe before each test, and passes it to tests that ask for it. */
final class ProbeExtension implements BeforeEachCallback, ParameterResolver {

  private static WarrenProbe probe(ExtensionContext test) {
    if (!ClassUtils.isPresent("org.springframework.boot.test.context.SpringBootTest", null)) {
      throw new ExtensionConfigurationException(
          "@WarrenTest needs org.springframework.boot:spring-boot-starter-test; add it with the scope test");
    }
    return SpringExtension.getApplicationContext(test).getBean(WarrenProbe.class);
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    WarrenProbe probe = probe(test);
    probe.reset();
    if (AnnotationSupport.isAnnotated(test.getTestMethod(), RunTwice.class)) {
      probe.deliverTwice();
    }
    if (AnnotationSupport.isAnnotated(test.getTestMethod(), CrashAtEveryStep.class)) {
      probe.crashAtEveryStep();
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return parameter.getParameter().getType() == WarrenProbe.class
        && !parameter.isAnnotated(Autowired.class)
        && !parameter.getDeclaringExecutable().isAnnotationPresent(Autowired.class);
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
    return probe(test);
  }
}
