package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.engine.api.QueriesApi;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step in one thread is undone although another thread ends the run before its undoWith. */
class ParallelUndoTest {
  private static final TaskRef<Object> ORDER = TaskRef.of("order", Object.class);
  private static final TaskRef<Object> UNDO = TaskRef.of("undo", Object.class);

  private final List<String> ledger = new CopyOnWriteArrayList<>();
  private final AtomicInteger runs = new AtomicInteger();
  private final CompletableFuture<Thread> charging = new CompletableFuture<>();
  private volatile ThrowingConsumer<TaskContext> code = c -> {};

  @AutoClose("shutdownNow")
  private final ExecutorService pool = Executors.newFixedThreadPool(1);

  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Orders());
  private final StoredTasks tasks = probe.warren().stored();

  final class Orders {
    @Durable("order")
    public void order(TaskContext c) throws Throwable {
      runs.incrementAndGet();
      code.accept(c);
    }

    @Task("undo")
    public void undo(String entry) {
      ledger.add(entry);
    }
  }

  private TaskId<Object> start(ThrowingConsumer<TaskContext> order) {
    code = order;
    TaskId<Object> id = tasks.enqueue(ORDER.with());
    probe.drain();
    return id;
  }

  /** The step ends once the task's thread waits for it in the journal. */
  private Future<?> chargeBeside(TaskContext c) {
    Thread own = Thread.currentThread();
    return pool.submit(
        () -> {
          c.step(
              "charge",
              () -> {
                charging.complete(own);
                while (!List.of(own.getStackTrace()).toString().contains("awaitRunningSteps")) {
                  Thread.sleep(5);
                }
                ledger.add("charge");
              });
          Thread.sleep(50); // lets the task's thread go first
          c.undoWith("refund", UNDO.with("refund"));
          return null;
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRunningStepIsUndoneIfItsTaskFailsOrIsCancelledInAWait(boolean fails) {
    TaskId<Object> id =
        start(
            c -> {
              var unused = chargeBeside(c);
              charging.get(30, TimeUnit.SECONDS);
              if (fails) {
                throw new DoNotRetry("sold out");
              }
              c.sleep("delivery", Duration.ofDays(1));
            });
    tasks.cancel(id);
    probe.drain();

    assertThat(ledger).containsExactly("charge", "refund");
  }

  @Test
  void anUndoReplayReachesAStepInAThreadAfterAnotherHasUnwound() {
    TaskId<Object> id =
        start(
            c -> {
              boolean isReplay = runs.get() > 1;
              Future<?> charge =
                  pool.submit(
                      () -> {
                        Thread.sleep(50); // lets the task's thread go first
                        c.step("charge", () -> ledger.add("charge"));
                        if (isReplay) {
                          c.undoWith("refund", UNDO.with("refund"));
                        }
                        return null;
                      });
              if (!isReplay) {
                charge.get();
              }
              c.step("ship", () -> awaitCancel(c));
            });

    assertThat(ledger).containsExactly("charge", "refund");
    assertThat(tasks.find(id).orElseThrow().failure()).hasMessageContaining("terminated");
  }

  @Test
  void anUndoReplayReachesAStepOfTheTasksThreadAfterAJobHasUnwound() {
    start(
        c -> {
          if (runs.get() > 1) {
            var unused = pool.submit(() -> c.step("ship", () -> ledger.add("ship")));
            pool.submit(() -> {}).get();
          }
          c.step("charge", () -> ledger.add("charge"));
          if (runs.get() == 1) {
            awaitCancel(c);
          }
          c.undoWith("refund", UNDO.with("refund"));
        });

    assertThat(ledger).containsExactly("charge", "refund");
  }

  @Test
  void anUndoReplayThatEndsBeforeARecordedStepCountsAsFailed() {
    TaskId<Object> id =
        start(
            c -> {
              c.step("charge of build " + runs, () -> {});
              awaitCancel(c);
            });

    assertThat(tasks.find(id).orElseThrow().failure()).hasMessageContaining("replay failed");
  }

  @Test
  void aCancelledRunWaitsForAStepInAnotherThreadAlthoughItIsInterrupted() {
    start(
        c -> {
          var unused = chargeBeside(c);
          charging.get(30, TimeUnit.SECONDS);
          c.step(
              "ship",
              () -> {
                assertThatThrownBy(() -> awaitCancel(c)).isInstanceOf(InterruptedException.class);
                Thread.currentThread().interrupt();
              });
          c.step("mail", () -> {});
        });

    assertThat(ledger).containsExactly("charge", "refund");
  }

  @Test
  void aTaskWarnsOfAThreadThatItHasLeftBehindAfterAStep() {
    TaskId<Object> id =
        start(
            c -> {
              var unused =
                  pool.submit(
                      () -> {
                        c.step("charge", () -> charging.complete(Thread.currentThread()));
                        return new CompletableFuture<>().get(30, TimeUnit.SECONDS);
                      });
              charging.get(30, TimeUnit.SECONDS);
              throw new DoNotRetry("sold out");
            });

    assertThat(warnings(id)).singleElement().asString().contains("'charge'");
    assertThat(tasks.find(id).orElseThrow().failure()).hasMessageContaining("sold out");
  }

  private List<String> warnings(TaskId<?> id) {
    UUID uuid = UUID.fromString(id.toString());
    var task = probe.lookUps().rig().ask(QueriesApi.class, api -> api.find(uuid)).orElseThrow();
    return task.steps().durable().warnings();
  }

  @Test
  void aHandlerOfAnUnwoundStepRecordsNoUndoCallBehindAnotherJobsStep() {
    TaskId<Object> id =
        start(
            c -> {
              pool.submit(() -> c.step("charge", () -> ledger.add("charge"))).get();
              if (runs.get() == 1) {
                awaitCancel(c);
              }
              try {
                c.step("ship", () -> ledger.add("ship"));
              } finally {
                pool.submit(() -> c.undoWith("recall", UNDO.with("recall"))).get();
              }
            });

    assertThat(ledger).containsExactly("charge");
    assertThat(runs).hasValue(2);
    assertThat(tasks.find(id).orElseThrow().failure()).hasMessageContaining("terminated");
  }

  private void awaitCancel(TaskContext c) throws InterruptedException {
    new Thread(() -> tasks.cancel(TaskId.of(c.id()))).start();
    Thread.sleep(30_000);
  }
}
