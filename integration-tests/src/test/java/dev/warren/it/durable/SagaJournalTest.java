package dev.warren.it.durable;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The campaign's checker finds each kind of bug. */
class SagaJournalTest {
  private static List<String> violations(String... later) {
    return new SagaJournal(
            Stream.concat(Stream.of("run 1 x 2", "begin 1 x a", "saw 1 x a v"), Stream.of(later))
                .toList())
        .violations();
  }

  @Test
  void aRecordedStepMayBeginAgainOnlyInARunThatWasDisplaced() {
    assertThat(violations("run 1 y 3", "begin 1 y a"))
        .singleElement()
        .asString()
        .contains("began again");
    assertThat(violations("run 1 y 1", "begin 1 y a")).isEmpty();
    assertThat(violations("run 1 y 2", "begin 1 y a")).isEmpty();
  }

  @Test
  void aRunThatGetsPastARepeatedStepWasNotDisplaced() {
    for (String run : List.of("run 1 y 1", "run 1 y 2")) {
      assertThat(violations(run, "begin 1 y a", "saw 1 y a v"))
          .singleElement()
          .asString()
          .contains("began again");
    }
  }

  @Test
  void twoValuesOfOneStepAreFound() {
    assertThat(violations("run 1 y 3", "saw 1 y a w"))
        .singleElement()
        .asString()
        .contains("another value");
  }
}
