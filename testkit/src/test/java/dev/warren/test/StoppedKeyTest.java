package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.Group;
import dev.warren.TaskId;
import dev.warren.Workflows;
import dev.warren.engine.db.Database;
import dev.warren.engine.flow.Admission;
import dev.warren.engine.task.TaskState;
import dev.warren.worker.TaskContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;

/** A key that a child has stopped admits the undo and the retry of its ancestors, and no other. */
class StoppedKeyTest extends UndoFixture {
  private static final Duration HOUR = Duration.ofHours(1);

  @ParameterizedTest
  @ValueSource(strings = {"single", "group", "chain"})
  void aRetryThatBeginsAnewRepeatsItsCallsBeforeAnyOtherTask(String shape) {
    TaskId<Object> id = stopAtC(c -> callAll(c, shape));

    retry(id);

    assertThat(ledger).containsExactly("a", "b", "c", "next");
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "group", "chain"})
  void aRetryThatFailsEarlierStopsTheKeyThere(String shape) {
    TaskId<Object> second = retry(stopAtC(c -> callAll(c, shape)), "b");
    assertThat(ledger).containsExactly("a", "b");
    TaskId<Object> third = retry(second, "a");
    assertThat(ledger).containsExactly("a");

    retry(third);

    assertThat(ledger).containsExactly("a", "b", "c", "next");
  }

  private TaskId<Object> failedChild() {
    return probe.tasks("task:book state:failed").get(0).id();
  }

  @Test
  void aParentThatStillAwaitsTheSiblingsTakesTheRetryInPlaceOfTheFailure() {
    broken = List.of("a");
    TaskId<Object> id =
        start(c -> {
          try {
            c.apply("all", Group.of(List.of(strict("a"), strict("b"))));
          } catch (RuntimeException e) {
            c.apply("fallback", BOOK.with("fallback"));
          }
        });
    broken = List.of();

    tasks.retry(failedChild());
    probe.drain();

    assertThat(ledger).containsExactly("a", "a", "b");
    assertThat(stored(id).state()).isEqualTo(TaskState.SUCCEEDED);
  }

  @Test
  void theRetryOfAChildIsRefusedIfItsWaitingParentMayHaveHandledTheFailure() {
    broken = List.of("a");
    start(c -> {
      try {
        c.apply("a", strict("a"));
      } catch (RuntimeException e) {
        c.apply("fallback", strict("fallback"));
      }
    });

    assertThatThrownBy(() -> tasks.retry(failedChild())).hasMessageContaining("Skip this task");
  }

  @Test
  void theResumeOfSuchARetryKeepsTheOrder() {
    TaskId<Object> retry = retry(stopAtC(c -> callAll(c, "chain")), "a");
    broken = List.of();

    tasks.resume(retry);
    probe.drain();

    assertThat(ledger).containsExactly("a", "a", "b", "c", "next");
  }

  @Test
  void theRepeatedCallMayHaveOtherArguments() {
    TaskId<Object> id = stopAtC(c -> c.apply("c", strict(broken.isEmpty() ? "changed" : "c")));

    retry(id);

    assertThat(ledger).containsExactly("changed", "next");
  }

  @Test
  void theKeyStaysStoppedIfTheRetryDoesNotRepeatTheCall() {
    TaskId<Object> id =
        stopAtC(c -> {
          String name = c.step("name", String.class, () -> broken.isEmpty() ? "other" : "c");
          c.apply(name, strict(name));
        });

    retry(id);

    assertThat(ledger).containsExactly("other");
  }

  @Test
  void anUndoCallRunsWhileTheKeyStaysStopped() {
    TaskId<Object> id =
        stopAtC(c -> {
          c.undoWith("refund", strict("refund"));
          c.apply("c", strict("c"));
        });

    undo(id);

    assertThat(ledger).containsExactly("c", "refund");
    retry(id);
    assertThat(ledger).containsExactly("c", "next");
  }

  @Test
  void theUndoOfASiblingDoesNotKeepTheRetryFromTheKey() {
    innerCode =
        c -> {
          c.undoWith("refund", strict("refund"));
          c.sleep("wait", HOUR.multipliedBy(9));
        };
    TaskId<Object> id =
        stopAtC(c -> {
          c.start("sibling", INNER.with());
          c.apply("c", strict("c"));
        });

    undo(id);

    assertThat(ledger).containsExactly("c", "refund");
    retry(id);
    assertThat(ledger).containsExactly("c", "next");
  }

  @Test
  void anUndoCallThatAnEarlierReleaseHasLeftWaitingRunsAfterTheMigration() throws IOException {
    TaskId<Object> id =
        stopAtC(c -> {
          c.undoWith("refund", strict("refund"));
          c.apply("c", strict("c"));
        });
    setParentOfC(UUID.randomUUID()); // such an engine sees no relation
    undo(id);
    setParentOfC(stored(id).id());
    assertThat(ledger).containsExactly("c");

    String migration =
        new ClassPathResource("dev/warren/engine/migration/V39__review_of_stopped_keys.sql")
            .getContentAsString(StandardCharsets.UTF_8);
    probe
        .lookUps()
        .rig()
        .ask(Database.class, store -> store.write(() -> store.sql(migration).update()));
    probe
        .lookUps()
        .rig()
        .ask(
            Admission.class,
            admission -> {
              admission.wake(false); // as the start of an engine does
              return true;
            });
    probe.drain();

    assertThat(ledger).containsExactly("c", "refund");
  }

  private void setParentOfC(UUID parent) {
    String sql = "update task set parent_id = ? where parent_step = 'c'";
    probe
        .lookUps()
        .rig()
        .ask(Database.class, store -> store.write(() -> store.sql(sql).param(parent).update()));
  }

  @Test
  void aFailedUndoCallStopsTheUndoCallsBehindIt() {
    TaskId<Object> id =
        stopAtC(c -> {
          c.undoWith("second", strict("second"));
          c.undoWith("first", strict("first"));
          c.apply("c", strict("c"));
        });
    broken = List.of("first");

    undo(id);

    assertThat(ledger).containsExactly("c", "first");
  }

  @Test
  void theExpiryOfAFailedTaskThatHasYieldedDoesNotFreeItsKey() {
    TaskId<Object> id =
        stopAtC(c -> {
          c.apply("a", strict("a"));
          c.apply("c", strict("c").expiresAt(c.now("now").plus(HOUR.multipliedBy(5))));
        });
    TaskId<Object> second = retry(id, "a");
    probe.advance(HOUR.multipliedBy(5));

    retry(second);

    assertThat(ledger).containsExactly("a", "c", "next");
  }

  @Test
  void aLaterCallDoesNotPassTheFailureBelowAChildThatTheRetryKeeps() {
    broken = List.of("c");
    TaskId<Object> id =
        start(c -> {
          if (c.name().equals("failing")) {
            c.awaitAll(List.of(c.start("c", strict("c"))));
          } else {
            c.apply("tolerant", FAILING.with());
            c.apply("later", strict("later"));
          }
        });

    retry(id);

    assertThat(ledger).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void afterAnyRepairsTheCallsRunInOrderAndBeforeTheOtherTask(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> calls = List.of("a", "b", "c", "next");
    TaskId<Object> id = stopAtC(c -> callAll(c, seed % 2 == 0 ? "single" : "chain"));
    int failed = 2;
    for (int left = 8; left >= 0; left--) {
      int repair = random.nextInt(3);
      int first = repair == 0 ? 0 : failed;
      failed = left == 0 ? 3 : random.nextInt(first, 3);
      broken = List.of(calls.get(failed));
      ledger.clear();

      if (repair == 2) {
        tasks.resume(id);
      } else {
        tasks.fail(id, repair == 0);
        probe.drain();
        id = tasks.retry(id);
      }
      probe.drain();

      assertThat(ledger)
          .as("repair %d, %d left", repair, left)
          .isEqualTo(calls.subList(first, failed + 1));
    }
  }

  private static void callAll(TaskContext c, String shape) {
    switch (shape) {
      case "single" -> Stream.of("a", "b", "c").forEach(name -> c.apply(name, strict(name)));
      case "group" -> c.apply("all", Group.of(List.of(strict("a"), strict("b"), strict("c"))));
      default ->
          c.apply(
              "all",
              Workflows.call(Chain.of(strict("a")).thenOnly(strict("b")).thenOnly(strict("c"))));
    }
  }

  /** Runs code until its call "c" has stopped the key, and lets another task wait behind it. */
  private TaskId<Object> stopAtC(ThrowingConsumer<TaskContext> code) {
    broken = List.of("c");
    TaskId<Object> id =
        start(c -> {
          c.undoWith("so that a retry begins anew", COUNT.with(List.of()));
          code.accept(c);
        });
    tasks.enqueue(strict("next"));
    probe.drain();
    return id;
  }

  private void undo(TaskId<Object> id) {
    tasks.cancel(id);
    probe.advance(HOUR);
  }

  private TaskId<Object> retry(TaskId<Object> id, String... stillFailing) {
    undo(id);
    broken = List.of(stillFailing);
    ledger.clear();
    TaskId<Object> retry = tasks.retry(id);
    probe.advance(HOUR);
    return retry;
  }
}
