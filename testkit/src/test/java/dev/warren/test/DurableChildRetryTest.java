package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.Workflows;
import dev.warren.engine.task.TaskState;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A durable child that runs again with its parent is treated as in a retry of its own. */
class DurableChildRetryTest extends UndoFixture {
  private volatile boolean hasUndo;
  private volatile TaskId<Object> child;

  @BeforeEach
  void chargeAndFailToShip() {
    broken = List.of("ship", "refund");
    innerCode =
        c -> {
          child = TaskId.of(c.id());
          c.step("charge", () -> ledger.add("charge"));
          if (hasUndo) {
            c.undoWith("refund", BOOK.with("refund"));
          }
          c.apply("ship", BOOK.with("ship"));
        };
  }

  @ParameterizedTest
  @ValueSource(strings = {"alone", "in a chain"})
  void aRetryKeepsTheStepsOfTheChild(String shape) {
    TaskId<Object> id = start(c -> call(c, shape));

    for (List<String> failing : List.of(broken, List.<String>of())) {
      tasks.cancel(child);
      settle();
      tasks.cancel(id);
      settle();
      broken = failing;
      id = tasks.retry(id);
      settle();
    }

    assertSucceeded(id, "charge", "ship", "ship", "ship");
  }

  @ParameterizedTest
  @ValueSource(strings = {"alone", "in a chain"})
  void aResumeKeepsTheStepsOfTheChild(String shape) {
    TaskId<Object> id = start(c -> call(c, shape));
    tasks.cancel(child);
    settle();

    repair();

    assertSucceeded(id, "charge", "ship", "ship");
  }

  @ParameterizedTest
  @ValueSource(strings = {"alone", "in a chain"})
  void aRetryIsRefusedUntilTheChildIsUndone(String shape) {
    hasUndo = true;
    TaskId<Object> id = start(c -> call(c, shape));
    tasks.cancel(id);
    settle();

    assertThatThrownBy(() -> tasks.retry(id)).hasMessageContainingAll(child.toString(), "is HELD");

    repair();
    TaskId<Object> retry = tasks.retry(id);
    settle();
    assertSucceeded(retry, "charge", "ship", "refund", "refund", "charge", "ship");
  }

  @ParameterizedTest
  @ValueSource(strings = {"alone", "in a chain"})
  void aResumeIsHeldUntilTheChildIsUndone(String shape) {
    hasUndo = true;
    TaskId<Object> id = start(c -> call(c, shape));
    tasks.cancel(child);
    settle();

    tasks.resume(id);
    settle();

    assertThat(ledger).containsExactly("charge", "ship", "refund");
    assertThat(stored(id).error().message()).contains(child.toString(), "is HELD");
    repair();
    repair();
    assertSucceeded(id, "charge", "ship", "refund", "refund", "charge", "ship");
  }

  private static void call(TaskContext c, String shape) {
    TaskCall<Object> inner = INNER.with();
    c.apply("inner", shape.equals("in a chain") ? Workflows.call(Chain.of(inner)) : inner);
  }

  private void repair() {
    broken = List.of();
    probe.resumeHeld();
    settle();
  }

  private void settle() {
    probe.advance(Duration.ofMinutes(5));
  }

  private void assertSucceeded(TaskId<Object> id, String... effects) {
    assertThat(ledger).containsExactly(effects);
    assertThat(stored(id).state()).isEqualTo(TaskState.SUCCEEDED);
  }
}
