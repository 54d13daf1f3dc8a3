package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.TaskStep;
import dev.warren.Workflows;
import dev.warren.engine.durable.Retries;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator retries a failed child, and then what it belongs to. */
class ChildRetriesTest {
  private static final TaskRef<String> PAY = TaskRef.of("pay", String.class);
  private static final TaskRef<String> SLOW = TaskRef.of("slow", String.class);
  private static final TaskRef<String> ORDER = TaskRef.of("order", String.class);
  private static final TaskRef<Object> DECLINED = TaskRef.of("declined", Object.class);

  private final List<String> ledger = new CopyOnWriteArrayList<>();
  private volatile boolean isBroken = true;
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Shop());
  private final StoredTasks tasks = probe.warren().stored();

  final class Shop {
    @Task("pay")
    public String pay(String what) {
      if (isBroken) {
        throw new IllegalStateException("the bank is closed");
      }
      ledger.add(what);
      return what;
    }

    @Durable(value = "slow", failOn = IllegalStateException.class)
    public String slow(String what, TaskContext context) {
      String paid = context.step("pay", String.class, () -> pay(what));
      context.sleep("settle", Duration.ofHours(1));
      return paid;
    }

    @Durable("order")
    public String order(String child, TaskContext context) {
      return context.apply("child", TaskRef.of(child, String.class).with("a"));
    }

    @Task("reserve")
    public String reserve(String what) {
      ledger.add("reserved");
      return what;
    }

    @Durable("checkout")
    public String checkout(TaskContext context) {
      return context.apply(
          "both",
          Workflows.call(Chain.of(TaskRef.of("reserve", String.class).with("a")).then(PAY.with())));
    }

    @Durable("outer")
    public void outer(TaskContext context) {
      context.undoWith("release", TaskRef.of("reserve", String.class).with("a"));
      context.apply("inner", DECLINED.with());
    }

    @Durable("declined")
    public void declined(TaskContext context) {
      context.undoWith("a", PAY.with("a"));
      context.undoWith("b", PAY.with("b"));
      throw new DoNotRetry("no");
    }
  }

  private <R> TaskId<R> runBroken(TaskCall<R> call) {
    TaskId<R> id = tasks.enqueue(call);
    probe.drain();
    isBroken = false;
    return id;
  }

  private void retryOne(String task) {
    tasks.retry(probe.tasks("state:failed -is:retried task:" + task).get(0).id());
    probe.drain();
  }

  private TaskId<?> undo() {
    return probe.tasks("task:warren.undo").get(0).id();
  }

  @Test
  void aFailedUndoIsHeldAndEachResumeRunsOnlyTheCallsThatAreLeft() {
    TaskId<?> order = runBroken(DECLINED.with());
    assertThat(probe.tasks("held:true"))
        .singleElement()
        .satisfies(undo -> assertThat(undo.failure()).hasMessageContaining("the bank is closed"));
    assertThatThrownBy(() -> tasks.retry(undo())).hasMessageContaining("resume it");

    isBroken = true;
    probe.resumeHeld();
    assertThat(probe.tasks("task:pay state:failed")).hasSize(4);
    isBroken = false;
    retryOne("pay");
    probe.resumeHeld();

    assertThat(ledger).containsExactlyInAnyOrder("a", "b");
    assertThat(tasks.steps(order)).extracting(TaskStep::state).containsOnly("SUCCEEDED");
    assertThat(probe.tasks("task:pay state:failed -is:retried")).isEmpty();
  }

  @Test
  void theRefusalOfAnOldCallNamesTheTryThatHasSucceeded() {
    runBroken(DECLINED.with());
    UUID first = probe.tasks("task:pay").get(0).id().uuid();
    isBroken = true;
    probe.resumeHeld();
    isBroken = false;
    probe.resumeHeld();
    Retries.Request once = new Retries.Request(null, null, null, null, true);

    assertThatThrownBy(() ->
            probe
                .lookUps()
                .rig()
                .ask(
                    Retries.class,
                    retries -> retries.store(retries.store().find(first).orElseThrow(), once)))
        .hasMessageContaining("which is SUCCEEDED");
  }

  @Test
  void aResumedUndoRunsTheNewestCallFirst() {
    runBroken(DECLINED.with());
    probe.resumeHeld();
    assertThat(ledger).containsExactly("b", "a");
  }

  @Test
  void aHeldUndoOfAChildDoesNotStopThatOfItsParent() {
    runBroken(TaskRef.of("outer", Object.class).with());
    assertThat(ledger).containsExactly("reserved");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUndoWhoseCallsWereRetriedIsDoneAndItsRetryRepeatsNothing(boolean isFailed) {
    runBroken(DECLINED.with());
    TaskId<?> undo = undo();
    if (isFailed) {
      tasks.fail(undo, true);
    }
    retryOne("pay");
    assertThat(probe.tasks("task:warren.undo state:succeeded")).isEmpty();
    assertThat(tasks.retryAll(TaskQuery.all().task(PAY).failed()).changed()).isEqualTo(1);
    probe.drain();
    assertThat(probe.tasks("task:warren.undo state:succeeded")).hasSize(1);

    if (isFailed) {
      tasks.retry(undo);
    }
    probe.resumeHeld();
    assertThat(ledger).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void theRetryOfAnUndoRunsOnlyTheCallsThatAreLeft() {
    runBroken(DECLINED.with());
    tasks.fail(undo(), true);
    retryOne("pay");
    retryOne("warren.undo");
    assertThat(ledger).containsExactlyInAnyOrder("a", "b");
    assertThat(probe.tasks("task:warren.undo state:succeeded")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"pay,resume", "pay,retry", "slow,retry"})
  void aParentTakesOrAwaitsTheRetryOfItsChild(String child, String repair) {
    TaskId<String> id = runBroken(ORDER.with(child));
    retryOne(child);
    if (repair.equals("resume")) {
      assertThat(tasks.resume(id)).isTrue();
    } else {
      tasks.fail(id, true);
      id = tasks.retry(id);
    }
    probe.advance(Duration.ofHours(2));
    assertThat(tasks.find(id).orElseThrow().result()).isEqualTo("a");
    assertThat(ledger).containsExactly("a");
  }

  @Test
  void theRetryOfAWorkflowAwaitsAMemberThatWasRetriedInBulk() {
    TaskId<String> id = runBroken(Workflows.call(Chain.of(SLOW.with("a"))));
    assertThat(tasks.retryAll(TaskQuery.all().task(SLOW).failed()).changed()).isEqualTo(1);
    probe.drain();
    TaskId<String> again = tasks.retry(id);
    probe.advance(Duration.ofHours(2));
    assertThat(tasks.find(again).orElseThrow().result()).isEqualTo("a");
    assertThat(ledger).containsExactly("a");
  }

  @Test
  void aChildWhoseRetryHasFailedTooStartsAgain() {
    TaskId<String> id = runBroken(ORDER.with("pay"));
    isBroken = true;
    retryOne("pay");
    isBroken = false;
    probe.resumeHeld();
    assertThat(tasks.find(id).orElseThrow().result()).isEqualTo("a");
    assertThat(probe.tasks("state:failed -is:retried")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"undo,0", "undo,1", "hold,0", "hold,1", "workflow,0", "workflow,1"})
  void afterTwoFailuresTheRetryOfEitherChildCounts(String parent, int round) {
    Runnable repair =
        !parent.equals("workflow")
            ? probe::resumeHeld
            : () -> {
              tasks.retryAll(TaskQuery.all().task("warren.workflow").failed());
              probe.drain();
            };
    TaskCall<?> call =
        switch (parent) {
          case "undo" -> DECLINED.with();
          case "hold" -> ORDER.with("pay");
          default -> Workflows.call(Chain.of(PAY.with("a")));
        };
    runBroken(call);
    var first = probe.tasks("task:pay");
    isBroken = true;
    repair.run();
    isBroken = false;

    (round == 0 ? first : probe.tasks("task:pay -is:retried"))
        .forEach(child -> tasks.retry(child.id()));
    probe.drain();
    assertThat(ledger).hasSameSizeAs(first);
    repair.run();

    assertThat(ledger).hasSameSizeAs(first);
    assertThat(probe.tasks("task:pay state:failed -is:retried")).isEmpty();
  }

  @Test
  void theFailedRetryOfAChildCountsAsRetriedOnceItsParentIs() {
    TaskId<String> id = runBroken(ORDER.with("pay"));
    isBroken = true;
    retryOne("pay");
    isBroken = false;
    TaskId<?> failedRetry = probe.tasks("task:pay -is:retried").get(0).id();
    tasks.fail(id, true);
    tasks.retry(id);

    assertThat(tasks.retryUnlessRetried(failedRetry)).isEmpty();
    assertThat(tasks.retryAll(TaskQuery.all().task(PAY).failed()).changed()).isZero();
    probe.drain();
    assertThat(ledger).containsExactly("a");
  }

  @Test
  void aSecondRetryOfATaskAlsoCountsForItsFailedFirstOne() {
    TaskId<String> id = runBroken(PAY.with("a"));
    isBroken = true;
    retryOne("pay");
    isBroken = false;
    tasks.retry(id);
    assertThat(tasks.retryAll(TaskQuery.all().failed()).changed()).isZero();
  }

  @Test
  void aResumeRunsOnlyWhatIsLeftOfAChildWorkflow() {
    TaskId<String> id = runBroken(TaskRef.of("checkout", String.class).with());
    isBroken = true;
    probe.resumeHeld();
    isBroken = false;
    probe.resumeHeld();

    assertThat(tasks.find(id).orElseThrow().result()).isEqualTo("a");
    assertThat(ledger).containsExactly("reserved", "a");
    assertThat(probe.tasks("state:failed -is:retried")).isEmpty();
  }

  @Test
  void aChildWhoseParentHasRunAgainCountsAsRetried() {
    TaskId<String> id = runBroken(ORDER.with("pay"));
    TaskId<?> child = probe.tasks("task:pay").get(0).id();
    tasks.fail(id, true);

    assertThat(tasks.retryUnlessRetried(id)).isPresent();
    assertThat(tasks.retryUnlessRetried(id)).isEmpty();
    assertThat(tasks.retryUnlessRetried(child)).isEmpty();
    probe.drain();
    assertThat(ledger).containsExactly("a");
  }

  @Test
  void theStepsOfATaskSayWhatBecameOfEachUndoCall() {
    TaskId<?> failed = runBroken(DECLINED.with());
    TaskId<?> undone = runBroken(DECLINED.with());

    assertThat(tasks.steps(failed))
        .filteredOn("kind", "undo")
        .extracting(TaskStep::state)
        .containsExactly("FAILED", "FAILED");
    assertThat(tasks.steps(undone))
        .filteredOn("kind", "undo")
        .extracting(TaskStep::state)
        .containsExactly("SUCCEEDED", "SUCCEEDED");
  }
}
