package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.RepairChoice;
import dev.warren.TaskId;
import dev.warren.worker.Retry;
import dev.warren.worker.TaskContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which steps of a retry keep their idempotency keys. */
@Timeout(120)
class StepKeysTest extends UndoFixture {
  private final Map<String, List<String>> keys = new HashMap<>();

  private void note(String step, TaskContext c) {
    keys.computeIfAbsent(step, first -> new ArrayList<>()).add(c.idempotencyKey());
  }

  private void cutOff(String step, TaskContext c) throws InterruptedException {
    note(step, c);
    tasks.cancel(TaskId.of(c.id()));
    throw new InterruptedException();
  }

  private void noteOrFail(String step, TaskContext c) {
    c.step(
        step,
        Retry.times(1),
        () -> {
          note(step, c);
          if (broken.contains(step)) {
            throw new IllegalStateException("a bug");
          }
        });
  }

  private TaskId<Object> retried(TaskId<Object> id) {
    TaskId<Object> next = tasks.retry(id);
    probe.drain();
    return next;
  }

  private long distinct(String step, int runs) {
    assertThat(keys.get(step)).hasSize(runs);
    return keys.getOrDefault(step, List.of()).stream().distinct().count();
  }

  @Test
  void aStepThatWasCutOffKeepsItsKeyInEachRetryAndAnUndoneOneGetsANewOne() {
    TaskId<Object> id =
        start(c -> {
          c.step("reserve", () -> note("reserve", c));
          c.undoWith("release", BOOK.with("release"));
          c.step("charge", () -> cutOff("charge", c));
        });

    for (int retries = 0; retries < 2; retries++) {
      id = retried(id);
      tasks.resume(id, RepairChoice.keepLaterSteps());
      probe.drain();
    }

    assertThat(distinct("charge", 3)).isOne();
    assertThat(distinct("reserve", 3)).isEqualTo(3);
  }

  @Test
  void aStepWhoseOwnUndoHasRunGetsANewKey() {
    retried(
        start(c ->
            c.step(
                "charge",
                () -> {
                  c.undoWith("refund", BOOK.with("refund"));
                  cutOff("charge", c);
                })));

    assertThat(ledger).contains("refund");
    assertThat(distinct("charge", 2)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPersonChoosesTheKeyOfAStepWhoseUndoMayHaveStoodBeforeIt(boolean wasReversed) {
    TaskId<Object> id =
        retried(
            start(c -> {
              c.step("reserve", () -> note("reserve", c));
              c.undoWith("refund", BOOK.with("refund"));
              c.step("charge", () -> cutOff("charge", c));
            }));
    assertThatThrownBy(() -> tasks.resume(id)).hasMessageContaining("since 'charge' was tried");

    tasks.resume(id, wasReversed ? RepairChoice.from("charge") : RepairChoice.keepLaterSteps());
    probe.drain();

    assertThat(distinct("charge", 2)).isEqualTo(wasReversed ? 2 : 1);
  }

  @Test
  void keepingAKeyIsNoConsentToRepeatAStepBehindItsCleanUp() {
    broken = List.of("unlock");
    TaskId<Object> first =
        start(c -> {
          c.step("lock", () -> {});
          c.undoWith("release", BOOK.with("release"));
          try {
            noteOrFail("work", c);
          } finally {
            noteOrFail("unlock", c);
          }
        });
    tasks.fail(first, true);
    probe.drain();
    broken = List.of("work");
    TaskId<Object> id = retried(first);
    broken = List.of();

    tasks.resume(id, RepairChoice.keepLaterSteps());
    probe.drain();

    assertThat(distinct("unlock", 2)).isOne();
    assertThat(keys.get("work")).hasSize(2);
    assertThatThrownBy(() -> tasks.resume(id)).hasMessageContaining("'unlock' after 'work'");
  }

  @Test
  void aStepThatIsRepeatedOnRequestGetsANewKey() {
    TaskId<Object> id =
        start(c -> {
          c.step("mail", () -> note("mail", c));
          c.step("charge", () -> cutOff("charge", c));
        });

    var _ = acceptRetryFrom(stored(retried(id)), "mail");
    probe.drain();

    assertThat(distinct("mail", 2)).isEqualTo(2);
    assertThat(distinct("charge", 3)).isOne();
  }
}
