package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.warren.Signal;
import dev.warren.TaskId;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Retry;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Cancels a task before an undoWith: after each kind of call, and in each way. */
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
    HELD_AND_CANCELLED
  }

  static List<Arguments> cases() {
    return Stream.of(Call.values())
        .flatMap(call ->
            Stream.of(End.values())
                // A bug right behind a failure lets that step run again, so the replay ends
                // there.
                .filter(
                    end -> end != End.HELD_AND_CANCELLED || !call.name().endsWith("FAILED_STEP"))
                .map(end -> arguments(call, end)))
        .toList();
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("cases")
  void theReplayReachesTheUndoCallAndBeginsNoStep(Call call, End end) {
    TaskId<Object> id = start(c -> order(c, call, end));
    if (call == Call.SIGNAL) {
      tasks.signal(id, PAID, true);
    }
    probe.advance(Duration.ofMinutes(2));
    if (end == End.HELD_AND_CANCELLED) {
      tasks.cancel(id);
    }
    probe.drain();

    assertThat(hasReachedEnd).isTrue();
    assertThat(stored(id).state().isFinished()).isTrue();
    assertThat(ledger).doesNotHaveDuplicates().contains("refund").doesNotContain("ship", "unlock");
    assertThat(warnings(id)).isEmpty();
  }

  private void order(TaskContext c, Call call, End end) throws Exception {
    call(c, Call.STEP, "first");
    call(c, call, "second");
    if (!hasReachedEnd.getAndSet(true)) {
      cutOff(c, end);
      return;
    }
    try {
      c.undoWith("refund", BOOK.with("refund"));
      call(c, Call.STEP, "ship");
    } finally {
      call(c, Call.STEP, "unlock");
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
      case HELD_AND_CANCELLED -> throw new NoSuchMethodError("a bug");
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
