package dev.warren.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class GatheringTest {

  private final Gathering gathering = new Gathering(Gathering.FOR_CALLERS);
  private final List<Duration> planned = new ArrayList<>();

  /** Its jobs are never due. */
  @AutoClose("shutdownNow")
  private final ScheduledExecutorService stopped =
      new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> schedule(Runnable job, long delay, TimeUnit unit) {
          planned.add(Duration.of(delay, unit.toChronoUnit()));
          return super.schedule(job, 1, TimeUnit.DAYS);
        }
      };

  private boolean isEnough(int waiting) {
    return gathering.isEnough(waiting, stopped, () -> {});
  }

  @Test
  void anItemThatIsAloneDoesNotWait() {
    assertThat(isEnough(1)).isTrue();
    gathering.ended(1, 0);

    assertThat(isEnough(1)).isTrue();
    assertThat(planned).isEmpty();
  }

  @Test
  void itemsThatWereTogetherWaitForEachOther() {
    gathering.ended(2, 1);

    assertThat(List.of(isEnough(1), isEnough(2), isEnough(3))).containsExactly(false, false, true);
    assertThat(planned).hasSize(1);
  }

  @Test
  void theWaitEndsWhenTheOthersStayAway() throws Exception {
    ScheduledExecutorService timer = Threads.scheduler("test");
    CountDownLatch over = new CountDownLatch(1);
    gathering.ended(50, 0);
    try {
      assertThat(gathering.isEnough(1, timer, over::countDown)).isFalse();

      assertThat(over.await(30, TimeUnit.SECONDS)).isTrue();
      assertThat(gathering.isEnough(1, timer, over::countDown)).isTrue();
    } finally {
      timer.shutdownNow();
    }
  }

  @Test
  void aFactorStretchesEvenTheLongestWait() {
    Gathering stretched = new Gathering(Duration.ofMillis(5), () -> 10);
    stretched.ended(50, 0);

    assertThat(stretched.isEnough(1, stopped, () -> {})).isFalse();
    assertThat(planned).containsExactly(Duration.ofMillis(50));
  }

  @Test
  void withoutATimerNothingWaits() {
    gathering.ended(50, 0);
    stopped.shutdownNow();

    assertThat(isEnough(1)).isTrue();
  }

  @Test
  @Timeout(30)
  void aThreadTakesWhatArrivesAndThenGoesOn() {
    List<String> batch = new ArrayList<>(List.of("a"));
    gathering.ended(50, 0);

    gathering.fill(batch, new LinkedBlockingQueue<>(List.of("b", "c")));

    assertThat(batch).containsExactly("a", "b", "c");
  }
}
