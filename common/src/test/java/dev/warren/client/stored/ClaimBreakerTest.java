package dev.warren.client.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ClaimBreakerTest {
  private final ClaimBreaker breaker = new ClaimBreaker();
  private final List<Long> timeouts = new ArrayList<>();

  @Test
  @Timeout(30)
  void whileEnginesAreSilentOnlyOneClaimAtATimeWaitsForThem() throws InterruptedException {
    List<Verdict> besideTheProbe = new ArrayList<>();
    claim(Verdict.SILENT, () -> {});

    while (besideTheProbe.isEmpty()) {
      Thread.sleep(20);
      claim(Verdict.GO_ON, () -> besideTheProbe.add(claim(Verdict.GO_ON, () -> {})));
    }

    assertThat(besideTheProbe).containsExactly(Verdict.SILENT);
    assertThat(claim(Verdict.GO_ON, () -> {})).isEqualTo(Verdict.GO_ON);
    assertThat(timeouts).containsExactly(2L, 5L, 2L);
  }

  private Verdict claim(Verdict ofEngine, Runnable meanwhile) {
    return breaker
        .call((Duration timeout) -> {
          timeouts.add(timeout.toSeconds());
          meanwhile.run();
          return StepAnswer.of(ofEngine);
        })
        .verdict();
  }
}
