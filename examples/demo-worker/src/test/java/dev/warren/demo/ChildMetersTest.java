package dev.warren.demo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@Tag("slow")
class ChildMetersTest {

  @ParameterizedTest
  @CsvSource({"worker, true", "child, false"})
  void aChildHasARegistryButDoesNotMeasureItsJvm(String role, boolean measuresJvm) {
    new ApplicationContextRunner()
        .withUserConfiguration(DemoWorker.class)
        .withPropertyValues(
            "warren.worker.role=" + role,
            "warren.worker.enabled=false",
            "spring.autoconfigure.exclude=dev.warren.autoconfigure.WarrenAutoConfiguration")
        .run(application -> {
          assertThat(application).hasBean("prometheusMeterRegistry");
          assertThat(application.containsBean("jvmGcMetrics")).isEqualTo(measuresJvm);
        });
  }
}
