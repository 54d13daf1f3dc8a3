package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Retry;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a durable task ends if its run has not reached the code after a step. */
class InterruptedDurableRunTest extends UndoFixture {

  private TaskId<Object> start(int losses, ObjIntConsumer<TaskContext> afterCharge) {
    for (int i = 0; i < losses; i++) {
      probe.loseWorker();
    }
    TaskId<Object> id =
        start(c -> {
          c.step("charge", () -> {});
          afterCharge.accept(c, runs.get());
        });
    probe.advance(Duration.ofMinutes(1));
    return id;
  }

  private void assertEnded(TaskId<?> id, int count) {
    probe.drain();
    assertThat(stored(id).state().isFinished()).isTrue();
    assertThat(warnings(id)).hasSize(count).allMatch(text -> text.contains("'charge'"));
  }

  @ParameterizedTest
  @CsvSource({"cancel, 4", "fail, 4", "fail without undo, 3"})
  void aTaskThatHasLostItsWorkersAfterAStepIsReplayedBeforeItIsUndone(String end, int allRuns) {
    TaskId<Object> id = start(3, (c, run) -> {});
    assertThat(stored(id).isHeld()).isTrue();

    if (end.equals("cancel")) {
      tasks.cancel(id);
    } else {
      tasks.fail(id, end.equals("fail"));
    }

    assertEnded(id, 0);
    assertThat(runs).hasValue(allRuns);
  }

  @ParameterizedTest
  @CsvSource({"0, false, 0", "0, true, 1", "1, false, 0", "1, true, 1", "3, false, 1"})
  void aCancelledTaskWarnsIfItsReplayHasFailed(int losses, boolean replayThrows, int count) {
    TaskId<Object> id =
        start(
            losses,
            (c, run) -> {
              if (run == 1) {
                new Thread(() -> tasks.cancel(TaskId.of(c.id()))).start();
                assertThatThrownBy(() -> Thread.sleep(30_000))
                    .isInstanceOf(InterruptedException.class);
              }
              if (run == 1 || run <= losses || replayThrows) {
                throw new IllegalStateException("the run ends here");
              }
              c.step("ship", () -> {});
            });

    assertEnded(id, count);
    assertThat(stored(id).error().message().endsWith("failed with IllegalStateException"))
        .isEqualTo(replayThrows);
  }

  @Test
  void aCancelBetweenTwoUndoCallsOfOneStepRunsBoth() {
    TaskId<Object> id =
        start(c -> {
          c.step("charge", () -> {});
          c.undoWith("refund", BOOK.with("refund"));
          if (runs.get() == 1) {
            awaitCancel(c);
          }
          c.undoWith("apologize", BOOK.with("apologize"));
          c.step("ship", Boolean.class, () -> ledger.add("ship"));
        });
    probe.advance(Duration.ofMinutes(1));

    assertThat(ledger).containsExactly("apologize", "refund");
    assertEnded(id, 0);
  }

  @Test
  void aReplayDoesNotUndoAJoinedStepThatHasNotRun() {
    TaskId<Object> id =
        start(c -> {
          c.step("charge", () -> {});
          c.now("then");
          if (runs.get() == 1) {
            awaitCancel(c);
          }
          CompletableFuture.runAsync(() -> c.step("pack", () -> {}))
              .exceptionally(e -> null)
              .join();
          c.undoWith("unpack", BOOK.with("unpack"));
        });

    assertThat(ledger).isEmpty();
    assertEnded(id, 0);
  }

  @ParameterizedTest
  @CsvSource({"interrupted", "held", "backing off"})
  void aTaskThatIsCancelledInAStepIsReplayedOnceWithoutAWarning(String step) {
    TaskId<Object> id =
        start(c -> {
          c.step("charge", () -> {});
          c.undoWith("refund", BOOK.with("refund"));
          c.step(
              "ship",
              Retry.times(step.equals("held") ? 1 : 2).backoff("1m"),
              () -> {
                if (step.equals("interrupted")) {
                  awaitCancel(c);
                }
                throw new IllegalStateException("no van");
              });
        });
    tasks.cancel(id);

    assertEnded(id, 0);
    assertThat(ledger).containsExactly("refund");
    assertThat(runs).hasValue(2);
  }

  @Test
  void aTaskIsHeldAtItsTimeLimit() {
    TaskId<Object> id = tasks.enqueue(TaskRef.of("slow", Object.class).with());
    probe.drain();

    assertThat(stored(id).isHeld()).isTrue();
  }

  @Test
  void aTaskThatFailsOnPurposeOrIsCancelledInAWaitHasNoWarning() {
    TaskId<Object> failed =
        start(
            0,
            (c, run) -> {
              throw new DoNotRetry("sold out");
            });
    TaskId<Object> waiting = start(0, (c, run) -> c.sleep("delivery", Duration.ofDays(1)));
    tasks.cancel(waiting);

    assertEnded(failed, 0);
    assertEnded(waiting, 0);
  }
}
