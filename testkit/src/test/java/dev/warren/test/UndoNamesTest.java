package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.RepairChoice;
import dev.warren.TaskId;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.engine.db.Database;
import dev.warren.worker.Retry;
import dev.warren.worker.Subtask;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two effects that stand, whose undo calls have one name. */
class UndoNamesTest extends UndoFixture {
  @ParameterizedTest
  @CsvSource({
    "resume, refund %s, refund card; refund invoice",
    "resume retry, refund %s, refund card; refund invoice",
    "resume resume, refund %s, refund card; refund invoice",
    "resume, refund all, refund all"
  })
  void aRepairThatBypassesAFallbackUndoesBothUnlessTheCallsAreEqual(
      String repairs, String call, String undone) {
    broken = List.of("card");
    TaskId<Object> id =
        start(c -> {
          TaskFailedException declined = null;
          try {
            c.apply("card", BOOK.with("card"));
          } catch (TaskFailedException e) {
            declined = e;
            c.step("invoice", () -> {});
          }
          c.undoWith("refund", BOOK.with(call.formatted(declined == null ? "card" : "invoice")));
          if (declined != null) {
            throw declined;
          }
          c.sleep("pause", Duration.ofSeconds(1));
          hold(c);
        });
    probe.advance(Duration.ofDays(1)); // the task uses up its retries
    broken = List.of();
    for (String repair : repairs.split(" ", -1)) {
      if (repair.equals("resume")) {
        tasks.resume(id, RepairChoice.keepLaterSteps());
      } else {
        tasks.fail(id, false);
        id = tasks.retry(id);
      }
      probe.advance(Duration.ofMinutes(1));
    }
    assertThat(ledger).containsExactly("card", "card");

    assertThat(String.join("; ", undo(id))).isEqualTo(undone);
  }

  @Test
  void anUndoBehindAKeptStepStaysTheOnlyOneWhateverItsArguments() {
    broken = List.of("card");
    TaskId<Object> id =
        start(c -> {
          try {
            c.apply("card", BOOK.with("card"));
          } catch (TaskFailedException e) {
            c.step("invoice", () -> {});
            ships(c);
            throw e;
          }
          ships(c);
          hold(c);
        });
    broken = List.of();
    tasks.resume(id, RepairChoice.keepLaterSteps());
    probe.advance(Duration.ofMinutes(1));

    assertThat(undo(id)).singleElement().asString().startsWith("recall in run");
  }

  @Test
  void aTaskThatWarrenHasHeldIsReplayedForItsUndoCallsBeforeItFails() {
    TaskId<Object> id =
        start(c -> {
          try {
            c.step("charge", () -> {});
            c.step("charge", () -> {});
          } finally {
            c.undoWith("refund", BOOK.with("refund"));
          }
        });
    String held = stored(id).error().message();

    assertThat(tasks.fail(id, true)).isTrue();
    probe.drain();

    assertThat(ledger).containsExactly("refund");
    assertThat(stored(id).state()).hasToString("FAILED");
    assertThat(stored(id).error().type()).isEqualTo("CodeDoesNotFit");
    assertThat(stored(id).error().message()).startsWith(held);
  }

  private void ships(TaskContext c) {
    c.step("ship", () -> {});
    c.undoWith("recall", BOOK.with("recall in run " + runs.get()));
  }

  @ParameterizedTest
  @CsvSource({
    "free %s, 1, free 3; free 2; free 1",
    "free %s, 190, free 3; free 2; free 1",
    "free all, 1, free all"
  })
  void eachStepKeepsItsInnerUndoUnlessTheCallsAreEqual(String call, int length, String undone) {
    TaskId<Object> id =
        start(c -> {
          for (int i = 1; i <= 3; i++) {
            books(c, "b".repeat(length) + i, call.formatted(i));
            c.sleep("pause " + i, i == 2 ? Duration.ofSeconds(1) : Duration.ZERO);
          }
          hold(c);
        });
    probe.advance(Duration.ofMinutes(1));

    assertThat(String.join("; ", undo(id))).isEqualTo(undone);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCallThatEqualsAnyOfItsNameRunsOnce(boolean isInner) {
    TaskId<Object> id =
        start(c -> {
          books(c, "a", "free a");
          books(c, "b", "free b");
          if (isInner) {
            books(c, "c", "free b");
          } else {
            c.undoWith("free", BOOK.with("free b"));
          }
          c.sleep("pause", Duration.ofSeconds(1));
          hold(c);
        });
    probe.advance(Duration.ofMinutes(1));

    assertThat(runs).as("it has got past the pause").hasValue(2);
    assertThat(undo(id)).containsExactly("free b", "free a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "end"})
  void aRetryFromAStepHasOneInnerUndoForEachStep(String from) {
    TaskId<Object> id =
        start(c -> {
          books(c, "a", "free a");
          books(c, "b", "free b");
          hold(c);
        });
    tasks.fail(id, false);
    id = acceptRetryFrom(stored(id), from);
    probe.drain();

    assertThat(undo(id)).containsExactly("free b", "free a");
  }

  @Test
  void parallelStepsKeepTheirInnerUndos() {
    TaskId<Object> id =
        start(c -> {
          Stream.of("a", "b", "c")
              .map(name -> CompletableFuture.runAsync(() -> books(c, name, "free " + name)))
              .toList()
              .forEach(CompletableFuture::join);
          hold(c);
        });

    assertThat(undo(id)).containsExactlyInAnyOrder("free a", "free b", "free c");
  }

  @ParameterizedTest
  @CsvSource({"0, free b, free b; free a", "1, free b, free b; free a", "1, free a, free a"})
  void anUndoBehindAStepIsNotTheOneInsideAnother(int seconds, String call, String undone) {
    TaskId<Object> id =
        start(c -> {
          books(c, "a", "free a");
          c.sleep("pause", Duration.ofSeconds(seconds));
          c.step("b", () -> {});
          c.undoWith("free", BOOK.with(call));
          c.sleep("rest", Duration.ofSeconds(1));
          hold(c);
        });
    probe.advance(Duration.ofMinutes(1));

    assertThat(String.join("; ", undo(id))).isEqualTo(undone);
  }

  @Test
  void aStepThatAnEarlierReleaseHasTriedDoesNotTakeTheUndoOfThePreviousOne() {
    TaskId<Object> id =
        start(c -> {
          books(c, "a", "free a");
          c.step(
              "b",
              Retry.times(1),
              () -> {
                if (runs.get() == 1) {
                  throw new IllegalStateException("a bug");
                }
                c.undoWith("free", BOOK.with("free b"));
              });
          hold(c);
        });
    removeOwners();
    tasks.resume(id, RepairChoice.keepLaterSteps());
    probe.drain();

    assertThat(undo(id)).containsExactly("free b", "free a");
  }

  @Test
  void anInnerCallThatEqualsAnOuterOneRunsOnce() {
    TaskId<Object> id =
        start(c -> {
          books(c, "a", "free a");
          c.undoWith("free", BOOK.with("free b"));
          books(c, "b", "free b");
          hold(c);
        });

    assertThat(undo(id)).containsExactly("free b", "free a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"free a", "free b"})
  void aSecondOuterCallOfANameHoldsTheTaskAtOnce(String first) {
    TaskId<Object> id =
        start(c -> {
          books(c, "a", "free a");
          c.undoWith("free", BOOK.with(first));
          c.undoWith("free", BOOK.with("free c"));
        });

    assertThat(stored(id).toString()).contains("two steps are named 'free';");
  }

  /** Earlier releases do not record the step of an undo call. */
  private void removeOwners() {
    String sql = "update task_step set undo_of = null";
    probe.lookUps().rig().ask(Database.class, store -> store.write(() -> store.sql(sql).update()));
  }

  @Test
  void theUndoOfAChildIsNotTheOneInsideAStepThatRanMeanwhile() {
    TaskId<Object> id =
        start(c -> {
          Subtask<Object> child = c.start("b", BOOK.with("b"));
          books(c, "a", "free a");
          child.get();
          c.undoWith("free", BOOK.with("free b"));
          hold(c);
        });

    assertThat(undo(id)).containsExactly("free b", "free a");
  }

  @Test
  void aParallelStepDoesNotReplaceTheUndoOfABypassedFallback() {
    broken = List.of("card");
    TaskId<Object> id =
        start(c -> {
          try {
            c.apply("card", BOOK.with("card"));
          } catch (TaskFailedException e) {
            c.step("invoice", () -> {});
            c.undoWith("free", BOOK.with("free invoice"));
            throw e;
          }
          CompletableFuture.runAsync(() -> books(c, "a", "free a")).join();
          hold(c);
        });
    broken = List.of();
    tasks.resume(id, RepairChoice.keepLaterSteps());
    probe.advance(Duration.ofMinutes(1));

    assertThat(undo(id)).containsExactly("free a", "free invoice");
  }

  @ParameterizedTest
  @ValueSource(strings = {"card", "invoice"})
  void aStepAndItsFallbackAreUndoneIfOnlyOneHasItsCallInside(String inner) {
    broken = List.of("card");
    TaskId<Object> id =
        start(c -> {
          try {
            pays(c, "card", inner);
          } catch (IllegalStateException e) {
            pays(c, "invoice", inner);
            throw e;
          }
          c.sleep("pause", Duration.ofSeconds(1));
          hold(c);
        });
    broken = List.of();
    tasks.resume(id, RepairChoice.keepLaterSteps());
    probe.advance(Duration.ofMinutes(1));

    assertThat(undo(id)).containsExactly("refund card", "refund invoice");
  }

  private void pays(TaskContext c, String step, String inner) {
    Runnable refund = () -> c.undoWith("refund", BOOK.with("refund " + step));
    c.step(
        step,
        Retry.times(1),
        () -> {
          if (broken.contains(step)) {
            throw new IllegalStateException("a bug");
          }
          if (step.equals(inner)) {
            refund.run();
          }
        });
    if (!step.equals(inner)) {
      refund.run();
    }
  }

  private static void books(TaskContext c, String step, String call) {
    c.step(step, () -> c.undoWith("free", BOOK.with(call)));
  }

  private static void hold(TaskContext c) {
    c.step(
        "end",
        Retry.times(1),
        () -> {
          throw new IllegalStateException("a bug");
        });
  }

  private List<String> undo(TaskId<Object> id) {
    ledger.clear();
    tasks.fail(id, true);
    probe.drain();
    return ledger;
  }
}
