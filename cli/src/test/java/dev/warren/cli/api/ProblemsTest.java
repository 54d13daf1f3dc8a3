package dev.warren.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProblemsTest {
  @Test
  void onlyA404OfAnotherServerHintsAtTheConsolesPath() {
    assertThat(Problems.of(404, "{\"error\":\"Not Found\"}")).hasMessageContaining("/warren");
    assertThat(Problems.of(404, "<html>")).hasMessageContaining("/warren");
    assertThat(Problems.of(404, "{\"title\":\"No such task\"}")).hasMessage("No such task");
  }

  @Test
  void aScriptCanTellAWrongAddressFromAnUnknownTask() {
    assertThat(Problems.of(404, "{\"error\":\"Not Found\"}").exitCode()).isEqualTo(7);
    assertThat(Problems.of(404, "<html>").exitCode()).isEqualTo(7);
    assertThat(Problems.of(404, "{\"title\":\"No such task\"}").exitCode()).isEqualTo(3);
  }
}
