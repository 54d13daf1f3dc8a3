package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.warren.Signal;
import dev.warren.TaskId;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Retry;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Cuts a run off before an undoWith: after each kind of call, in each way, in each shape of code.
 */
class UndoMatrixTest extends UndoFixture {
  private static final Signal<Boolean> PAID = Signal.of("paid", Boolean.class);
  private static final Signal<Boolean> UNSENT = Signal.of("unsent", Boolean.class);

  private static final Retry TWICE = Retry.times(2).backoff("5s");

  private final AtomicBoolean hasReachedEnd = new AtomicBoolean();

  enum Call {
    STEP,
    FORKED_STEP,
    FAILED_STEP,
    RETRIED_AND_FAILED_STEP,
    FORKED_FAILED_STEP,
    SIGNAL,
    SIGNAL_TIMEOUT,
    STARTED_CHILD,
    CHILD,
    FAILED_CHILD,
    FIRST_CHILD,
    SINCE,
    NOW,
    SLEEP,
    UNDO
  }

  enum End {
    CANCEL,
    CANCEL_AND_LOST_WORKER,
    RETURNS_FOR_CANCEL,
    THROWS_FOR_CANCEL,
    HELD_AND_CANCELLED,
    HELD_AND_FAILED
  }

  enum Shape {
    PLAIN,
    STEP_IN_ANOTHER_THREAD,
    STEPS_IN_FINALLY
  }

  static List<Arguments> cases() {
    List<List<Call>> programs = new ArrayList<>();
    for (Call call : Call.values()) {
      programs.add(List.of(Call.STEP, call));
    }
    for (Call call : List.of(Call.FORKED_STEP, Call.SIGNAL, Call.STARTED_CHILD, Call.CHILD)) {
      programs.add(List.of(call));
    }
    List<Arguments> cases = new ArrayList<>();
    for (List<Call> calls : programs) {
      for (End end : End.values()) {
        for (Shape shape : Shape.values()) {
          if (shape != Shape.STEP_IN_ANOTHER_THREAD || end.name().startsWith("CANCEL")) {
            cases.add(arguments(calls, end, shape));
          }
        }
      }
    }
    return cases;
  }

  @ParameterizedTest(name = "{0} {1} {2}")
  @MethodSource("cases")
  void theUndoCallRunsOnceOrTheTaskWarns(List<Call> calls, End end, Shape shape) {
    TaskId<Object> id = start(c -> order(c, calls, end, shape));
    if (calls.contains(Call.SIGNAL)) {
      tasks.signal(id, PAID, true);
    }
    probe.advance(Duration.ofMinutes(2));
    if (end == End.HELD_AND_CANCELLED) {
      tasks.cancel(id);
    } else if (end == End.HELD_AND_FAILED) {
      tasks.fail(id, true);
    }
    probe.drain();

    assertThat(hasReachedEnd).isTrue();
    assertThat(stored(id).state().isFinished()).isTrue();
    assertThat(ledger).doesNotHaveDuplicates().doesNotContain("pack", "ship");
    boolean isReplayed = end.name().startsWith("CANCEL");
    if (isReplayed && (shape == Shape.PLAIN || ledger.contains("refund"))) {
      assertThat(ledger).contains("refund");
      assertThat(warnings(id))
          .allMatch(text -> text.contains("from children") || text.contains("lost a worker"));
    } else {
      String named = isReplayed ? "'refund'" : shape == Shape.PLAIN ? "'call-" : "undo";
      assertThat(ledger).doesNotContain("refund");
      assertThat(warnings(id)).anyMatch(text -> text.contains(named));
    }
  }

  private void order(TaskContext c, List<Call> calls, End end, Shape shape) throws Exception {
    try {
      for (int i = 0; i < calls.size(); i++) {
        call(c, calls.get(i), "call-" + i);
      }
      if (!hasReachedEnd.getAndSet(true)) {
        cutOff(c, end);
        return;
      }
      if (shape == Shape.STEP_IN_ANOTHER_THREAD) {
        fork(() -> call(c, Call.STEP, "pack"));
      }
      c.undoWith("refund", BOOK.with("refund"));
      call(c, Call.STEP, "ship");
    } finally {
      if (shape == Shape.STEPS_IN_FINALLY) {
        call(c, Call.STEP, "unlock");
        call(c, Call.STEP, "close");
      }
    }
  }

  private void call(TaskContext c, Call call, String name) {
    switch (call) {
      case STEP -> c.step(name, () -> ledger.add(name));
      case FORKED_STEP -> fork(() -> call(c, Call.STEP, name));
      case FAILED_STEP -> catching(() -> c.step(name, UndoMatrixTest::decline));
      case RETRIED_AND_FAILED_STEP ->
          catching(() -> c.step(name, TWICE, Integer.class, () -> Integer.valueOf(name)));
      case FORKED_FAILED_STEP -> fork(() -> c.step(name, UndoMatrixTest::decline));
      case SIGNAL -> c.awaitSignal(name, PAID);
      case SIGNAL_TIMEOUT -> c.awaitSignal(name, UNSENT, Duration.ofSeconds(30));
      case STARTED_CHILD -> c.start(name, BOOK.with(name));
      case CHILD -> c.apply(name, BOOK.with(name));
      case FAILED_CHILD -> catching(() -> c.apply(name, BOOK.with()));
      case FIRST_CHILD -> c.awaitAny(name, List.of(c.start("offer", BOOK.with(name))));
      case SINCE -> c.since(name);
      case NOW -> c.now(name);
      case SLEEP -> c.sleep(name, Duration.ofSeconds(30));
      case UNDO -> c.undoWith(name, BOOK.with(name));
    }
  }

  private void cutOff(TaskContext c, End end) throws InterruptedException {
    switch (end) {
      case CANCEL -> awaitCancel(c);
      case CANCEL_AND_LOST_WORKER -> {
        probe.loseWorker();
        awaitCancel(c);
      }
      case RETURNS_FOR_CANCEL -> pollForCancel(c);
      case THROWS_FOR_CANCEL -> {
        pollForCancel(c);
        decline();
      }
      case HELD_AND_CANCELLED, HELD_AND_FAILED -> throw new NoSuchMethodError("a bug");
    }
  }

  private static void decline() {
    throw new DoNotRetry("declined");
  }

  private static void fork(Runnable job) {
    CompletableFuture.runAsync(job).exceptionally(ignored -> null).join();
  }

  private static void catching(Runnable failing) {
    try {
      failing.run();
    } catch (RuntimeException expected) {
      // The order goes on without it.
    }
  }
}
