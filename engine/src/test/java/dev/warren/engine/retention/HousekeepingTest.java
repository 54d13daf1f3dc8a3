package dev.warren.engine.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.TaskStore;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.schema.StoreFixture;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HousekeepingTest {

  @Test
  void aJobThatHasMoreToDoGoesOnAtOnceAndLetsOthersTakeTurns() throws InterruptedException {
    TaskStore store = StoreFixture.memory();
    CountDownLatch turns = new CountDownLatch(1000);
    OldRows endless = now -> true;
    OldRows counted =
        now -> {
          turns.countDown();
          return true;
        };
    try (Housekeeping housekeeping =
        new Housekeeping(
            store.capacity(1),
            new FinishedBytes(store.retention, 1),
            List.of(endless, counted),
            new TaskRetention(store.database, store.retention, Duration.ofMillis(300), List.of()),
            Clock.systemUTC())) {
      housekeeping.start();

      assertThat(turns.await(30, TimeUnit.SECONDS)).isTrue();
    }
  }
}
