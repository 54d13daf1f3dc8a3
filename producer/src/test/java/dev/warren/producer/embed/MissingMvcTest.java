package dev.warren.producer.embed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.embed.EmbeddedEngine;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.web.servlet.DispatcherServlet;

class MissingMvcTest {
  @Test
  void theConsolesStarterWithoutSpringMvcStopsTheStart() {
    new ApplicationContextRunner()
        .withClassLoader(new FilteredClassLoader(DispatcherServlet.class))
        .withBean(EmbeddedEngine.class, () -> null)
        .withConfiguration(AutoConfigurations.of(MissingMvcAutoConfiguration.class))
        .run(failed ->
            assertThat(failed)
                .getFailure()
                .rootCause()
                .hasMessageContaining("spring-boot-starter-webmvc"));
  }
}
