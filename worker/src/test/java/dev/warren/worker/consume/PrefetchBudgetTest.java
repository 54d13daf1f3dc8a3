package dev.warren.worker.consume;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrefetchBudgetTest {
  @Test
  void largeMessagesLowerThePrefetchAndSmallOnesDoNot() {
    PrefetchBudget budget = new PrefetchBudget(256 << 20);

    budget.received(1_000);
    assertThat(budget.maxMessages(1)).isGreaterThan(1_000);

    budget.received(300_000);
    budget.received(10);
    assertThat(budget.maxMessages(1)).isEqualTo(32);
    assertThat(budget.maxMessages(4)).isEqualTo(8);
  }
}
