package dev.warren.worker.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.wire.Turn;
import dev.warren.worker.Snooze;
import dev.warren.worker.outcome.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ClosedLimitsTest {
  private static final Duration WAIT = Duration.ofSeconds(2);

  private final Clock clock = when(mock(Clock.class).instant()).thenReturn(Instant.EPOCH).getMock();
  private final ClosedLimits closed = new ClosedLimits(clock);

  private static Job job(String key, String limit) {
    return when(mock(Job.class).turn()).thenReturn(new Turn(key, List.of(limit))).getMock();
  }

  private void snooze(Job job, Snooze snooze) {
    closed.note(job, Outcome.failed(snooze).snoozed(snooze));
  }

  @Test
  void aClosingHoldsBackOnlyTheTasksOfItsOwnLimitOrKey() {
    snooze(job("a", "crm"), Snooze.of(WAIT).closing("crm"));
    snooze(job("a", "ocr"), Snooze.of(WAIT).closingKey("ocr"));
    snooze(job("a", "ocr"), Snooze.of(WAIT).closing("llm"));

    assertThat(closed.remaining(job("b", "crm"))).isEqualTo(WAIT);
    assertThat(closed.remaining(job("a", "ocr"))).isEqualTo(WAIT);
    assertThat(closed.remaining(job("b", "ocr"))).isNull();
    assertThat(closed.remaining(job("a", "llm"))).isNull();
  }

  @Test
  void aLongClosingIsSoonLeftToTheEngine() {
    snooze(job("a", "crm"), Snooze.of(Duration.ofHours(1)).closing("crm"));

    when(clock.instant()).thenReturn(Instant.EPOCH.plusSeconds(5));

    assertThat(closed.remaining(job("a", "crm"))).isNull();
  }
}
