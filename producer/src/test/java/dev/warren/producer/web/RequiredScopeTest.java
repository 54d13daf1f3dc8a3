package dev.warren.producer.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.search.TaskFilterReader;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RequiredScopeTest {

  @Test
  void aCallerWithoutTheScopeCannotSearchForArguments() {
    TaskFilterReader reader = new TaskFilterReader("q", Instant.EPOCH);

    assertThat(RequiredScope.allowed(reader.read("task:mail"))).isEqualTo(reader.read("task:mail"));
    assertThatThrownBy(() -> RequiredScope.allowed(reader.read("-args.0:7")))
        .isInstanceOf(ProblemException.class)
        .hasMessageContaining("read-args");
  }
}
