package dev.warren.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.util.unit.DataSize;

class MemorySizeTest {

  @ParameterizedTest
  @ValueSource(strings = {"1000", "7B", "3KB", "512MB", " 2 GB ", "1TB"})
  void theSettingMeansWhatItMeansToSpring(String text) {
    assertThat(maxMemory(text)).isEqualTo(new MemorySize(DataSize.parse(text).toBytes()));
  }

  @Test
  void aNumberFromYamlCountsBytes() {
    assertThat(maxMemory(1000)).isEqualTo(new MemorySize(1000));
    assertThat(maxMemory(5_000_000_000L)).isEqualTo(new MemorySize(5_000_000_000L));
  }

  @Test
  void anEmptySettingIsNoLimit() {
    assertThat(maxMemory("")).isNull();
  }

  @Test
  void anUnknownUnitIsRefusedWithTheKnownOnes() {
    assertThatThrownBy(() -> maxMemory("512Mi")).rootCause().hasMessageContainingAll("512Mi", "MB");
  }

  private static MemorySize maxMemory(Object value) {
    return new Binder(new MapConfigurationPropertySource(Map.of("child.max-memory", value)))
        .bindOrCreate("child", WorkerProperties.ChildProperties.class)
        .maxMemory();
  }
}
