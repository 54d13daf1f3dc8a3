package dev.warren.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestNameTest {

  @ParameterizedTest
  @CsvSource({
    "text.word_cuont, text.word_count",
    "text.wordCount, text.word_count",
    "word_count, text.word_count",
    "DEMO.FAIL, demo.fail",
    "demo.slep, demo.sleep",
    "mail.send,",
    "demo.fail,"
  })
  void aNameIsSuggestedOnlyIfItIsNear(String typed, String meant) {
    assertThat(NearestName.among(List.of("demo.fail", "demo.sleep", "text.word_count"), typed))
        .isEqualTo(Optional.ofNullable(meant));
  }
}
