package dev.warren.test;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.warren.AsyncResult;
import dev.warren.BoundedQueue;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.TaskStatus.State;
import dev.warren.WarrenException;
import dev.warren.WorkerPool;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The kit gives the results of a real engine and worker, by the test's time. */
@Tag("slow")
class RealPartsTest {
  private static final TaskRef<String> NOTE = TaskRef.of("note", String.class);
  private static final Signal<String> PAID = Signal.of("paid", String.class);

  /** Each run, with its minute. */
  private final List<String> journal = new CopyOnWriteArrayList<>();

  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Work());
  private final StoredTasks tasks = probe.warren().stored();
  private final WorkerPool pool = probe.warren().pool();
  private final Instant start = probe.clock().instant();

  @Test
  void drainWaitsForTheStagesOfResultsAndRunsTheTasksThatTheyWaitFor() {
    CompletableFuture<String> second =
        tasks
            .result(tasks.enqueue(NOTE.with("first")))
            .toCompletableFuture()
            .thenApply(first -> resultOf(tasks.enqueue(NOTE.with("after " + first))));

    probe.drain();

    assertThat(second).isCompletedWithValue("after first");
  }

  private String resultOf(TaskId<String> id) {
    try {
      return tasks.result(id).get();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  final class Work {
    @Task("note")
    public String note(String name) {
      journal.add(name + "@" + Duration.between(start, probe.clock().instant()).toMinutes());
      return name;
    }

    @Task(value = "limited", limits = "crm")
    public String limited(String name) {
      return note(name);
    }

    @Task(value = "rated", rateLimit = "1/h")
    public String rated(String name) {
      return note(name);
    }

    @Task(value = "flaky", maxRetries = 1)
    public void flaky(TaskContext c) {
      if (c.attempt() == 1) {
        throw new IllegalStateException("not yet");
      }
    }

    @Task("nested")
    public String nested() throws InterruptedException {
      return "got " + pool.apply(NOTE.with("inner"));
    }

    @Durable("trial")
    public void trial(TaskContext c) {
      c.sleep("month", ofDays(30));
      c.apply("remind", NOTE.with("remind").countdown(ofHours(1)));
    }

    @Durable("subscription")
    public void subscription(TaskContext c) {
      for (int month = 0; month < 120; month++) {
        c.step("bill-" + month, () -> journal.add("bill"));
        c.sleep("month-" + month, ofDays(30));
      }
    }
  }

  private TaskId<Object> enqueue(String task) {
    return tasks.enqueue(TaskRef.of(task, Object.class).with());
  }

  private State state(TaskId<?> id) {
    return tasks.find(id).orElseThrow().state();
  }

  @Test
  void theCountdownOfAChildCountsFromTheTimeOfTheTest() {
    TaskId<Object> id = enqueue("trial");

    probe.advance(ofDays(30).plusMinutes(1));
    assertThat(state(id).isFinished()).isFalse();
    assertThat(probe.steps(id))
        .extracting(StepStatus::name, StepStatus::kind, StepStatus::endedAt)
        .containsExactly(
            tuple("month", "SLEEP", start.plus(ofDays(30))), tuple("remind", "CHILD", null));

    probe.advance(ofMinutes(59));
    assertThat(state(id)).isEqualTo(State.SUCCEEDED);
    assertThat(journal).containsExactly("remind@" + ofDays(30).plusHours(1).toMinutes());
  }

  @Test
  void aTaskFailsAtItsThirdLostWorker() {
    IntStream.range(0, 5).forEach(loss -> probe.loseWorker());
    TaskId<String> id = tasks.enqueue(NOTE.with("a"));

    probe.advance(ofMinutes(1));

    assertThat(journal).hasSize(3);
    assertThat(tasks.find(id).orElseThrow().failure())
        .isInstanceOf(WarrenException.WorkerLostException.class);
  }

  @Test
  void aSignalThatIsTooLargeIsRefused() {
    TaskId<Object> id = enqueue("trial");

    assertThatThrownBy(() -> probe.signal(id, PAID, "x".repeat(300_000)))
        .isInstanceOf(WarrenException.class);
  }

  @Test
  void tenYearsOfMonthlyStepsPass() {
    TaskId<Object> id = enqueue("subscription");

    probe.advance(ofDays(3600));

    assertThat(state(id)).isEqualTo(State.SUCCEEDED);
    assertThat(journal).hasSize(120);
  }

  @Test
  void aDirectCallKeepsTheLimitOfItsTask() throws Exception {
    probe.limit("crm", Map.of("rate", "1/h"));
    TaskRef<String> limited = TaskRef.of("limited", String.class);
    pool.applyAsync(limited.with("a"));
    AsyncResult<String> second = pool.applyAsync(limited.with("b"));

    probe.advance(ofHours(2));

    assertThat(journal).containsExactly("a@0", "b@60");
    assertThat(second.get()).isEqualTo("b");
  }

  @Test
  void theRateOfAWorkerCountsByTheTimeOfTheTest() {
    List.of("a", "b")
        .forEach(name -> pool.applyAsync(TaskRef.of("rated", String.class).with(name)));

    probe.advance(ofHours(2));

    assertThat(journal).containsExactly("a@0", "b@60");
  }

  @Test
  void aQueueOfItemsHasItsBound() throws Exception {
    try (BoundedQueue<String> items = probe.warren().queue("items", 1, String.class)) {
      items.put("a");

      assertThat(items.offer("b")).isFalse();
      assertThat(items.take()).isEqualTo("a");
    }
  }

  @Test
  void mapsStreamsAndTasksThatWaitForTasksComplete() throws Exception {
    List<String> names = IntStream.range(0, 30).mapToObj(String::valueOf).toList();

    assertThat(pool.map(NOTE, names)).isEqualTo(names);
    try (var stream = pool.imap(NOTE, names)) {
      assertThat(names).allSatisfy(name -> assertThat(stream.next()).isEqualTo(name));
    }
    assertThat(probe.perform(TaskRef.of("nested", String.class).with())).isEqualTo("got inner");
  }

  @Test
  void aTestSearchesTasksAndReadsTheirAttempts() {
    TaskId<Object> flaky = enqueue("flaky");
    probe.advance(ofHours(1));
    tasks.enqueue(NOTE.with("a").label("customer", "7"));

    assertThat(probe.tasks("")).extracting(TaskStatus::task).containsExactly("flaky", "note");
    assertThat(probe.tasks("label.customer:7 submitted:<1m"))
        .extracting(TaskStatus::state)
        .containsExactly(State.QUEUED);
    assertThat(probe.attempts(flaky))
        .extracting(AttemptStatus::error)
        .containsExactly("IllegalStateException: not yet", null);
    assertThatThrownBy(() -> probe.tasks("colour:red"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("colour");
  }
}
