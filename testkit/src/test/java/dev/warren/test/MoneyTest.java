package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Cron;
import dev.warren.Signal;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.engine.problem.ProblemList;
import dev.warren.engine.retention.Retention;
import dev.warren.test.rig.Rig;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Ways in which a durable task could lose or double money in silence. */
class MoneyTest {
  private static final Signal<String> ITEM = Signal.of("item", String.class);
  private static final TaskRef<Object> RUN = TaskRef.of("run", Object.class);
  private static final TaskRef<Object> PART = TaskRef.of("part", Object.class);
  private static final TaskRef<Object> RECALL = TaskRef.of("recall", Object.class);
  private static final TaskRef<Object> REFUND = TaskRef.of("refund", Object.class);

  record Before(int cents) {}

  record After(Integer amount) {}

  private final List<String> ledger = new CopyOnWriteArrayList<>();
  private volatile Consumer<TaskContext> code = c -> {};
  private volatile boolean refundsFail;
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Orders(), new Refunds());
  private final StoredTasks tasks = probe.warren().stored();

  final class Orders {
    @Durable("run")
    public void run(TaskContext c) {
      code.accept(c);
    }

    @Durable("part")
    public void part(TaskContext c) {
      c.undoWith("recall", RECALL.with());
      c.awaitSignal("wait", ITEM);
    }

    @Durable("recall")
    public void recall(TaskContext c) {
      c.sleep("parcel", Duration.ofHours(1));
      c.step("back", () -> ledger.add("recall"));
    }
  }

  final class Refunds {
    @Task("refund")
    public void refund() {
      if (refundsFail) {
        throw new IllegalStateException("the bank is closed");
      }
      ledger.add("refund");
    }
  }

  static final class RefundsWithAParameter {
    @Task("refund")
    public void refund(int cents) {}
  }

  private TaskId<Object> start(Consumer<TaskContext> first) {
    code = first;
    TaskId<Object> id = tasks.enqueue(RUN.with());
    probe.drain();
    return id;
  }

  private void order(TaskContext c, Class<?> charge, Signal<String> awaited) {
    c.step("charge", cast(charge), () -> new Before(200));
    c.undoWith("refund", REFUND.with());
    c.awaitSignal("wait", awaited);
  }

  @SuppressWarnings("unchecked")
  private static Class<Object> cast(Class<?> type) {
    return (Class<Object>) type;
  }

  private void assertHeld(TaskId<Object> id, String why) {
    TaskStatus<Object> status = tasks.find(id).orElseThrow();
    assertThat(status.isHeld()).isTrue();
    assertThat(status.failure()).hasMessageContaining(why);
  }

  private double gauge(String name, String... tags) {
    Rig rig = probe.lookUps().rig();
    MeterRegistry meters = rig.ask(MeterRegistry.class, registry -> registry);
    return rig.ask(
        ProblemList.class,
        problems -> {
          problems.refresh();
          return meters.find(name).tags(tags).gauges().stream().mapToDouble(Gauge::value).sum();
        });
  }

  @Test
  void theMetersCountHeldTasksByNameAndFailedUndosUntilTheirRepair() {
    refundsFail = true;
    start(c -> {
      c.undoWith("refund", REFUND.with());
      throw new DoNotRetry("no");
    });
    for (int i = 0; i < 2; i++) {
      start(c -> {
        throw new NoSuchMethodError("a bug");
      });
    }
    assertThat(gauge("warren.tasks.held", "task", "run")).isEqualTo(2);
    assertThat(gauge("warren.tasks.held", "task", "warren.undo")).isEqualTo(1);
    assertThat(gauge("warren.tasks.held")).isEqualTo(3);
    assertThat(gauge("warren.undo.stuck")).isEqualTo(1);

    refundsFail = false;
    code = c -> {};
    probe.resumeHeld();

    assertThat(gauge("warren.tasks.held")).isZero();
    assertThat(gauge("warren.undo.stuck")).isZero();
  }

  @Test
  void anUndoThatWaitsForTenMinutesIsAProblemAndGoesOnWaiting() {
    tasks.cancel(
        start(c -> {
          c.undoWith("refund", REFUND.with());
          c.apply("part", PART.with());
        }));

    probe.advance(Duration.ofMinutes(9));
    assertThat(gauge("warren.undo.stuck")).isZero();
    probe.advance(Duration.ofMinutes(2));
    assertThat(probe.tasks("held:true")).isEmpty();
    assertThat(gauge("warren.undo.stuck")).isEqualTo(1);
    assertThat(ledger).isEmpty();

    probe.advance(Duration.ofHours(1));
    assertThat(gauge("warren.undo.stuck")).isZero();
    assertThat(ledger).containsExactly("recall", "refund");
  }

  @Test
  void anUndoWhoseCallWasCancelledFailsSoThatNoBuildResumesIt() {
    tasks.cancel(start(c -> c.apply("part", PART.with())));
    probe.drain();
    tasks.cancel(probe.tasks("task:recall").get(0).id());
    probe.drain();

    assertThat(probe.tasks("held:true")).isEmpty();
    assertThat(probe.tasks("task:warren.undo state:failed")).hasSize(1);
  }

  @Test
  void aStepInsideATransactionHoldsItsTaskBeforeItRuns() {
    TaskId<Object> id =
        start(c -> {
          TransactionSynchronizationManager.setActualTransactionActive(true);
          try {
            c.step("charge", () -> ledger.add("charge"));
          } finally {
            TransactionSynchronizationManager.clear();
          }
        });

    assertHeld(id, "step 'charge' is inside a transaction");
    assertThat(ledger).isEmpty();
  }

  @Test
  void aTaskRunsAgainOnlyAfterItsUndoHasSucceeded() {
    refundsFail = true;
    TaskId<Object> id =
        start(c -> {
          c.step("charge", () -> ledger.add("charge"));
          c.undoWith("refund", REFUND.with());
          throw new DoNotRetry("no");
        });

    assertThatThrownBy(() -> tasks.retry(id)).hasMessageContaining("is HELD");
    refundsFail = false;
    probe.resumeHeld();
    tasks.retry(id);
    probe.drain();

    assertThat(ledger).containsExactly("charge", "refund", "charge", "refund");
  }

  @Test
  void signalsThatAReceiverHasLeftStartTheNextOne() {
    code =
        c -> {
          for (int i = 0; i < 2; i++) {
            String item = c.awaitSignal("item-" + i, ITEM);
            c.step("add-" + i, () -> ledger.add(item));
          }
          c.sleep("pack", Duration.ofMinutes(1));
        };
    List.of("a", "b", "c", "d", "e")
        .forEach(item -> tasks.enqueue(ITEM.toOrStart(RUN.with().unique("cart"), item)));

    probe.advance(Duration.ofHours(1));

    assertThat(ledger).containsExactly("a", "b", "c", "d", "e");
  }

  @Test
  void aSignalThatWaitsLongerThanTheRetentionStillStartsTheNextReceiver() {
    code =
        c -> {
          String item = c.awaitSignal("item", ITEM);
          c.sleep("pack", Duration.ofHours(3));
          c.step("add", () -> ledger.add(item));
        };
    List.of("a", "b")
        .forEach(item -> tasks.enqueue(ITEM.toOrStart(RUN.with().unique("cart"), item)));
    for (int hour = 0; hour < 9; hour++) {
      probe.advance(Duration.ofHours(1));
      Instant before = probe.clock().instant().minusSeconds(60);
      probe
          .lookUps()
          .rig()
          .ask(Retention.class, store -> store.prune(before, before, before, before, 100));
    }

    assertThat(ledger).containsExactly("a", "b");
    assertThat(probe.tasks("task:warren.signal")).isEmpty();
  }

  @Test
  void aReceiverThatNeverTakesItsSignalIsStartedOnce() {
    code = c -> c.step("run", () -> ledger.add("run"));
    tasks.enqueue(ITEM.toOrStart(RUN.with().unique("cart"), "a"));

    probe.advance(Duration.ofHours(1));

    assertThat(ledger).containsExactly("run");
  }

  @Test
  void aRehearsalFindsABrokenUndoADroppedFieldAndAnotherSignal() {
    start(c -> order(c, Before.class, ITEM));
    assertThat(probe.rehearse().findings()).isEmpty();

    assertThat(probe.rehearse(new Orders()).toString())
        .contains("its undo 'refund'", "no such task", "Not safe");
    assertThat(probe.rehearse(new Orders(), new RefundsWithAParameter()).toString())
        .contains("its undo 'refund'", "cents");
    code = c -> order(c, After.class, ITEM);
    assertThat(probe.rehearse().toString()).contains("has no field 'cents'");
    code = c -> order(c, Before.class, Signal.of("other", String.class));
    assertThat(probe.rehearse().toString()).contains("goes on waiting for the signals [item]");
  }

  @Test
  void aReleaseThatReturnsBeforeTheRecordedStepsHoldsItsTask() {
    TaskId<Object> id = start(c -> order(c, Before.class, ITEM));
    code = c -> {};

    assertThat(probe.rehearse().toString()).contains("1 run would be held");
    probe.signal(id, ITEM, "a");

    assertHeld(id, "step 'charge' is no longer asked for");
  }

  @Test
  void aRehearsalGivesAScheduledTaskItsTick() {
    code =
        c -> {
          c.step("day " + c.scheduledFor(), () -> ledger.add("closed"));
          c.awaitSignal("item", ITEM);
        };
    tasks.schedules().put("daily", Cron.every(Duration.ofHours(1)), RUN.with());
    probe.advance(Duration.ofMinutes(61));

    assertThat(ledger).containsExactly("closed");
    assertThat(probe.rehearse().findings()).isEmpty();
  }

  private void instalments(TaskContext c, boolean sendsReceipts) {
    for (int month = 0; month < 4; month++) {
      String receipt = "receipt-" + month;
      if (sendsReceipts && c.since("receipts")) {
        c.step(receipt, () -> ledger.add(receipt));
      }
      c.sleep("wait-" + month, Duration.ofMinutes(1));
    }
  }

  @Test
  void aStepThatIsAddedToALoopRunsOnlyInTheRoundsThatAreLeft() {
    start(c -> instalments(c, false));
    probe.advance(Duration.ofSeconds(70));
    code = c -> instalments(c, true);

    probe.advance(Duration.ofMinutes(10));

    assertThat(ledger).containsExactly("receipt-2", "receipt-3");
  }

  private StoredMap<Object> refundsInAnHour(String key) {
    return tasks.map(
        REFUND.with().countdown(Duration.ofHours(1)).idempotencyKey(key), List.of(1, 2, 3));
  }

  @Test
  void aCancelledTaskCancelsTheMapThatItHasStoredAndAwaitsButNoOther() {
    StoredMap<Object> foreign = refundsInAnHour("foreign");
    List<StoredMap<Object>> own = new CopyOnWriteArrayList<>();
    TaskId<Object> id =
        start(c -> {
          c.step("store", () -> own.add(refundsInAnHour(c.idempotencyKey())));
          c.undoWith("refund", REFUND.with());
          c.start("foreign", StoredMap.end(c.step("find", String.class, foreign::id)));
          c.apply("own", StoredMap.end(own.get(0).id()));
        });

    tasks.cancel(id);
    probe.advance(Duration.ofSeconds(2));

    assertThat(own.get(0).status()).isEqualTo(new StoredMap.Status(3, 3, 3, true));
    assertThat(foreign.status().done()).isZero();
    assertThat(ledger).containsExactly("refund");
  }

  @Test
  void aCancelledTaskCancelsAMapThatItDoesNotAwaitYet() {
    List<StoredMap<Object>> maps = new CopyOnWriteArrayList<>();
    TaskId<Object> id =
        start(c -> {
          c.step("store", () -> maps.add(refundsInAnHour(c.idempotencyKey())));
          c.step("detach", () -> maps.add(refundsInAnHour("foreign")));
          c.sleep("first", Duration.ofMinutes(1));
        });

    tasks.cancel(id);
    probe.advance(Duration.ofSeconds(2));

    assertThat(maps).map(map -> map.status().isFinished()).containsExactly(true, false);
  }

  @Test
  void aStepIsUndoneIfItsWorkerIsLostBeforeUndoWithAndItsTaskIsCancelled() {
    AtomicBoolean isFirstRun = new AtomicBoolean(true);
    probe.loseWorker();
    TaskId<Object> id =
        start(c -> {
          c.now("begin");
          c.step("charge", () -> ledger.add("charge"));
          if (isFirstRun.getAndSet(false)) {
            awaitCancel(c);
            throw new IllegalStateException("the worker is lost here");
          }
          c.undoWith("refund", REFUND.with());
          c.step("ship", () -> ledger.add("ship"));
          c.undoWith("recall", RECALL.with());
        });

    probe.advance(Duration.ofHours(2));

    assertThat(ledger).containsExactly("charge", "refund");
    assertThat(probe.tasks("state:revoked")).map(TaskStatus::id).containsExactly(id);
  }

  @Test
  void aStepIsUndoneIfItsWorkerIsLostAfterItHasLearnedOfTheCancel() {
    AtomicBoolean isFirstRun = new AtomicBoolean(true);
    probe.loseWorker();
    start(c -> {
      c.step(
          "charge",
          () -> {
            awaitCancel(c);
            ledger.add("charge");
          });
      if (isFirstRun.getAndSet(false)) {
        throw new IllegalStateException("the worker is lost here");
      }
      c.undoWith("refund", REFUND.with());
      c.step("ship", () -> ledger.add("ship"));
    });

    assertThat(ledger).containsExactly("charge", "refund");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStepIsUndoneIfTheCancelInterruptsTheCodeBeforeUndoWith(boolean keepsCause) {
    AtomicBoolean isFirstRun = new AtomicBoolean(true);
    TaskId<Object> id =
        start(c -> {
          c.step("charge", () -> ledger.add("charge"));
          if (isFirstRun.getAndSet(false)) {
            awaitCancel(c);
            throw new IllegalStateException(keepsCause ? new InterruptedException() : null);
          }
          c.undoWith("refund", REFUND.with());
          c.step("ship", () -> ledger.add("ship"));
        });

    assertThat(ledger).containsExactly("charge", "refund");
    assertThat(probe.tasks("state:revoked")).map(TaskStatus::id).containsExactly(id);
  }

  private void awaitCancel(TaskContext c) {
    new Thread(() -> tasks.cancel(TaskId.of(c.id()))).start();
    assertThatThrownBy(() -> Thread.sleep(30_000)).isInstanceOf(InterruptedException.class);
  }

  @Test
  void aRehearsalFindsAStepThatIsGoneBeforeAnAwaitedChild() {
    Consumer<TaskContext> rest = c -> c.apply("recall", RECALL.with());
    TaskId<Object> id =
        start(c -> {
          c.now("begin");
          rest.accept(c);
        });
    assertThat(probe.rehearse().findings()).isEmpty();
    code = rest;

    assertThat(probe.rehearse().toString()).contains("would be held: step 'begin'");
    probe.advance(Duration.ofMinutes(61));
    assertHeld(id, "'begin'");
  }
}
