package dev.warren.cli.installation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordTest {

  @ParameterizedTest
  @ValueSource(strings = {"./warren", "", "my data", "it's", "$HOME", "a\"b\\c", "~", "*", "(a)&b"})
  void aShellReadsTheWordAsItWasGiven(String word) throws IOException {
    Process shell = new ProcessBuilder("sh", "-c", "printf '[%s]' " + ShellWord.of(word)).start();

    assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
        .isEqualTo("[" + word + "]");
  }
}
