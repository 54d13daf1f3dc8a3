package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Group;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.engine.task.TaskState;
import dev.warren.worker.Subtask;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;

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

    resume(id);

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

  private static TaskCall<Object> late(String entry) {
    return BOOK.with(entry).countdown(DELAY);
  }

  private static void getAll(TaskContext c, String... names) {
    List<Subtask<Object>> children =
        Stream.of(names).map(name -> c.start(name, BOOK.with(name))).toList();
    children.forEach(Subtask::get);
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
