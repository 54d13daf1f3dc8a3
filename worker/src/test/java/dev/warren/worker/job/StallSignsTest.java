package dev.warren.worker.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.TestDeliveries;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StallSignsTest {
  private static final Instant NOW = Instant.parse("2026-12-30T12:00:00Z");

  private final StallSigns signs = new StallSigns(Clock.fixed(NOW, ZoneOffset.UTC));

  private boolean isOverdue(String task, int seconds) {
    Delivery delivery = TestDeliveries.delivery("q", false, null, 1, Map.of("task", task));
    delivery.begins(NOW.minusSeconds(seconds));
    return signs.isOverdue(delivery);
  }

  @Test
  void aTaskIsOverdueOnlyAgainstTheRunsOfItsOwnName() {
    for (int i = 0; i < 20; i++) {
      signs.settled(
          "q", "short", new Outcome(Outcome.Kind.SUCCEEDED, null, null), NOW.minusSeconds(1));
    }

    assertThat(isOverdue("short", 99)).isFalse();
    assertThat(isOverdue("short", 101)).isTrue();
    assertThat(isOverdue("long", 9_999)).isFalse();
  }

  @Test
  void aTaskThatCannotBeginIsNoProgress() {
    signs.settled("q", "t", Outcome.notStarted("away"), NOW);
    signs.settled("q", "t", Outcome.expired(), null);

    assertThat(signs.countHandled("q")).isOne();
  }
}
