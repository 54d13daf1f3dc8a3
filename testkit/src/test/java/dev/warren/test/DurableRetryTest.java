package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.Group;
import dev.warren.RepairChoice;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.Workflows;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Retry;
import dev.warren.worker.Subtask;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a retry runs again in code with catch and finally blocks. */
class DurableRetryTest extends UndoFixture {
  private volatile boolean isMended;

  enum Work {
    DECLINED_STEP,
    BROKEN_STEP,
    CHILD,
    CAUGHT_CHILD,
    STARTED_CHILDREN,
    GROUP,
    WORKFLOW
  }

  enum Handler {
    NONE,
    CATCH,
    FINALLY
  }

  @ParameterizedTest
  @EnumSource
  void aStepThatTheCancelHasCutOffRunsAgain(Handler handler) {
    TaskId<Object> id =
        start(c -> {
          book(c, "charge");
          try {
            c.step("ship", () -> ship(c));
          } catch (Exception e) {
            if (handler != Handler.CATCH) {
              throw e;
            }
            book(c, "refund");
          } finally {
            if (handler == Handler.FINALLY) {
              book(c, "unlock");
            }
          }
        });
    assertThat(stored(id).state()).isEqualTo(TaskState.REVOKED);

    assertThat(stored(retry(id)).state()).isEqualTo(TaskState.SUCCEEDED);

    assertThat(ledger)
        .startsWith("charge", "ship")
        .doesNotContain("refund")
        .doesNotHaveDuplicates();
  }

  @Test
  void aFailureThatTheCodeHasHandledBeforeTheCancelStays() {
    TaskId<Object> id =
        start(c -> {
          try {
            work(c, Work.DECLINED_STEP);
          } catch (DoNotRetry e) {
            book(c, "fallback");
          }
          c.step("ship", () -> ship(c));
        });

    assertThat(stored(retry(id)).state()).isEqualTo(TaskState.SUCCEEDED);

    assertThat(ledger).containsExactly("fallback", "ship");
  }

  @ParameterizedTest
  @CsvSource({
    "order, CHILD, retry",
    "order, CHILD, from",
    "order, CHILD, twice",
    "order, GROUP, retry",
    "order, WORKFLOW, retry",
    "failing, CHILD, retry",
    "failing, WORKFLOW, twice"
  })
  void aChildDoesNotRunBesideItsFallback(String task, Work work, String repair) {
    broken = List.of("ship");
    TaskId<Object> id =
        start(
            task.equals("order") ? ORDER : FAILING,
            c -> {
              try {
                work(c, work);
              } catch (TaskFailedException e) {
                book(c, "fallback");
              }
              c.apply("ship", BOOK.with("ship"));
            });
    giveUp(id);
    ledger.removeIf("other"::equals);
    broken = List.of();
    isMended = true;
    if (repair.equals("twice")) { // the first retry never runs
      id = tasks.retry(id);
      tasks.cancel(id);
      probe.drain();
    }

    TaskId<Object> again = repair.equals("from") ? retryFrom(stored(id), "ship") : retry(id);

    assertThat(ledger).containsExactly("fallback", "ship", "ship");
    assertThat(stored(again).state()).isEqualTo(TaskState.SUCCEEDED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "from the fallback"})
  void aFallbackThatIsHalfDoneIsFinished(String repair) {
    innerCode =
        c -> {
          book(c, "first half");
          c.step("second half", () -> workOrThrow(new DoNotRetry("declined")));
        };
    broken = List.of("card");
    TaskId<Object> id =
        start(c -> {
          try {
            c.apply("card", BOOK.with("card"));
          } catch (TaskFailedException e) {
            c.apply("fallback", INNER.with());
          }
        });
    giveUp(id);
    isMended = true;

    TaskId<Object> again = repair.equals("plain") ? retry(id) : retryFrom(stored(id), "fallback");

    assertThat(ledger).containsOnlyOnce("card").endsWith("first half", "work");
    assertThat(stored(again).state()).isEqualTo(TaskState.SUCCEEDED);
  }

  @Test
  void aRetryThatOnlyGetsToAnExceptionWithoutItsCauseIsHeldAndNamesTheStep() {
    broken = List.of("card");
    TaskId<Object> id =
        start(c -> {
          try {
            c.apply("card", BOOK.with("card"));
          } catch (TaskFailedException e) {
            book(c, "fallback");
          }
          work(c, Work.CAUGHT_CHILD);
        });

    isMended = true;
    broken = List.of();
    TaskId<Object> again = retry(id);
    assertThat(stored(again).error().message()).contains("DoNotRetry", "resume from 'work'");

    tasks.resume(again, RepairChoice.from("work"));
    probe.drain();
    assertThat(ledger).containsExactly("card", "fallback", "work");
  }

  @Test
  void aRetryIsResumedTwiceFromTheChildThatItHasInherited() {
    broken = List.of("card");
    TaskId<Object> id =
        start(c -> {
          try {
            c.apply("card", BOOK.with("card"));
          } catch (TaskFailedException e) {
            throw new IllegalStateException("declined");
          }
        });
    giveUp(id);
    TaskId<Object> again = retry(id);

    for (int i = 0; i < 2; i++) {
      tasks.resume(again, RepairChoice.from("card"));
      probe.drain();
    }

    assertThat(ledger).containsExactly("card", "card", "card");
  }

  @Test
  void aFailedStepLastsFromItsFirstTryToItsLast() {
    TaskId<Object> id =
        start(c -> {
          try {
            work(c, Work.BROKEN_STEP);
          } finally {
            c.sleep("pause", Duration.ofHours(1));
          }
        });
    probe.advance(Duration.ofHours(2));

    StepStatus failed = probe.steps(id).get(0);
    assertThat(Duration.between(failed.startedAt(), failed.endedAt()))
        .isBetween(Duration.ofSeconds(2), Duration.ofSeconds(10));
  }

  @Test
  void aRetryFromAStepKeepsTheUndoOfAnEarlierFallbackThatItDoesNotReach() {
    TaskId<Object> id =
        start(c -> {
          try {
            work(c, Work.DECLINED_STEP);
          } catch (DoNotRetry e) {
            book(c, "fallback");
            c.undoWith("refund", BOOK.with("refund"));
            book(c, "ship");
            throw new IllegalStateException(e);
          }
          book(c, "ship");
          if (!broken.isEmpty()) {
            throw new DoNotRetry("declined");
          }
        });
    resume(id);
    ledger.clear();
    broken = List.of("the order");

    retryFrom(stored(id), "ship");

    assertThat(ledger).containsExactly("ship", "refund");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theUndoOfANeedlessFallbackRunsOnceDespiteRetriesFromAStep(int retries) {
    broken = List.of("ship");
    TaskId<Object> id =
        start(c -> {
          try {
            worksOrFallsBack(c);
          } catch (IllegalStateException e) {
            c.undoWith("refund", BOOK.with("refund"));
            throw e;
          }
          c.apply("ship", BOOK.with("ship"));
        });
    resume(id);
    for (int i = 0; i < retries; i++) {
      tasks.fail(id, false);
      probe.drain();
      id = retryFrom(stored(id), "ship");
    }
    ledger.clear();

    giveUp(id);

    assertThat(ledger).containsExactly("refund");
  }

  @ParameterizedTest
  @CsvSource({"false, refund 1", "true, refund 2"})
  void theInnerUndoOfAFailedStepStaysInARetryUntilTheStepCallsItAgain(
      boolean callsAgain, String refund) {
    TaskId<Object> id =
        start(c ->
            c.step(
                "charge",
                Retry.times(1),
                () -> {
                  if (callsAgain || !isMended) {
                    c.undoWith("refund", BOOK.with("refund " + runs.get()));
                  }
                  throw new IllegalStateException("a bug");
                }));
    tasks.fail(id, false);

    giveUp(retry(id));

    assertThat(ledger).containsExactly(refund);
  }

  @Test
  void aRetryFromAStepThatHasSucceededDoesNotUndoTheEarlierEffect() {
    TaskId<Object> id =
        start(c ->
            c.step(
                "charge",
                () -> {
                  if (!broken.isEmpty()) {
                    throw new DoNotRetry("declined");
                  }
                  c.undoWith("refund", BOOK.with("refund"));
                }));
    broken = List.of("the card");

    assertThat(stored(retryFrom(stored(id), "charge")).state()).isEqualTo(TaskState.FAILED);

    assertThat(ledger).isEmpty();
  }

  @Test
  void aRenamedInnerUndoRunsOnce() {
    TaskId<Object> id =
        start(c -> {
          c.renamed("refund", "pay back");
          c.step(
              "charge",
              Retry.times(1),
              () -> {
                c.undoWith(isMended ? "pay back" : "refund", BOOK.with("refund"));
                throw new IllegalStateException("a bug");
              });
        });
    resume(id);

    giveUp(id);

    assertThat(ledger).containsExactly("refund");
  }

  @Test
  void aParallelStepThatRunsAgainWhileAnotherIsRecordedBindsNoLaterRun() {
    TaskId<Object> id =
        start(c -> {
          if (ledger.isEmpty()) {
            CompletableFuture<Void> begun = new CompletableFuture<>();
            CompletableFuture<Void> booked = new CompletableFuture<>();
            Runnable work =
                () -> {
                  begun.complete(null);
                  booked.orTimeout(30, TimeUnit.SECONDS).join();
                  workOrThrow(new IllegalStateException("a bug"));
                };
            CompletableFuture<Void> job =
                CompletableFuture.runAsync(() -> c.step("work", Retry.times(1), work::run));
            begun.get(30, TimeUnit.SECONDS);
            if (isMended) {
              book(c, "meanwhile");
            }
            booked.complete(null);
            job.join();
          } else {
            book(c, "meanwhile");
          }
          c.sleep("pause", Duration.ofSeconds(1));
        });

    resume(id);

    assertThat(stored(id).state()).isEqualTo(TaskState.SUCCEEDED);
  }

  @Test
  void theUndoIsNoStepThatARetryBeginsAtOrWarnsOf() {
    TaskId<Object> id =
        start(c -> {
          book(c, "charge");
          c.undoWith("refund", BOOK.with("refund"));
          book(c, "ship");
          throw new DoNotRetry("declined");
        });

    assertThatThrownBy(() -> retryFrom(stored(id), "warren.undo"))
        .hasMessageContaining("it has [charge, refund, ship]");
    assertThat(warnings(retryFrom(stored(id), "ship"))).isEmpty();
  }

  private void worksOrFallsBack(TaskContext c) {
    try {
      c.step("work", Retry.times(1), () -> workOrThrow(new IllegalStateException("a bug")));
    } catch (IllegalStateException e) {
      book(c, "fallback");
      throw e;
    }
  }

  private void resume(TaskId<Object> id) {
    isMended = true;
    tasks.resume(id, RepairChoice.keepLaterSteps());
    probe.advance(Duration.ofMinutes(1));
  }

  @Test
  void aStepThatARepairHasRunKeepsItsInnerUndoInARetryFromALaterStep() {
    TaskId<Object> id =
        start(c -> {
          try {
            c.step(
                "work",
                () -> {
                  workOrThrow(new IllegalStateException("a bug"));
                  c.undoWith("refund", BOOK.with("refund"));
                });
          } catch (IllegalStateException e) {
            book(c, "ship");
            throw e;
          }
          book(c, "ship");
          if (!broken.isEmpty()) {
            throw new DoNotRetry("declined");
          }
        });
    probe.advance(Duration.ofDays(1));
    resume(id);
    ledger.clear();
    broken = List.of("the order");

    retryFrom(stored(id), "ship");

    assertThat(ledger).containsExactly("ship", "refund");
  }

  @ParameterizedTest
  @CsvSource({"charge, refund 2", "ship, refund 1"})
  void aRetryFromAStepUndoesWhatThatStepHasDoneLast(String step, String refund) {
    TaskId<Object> id =
        start(c -> {
          book(c, "reserve");
          c.undoWith("release", BOOK.with("release"));
          c.step("charge", () -> c.undoWith("refund", BOOK.with("refund " + runs.get())));
          book(c, "ship");
          if (isMended) {
            throw new DoNotRetry("declined");
          }
        });
    isMended = true;
    ledger.clear();

    retryFrom(stored(id), step);

    assertThat(ledger).containsExactly("ship", refund, "release");
    assertThat(tasks.steps(id)).hasSize(5).allMatch(listed -> listed.child() == null);
    assertThat(probe.steps(id)).hasSize(5).allMatch(listed -> listed.child() == null);
  }

  @Test
  void allFailedMembersOfAGroupStayBehindItsFallbackAfterACancel() {
    broken = List.of("a", "b");
    TaskId<Object> id =
        start(c -> {
          try {
            c.apply("all", Group.of(List.of(BOOK.with("a"), BOOK.with("b"))));
          } catch (TaskFailedException e) {
            c.apply("fallback", BOOK.with("fallback"));
          }
          c.step("ship", () -> ship(c));
        });

    assertThat(stored(retry(id)).state()).isEqualTo(TaskState.SUCCEEDED);

    assertThat(ledger).containsExactlyInAnyOrder("a", "b", "fallback", "ship");
  }

  @ParameterizedTest
  @EnumSource(names = "CAUGHT_CHILD", mode = EnumSource.Mode.EXCLUDE)
  void failedWorkDoesNotRunBehindItsFinallyBlockButFromAnEarlierStep(Work work) {
    TaskId<Object> id = start(c -> locked(c, () -> work(c, work)));
    giveUp(id);
    ledger.removeIf("other"::equals);

    TaskId<Object> again = retry(id);

    assertThat(ledger).containsExactly("lock", "unlock");
    assertThat(stored(again).isHeld()).isTrue();
    assertThat(stored(again).error().message()).contains("has begun 'unlock' after");

    tasks.resume(again, RepairChoice.from("lock"));
    probe.advance(Duration.ofMinutes(1));
    assertThat(ledger).containsSubsequence("lock", "unlock", "lock", "work", "unlock");
  }

  @ParameterizedTest
  @EnumSource(names = "CAUGHT_CHILD", mode = EnumSource.Mode.EXCLUDE)
  void failedWorkRunsAgainBehindACatchBlockThatIsKept(Work work) {
    TaskId<Object> id =
        start(c -> {
          try {
            work(c, work);
          } catch (RuntimeException e) {
            book(c, "alert");
            throw e;
          }
        });
    giveUp(id);

    TaskId<Object> again = retry(id);
    resume(again);

    assertThat(stored(again).state()).isEqualTo(TaskState.SUCCEEDED);
    assertThat(ledger).containsSubsequence("alert", "work").doesNotHaveDuplicates();
  }

  @Test
  void aRetryFromAnUnknownStepNamesTheKnownOnes() {
    TaskId<Object> id = start(c -> locked(c, () -> book(c, "work")));

    assertThatThrownBy(() -> retryFrom(stored(id), "wrok"))
        .hasMessageContaining("not 'wrok'")
        .hasMessageContaining("[lock, work, unlock]");
  }

  private void giveUp(TaskId<Object> id) {
    probe.advance(Duration.ofMinutes(1));
    if (stored(id).isHeld()) {
      tasks.fail(id, true);
      probe.drain();
    }
  }

  private TaskId<Object> retry(TaskId<Object> id) {
    isMended = true;
    TaskId<Object> again = tasks.retry(id);
    probe.advance(Duration.ofMinutes(1));
    return again;
  }

  private TaskId<Object> retryFrom(StoredTask task, String step) {
    TaskId<Object> again = acceptRetryFrom(task, step);
    probe.advance(Duration.ofMinutes(1));
    return again;
  }

  private void book(TaskContext c, String name) {
    c.step(name, () -> ledger.add(name));
  }

  private void ship(TaskContext c) throws InterruptedException {
    if (!isMended) {
      awaitCancel(c);
    }
    ledger.add("ship");
  }

  private void locked(TaskContext c, Executable work) throws Throwable {
    book(c, "lock");
    try {
      work.execute();
    } finally {
      book(c, "unlock");
    }
  }

  private void work(TaskContext c, Work work) {
    TaskCall<Object> child = isMended ? BOOK.with("work") : BOOK.with();
    switch (work) {
      case DECLINED_STEP -> c.step("work", () -> workOrThrow(new DoNotRetry("declined")));
      case BROKEN_STEP -> c.step("work", () -> workOrThrow(new IllegalStateException("a bug")));
      case CHILD -> c.apply("work", child);
      case CAUGHT_CHILD -> {
        try {
          c.apply("work", child);
        } catch (RuntimeException e) {
          throw new DoNotRetry("declined");
        }
      }
      case STARTED_CHILDREN ->
          List.of(
                  c.start("first", isMended ? BOOK.with("first") : child),
                  c.start("other", BOOK.with("other")),
                  c.start("second", isMended ? BOOK.with("second") : child),
                  c.start("work", child))
              .forEach(Subtask::get);
      case WORKFLOW -> c.apply("work", Workflows.call(Chain.of(child)));
      case GROUP -> c.apply("work", Group.of(List.of(child, BOOK.with("other"))));
    }
  }

  private void workOrThrow(RuntimeException failure) {
    if (!isMended) {
      throw failure;
    }
    ledger.add("work");
  }
}
