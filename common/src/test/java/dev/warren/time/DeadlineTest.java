package dev.warren.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DeadlineTest {

  /** Close to an overflow, as {@link System#nanoTime} may be. */
  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5);

  @Test
  void theTimeThatRemainsFallsToZeroAndStaysThere() {
    Deadline deadline = Deadline.in(Duration.ofNanos(10), now::get);
    assertThat(deadline.left()).isEqualTo(Duration.ofNanos(10));

    now.addAndGet(9);
    assertThat(deadline.leftNanos()).isEqualTo(1);
    assertThat(deadline.hasPassed()).isFalse();

    now.addAndGet(1);
    assertThat(deadline.hasPassed()).isTrue();

    now.addAndGet(1_000);
    assertThat(deadline.leftNanos()).isZero();
  }

  @Test
  void aTimeoutOfZeroOrLessHasPassedAtOnce() {
    assertThat(Deadline.in(Duration.ZERO, now::get).hasPassed()).isTrue();
    assertThat(Deadline.in(Duration.ofDays(-1), now::get).leftNanos()).isZero();
  }

  @Test
  void aTimeoutThatIsTooLongToCountNeverPasses() {
    assertThat(Deadline.in(Duration.ofSeconds(Long.MAX_VALUE)).hasPassed()).isFalse();
    assertThat(Deadline.inNanos(Long.MAX_VALUE)).isSameAs(Deadline.NEVER);
    assertThat(Deadline.NEVER.leftNanos()).isEqualTo(Long.MAX_VALUE);
  }
}
