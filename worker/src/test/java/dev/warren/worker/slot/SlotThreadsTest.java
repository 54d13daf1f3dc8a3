package dev.warren.worker.slot;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlotThreadsTest {
  private static final int SLOTS = 50;

  private final Semaphore begun = new Semaphore(0);
  private final Semaphore mayEnd = new Semaphore(0);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBurstOfBlockingActionsFillsEachSlotAndNoMore(boolean areVirtual) throws Exception {
    SlotThreads slots = new SlotThreads(SLOTS, areVirtual);
    try {
      for (int i = 0; i < 2 * SLOTS; i++) {
        slots.execute(() -> {
          begun.release();
          mayEnd.acquireUninterruptibly();
        });
      }

      assertThat(slots.idle()).isZero();
      assertThat(begun.tryAcquire(SLOTS, 30, SECONDS)).as("each slot has begun").isTrue();
      assertThat(slots.running()).isEqualTo(SLOTS);

      mayEnd.release(SLOTS);

      assertThat(begun.tryAcquire(SLOTS, 30, SECONDS)).as("the rest has begun").isTrue();
    } finally {
      mayEnd.release(2 * SLOTS);
      slots.interrupt(Duration.ofSeconds(30));
    }
  }
}
