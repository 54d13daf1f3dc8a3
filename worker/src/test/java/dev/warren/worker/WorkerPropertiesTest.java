package dev.warren.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.worker.WorkerProperties.ChildProperties;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerPropertiesTest {

  @Test
  void aWitherChecksItsValue() {
    assertThatThrownBy(() -> WorkerProperties.defaults().withConcurrency(0))
        .hasMessageContaining("warren.worker.concurrency");
  }

  @ParameterizedTest
  @ValueSource(classes = {WorkerProperties.class, ChildProperties.class, CeleryProperties.class})
  void everySettingHasAWither(Class<?> settings) {
    List<String> withers =
        Stream.of(settings.getRecordComponents())
            .map(RecordComponent::getName)
            .map(name -> "with" + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1))
            .toList();

    assertThat(settings.getMethods()).extracting(Method::getName).containsAll(withers);
  }
}
