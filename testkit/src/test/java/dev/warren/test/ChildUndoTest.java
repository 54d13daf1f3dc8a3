package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Signal;
import dev.warren.TaskId;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Race;
import dev.warren.worker.Subtask;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cancel meets one child that has succeeded, and one that has not begun. */
class ChildUndoTest extends UndoFixture {

  private static List<Subtask<Object>> startChildren(TaskContext c) {
    return List.of(
        c.start("charge", BOOK.with("charge").countdown(Duration.ofSeconds(1))),
        c.start("ship", BOOK.with("ship").countdown(Duration.ofDays(1))));
  }

  /** Goes on after the cancel's interrupt, so that the run's next call meets the cancel. */
  private void cancelAfterCharge(TaskContext c) {
    c.sleep("pause", Duration.ofSeconds(2));
    c.step(
        "reserve",
        () -> {
          assertThatThrownBy(() -> awaitCancel(c)).isInstanceOf(InterruptedException.class);
        });
    c.undoWith("release", BOOK.with("release"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"get", "awaitAny", "awaitFirst"})
  void aChildIsUndoneIfTheCancelledRunReachesItsWait(String wait) {
    TaskId<Object> id =
        start(
            c -> {
              List<Subtask<Object>> children = startChildren(c);
              cancelAfterCharge(c);
              switch (wait) {
                case "awaitAny" -> c.awaitAny("first", children);
                case "awaitFirst" ->
                    c.awaitFirst("first", Race.of(children.get(0)).or(children.get(1)));
                default -> {}
              }
              children.get(0).get();
              c.undoWith("refund", BOOK.with("refund"));
              c.awaitAll(children);
              ledger.add("passed a wait that only the cancel has ended");
            });
    probe.advance(Duration.ofDays(2));

    assertThat(ledger).containsExactly("charge", "refund", "release");
    assertThat(warnings(id)).isEmpty();
  }

  @Test
  void aTaskThatIsCancelledInAWaitForBothChildrenWarnsOfTheFinishedOne() {
    TaskId<Object> id = start(c -> c.awaitAll(startChildren(c)));
    probe.advance(Duration.ofMinutes(1));

    tasks.cancel(id);

    assertThat(warnings(id)).singleElement().asString().contains("'charge'").doesNotContain("ship");
  }

  @Test
  void aWarningNamesOnlyTheChildrenThatTheTaskHasNotGoneOnFrom() {
    TaskId<Object> id =
        start(
            c -> {
              Subtask<Object> seat = c.start("seat", BOOK.with("seat"));
              List<Subtask<Object>> others = startChildren(c);
              seat.get();
              c.undoWith("release", BOOK.with("release"));
              c.awaitAll(others);
            });
    probe.advance(Duration.ofMinutes(1));

    tasks.cancel(id);

    assertThat(warnings(id)).singleElement().asString().contains("'charge'").doesNotContain("seat");
  }

  @Test
  void aReplayThatFailsBetweenTwoUndoCallsWarns() {
    TaskId<Object> id =
        start(
            c -> {
              Subtask<Object> charge = startChildren(c).get(0);
              cancelAfterCharge(c);
              charge.get();
              c.undoWith("refund", BOOK.with("refund"));
              throw new IllegalStateException("before the next undoWith");
            });
    probe.advance(Duration.ofMinutes(1));

    assertThat(warnings(id)).singleElement().asString().contains("'refund'");
  }

  @Test
  void aTaskThatFailsBeforeItReadsItsChildrenWarnsOfThem() {
    TaskId<Object> id =
        start(
            c -> {
              c.awaitAll(startChildren(c));
              throw new DoNotRetry("sold out");
            });
    probe.advance(Duration.ofDays(2));

    assertThat(warnings(id)).singleElement().asString().contains("'charge', 'ship'");
  }

  @Test
  void aChoiceAmongOtherChildrenKeepsTheWarningOfAChildThatWasRead() {
    TaskId<Object> id =
        start(
            c -> {
              List<Subtask<Object>> children = startChildren(c);
              children.get(0).get();
              c.awaitAny("next", children.subList(1, 2));
              c.undoWith("refund", BOOK.with("refund"));
            });
    probe.advance(Duration.ofMinutes(1));

    tasks.cancel(id);

    assertThat(warnings(id)).singleElement().asString().contains("'charge'");
  }

  @Test
  void aQueuedTaskThatHasGoneOnFromAllItsChildrenIsCancelledWithoutAWorker() {
    Signal<Boolean> paid = Signal.of("paid", Boolean.class);
    TaskId<Object> id =
        start(
            c -> {
              c.apply("seat", BOOK.with("seat"));
              c.undoWith("release", BOOK.with("release"));
              c.awaitSignal("payment", paid);
            });
    tasks.signal(id, paid, true);
    int before = runs.get();

    tasks.cancel(id);
    probe.drain();

    assertThat(runs).hasValue(before);
    assertThat(ledger).containsExactly("seat", "release");
  }

  @Test
  void aChildThatTheTaskHasGoneOnFromCausesNoWarning() {
    TaskId<Object> id =
        start(
            c -> {
              c.apply("charge", BOOK.with("charge").countdown(Duration.ofSeconds(1)));
              c.sleep("delivery", Duration.ofDays(1));
            });
    probe.advance(Duration.ofMinutes(1));

    tasks.cancel(id);

    assertThat(ledger).containsExactly("charge");
    assertThat(warnings(id)).isEmpty();
  }
}
