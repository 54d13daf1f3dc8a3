package dev.warren.worker.claim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimPrefetchTest {
  private final ClaimPrefetch prefetch = new ClaimPrefetch();

  @ParameterizedTest
  @CsvSource({"0, 32, 512", "1, 8, 160", "50, 8, 3", "50, 2, 0", "200, 1000, 0"})
  void asManyTasksAreClaimedAheadAsEndWithin20Milliseconds(int millis, int slots, int ahead) {
    ran(1000, millis);

    assertThat(prefetch.size(slots)).isEqualTo(ahead);
  }

  @Test
  void noneIsClaimedAheadAfterOnlyAFewShortTasks() {
    ran(1000, 0);
    prefetch.reset();
    ran(5, 0);

    assertThat(prefetch.size(32)).isZero();
  }

  @Test
  void twoLongTasksEndThePrefetch() {
    ran(1000, 0);
    ran(2, 60_000);

    assertThat(prefetch.size(32)).isZero();
  }

  private void ran(int tasks, int millis) {
    for (int i = 0; i < tasks; i++) {
      prefetch.ran(Duration.ofMillis(millis).toNanos());
    }
  }
}
