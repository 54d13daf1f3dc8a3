package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskId;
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
        start(c -> {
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
  void aReplayThatFailsBetweenTwoUndoCallsWarns() {
    TaskId<Object> id =
        start(c -> {
          Subtask<Object> charge = startChildren(c).get(0);
          cancelAfterCharge(c);
          charge.get();
          c.undoWith("refund", BOOK.with("refund"));
          throw new IllegalStateException("before the next undoWith");
        });
    probe.advance(Duration.ofMinutes(1));

    assertThat(warnings(id))
        .singleElement()
        .asString()
        .contains("an undoWith there is not recorded");
  }

  @Test
  void aChildThatTheTaskHasGoneOnFromCausesNoWarning() {
    TaskId<Object> id =
        start(c -> {
          c.apply("charge", BOOK.with("charge").countdown(Duration.ofSeconds(1)));
          c.sleep("delivery", Duration.ofDays(1));
        });
    probe.advance(Duration.ofMinutes(1));

    tasks.cancel(id);

    assertThat(ledger).containsExactly("charge");
    assertThat(warnings(id)).isEmpty();
  }
}
