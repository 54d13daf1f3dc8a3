package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.Group;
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
        start(
            c -> {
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
        start(
            c -> {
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
        start(
            c -> {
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
  void theOwnExceptionOfATaskWarnsOfAnEarlierFallbackWhichARetryFromAStepKeeps() {
    broken = List.of("card");
    TaskId<Object> id =
        start(
            c -> {
              try {
                c.apply("card", BOOK.with("card"));
              } catch (TaskFailedException e) {
                book(c, "fallback");
              }
              work(c, Work.CAUGHT_CHILD);
            });

    assertThat(warnings(id)).singleElement().asString().contains("after the failure of 'card'");

    isMended = true;
    broken = List.of();
    assertThat(stored(retryFrom(stored(id), "work")).state()).isEqualTo(TaskState.SUCCEEDED);
    assertThat(ledger).containsExactly("card", "fallback", "work");
  }

  @ParameterizedTest
  @CsvSource({
    "nothing, ship, ship mail",
    "nothing, fallback, fallback ship mail",
    "nothing, card (try 2), card",
    "a failed resume, ship, ship mail",
    "a failed resume, card (try 2), card",
    "a successful resume, ship, ''",
    "a retry from mail, ship, ship mail"
  })
  void aRetryFromAStepKeepsTheFailureThatWasTheCauseOfALaterException(
      String earlierRepair, String step, String effects) {
    broken = List.of("card");
    TaskId<Object> id =
        start(
            c -> {
              try {
                c.apply("card", BOOK.with("card"));
              } catch (TaskFailedException e) {
                List.of("fallback", "ship", "mail").forEach(name -> book(c, name));
                if (!isMended) {
                  throw new IllegalArgumentException("no receipt", e);
                }
              }
            });
    if (earlierRepair.endsWith("resume")) {
      broken = earlierRepair.contains("failed") ? broken : List.of();
      tasks.resume(id);
    }
    giveUp(id);
    if (earlierRepair.endsWith("mail")) {
      id = retryFrom(stored(id), "mail");
      giveUp(id);
    }
    isMended = true;
    broken = List.of();
    ledger.clear();

    assertThat(stored(retryFrom(stored(id), step)).state()).isEqualTo(TaskState.SUCCEEDED);

    assertThat(String.join(" ", ledger)).isEqualTo(effects);
  }

  /** The repair records 'work' and 'receipt' behind 'ship', which the code reaches after them. */
  @ParameterizedTest
  @CsvSource({
    "CHILD, retry, ship, ship mail",
    "CHILD, resume, ship, ship mail",
    "GROUP, retry, ship, ship mail",
    "BROKEN_STEP, retry, ship, ship mail",
    "BROKEN_STEP, resume, ship, ship mail",
    "CHILD, retry, receipt, receipt ship mail",
    "CHILD, retry, work, work receipt ship mail",
    "BROKEN_STEP, resume, work, work receipt ship mail"
  })
  void aRetryFromAStepGoesByTheOrderOfTheCode(
      Work work, String earlierRepair, String step, String effects) {
    TaskId<Object> id = start(c -> shipsInAnyCase(c, work));
    probe.advance(Duration.ofDays(1)); // a step uses up its tries
    isMended = true;
    if (earlierRepair.equals("resume")) {
      tasks.resume(id);
      probe.advance(Duration.ofMinutes(1));
    } else {
      giveUp(id);
      id = retry(id);
    }
    assertThat(ledger).containsSubsequence("fallback", "ship", "work", "receipt", "mail");
    ledger.clear();

    assertThat(stored(retryFrom(stored(id), step)).state()).isEqualTo(TaskState.SUCCEEDED);

    assertThat(String.join(" ", ledger)).isEqualTo(effects);
  }

  @ParameterizedTest
  @EnumSource(names = {"CHILD", "GROUP"})
  void aChildThatHasFailedAgainInARetryStillWarnsAndStaysBehindItsFallback(Work work) {
    TaskId<Object> id = start(c -> shipsInAnyCase(c, work));
    giveUp(id);
    TaskId<Object> again = tasks.retry(id);
    probe.advance(Duration.ofMinutes(1));
    assertThat(warnings(again)).singleElement().asString().contains("after the failure of 'work");
    giveUp(again);
    isMended = true;
    ledger.clear();

    retryFrom(stored(again), "ship");

    assertThat(ledger).containsExactly("ship");
  }

  @Test
  void aRetryThatHasNeverRunKnowsTheOrderOfItsKeptSteps() {
    TaskId<Object> id = start(c -> shipsInAnyCase(c, Work.DECLINED_STEP));
    TaskId<Object> unrun = acceptRetryFrom(stored(retry(id)), "mail");
    tasks.cancel(unrun);
    probe.drain();
    ledger.clear();

    retryFrom(stored(unrun), "ship");

    assertThat(ledger).containsExactly("ship", "mail");
  }

  @ParameterizedTest
  @CsvSource({"work, work ship mail", "fallback, ship mail", "mail, mail"})
  void aFallbackThatARepairHasNotReachedIsListedBehindItsWork(String step, String repeated) {
    TaskId<Object> id = start(c -> shipsInAnyCase(c, Work.DECLINED_STEP));
    TaskId<Object> repaired = retry(id);
    assertThat(probe.steps(repaired))
        .extracting(StepStatus::name)
        .containsExactly("work", "receipt", "fallback", "ship", "mail");
    ledger.clear();

    retryFrom(stored(repaired), step);

    ledger.remove("receipt");
    assertThat(String.join(" ", ledger)).isEqualTo(repeated);
  }

  @Test
  void aRetryFromAStepKeepsTheUndoOfAnEarlierFallbackThatItDoesNotReach() {
    TaskId<Object> id =
        start(
            c -> {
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

  @Test
  void stepsThatTheCodeNamesLikeTriesKeepTheirOrderInARetry() {
    TaskId<Object> id =
        start(
            c -> {
              RuntimeException failure = null;
              try {
                work(c, Work.DECLINED_STEP);
              } catch (DoNotRetry e) {
                failure = e;
              }
              List.of("poll (try 2)", "pause", "poll (try 3)").forEach(name -> book(c, name));
              if (failure != null) {
                throw failure;
              }
            });

    assertThat(probe.steps(retry(id)))
        .extracting(StepStatus::name)
        .containsExactly("work", "poll (try 2)", "pause", "poll (try 3)");
  }

  @Test
  void aFallbackThatNoRunReachesAnyMoreIsNoHandlerOfALaterFailure() {
    TaskId<Object> id =
        start(
            c -> {
              worksOrFallsBack(c);
              try {
                c.apply("card", BOOK.with("card"));
              } catch (TaskFailedException e) {
                c.step(
                    "notify",
                    Retry.times(1),
                    () -> {
                      throw new IllegalStateException("a bug");
                    });
              }
            });
    broken = List.of("card");
    resume(id);
    giveUp(id);
    broken = List.of();
    ledger.clear();

    assertThat(stored(retry(id)).state()).isEqualTo(TaskState.SUCCEEDED);

    assertThat(ledger).containsExactly("card");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNeedlessFallbackStaysLastWithoutAnEntryForEachLaterStep(boolean isDropped) {
    TaskId<Object> id =
        start(
            c -> {
              if (isDropped) {
                c.dropped("fallback");
              }
              worksOrFallsBack(c);
              for (int i = 1; i <= 2; i++) {
                book(c, "part " + i);
                c.sleep("pause " + i, Duration.ofSeconds(1));
              }
            });

    resume(id);

    assertThat(probe.steps(id))
        .extracting(StepStatus::name)
        .containsExactly("work", "part 1", "pause 1", "part 2", "pause 2", "fallback");
    assertThat(stored(id).steps().durable().story().order()).isEqualTo("2-2<999999");
  }

  @ParameterizedTest
  @CsvSource({"false, 1, refund", "false, 2, refund", "true, 1, ''"})
  void theUndoOfANeedlessFallbackRunsOnceDespiteRetriesFromAStep(
      boolean isUndone, int retries, String left) {
    broken = List.of("ship");
    TaskId<Object> id =
        start(
            c -> {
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
      tasks.fail(id, isUndone);
      probe.drain();
      id = retryFrom(stored(id), "ship");
    }
    ledger.clear();

    giveUp(id);

    assertThat(String.join(" ", ledger)).isEqualTo(left);
  }

  @ParameterizedTest
  @CsvSource({"true, ''", "false, refund"})
  void anUndoAheadOfANeedlessFallbackRunsOnceDespiteARetryFromThatFallback(
      boolean isUndone, String left) {
    TaskId<Object> id =
        start(
            c -> {
              try {
                c.step("work", Retry.times(1), () -> workOrThrow(new IllegalStateException()));
              } catch (IllegalStateException e) {
                c.undoWith("refund", BOOK.with("refund"));
                book(c, "fallback");
                throw e;
              }
              throw new IllegalStateException("a bug");
            });
    resume(id);
    probe.advance(Duration.ofDays(1)); // the task uses up its retries
    tasks.fail(id, isUndone);
    probe.drain();
    ledger.clear();

    id = retryFrom(stored(id), "fallback");
    probe.advance(Duration.ofDays(1));
    giveUp(id);

    assertThat(String.join(" ", ledger)).isEqualTo(left);
  }

  @ParameterizedTest
  @CsvSource({"false, refund 1", "true, refund 2"})
  void theInnerUndoOfAFailedStepStaysInARetryUntilTheStepCallsItAgain(
      boolean callsAgain, String refund) {
    TaskId<Object> id =
        start(
            c ->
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
        start(
            c ->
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
        start(
            c -> {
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
        start(
            c -> {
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

  @ParameterizedTest
  @CsvSource({"card, true", "card (try 2), true", "card, false"})
  void aRetryFromAnyNameOfAChildRepeatsIt(String name, boolean hasFirstTry) {
    broken = List.of("card");
    TaskId<Object> id =
        start(
            c -> {
              try {
                c.apply("card", BOOK.with("card"));
              } catch (TaskFailedException e) {
                book(c, "fallback");
                throw e;
              }
            });
    if (!hasFirstTry) {
      resume(id);
      giveUp(id);
    }
    broken = List.of();
    if (hasFirstTry) {
      resume(id);
    } else {
      id = retry(id);
    }
    ledger.clear();

    retryFrom(stored(id), name);

    assertThat(ledger).containsExactly("card");
  }

  @Test
  void theUndoIsNoStepThatARetryBeginsAtOrWarnsOf() {
    TaskId<Object> id =
        start(
            c -> {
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
    tasks.resume(id);
    probe.advance(Duration.ofMinutes(1));
  }

  private void shipsInAnyCase(TaskContext c, Work work) {
    RuntimeException failure = null;
    try {
      work(c, work);
      book(c, "receipt");
    } catch (RuntimeException e) {
      failure = e;
      book(c, "fallback");
    }
    book(c, "ship");
    if (failure != null) {
      throw failure;
    }
    book(c, "mail");
  }

  @Test
  void aStepThatARepairHasRunKeepsItsInnerUndoInARetryFromALaterStep() {
    TaskId<Object> id =
        start(
            c -> {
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
        start(
            c -> {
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
  void aTaskThatFailsWithAChildsRefusalWarnsOfThatChildsFallback() {
    innerCode =
        c -> {
          throw new DoNotRetry("declined");
        };
    TaskId<Object> id =
        start(
            c -> {
              try {
                c.apply("card", INNER.with());
              } catch (TaskFailedException e) {
                book(c, "fallback");
                throw e;
              }
            });

    assertThat(stored(id).state()).isEqualTo(TaskState.FAILED);
    assertThat(warnings(id)).singleElement().asString().contains("after the failure of 'card'");
  }

  @Test
  void allFailedMembersOfAGroupStayBehindItsFallbackAfterACancel() {
    broken = List.of("a", "b");
    TaskId<Object> id =
        start(
            c -> {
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
  @ValueSource(booleans = {true, false})
  void aChildRunsAgainIfItsHandlerHasAwaitedAnotherAndThenThrown(boolean keepsCause) {
    TaskId<Object> id =
        start(
            FAILING,
            c -> {
              try {
                work(c, Work.CHILD);
              } catch (TaskFailedException e) {
                c.apply("alert", BOOK.with("alert"));
                throw keepsCause ? e : new DoNotRetry("declined");
              }
            });
    assertThat(warnings(id).toString().contains("a plain retry runs again")).isEqualTo(!keepsCause);

    assertThat(stored(retry(id)).state()).isEqualTo(TaskState.SUCCEEDED);

    assertThat(ledger).containsExactly("alert", "work");
  }

  @ParameterizedTest
  @EnumSource
  void failedWorkDoesNotRunBehindItsFinallyBlockButFromAnEarlierStep(Work work) {
    TaskId<Object> id = start(c -> locked(c, () -> work(c, work)));
    giveUp(id);
    ledger.removeIf("other"::equals);

    TaskId<Object> again = retry(id);

    assertThat(ledger).containsExactly("lock", "unlock");
    assertThat(stored(again).isHeld()).isTrue();
    assertThat(stored(again).error().message()).contains("would run after its clean-up 'unlock'");

    giveUp(again);
    retryFrom(stored(again), "lock");
    assertThat(ledger).containsSubsequence("lock", "unlock", "lock", "work", "unlock");
  }

  @ParameterizedTest
  @EnumSource
  void failedWorkRunsAgainBehindACatchBlockThatHasRethrown(Work work) {
    TaskId<Object> id =
        start(
            c -> {
              try {
                work(c, work);
              } catch (RuntimeException e) {
                book(c, "alert");
                throw e;
              }
            });
    giveUp(id);

    assertThat(stored(retry(id)).state()).isEqualTo(TaskState.SUCCEEDED);

    assertThat(ledger).containsSubsequence("alert", "work").doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @EnumSource
  void aRetryFromAStepWarnsIfACleanUpMayHaveReversedAKeptStep(Work work) {
    TaskId<Object> id = start(c -> locked(c, () -> work(c, work)));
    giveUp(id);
    isMended = true;

    assertThat(warnings(retryFrom(stored(id), "work")))
        .singleElement()
        .asString()
        .contains("keeps the steps up to", "up to 'unlock'")
        .endsWith("retry from the reversed step");
    assertThat(warnings(retryFrom(stored(id), "lock"))).isEmpty();
  }

  @Test
  void aRetryFromAStepDoesNotWarnIfNothingHasFollowedTheFailure() {
    TaskId<Object> id =
        start(
            c -> {
              book(c, "charge");
              work(c, Work.DECLINED_STEP);
            });

    assertThat(warnings(retryFrom(stored(id), "work"))).isEmpty();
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
