package dev.warren.worker.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutcomeTest {

  private static final String OTHERS = "the data of another caller";

  @Test
  void whatALostChildHasPrintedIsNotForItsCaller() {
    Outcome lost = Outcome.lost("child 7 ended with exit code 9", OTHERS, false).lostForGood(3);

    assertThat(lost.output()).isEqualTo(OTHERS);
    assertThat(lost.withoutOutput().error())
        .asString()
        .contains("exit code 9")
        .doesNotContain(OTHERS);
  }

  @Test
  void aCallerGetsItIfThatIsSet() {
    Outcome lost = Outcome.lost("child 7 ended with exit code 9", OTHERS, true).lostForGood(3);

    assertThat(lost.withoutOutput().error()).asString().contains("exit code 9", OTHERS);
  }
}
