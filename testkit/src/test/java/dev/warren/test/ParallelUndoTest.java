package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskId;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step in one thread is undone although another thread ends the run. */
class ParallelUndoTest extends UndoFixture {
  private final CompletableFuture<Thread> charging = new CompletableFuture<>();

  @AutoClose("shutdownNow")
  private final ExecutorService pool = Executors.newFixedThreadPool(1);

  /** The step ends once the task's thread waits for it in the journal. */
  private Future<?> chargeBeside(TaskContext c) {
    Thread own = Thread.currentThread();
    return pool.submit(() -> {
      c.step(
          "charge",
          () -> {
            charging.complete(own);
            while (!List.of(own.getStackTrace()).toString().contains("awaitRunningSteps")) {
              Thread.sleep(5);
            }
            ledger.add("charge");
            c.undoWith("refund", BOOK.with("refund"));
          });
      return null;
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRunningStepIsUndoneIfItsTaskFailsOrIsCancelledInAWait(boolean fails) {
    TaskId<Object> id =
        start(c -> {
          var _ = chargeBeside(c);
          charging.get(30, TimeUnit.SECONDS);
          if (fails) {
            throw new DoNotRetry("sold out");
          }
          c.sleep("delivery", Duration.ofDays(1));
        });
    tasks.cancel(id);
    probe.drain();

    assertThat(ledger).containsExactly("charge", "refund");
  }

  @Test
  void jobsThatEachAwaitAChildDoNotWarnOfEachOther() {
    TaskId<Object> id =
        start(c -> {
          Phaser started = new Phaser(2);
          Consumer<String> job =
              name -> {
                var child = c.start(name, BOOK.with(name));
                started.arriveAndAwaitAdvance();
                child.get();
              };
          CompletableFuture.allOf(
                  CompletableFuture.runAsync(() -> job.accept("hotel"), pool),
                  CompletableFuture.runAsync(() -> job.accept("flight")))
              .get(30, TimeUnit.SECONDS);
        });

    assertThat(ledger).containsExactlyInAnyOrder("hotel", "flight");
    assertThat(warnings(id)).isEmpty();
  }

  @Test
  void anUndoReplayReachesAStepOfTheTasksThreadAfterAJobHasUnwound() {
    start(c -> {
      if (runs.get() > 1) {
        var _ = pool.submit(() -> c.step("ship", () -> ledger.add("ship")));
        pool.submit(() -> {}).get();
      }
      c.step("charge", () -> ledger.add("charge"));
      if (runs.get() == 1) {
        awaitCancel(c);
      }
      c.undoWith("refund", BOOK.with("refund"));
    });

    assertThat(ledger).containsExactly("charge", "refund");
  }

  @Test
  void anUndoReplayThatEndsBeforeARecordedStepCountsAsFailed() {
    TaskId<Object> id =
        start(c -> {
          c.step("charge of build " + runs, () -> {});
          awaitCancel(c);
        });

    assertThat(tasks.find(id).orElseThrow().failure()).hasMessageContaining("replay failed");
  }

  @Test
  void aCancelledRunWaitsForAStepInAnotherThreadAlthoughItIsInterrupted() {
    start(c -> {
      var _ = chargeBeside(c);
      charging.get(30, TimeUnit.SECONDS);
      c.step(
          "ship",
          () -> {
            assertThatThrownBy(() -> awaitCancel(c)).isInstanceOf(InterruptedException.class);
            Thread.currentThread().interrupt();
          });
      c.step("mail", () -> {});
    });

    assertThat(ledger).containsExactly("charge", "refund");
  }

  @Test
  void aHandlerOfAnUnwoundStepRecordsNoUndoCallBehindAnotherJobsStep() {
    TaskId<Object> id =
        start(c -> {
          pool.submit(() -> c.step("charge", () -> ledger.add("charge"))).get();
          if (runs.get() == 1) {
            awaitCancel(c);
          }
          try {
            c.step("ship", () -> ledger.add("ship"));
          } finally {
            pool.submit(() -> c.undoWith("recall", BOOK.with("recall"))).get();
          }
        });

    assertThat(ledger).containsExactly("charge");
    assertThat(runs).hasValue(2);
    assertThat(tasks.find(id).orElseThrow().failure()).hasMessageContaining("terminated");
  }

  @Test
  void anUndoBehindAStepInAnotherThreadHoldsTheTaskButIsNotLost() {
    TaskId<Object> id =
        start(c ->
            pool.submit(
                    () -> {
                      c.step("charge", () -> {});
                      c.undoWith("refund", BOOK.with("refund"));
                    })
                .get());
    assertThat(stored(id).error().message()).contains("c.step(name, () -> { …; c.undoWith(");

    tasks.fail(id, true);
    probe.drain();

    assertThat(ledger).containsExactly("refund");
  }

  @Test
  void aTaskIsReplayedIfAnotherThreadHasBegunItsWaitBeforeAnUndoWith() {
    TaskId<Object> id =
        start(c -> {
          c.step("charge", () -> {});
          Future<?> nap = pool.submit(() -> c.sleep("nap", Duration.ofDays(1)));
          if (runs.get() == 1) {
            nap.get();
          }
          c.undoWith("refund", BOOK.with("refund"));
          nap.get();
        });

    tasks.cancel(id);
    probe.drain();

    assertThat(ledger).containsExactly("refund");
  }
}
