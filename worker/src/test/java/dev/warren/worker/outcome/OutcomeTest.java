package dev.warren.worker.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutcomeTest {

  private static final String OTHERS = "the data of another caller";

  @Test
  void whatALostChildHasPrintedIsNotForItsCaller() {
    Outcome.Lost lost = Outcome.lost("child 7 ended with exit code 9", OTHERS, false);

    assertThat(lost.error().trace()).isEqualTo(OTHERS);
    assertThat(lost.forGood(3).error()).asString().contains("exit code 9").doesNotContain(OTHERS);
  }

  @Test
  void aCallerGetsItIfThatIsSet() {
    Outcome.Lost lost = Outcome.lost("child 7 ended with exit code 9", OTHERS, true);

    assertThat(lost.forGood(3).error()).asString().contains("exit code 9", OTHERS);
  }
}
