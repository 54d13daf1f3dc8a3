package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskId;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.engine.task.TaskState;
import dev.warren.schedule.Hash;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Retry;
import dev.warren.worker.Subtask;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Code that numbers its children and steps as earlier releases have numbered the later tries of a
 * child.
 */
class ChildNamesTest extends UndoFixture {
  @ParameterizedTest
  @CsvSource({"'', 2, 2 3", "'', 3, 3", "1, 2, 2 3", "2, 3, 3", "2, 2, 2 3", "2, 1, 1 2 3"})
  void aRetryFromSuchAChildRepeatsNoEarlierOne(String caught, int from, String repeated) {
    broken = List.of(caught);
    TaskId<Object> id =
        start(c -> {
          for (int i = 1; i <= 3; i++) {
            try {
              poll(c, i).get();
            } catch (TaskFailedException e) {
              c.sleep("pause " + i, Duration.ZERO);
            }
          }
        });
    broken = List.of();
    ledger.clear();

    acceptRetryFrom(stored(id), name(from));
    probe.drain();

    assertThat(String.join(" ", ledger)).isEqualTo(repeated);
  }

  @ParameterizedTest
  @CsvSource({"1, resume, 1 2 3", "2, resume, 2 3", "3, resume, 3", "2, retry, 2 3"})
  void aRepairStartsTheFailedOneAgain(String failed, String repair, String effects) {
    broken = List.of(failed);
    TaskId<Object> id = start(this::pollsThrice);
    broken = List.of();
    ledger.clear();

    if (repair.equals("resume")) {
      tasks.resume(id);
    } else {
      tasks.fail(id, true);
      id = tasks.retry(id);
    }
    probe.drain();

    assertThat(stored(id).state()).isEqualTo(TaskState.SUCCEEDED);
    assertThat(String.join(" ", ledger)).isEqualTo(effects);
  }

  @Test
  void aStepThatIsNamedAsATryKeepsItsKeyAndItsNameForARetry() {
    TaskId<Object> id =
        start(c -> {
          c.apply("poll", BOOK.with("1"));
          c.step("poll (try 3)", () -> ledger.add(c.idempotencyKey()));
        });
    UUID key = Hash.uuid(stored(id).id(), "step\npoll (try 3)");
    assertThat(ledger).containsExactly("1", key.toString());

    acceptRetryFrom(stored(id), "poll (try 3)");
    probe.drain();

    assertThat(ledger).hasSize(3).containsOnlyOnce("1");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void awaitAnyReturnsTheOneThatHasEnded(int first) {
    start(c -> {
      Subtask<Object> slow = c.start(name(first), BOOK.with("slow").countdown(Duration.ofDays(1)));
      ledger.add(c.awaitAny("either", List.of(slow, poll(c, first + 1))).name());
    });

    assertThat(ledger).containsExactly(String.valueOf(first + 1), name(first + 1));
  }

  @Test
  void aDurableOneDoesNotContinueTheOneBeforeIt() {
    innerCode =
        c -> {
          c.step("book", () -> ledger.add("booked"));
          throw new DoNotRetry("declined");
        };

    start(c -> {
      for (int i = 1; i <= 3; i++) {
        try {
          c.apply(name(i), INNER.with());
        } catch (TaskFailedException e) {
          c.sleep("pause " + i, Duration.ZERO);
        }
      }
    });

    assertThat(ledger).containsExactly("booked", "booked", "booked");
  }

  @Test
  void aFailedStepIsNotListedAsAWaitingChild() {
    TaskId<Object> id =
        start(c -> {
          poll(c, 2).get();
          fails(c, name(3));
        });

    assertThat(tasks.steps(id)).map(step -> step.kind()).containsExactly("child", "step");
  }

  @Test
  void aRetryFromAFailedStepDoesNotRepeatAChildThatIsNumberedAlike() {
    TaskId<Object> id =
        start(c -> {
          poll(c, 2).get();
          fails(c, name(3));
        });
    tasks.fail(id, false);

    acceptRetryFrom(stored(id), name(3));
    probe.drain();

    assertThat(ledger).containsExactly("2", name(3), name(3));
  }

  @Test
  void aResumeGivesAStepBehindSuchChildrenItsTriesOnce() {
    TaskId<Object> id =
        start(c -> {
          poll(c, 1).get();
          poll(c, 2).get();
          fails(c, name(3));
        });
    ledger.clear();

    tasks.resume(id);
    probe.advance(Duration.ofSeconds(1));

    assertThat(ledger).containsExactly(name(3));
    assertThat(stored(id).isHeld()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFallbackThatIsNamedAsTheNextTryOfItsChildIsNoTryOfIt(boolean failsFirst) {
    broken = failsFirst ? List.of("1", "2") : List.of("1");
    TaskId<Object> id =
        start(c -> {
          try {
            c.apply("poll", BOOK.with("1"));
          } catch (TaskFailedException e) {
            poll(c, 2).get();
            c.undoWith("reverse", BOOK.with("reversed"));
          }
          fails(c, "end");
        });
    if (failsFirst) {
      broken = List.of();
      tasks.resume(id);
      probe.drain();
    }

    tasks.fail(id, true);
    probe.drain();

    assertThat(String.join(" ", ledger))
        .isEqualTo(failsFirst ? "1 2 2 end reversed" : "1 2 end reversed");
  }

  @Test
  void aFailedStepThatIsNamedAsTheNextTryOfAChildDoesNotRepeatIt() {
    TaskId<Object> id =
        start(c -> {
          c.apply("poll", BOOK.with("1"));
          fails(c, name(2));
        });

    tasks.resume(id);
    probe.advance(Duration.ofSeconds(1));

    assertThat(ledger).containsExactly("1", name(2), name(2));
  }

  @Test
  void aChildThatIsNamedAsAFailedTryOfAnotherDoesNotGetItsFailure() {
    broken = List.of("1");
    TaskId<Object> id =
        start(c -> {
          c.apply("poll", BOOK.with("1"));
          poll(c, 2).get();
        });
    for (List<String> faults : List.of(broken, List.<String>of())) {
      broken = faults;
      tasks.resume(id);
      probe.advance(Duration.ofMinutes(1));
    }

    assertThat(ledger).containsExactly("1", "1", "1", "2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChildBehindAStepWithTheNameOfItsNextTryIsResumed(boolean isChild) {
    broken = List.of("1");
    TaskId<Object> id =
        start(c -> {
          if (isChild) {
            poll(c, 2).get();
          } else {
            c.step(name(2), () -> ledger.add("2"));
          }
          c.apply("poll", BOOK.with("1"));
        });
    broken = List.of();

    tasks.resume(id);
    probe.advance(Duration.ofSeconds(1));

    assertThat(ledger).containsExactly("2", "1", "1");
    assertThat(stored(id).state()).isEqualTo(TaskState.SUCCEEDED);
  }

  @Test
  void noNameCollidesWithALaterTry() {
    broken = List.of("1");
    TaskId<Object> id =
        start(c -> {
          c.apply("poll", BOOK.with("1"));
          poll(c, 2).get();
        });
    broken = List.of();

    tasks.resume(id);
    probe.advance(Duration.ofSeconds(1));

    assertThat(stored(id).state()).isEqualTo(TaskState.SUCCEEDED);
    assertThat(ledger).containsExactly("1", "1", "2");
  }

  @Test
  void aRetryListsOnlyTheTryOfAChildThatHasSucceeded() {
    broken = List.of("card");
    TaskId<Object> id =
        start(c -> {
          c.apply("card", BOOK.with("card"));
          fails(c, "end");
        });
    broken = List.of();
    tasks.resume(id);
    probe.drain();
    tasks.fail(id, false);

    id = tasks.retry(id);
    probe.drain();

    assertThat(tasks.steps(id)).map(step -> step.name()).containsExactly("card", "end");
    assertThat(ledger).containsExactly("card", "card", "end", "end");
  }

  private void fails(TaskContext c, String step) {
    c.step(
        step,
        Retry.times(1),
        () -> {
          ledger.add(step);
          throw new IllegalStateException("a bug");
        });
  }

  private void pollsThrice(TaskContext c) {
    for (int i = 1; i <= 3; i++) {
      poll(c, i).get();
    }
  }

  private static Subtask<Object> poll(TaskContext c, int number) {
    return c.start(name(number), BOOK.with(String.valueOf(number)));
  }

  private static String name(int number) {
    return "poll (try " + number + ")";
  }
}
