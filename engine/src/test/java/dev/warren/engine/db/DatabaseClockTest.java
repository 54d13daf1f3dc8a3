package dev.warren.engine.db;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.TickingClock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DatabaseClockTest {

  private final TickingClock machine = new TickingClock();
  private final AtomicLong nanos = new AtomicLong(5);
  private final AtomicReference<Instant> database =
      new AtomicReference<>(machine.instant().plus(Duration.ofHours(1)));
  private Duration roundTrip = Duration.ZERO;
  private int slowAnswers; // so many first ones take a quarter of a second more
  private boolean isAway;
  private final DatabaseClock clock = new DatabaseClock(this::answer, machine, nanos::get);

  private Instant answer() {
    nanos.addAndGet(roundTrip.toNanos());
    if (slowAnswers-- > 0) {
      nanos.addAndGet(Duration.ofMillis(250).toNanos());
      return database.get().plusMillis(250); // all of it on the way there
    }
    if (isAway) {
      throw new StoreUnavailableException("away", null, true);
    }
    return database.get();
  }

  @AfterEach
  void close() {
    clock.close();
  }

  @Test
  void untilTheDatabaseHasAnsweredItIsTheMachinesTime() {
    isAway = true;
    clock.ask();
    assertThat(clock.instant()).isEqualTo(machine.instant());
  }

  @Test
  void theDatabasesTimeCountsHoweverFarTheMachineIsAway() {
    clock.ask();
    assertThat(clock.instant()).isEqualTo(database.get());
  }

  @Test
  void itGoesOnBetweenTwoAnswersAndWhenTheMachinesClockIsSet() {
    clock.ask();
    machine.tick(Duration.ofDays(-8));
    nanos.addAndGet(Duration.ofSeconds(3).toNanos());
    assertThat(clock.instant()).isEqualTo(database.get().plusSeconds(3));
  }

  @Test
  void anAnswerIsOfTheMiddleOfItsRoundTrip() {
    roundTrip = Duration.ofMillis(200);
    clock.ask();
    assertThat(clock.instant()).isEqualTo(database.get().plusMillis(100));
  }

  /** Producers that start would otherwise differ by half of what their first question takes. */
  @Test
  void theQuickestAnswerCounts() {
    slowAnswers = 2;
    clock.ask();
    assertThat(clock.instant()).isEqualTo(database.get());
  }

  @Test
  void anAnswerThatTookLongDoesNotCount() {
    clock.ask();
    Instant before = clock.instant();
    long asked = nanos.get();
    roundTrip = Duration.ofSeconds(2);
    database.set(Instant.EPOCH);
    clock.ask();
    assertThat(clock.instant()).isEqualTo(before.plusNanos(nanos.get() - asked));
  }
}
