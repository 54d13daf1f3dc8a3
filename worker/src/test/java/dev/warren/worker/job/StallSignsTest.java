package dev.warren.worker.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.warren.wire.TaskMessage;
import dev.warren.worker.outcome.Outcome;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StallSignsTest {
  private static final Instant NOW = Instant.parse("2026-12-30T12:00:00Z");

  private final StallSigns signs = new StallSigns(Clock.fixed(NOW, ZoneOffset.UTC));

  private boolean isOverdue(String task, int seconds) {
    TaskMessage call = TaskMessage.of("id", task, List.of(), Map.of());
    return signs.isOverdue(
        new RunningTasks.Run(mock(), call, NOW.minusSeconds(seconds), outcome -> {}));
  }

  @Test
  void aTaskIsOverdueOnlyAgainstTheRunsOfItsOwnName() {
    for (int i = 0; i < 20; i++) {
      signs.settled("q", "short", Outcome.succeeded(null), NOW.minusSeconds(1));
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
