package dev.warren.concurrent;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SerialSchedulerTest {

  private final ScheduledExecutorService one = Threads.scheduler("one");
  private final ScheduledExecutorService other = Threads.scheduler("other");
  private final CountDownLatch release = new CountDownLatch(1);

  @AfterEach
  void close() {
    one.shutdownNow();
    other.shutdownNow();
  }

  @Test
  void aShutdownRunsWhatIsDueInItsOrderAndNothingElse() throws Exception {
    Future<?> blocked = block(one);
    List<Integer> ran = new ArrayList<>();
    IntStream.range(0, 1000).forEach(i -> one.execute(() -> ran.add(i)));
    Future<?> later = one.schedule(() -> ran.add(-1), 1, DAYS);
    Future<?> repeating = one.scheduleWithFixedDelay(() -> ran.add(-2), 0, 1, DAYS);

    one.shutdown();
    assertThat(one.isTerminated()).isFalse();
    release.countDown();

    assertThat(one.awaitTermination(20, SECONDS)).isTrue();
    assertThat(blocked.get()).isEqualTo(true);
    assertThat(ran).hasSize(1000).isSorted();
    assertThat(List.of(later, repeating)).allMatch(Future::isCancelled);
    assertThatThrownBy(() -> one.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
  }

  @Test
  void aJobThatBlocksOrIsInterruptedDisturbsNoOtherScheduler() throws Exception {
    Future<?> first = block(one);
    Future<?> second = block(other);

    one.shutdownNow();

    assertThatThrownBy(() -> first.get(20, SECONDS)).hasCauseInstanceOf(InterruptedException.class);
    release.countDown();
    assertThat(second.get(20, SECONDS)).isEqualTo(true);
  }

  @Test
  void aBusyJobTakesItsNextTurnWithoutAPause() throws Exception {
    CountDownLatch turns = new CountDownLatch(1000);
    try (SerialScheduler busy = new SerialScheduler("busy")) {
      busy.whileBusy(
          Duration.ofMillis(100),
          () -> {
            turns.countDown();
            return turns.getCount() > 0;
          });

      assertThat(turns.await(20, SECONDS)).isTrue();
    }
  }

  @Test
  void aRepeatingJobOutlivesItsFailures() throws Exception {
    CountDownLatch runs = new CountDownLatch(3);

    var _ =
        one.scheduleAtFixedRate(
            () -> {
              runs.countDown();
              throw new StackOverflowError("test");
            },
            0,
            10,
            MILLISECONDS);

    assertThat(runs.await(20, SECONDS)).isTrue();
  }

  @Test
  void aJobHasTheNameAndTheClassLoaderOfItsScheduler() throws Exception {
    ClassLoader loader = new ClassLoader() {};
    ScheduledExecutorService third =
        one.submit(
                () -> {
                  Thread.currentThread().setContextClassLoader(loader);
                  return Threads.scheduler("third");
                })
            .get();

    assertThat(third.submit(() -> Thread.currentThread().getName()).get()).isEqualTo("third");
    assertThat(third.submit(() -> Thread.currentThread().getContextClassLoader()).get())
        .isSameAs(loader);
    assertThat(other.submit(() -> Thread.currentThread().getContextClassLoader()).get())
        .isNotSameAs(loader);
  }

  private Future<?> block(ScheduledExecutorService scheduler) throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    Future<?> job =
        scheduler.schedule(
            () -> {
              begun.countDown();
              return release.await(60, SECONDS);
            },
            1,
            MILLISECONDS);
    assertThat(begun.await(20, SECONDS)).isTrue();
    return job;
  }
}
