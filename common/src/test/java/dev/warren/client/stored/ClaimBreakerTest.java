package dev.warren.client.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Done;
import dev.warren.wire.step.StepAnswer.Silent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ClaimBreakerTest {

  private static final StepAnswer SILENT = new Silent("no engine");
  private static final StepAnswer GO_ON = new Done(false, List.of());
  private final ClaimBreaker breaker = new ClaimBreaker();
  private final List<Long> timeouts = new ArrayList<>();

  @Test
  @Timeout(30)
  void whileEnginesAreSilentOnlyOneClaimAtATimeWaitsForThem() throws InterruptedException {
    List<StepAnswer> besideTheProbe = new ArrayList<>();
    claim(SILENT, () -> {});

    while (besideTheProbe.isEmpty()) {
      Thread.sleep(20);
      claim(GO_ON, () -> besideTheProbe.add(claim(GO_ON, () -> {})));
    }

    assertThat(besideTheProbe).containsExactly(SILENT);
    assertThat(claim(GO_ON, () -> {})).isEqualTo(GO_ON);
    assertThat(timeouts).containsExactly(2L, 5L, 2L);
  }

  private StepAnswer claim(StepAnswer ofEngine, Runnable meanwhile) {
    return breaker.call((Duration timeout) -> {
      timeouts.add(timeout.toSeconds());
      meanwhile.run();
      return ofEngine;
    });
  }
}
