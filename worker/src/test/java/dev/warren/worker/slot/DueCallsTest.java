package dev.warren.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DueCallsTest {
  private static final Duration RECENT = Duration.ofSeconds(30);
  private static final int HELD = 3;

  private final AtomicLong now = new AtomicLong();
  private final DueCalls calls = new DueCalls(3, now::get);

  private static void loseMoreThanAWorkerHolds(DueCalls calls) {
    for (int i = 0; i <= HELD; i++) {
      assertThat(calls.arePrefetched(HELD)).isFalse();
      assertThat(calls.arrived(1, RECENT)).as("runs alone").isTrue();
    }
  }

  @Test
  void retriesArePrefetchedWhileTheyArriveAndNoLostCallDoes() {
    assertThat(calls.arrived(0, RECENT)).as("runs alone").isFalse();
    assertThat(calls.arePrefetched(HELD)).isTrue();

    calls.arrived(1, RECENT);
    calls.arrived(0, RECENT.multipliedBy(2));
    assertThat(calls.arePrefetched(HELD)).isFalse();

    now.addAndGet(RECENT.toNanos());
    assertThat(calls.arePrefetched(HELD)).isTrue();
    now.addAndGet(RECENT.toNanos());
    assertThat(calls.arePrefetched(HELD)).isFalse();
  }

  @Test
  void aCallThatWasLostTwiceRunsAloneAndEndsTheTrustInOthers() {
    loseMoreThanAWorkerHolds(calls);
    assertThat(calls.arePrefetched(HELD)).isTrue();
    assertThat(calls.arrived(1, RECENT)).as("runs alone").isFalse();

    assertThat(calls.arrived(2, RECENT)).as("runs alone").isTrue();
    assertThat(calls.arePrefetched(HELD)).isFalse();
  }

  @Test
  void aLaterLossIsJudgedAnew() {
    loseMoreThanAWorkerHolds(calls);
    assertThat(calls.arePrefetched(HELD)).isTrue();
    now.addAndGet(RECENT.toNanos());

    loseMoreThanAWorkerHolds(calls);
  }

  @Test
  void lastChancesAreNeverPrefetched() {
    DueCalls strict = new DueCalls(2, now::get);

    loseMoreThanAWorkerHolds(strict);

    assertThat(strict.arePrefetched(HELD)).isFalse();
  }
}
