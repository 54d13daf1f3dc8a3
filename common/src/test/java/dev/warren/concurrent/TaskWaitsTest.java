package dev.warren.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.client.result.AwaitedFuture;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TaskWaitsTest {
  private final CompletableFuture<Void> handle = new CompletableFuture<>();
  private final CountDownLatch end = new CountDownLatch(1);

  private interface Work {
    void run() throws Exception;
  }

  @AfterEach
  void finish() {
    handle.complete(null);
    end.countDown();
  }

  @Test
  void aRunInWarrensOwnWaitAwaitsItsQueuesAtOnce() {
    TaskWaits run =
        waitingRun(() -> new AwaitedFuture<>(() -> Set.of("q")).get(1, TimeUnit.MINUTES));

    assertThat(run.awaitedQueues()).containsExactly("q");
  }

  @Test
  void anyOtherWaitCountsOnlyOnceItIsSuspectedAndWhileItsHandleIsUnfinished() {
    TaskWaits run =
        waitingRun(() -> {
          TaskWaits.made(handle, () -> "q");
          end.await();
        });

    assertThat(run.awaitedQueues()).isEmpty();
    assertThat(run.suspect("another"::equals)).isFalse();
    assertThat(run.suspect("q"::equals)).isTrue();
    assertThat(run.awaitedQueues()).containsExactly("q");
    handle.complete(null);
    assertThat(run.awaitedQueues()).isEmpty();
  }

  @Test
  void longWorkIsNeverSuspected() {
    TaskWaits sleeps =
        waitingRun(() -> {
          TaskWaits.made(handle, () -> "q");
          Thread.sleep(60_000);
        });
    TaskWaits madeNothing = waitingRun(end::await);

    assertThat(sleeps.suspect("q"::equals)).isFalse();
    assertThat(madeNothing.suspect("q"::equals)).isFalse();
  }

  private static TaskWaits waitingRun(Work work) {
    CompletableFuture<TaskWaits> run = new CompletableFuture<>();
    Thread slot =
        new Thread(() -> {
          run.complete(TaskWaits.begin(() -> {}));
          try {
            work.run();
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        });
    slot.setDaemon(true);
    slot.start();
    await().until(() -> slot.getState().name().endsWith("WAITING"));
    return run.join();
  }
}
