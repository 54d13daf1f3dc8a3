package dev.warren.autoconfigure;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BootVersionCheckTest {

  @ParameterizedTest
  @ValueSource(strings = {"3.5.16", "4.0.10"})
  void anUnsupportedSpringBootStopsTheStartWithTheRemedy(String version) {
    assertThatThrownBy(() -> BootVersionCheck.require(version))
        .hasMessageContainingAll(version, "4.1 or later");
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.1.0", "4.2.1", "4.10.0", "10.0.0"})
  void laterVersionsStart(String version) {
    assertThatCode(() -> BootVersionCheck.require(version)).doesNotThrowAnyException();
  }
}
