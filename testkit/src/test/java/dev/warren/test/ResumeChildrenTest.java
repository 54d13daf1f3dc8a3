package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.RepairChoice;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.Workflows;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.step.LaterSteps;
import dev.warren.worker.Race;
import dev.warren.worker.Subtask;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One resume gives each child that was started before it one more try, if its parent needs it. */
class ResumeChildrenTest extends UndoFixture {
  private static final Duration DELAY = Duration.ofMinutes(30);

  @Test
  void oneResumeStartsAllFailedChildrenAgain() {
    TaskId<Object> id = hold(c -> getAll(c, "a", "ok", "b", "c"), "a", "b", "c");

    resume(id);

    assertSucceeded(id, "a", "b", "c");
  }

  @Test
  void oneResumeStartsTheFailedMembersOfAllGroupsAgain() {
    TaskId<Object> id =
        hold(
            c -> {
              var first = c.start("first", Group.of(List.of(BOOK.with("a"), BOOK.with("ok"))));
              var second = c.start("second", Group.of(List.of(BOOK.with("b"), BOOK.with("c"))));
              first.forEach(Subtask::get);
              second.forEach(Subtask::get);
            },
            "a",
            "b",
            "c");

    resume(id);

    assertSucceeded(id, "a", "b", "c");
  }

  @Test
  void theResumeAfterABugOfTheParentCountsForItsChild() {
    TaskId<Object> id =
        hold(
            c -> {
              Subtask<Object> child = c.start("a", BOOK.with("a"));
              c.step("own", () -> new Orders().book("own"));
              child.get();
            },
            "a",
            "own");

    resume(id);

    assertSucceeded(id, "own", "a");
  }

  @Test
  void aCatchBlockThatRethrowsRunsOnce() {
    TaskId<Object> id =
        hold(
            c -> {
              try {
                getAll(c, "a", "b");
              } catch (RuntimeException e) {
                c.step("alert", () -> ledger.add("alert"));
                throw e;
              }
            },
            "a",
            "b");

    keepLaterSteps(id);

    assertSucceeded(id, "a", "b");
  }

  @Test
  void aChildThatIsStillBrokenGetsOneTryForEachResume() {
    TaskId<Object> id = hold(c -> getAll(c, "a", "b"), "a", "b");

    resume(id, "b");
    assertHeld(id, "a", "b");

    resume(id, "b");
    assertHeld(id, "b");
  }

  @Test
  void aChildThatFailsOnlyAfterTheResumeGetsOneMoreTry() {
    TaskId<Object> id =
        hold(
            c ->
                List.of(c.start("a", BOOK.with("a")), c.start("b", late("b")))
                    .forEach(Subtask::get),
            "a");

    resume(id, "b");

    assertHeld(id, "a", "b", "b");
  }

  @Test
  void aChildThatIsStartedAfterTheResumeGetsNoMoreTry() {
    TaskId<Object> id = hold(c -> List.of("a", "b").forEach(name -> getAll(c, name)), "a");

    resume(id, "b");

    assertHeld(id, "a", "b");
  }

  @Test
  void aResumeDoesNotCountForTheNextRound() {
    TaskId<Object> id =
        hold(
            c -> {
              getAll(c, c.step("name", String.class, () -> ledger.isEmpty() ? "a" : "b"));
              c.continueAs(ORDER.with());
            },
            "a");

    resume(id, "b");

    assertHeld(id, "a", "b");
  }

  @Test
  void aFailureThatTheCodeHandlesDoesNotRunAgain() {
    TaskId<Object> id =
        hold(
            c -> {
              Subtask<Object> optional = c.start("b", BOOK.with("b"));
              getAll(c, "a");
              try {
                optional.get();
              } catch (RuntimeException e) {
                getAll(c, "fallback");
              }
            },
            "a",
            "b");

    resume(id);

    assertSucceeded(id, "a", "fallback");
  }

  @Test
  void aCancelledChildHoldsItsParentBeforeItRunsAgain() {
    AtomicReference<TaskId<Object>> unwanted = new AtomicReference<>();
    TaskId<Object> id =
        hold(
            c -> {
              Subtask<Object> child = c.start("b", late("b"));
              unwanted.set(child.id());
              getAll(c, "a");
              child.get();
            },
            "a");
    tasks.cancel(unwanted.get());

    resume(id);

    assertHeld(id, "a");
  }

  @Test
  void aHandlerThatRunsAfterTheResumeHoldsTheTaskBeforeItsChildRunsAgain() {
    TaskId<Object> id =
        hold(
            c -> {
              Subtask<Object> child = c.start("b", BOOK.with("b"));
              getAll(c, "a");
              try {
                child.get();
              } catch (RuntimeException e) {
                getAll(c, "refund");
                throw e;
              }
            },
            "a",
            "b");

    resume(id);

    assertHeld(id, "a", "refund");
  }

  @Test
  void childrenThatTheCodeAnswersWithItsOwnExceptionRunAgainOnlyByChoice() {
    TaskId<Object> id =
        hold(
            c -> {
              List<String> errors = errorsOf(c, "a", "ok", "b");
              if (!errors.isEmpty()) {
                throw new IllegalStateException(errors.toString());
              }
            },
            "a",
            "b");

    assertThat(probe.rehearse().findings()).isEmpty();

    resume(id);
    assertThat(ledger).isEmpty();
    assertThat(stored(id).error().message()).contains("resume with keep");

    tasks.resume(id, RepairChoice.keepLaterSteps());
    probe.advance(DELAY);
    assertSucceeded(id, "a", "b");
  }

  @Test
  void aChildDoesNotRunAgainForABugBehindItsFallback() {
    TaskId<Object> id =
        hold(
            c -> {
              errorsOf(c, "a").forEach(error -> c.step("fallback", () -> {}));
              throw new IllegalStateException("a bug");
            },
            "a");

    resume(id);

    assertHeld(id);
  }

  @Test
  void aTaskNeedsAChoiceIfItsCleanUpLiesWhollyAmongOtherThreads() {
    TaskId<Object> id =
        hold(
            c ->
                CompletableFuture.runAsync(() -> c.step("a", () -> new Orders().book("a")))
                    .whenCompleteAsync((done, failure) -> c.step("unlock", () -> {}))
                    .join(),
            "a");

    assertThat(stored(id).undecided()).isEqualTo(new LaterSteps("a", List.of("unlock")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTaskNeedsAChoiceIfItsThreadHasRunAStepAfterTheFailureOfAnotherThread(boolean isChild) {
    TaskId<Object> id =
        hold(
            c -> {
              Runnable job =
                  isChild
                      ? c.start("a", BOOK.with("a"))::get
                      : () -> c.step("a", () -> new Orders().book("a"));
              try {
                CompletableFuture.runAsync(job).join();
              } finally {
                c.step("unlock", () -> {});
              }
            },
            "a");

    assertThat(stored(id).undecided()).isEqualTo(new LaterSteps("a", List.of("unlock")));
  }

  @Test
  void aFailedChildIsListedOnce() {
    TaskId<Object> id = hold(c -> getAll(c, "a"), "a");

    assertThat(tasks.steps(id))
        .map(step -> step.name() + " " + step.kind() + " " + step.state())
        .containsExactly("a child FAILED");
    assertThat(warnings(id)).isEmpty();
  }

  @Test
  void theFailedWinnerOfARaceRunsAgain() {
    TaskId<Object> id =
        hold(
            c -> {
              Subtask<Object> child = c.start("a", BOOK.with("a"));
              if (c.awaitFirst("race", Race.of(child)).is(child)) {
                child.get();
              }
            },
            "a");

    resume(id);

    assertSucceeded(id, "a");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void childrenDoNotRunBehindAStepThatHasFollowedTheWaitForThem(int count) {
    TaskId<Object> id =
        hold(
            c -> {
              var children = c.start("a", Group.of(Collections.nCopies(count, BOOK.with("a"))));
              c.awaitAll(children);
              c.step("unlock", () -> {});
              children.forEach(Subtask::get);
            },
            "a");

    assertThat(stored(id).undecided().steps()).containsExactly("unlock");
    assertHeld(failAndRetry(id));
  }

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void theNextTryOfAChildTakesItsPlaceAtAStrictKey(boolean isWorkflow, boolean isRetry) {
    TaskCall<Object> child = isWorkflow ? Workflows.call(Chain.of(strict("a"))) : strict("a");
    TaskId<Object> id = hold(c -> c.apply("a", child), "a");
    tasks.enqueue(strict("next"));
    resume(id, "a");
    assertHeld(id, "a");

    if (isRetry) {
      id = failAndRetry(id);
    } else {
      resume(id);
    }

    assertThat(ledger).containsExactly("a", "next");
    assertThat(stored(id).state()).isEqualTo(TaskState.SUCCEEDED);
  }

  @Test
  void theChildOfARetryTakesTheStrictKeyFromALaterTry() {
    TaskId<Object> id =
        hold(
            c -> {
              Subtask<Object> child = c.start("a", strict("a"));
              c.step("own", () -> new Orders().book("own"));
              try {
                child.get();
              } catch (RuntimeException e) {
                c.step("alert-" + child.id(), () -> {});
                throw e;
              }
            },
            "a");
    tasks.resume(id, RepairChoice.keepLaterSteps());
    probe.advance(DELAY);
    TaskId<Object> retry = failAndRetry(id);

    keepLaterSteps(retry);

    assertSucceeded(retry, "a");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aRetryThatBeginsAnewTakesTheStrictKeyOfAFailedDescendant(int depth) {
    TaskId<Object> id =
        hold(
            c -> {
              c.undoWith("refund", BOOK.with("refund"));
              c.apply("chain", nested(depth));
            },
            "a");
    tasks.enqueue(strict("next"));
    resume(id, "a");
    tasks.fail(id, true);
    probe.drain();

    failAndRetry(id);

    assertThat(ledger).hasSize(depth + 2).endsWith("ok", "a", "next");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void noMemberOfAChildWorkflowThatHasSucceededRunsAgain(int depth) {
    TaskId<Object> id = hold(c -> c.apply("chain", nested(depth)), "a");

    resume(id, "a");
    assertHeld(id, "a");

    assertSucceeded(failAndRetry(id), "a");
  }

  @Test
  void aChordThatRunsAgainGetsItsWholeTimeAgain() {
    var members = Group.of(List.of(BOOK.with("ok"), BOOK.with("a")));
    var chord = Chord.of(members, COUNT.with()).waitAtMost(Duration.ofMinutes(1));
    TaskId<Object> id = hold(c -> c.apply("chord", Workflows.call(chord)), "a");

    resume(id);

    assertSucceeded(id, "a");
  }

  @Test
  void anotherTasksChildWaitsBehindAStoppedKey() {
    ThrowingConsumer<TaskContext> code = c -> c.apply("a", strict("a"));
    hold(code, "a");

    start(code);

    assertThat(ledger).containsExactly("a");
  }

  @Test
  void oneBulkOperationMakesAChoiceForAllTasksThatHaveItsStep() {
    ThrowingConsumer<TaskContext> code =
        c -> {
          c.step("lock", () -> ledger.add("lock"));
          try {
            getAll(c, "a");
          } finally {
            c.step("unlock", () -> ledger.add("unlock"));
          }
        };
    hold(code, "a");
    hold(code, "a");
    broken = List.of();
    ledger.clear();
    TaskQuery held = TaskQuery.all().held();

    assertThat(tasks.resumeAll(held).skipped()).containsEntry("needs-choice", 2L);
    assertThat(tasks.resumeAll(held, RepairChoice.from("lokc")).skipped())
        .containsEntry("no-such-step", 2L);
    assertThat(tasks.resumeAll(held, RepairChoice.from("lock")).changed()).isEqualTo(2);

    probe.drain();
    assertThat(ledger).containsExactlyInAnyOrder("lock", "a", "unlock", "lock", "a", "unlock");
  }

  @Test
  void aResumeFromAStepTakesTheStrictKeyOfItsFailedChildAndCancelsRunningOnes() {
    TaskId<Object> id =
        hold(
            c -> {
              c.apply("lock", strict("lock"));
              Subtask<Object> slow = c.start("slow", late("slow"));
              c.apply("a", strict("a"));
              slow.get();
            },
            "a");
    tasks.enqueue(strict("next"));
    broken = List.of();
    ledger.clear();

    tasks.resume(id, RepairChoice.from("lock"));
    probe.advance(DELAY.multipliedBy(2));

    assertThat(ledger).containsExactly("lock", "a", "next", "slow");
    assertThat(stored(id).state()).isEqualTo(TaskState.SUCCEEDED);
  }

  @Test
  void aHeldTaskThatIsCancelledIsReplayedAndUndoneInsideItsOrderedKey() {
    broken = List.of("a");
    innerCode =
        c -> {
          c.undoWith("refund", BOOK.with("refund"));
          getAll(c, "a");
        };
    TaskId<Object> id = tasks.enqueue(INNER.with().key("account").inOrder());
    tasks.enqueue(BOOK.with("next").key("account").inOrder());
    probe.advance(DELAY);

    tasks.cancel(id);
    probe.drain();

    assertThat(ledger).containsExactly("a", "refund", "next");
    assertThat(warnings(id)).isEmpty();
  }

  private void keepLaterSteps(TaskId<Object> id) {
    broken = List.of();
    ledger.clear();
    tasks.resume(id, RepairChoice.keepLaterSteps());
    probe.advance(DELAY);
  }

  private TaskId<Object> failAndRetry(TaskId<Object> id) {
    tasks.fail(id, false);
    broken = List.of();
    ledger.clear();
    TaskId<Object> retry = tasks.retry(id);
    probe.advance(DELAY);
    return retry;
  }

  private static List<String> errorsOf(TaskContext c, String... names) {
    List<String> errors = new ArrayList<>();
    for (Subtask<Object> child : startAll(c, names)) {
      try {
        child.get();
      } catch (RuntimeException e) {
        errors.add(e.getMessage());
      }
    }
    return errors;
  }

  private static TaskCall<Object> nested(int depth) {
    return depth == 0
        ? strict("a")
        : Workflows.call(Chain.of(BOOK.with("ok")).thenOnly(nested(depth - 1)));
  }

  private static TaskCall<Object> late(String entry) {
    return BOOK.with(entry).countdown(DELAY);
  }

  private static void getAll(TaskContext c, String... names) {
    startAll(c, names).forEach(Subtask::get);
  }

  private static List<Subtask<Object>> startAll(TaskContext c, String... names) {
    return Stream.of(names).map(name -> c.start(name, BOOK.with(name))).toList();
  }

  private TaskId<Object> hold(ThrowingConsumer<TaskContext> code, String... failing) {
    broken = List.of(failing);
    TaskId<Object> id = start(code);
    probe.advance(Duration.ofMinutes(5));
    assertThat(stored(id).isHeld()).isTrue();
    return id;
  }

  private void resume(TaskId<Object> id, String... stillFailing) {
    broken = List.of(stillFailing);
    ledger.clear();
    tasks.resume(id);
    probe.advance(DELAY.multipliedBy(4));
  }

  private void assertSucceeded(TaskId<Object> id, String... callsSinceResume) {
    assertThat(ledger).containsExactlyInAnyOrder(callsSinceResume);
    assertThat(stored(id).state()).isEqualTo(TaskState.SUCCEEDED);
  }

  private void assertHeld(TaskId<Object> id, String... callsSinceResume) {
    assertThat(ledger).containsExactly(callsSinceResume);
    assertThat(stored(id).isHeld()).isTrue();
  }
}
