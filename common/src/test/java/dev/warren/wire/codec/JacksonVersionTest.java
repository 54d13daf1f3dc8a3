package dev.warren.wire.codec;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSerializeAs;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import tools.jackson.databind.ser.std.DelegatingSerializer;

@NullMarked
class JacksonVersionTest {

  @ParameterizedTest
  @ValueSource(classes = {DelegatingSerializer.class, JsonSerializeAs.class})
  void anOldJacksonIsRefusedWithTheRemedy(Class<?> missing) {
    assertThatThrownBy(() -> JacksonVersion.require(new FilteredClassLoader(missing)))
        .hasMessageContaining("set these versions");
  }
}
