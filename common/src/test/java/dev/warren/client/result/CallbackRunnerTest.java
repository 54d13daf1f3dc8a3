package dev.warren.client.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Callbacks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallbackRunnerTest {

  private static final long DEADLINE_SECONDS = 20;

  @Test
  void aHandleCompletesAfterItsCallback() throws Exception {
    try (CallbackRunner runner = new CallbackRunner(Duration.ofSeconds(DEADLINE_SECONDS))) {
      List<String> order = new ArrayList<>();
      CompletableFuture<Void> completed = new CompletableFuture<>();

      run(
          runner,
          () -> order.add("callback"),
          () -> {
            order.add("complete");
            completed.complete(null);
          });

      completed.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
      assertThat(order).containsExactly("callback", "complete");
    }
  }

  @Test
  void aCallbackThatThrowsHoldsNothingBack() throws Exception {
    try (CallbackRunner runner = new CallbackRunner(Duration.ofSeconds(DEADLINE_SECONDS))) {
      CompletableFuture<Void> first = new CompletableFuture<>();
      CompletableFuture<Void> second = new CompletableFuture<>();

      run(
          runner,
          () -> {
            throw new AssertionError("thrown by a callback");
          },
          () -> first.complete(null));
      run(runner, () -> {}, () -> second.complete(null));

      first.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
      second.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }
  }

  @Test
  void aHandleFailsIfItsCallbackCannotRunBehindOneThatDoesNotReturn() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    try (CallbackRunner runner = new CallbackRunner(Duration.ofMillis(50))) {
      CompletableFuture<Void> stuck = new CompletableFuture<>();
      List<String> called = new ArrayList<>();

      run(runner, () -> awaitForEver(never), () -> stuck.complete(null));
      PendingResult<String> behind = succeeded(runner, called::add);
      stuck.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
      PendingResult<String> later = succeeded(runner, called::add);

      for (PendingResult<String> handle : List.of(behind, later)) {
        assertThatThrownBy(() -> handle.get(Duration.ofSeconds(DEADLINE_SECONDS)))
            .hasMessageContaining("its callback was not called: another callback has not returned");
      }
      assertThat(called).isEmpty();
    } finally {
      never.countDown();
    }
  }

  @Test
  void callbacksThatWaitLongForTheirTurnAreCalledAllTheSame() throws Exception {
    try (CallbackRunner runner = new CallbackRunner(Duration.ofSeconds(1))) {
      CompletableFuture<Void> last = new CompletableFuture<>();
      List<Integer> called = new CopyOnWriteArrayList<>();

      for (int i = 0; i < 6; i++) {
        int number = i;
        run(
            runner,
            () -> {
              LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(250));
              called.add(number);
            },
            () -> {
              if (number == 5) {
                last.complete(null);
              }
            });
      }

      last.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
      assertThat(called).containsExactly(0, 1, 2, 3, 4, 5);
    }
  }

  @Test
  void callbacksAreCalledAgainOnceOneThatWasStuckReturns() throws Exception {
    CountDownLatch go = new CountDownLatch(1);
    try (CallbackRunner runner = new CallbackRunner(Duration.ofMillis(50))) {
      CompletableFuture<Void> stuck = new CompletableFuture<>();
      CompletableFuture<Void> returned = new CompletableFuture<>();
      run(
          runner,
          () -> awaitForEver(go),
          () -> {
            if (!stuck.complete(null)) {
              returned.complete(null);
            }
          });
      stuck.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
      go.countDown();
      returned.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
      CompletableFuture<String> called = new CompletableFuture<>();

      run(
          runner,
          () -> called.complete("called"),
          () -> {}); // a slow start may pass the limit, too

      assertThat(called.get(DEADLINE_SECONDS, TimeUnit.SECONDS)).isEqualTo("called");
    }
  }

  @Test
  void aHandleWhoseCallbackIsDueAfterCloseFails() {
    CallbackRunner runner = new CallbackRunner(Duration.ofSeconds(DEADLINE_SECONDS));
    runner.close();

    assertThat(succeeded(runner, value -> {}).isSuccessful()).isFalse();
  }

  @Test
  void stagesThatBlockHoldUpNeitherTheRepliesNorAnotherFuture() {
    CountDownLatch never = new CountDownLatch(1);
    try (CallbackRunner runner = new CallbackRunner(Duration.ofSeconds(DEADLINE_SECONDS))) {
      List<PendingResult<String>> handles =
          Stream.generate(() ->
                  new PendingResult<String>(
                      "id", "task", null, null, Callbacks.none(), runner, null))
              .limit(21)
              .toList();
      handles
          .subList(0, 20)
          .forEach(handle -> handle.toCompletableFuture().thenRun(() -> awaitForEver(never)));
      CompletableFuture<String> unrelated = handles.get(20).toCompletableFuture();

      CompletableFuture.runAsync(() -> handles.forEach(handle -> handle.succeed("done")));

      assertThat(unrelated).succeedsWithin(DEADLINE_SECONDS, TimeUnit.SECONDS);
    } finally {
      never.countDown();
    }
  }

  private static void run(CallbackRunner runner, Runnable callback, Runnable complete) {
    runner.run(callback, complete, why -> {});
  }

  private static PendingResult<String> succeeded(CallbackRunner runner, Consumer<String> callback) {
    PendingResult<String> handle =
        new PendingResult<>("id", "task", null, null, Callbacks.onSuccess(callback), runner, null);
    handle.succeed("done");
    return handle;
  }

  private static void awaitForEver(CountDownLatch never) {
    try {
      never.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
