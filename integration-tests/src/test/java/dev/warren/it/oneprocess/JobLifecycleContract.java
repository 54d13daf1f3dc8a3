package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.LifecycleTasks.ALONE;
import static dev.warren.it.oneprocess.LifecycleTasks.BATCH;
import static dev.warren.it.oneprocess.LifecycleTasks.ECHO;
import static dev.warren.it.oneprocess.LifecycleTasks.FAIL;
import static dev.warren.it.oneprocess.LifecycleTasks.FLAKY;
import static dev.warren.it.oneprocess.LifecycleTasks.HEAVY;
import static dev.warren.it.oneprocess.LifecycleTasks.HOLD;
import static dev.warren.it.oneprocess.LifecycleTasks.LIMITED;
import static dev.warren.it.oneprocess.LifecycleTasks.METERED;
import static dev.warren.it.oneprocess.LifecycleTasks.NOW;
import static dev.warren.it.oneprocess.LifecycleTasks.REPLACE;
import static dev.warren.it.oneprocess.LifecycleTasks.SLOTS;
import static dev.warren.it.oneprocess.LifecycleTasks.SNOOZE;
import static dev.warren.it.oneprocess.LifecycleTasks.UNENCODABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Limit;
import dev.warren.Progress;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.autoconfigure.WorkerTelemetryAutoConfiguration;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/** What follows each outcome of a task, whichever source has brought it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JobLifecycleContract {
  private final LifecycleTasks tasks = new LifecycleTasks();
  private final MeterRegistry meters = new SimpleMeterRegistry();
  private String tag = "";

  @AutoClose final Instance application = new Instance(Instance.newH2());

  @ImportAutoConfiguration(WorkerTelemetryAutoConfiguration.class)
  static class Meters {}

  /** Sends a call on the way that leads to the source. */
  abstract <R> AsyncResult<R> submit(TaskCall<R> call);

  /** Changes the settings of the application before it starts. */
  void configure() {}

  @BeforeAll
  void start() {
    configure();
    application.beans.registerBean(LifecycleTasks.class, () -> tasks);
    application.beans.registerBean(MeterRegistry.class, () -> meters);
    application.set("warren.worker.concurrency", SLOTS).set("warren.worker.unknown-task-ttl", "1s");
    application.start(Meters.class);
  }

  @BeforeEach
  void chooseTag() {
    tag = UUID.randomUUID().toString();
  }

  @Test
  void aTaskThatReturnsRunsOnceAndItsCallerGetsTheResult() throws Exception {
    assertThat(result(ECHO.with(tag))).isEqualTo(tag);
    assertThat(tasks.runs(tag)).isOne();
  }

  @Test
  void aTaskThatThrowsRunsOnceAndItsCallerGetsTheFailure() {
    assertFails(FAIL.with(tag), "IllegalStateException", tag);
    assertThat(tasks.runs(tag)).isOne();
  }

  @Test
  void aTaskWithRetriesRunsAgainUntilItSucceeds() throws Exception {
    assertThat(result(FLAKY.with(tag, 2))).isEqualTo(3);
    assertThat(tasks.runs(tag)).isEqualTo(3);
  }

  @Test
  void afterItsLastRetryATaskFailsWithItsLastError() {
    assertFails(FLAKY.with(tag, 9), "IllegalStateException", "attempt 3");
    assertThat(tasks.runs(tag)).isEqualTo(3);
  }

  @Test
  void aSnoozeUsesUpNoRetry() throws Exception {
    assertThat(result(SNOOZE.with(tag))).isEqualTo(4);
  }

  @Test
  void aTaskThatExpiresWhileItWaitsNeverRuns() throws Exception {
    AsyncResult<String> blocker = begin(HEAVY, tag + " blocks");
    Instant soon = Instant.now().plusMillis(500);
    AsyncResult<String> expiring = submit(ECHO.with(tag).expiresAt(soon));
    Deadline.await("it has expired", Deadline.TASK, () -> Instant.now().isAfter(soon));

    tasks.release(tag + " blocks");

    assertThatThrownBy(() -> expiring.get(Deadline.TASK))
        .isInstanceOf(TaskRevokedException.class)
        .hasMessageContaining("expired");
    blocker.get(Deadline.TASK);
    assertThat(tasks.runs(tag)).isZero();
  }

  @Test
  void aTaskThatIsCancelledWhileItWaitsNeverRuns() throws Exception {
    AsyncResult<String> blocker = begin(HEAVY, tag + " blocks");
    AsyncResult<String> unwanted = submit(ECHO.with(tag));
    unwanted.acceptance().join();

    assertThat(unwanted.cancel()).isTrue();
    blocker.cancel(); // cancels keep their order, so no slot is free before the first has arrived

    assertThatThrownBy(() -> unwanted.get(Deadline.TASK)).isInstanceOf(TaskRevokedException.class);
    awaitIdleSlots();
    assertThat(tasks.runs(tag)).isZero();
  }

  @Test
  void aCancelInterruptsARunningTaskAndFreesItsSlot() throws Exception {
    AsyncResult<String> unwanted = begin(HOLD, tag);

    assertThat(unwanted.cancel()).isTrue();

    assertThatThrownBy(() -> unwanted.get(Deadline.TASK)).isInstanceOf(TaskRevokedException.class);
    awaitIdleSlots();
    assertThat(tasks.wasInterrupted(tag)).isTrue();
    assertThat(tasks.runs(tag)).isOne();
  }

  @Test
  void aDelayedTaskDoesNotBeginBeforeItsTime() throws Exception {
    Instant due = Instant.now().plusMillis(500);

    assertThat(result(NOW.with().notBefore(due))).isGreaterThanOrEqualTo(due.toEpochMilli());
  }

  @Test
  void aTaskIsInterruptedAndFailsAtItsTimeLimit() {
    assertFails(HOLD.with(tag).timeLimit(Duration.ofMillis(200)), "TimeLimitExceeded", "0.2 s");
    assertThat(tasks.runs(tag)).isOne();
  }

  @Test
  void theCallerSeesTheProgressOfARunningTask() throws Exception {
    AsyncResult<String> handle = submit(HOLD.with(tag));

    Deadline.await("progress", Deadline.TASK, () -> handle.progress().equals(new Progress(1, 2)));

    tasks.release(tag);
    assertThat(handle.get(Deadline.TASK)).isEqualTo(tag);
  }

  @Test
  void tasksBeyondMaxConcurrentWaitWithoutASlot() throws Exception {
    assertOneAtATime(ALONE);
  }

  @Test
  void aTaskKeepsTheLimitsThatItDeclares() throws Exception {
    assertOneAtATime(LIMITED);
  }

  @Test
  void aDurableTaskThatHasItsPermitDoesNotBeginAfterAClosing() throws Exception {
    StoredTasks stored = application.tasks();
    stored.limits().put(tag, Limit.concurrent(1));
    long reopens = System.currentTimeMillis() + 1000;
    TaskCall<Object> closing = TaskRef.of("life.closing", Object.class).with(tag, 1000);
    application.awaitState(
        stored.enqueue(closing.limits(tag).maxRetries(0)), TaskStatus.State.FAILED);
    stored.limits().put(tag, Limit.rate("100/s")); // the engine forgets the closing

    TaskId<Long> id = stored.enqueue(TaskRef.of("life.durable", Long.class).with().limits(tag));

    assertThat(application.result(id)).isGreaterThanOrEqualTo(reopens);
    assertThat(stored.find(id).orElseThrow().attempts()).isOne();
  }

  @Test
  void theCallerOfAReplacedTaskGetsTheResultOfItsReplacement() throws Exception {
    assertThat(result(REPLACE.with(tag))).isEqualTo(tag + " replaced");
    assertThat(tasks.runs(tag)).isOne();
    assertThat(tasks.runs(tag + " replaced")).isOne();
  }

  @Test
  void aTaskThatNoWorkerKnowsFailsWhenItsTimeIsUp() {
    assertFails(TaskRef.of("life.unknown", String.class).with(), "NotRegistered", "life.unknown");
  }

  @Test
  void aResultThatCannotBeEncodedIsAFailure() {
    assertFails(UNENCODABLE.with(tag), "ResultNotEncodable", "");
    assertThat(tasks.runs(tag)).isOne();
  }

  @Test
  void theCallsOfABatchRunTogetherAndEachGetsItsOwnResult() throws Exception {
    List<AsyncResult<String>> calls =
        Stream.of("a", "b", "c").map(text -> submit(BATCH.with(text))).toList();

    assertThat(awaitAll(calls)).containsExactly("a of 3", "b of 3", "c of 3");
  }

  @Test
  void theMetersCountEachEndOnce() throws Exception {
    result(METERED.with(tag, 0));
    result(METERED.with(tag, 1));
    assertFails(METERED.with(tag, 9), "IllegalStateException", "attempt 2");
    awaitIdleSlots();

    assertThat(count("warren.tasks.finished", "outcome", "succeeded")).isEqualTo(2);
    assertThat(count("warren.tasks.finished", "outcome", "failed")).isEqualTo(1);
    assertThat(count("warren.tasks.finished")).isEqualTo(3);
    assertThat(count("warren.tasks.retried")).isEqualTo(2);
    Collection<Timer> attempts =
        meters.find("warren.task.duration").tag("task", METERED.name()).timers();
    assertThat(attempts.stream().mapToLong(Timer::count).sum()).isEqualTo(5);
  }

  private double count(String meter, String... tags) {
    return meters.find(meter).tag("task", METERED.name()).tags(tags).counters().stream()
        .mapToDouble(Counter::count)
        .sum();
  }

  /** More calls wait than the worker has slots, and another task still passes them. */
  private void assertOneAtATime(TaskRef<String> task) throws Exception {
    AsyncResult<String> first = begin(task, tag + " first");
    tasks.release(tag);
    List<AsyncResult<String>> waiting =
        Stream.generate(() -> submit(task.with(tag))).limit(SLOTS).toList();

    result(ECHO.with(tag + " passes"));
    assertThat(tasks.runs(tag)).isZero();

    tasks.release(tag + " first");
    first.get(Deadline.TASK);
    assertThat(awaitAll(waiting)).containsOnly(tag);
    assertThat(tasks.runs(tag)).isEqualTo(SLOTS);
  }

  private <R> @Nullable R result(TaskCall<R> call) throws Exception {
    return submit(call).get(Deadline.TASK);
  }

  private static List<@Nullable String> awaitAll(List<AsyncResult<String>> handles)
      throws Exception {
    List<@Nullable String> results = new ArrayList<>();
    for (AsyncResult<String> handle : handles) {
      results.add(handle.get(Deadline.TASK));
    }
    return results;
  }

  private void assertFails(TaskCall<?> call, String type, String message) {
    assertThatThrownBy(() -> result(call))
        .isInstanceOfSatisfying(
            TaskFailedException.class, failure -> assertThat(failure.remoteType()).endsWith(type))
        .hasMessageContaining(message);
  }

  /** Returns once the call runs. */
  private AsyncResult<String> begin(TaskRef<String> task, String its) {
    AsyncResult<String> handle = submit(task.with(its));
    Deadline.await("it runs", Deadline.TASK, () -> tasks.runs(its) == 1);
    return handle;
  }

  /** Waits until all earlier tasks have left their slots, by running one that needs them all. */
  private void awaitIdleSlots() throws Exception {
    tasks.release(tag + " last");
    result(HEAVY.with(tag + " last"));
  }
}
