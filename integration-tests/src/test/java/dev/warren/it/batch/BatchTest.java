package dev.warren.it.batch;

import static dev.warren.it.batch.BatchWork.BROKEN;
import static dev.warren.it.batch.BatchWork.PATIENT;
import static dev.warren.it.batch.BatchWork.RELEASE;
import static dev.warren.it.batch.BatchWork.RUNS;
import static dev.warren.it.batch.BatchWork.SMALL;
import static dev.warren.it.batch.BatchWork.TAGGED;
import static dev.warren.it.batch.BatchWork.TENANT;
import static dev.warren.it.batch.BatchWork.UPPER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single calls that one slot runs together. */
@Tag(Ci.EACH_VERSION)
class BatchTest {
  private static String uri;
  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static Warren warren;
  private static WorkerPool pool;
  private static StoredTasks tasks;

  @AutoClose private final EmbeddedWorker worker = worker();

  @BeforeAll
  static void start() {
    uri = TestBroker.shared().newVirtualHost();
    producer =
        ProducerProcess.on(uri)
            .queue("tasks")
            .set("warren.limits.four.concurrent", 4)
            .set("warren.limits.two.concurrent", 2)
            .startEmbedded();
    warren = Warren.connect(uri);
    pool = warren.pool();
    tasks = warren.stored();
  }

  private static EmbeddedWorker worker() {
    RUNS.clear();
    BROKEN.clear();
    RELEASE.drainPermits();
    return WorkerProcess.on(uri)
        .queue("tasks")
        .concurrency(1)
        .set("warren.worker.drain-timeout", "30s")
        .running(BatchWorker.class)
        .startEmbedded();
  }

  private static List<AsyncResult<String>> submit(TaskRef<String> task, String... texts) {
    return Stream.of(texts).map(text -> pool.applyAsync(task, text)).toList();
  }

  /** The value of each, or the message of its failure. */
  private static List<String> ends(List<AsyncResult<String>> handles) throws Exception {
    List<String> ends = new ArrayList<>();
    for (AsyncResult<String> handle : handles) {
      try {
        ends.add(handle.get(Deadline.HEALED));
      } catch (TaskFailedException e) {
        ends.add(e.remoteType() + ": " + e.remoteMessage());
      } catch (TaskRevokedException e) {
        ends.add("revoked");
      }
    }
    return ends;
  }

  @Test
  void directStoredLimitedAndRestCallsRunTogetherAndEachGetsItsOwnResult() throws Exception {
    String posted =
        producer
            .rest()
            .post("/api/v1/tasks", Map.of("task", "b.upper", "args", List.of("rest")))
            .json()
            .path("id")
            .asString();

    assertThat(
            ends(
                List.of(
                    pool.applyAsync(UPPER, "direct"),
                    tasks.result(tasks.enqueue(UPPER.with().kwarg("texts", "stored"))),
                    tasks.result(tasks.enqueue(UPPER.with("limited").limits("four"))),
                    tasks.result(TaskId.of(posted, UPPER)))))
        .containsExactly("DIRECT", "STORED", "LIMITED", "REST");
    assertThat(RUNS).hasSize(1);
  }

  @Test
  void aLoneCallDoesNotWaitForEver() throws Exception {
    assertThat(ends(submit(SMALL, "alone"))).containsExactly("ALONE");
    assertThat(pool.stub(BatchWork.Lengths.class).length("typed")).isEqualTo(5);
  }

  @Test
  void twoNamesThatShareAWorkerBothFillTheirBatches() throws Exception {
    List<AsyncResult<String>> patient = new ArrayList<>();
    List<AsyncResult<String>> upper = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      patient.add(pool.applyAsync(PATIENT, "a"));
      upper.add(pool.applyAsync(UPPER, "b"));
    }

    assertThat(ends(patient)).containsOnly("of 4");
    assertThat(ends(upper)).containsOnly("B");
    assertThat(RUNS).hasSize(3);
  }

  @Test
  void aParameterThatIsNoListSplitsBatches() throws Exception {
    assertThat(
            ends(
                Stream.of("x", "y", "x", "y")
                    .map(tag -> pool.applyAsync(TAGGED, tag, tag))
                    .toList()))
        .containsExactly("x[x, x]", "y[y, y]", "x[x, x]", "y[y, y]");
  }

  @Test
  void aBatchRunsInTheContextOfItsCalls() throws Exception {
    Function<String, AsyncResult<String>> of =
        tenant -> pool.applyAsync(TENANT.with(1).header("tenant", tenant));

    assertThat(ends(Stream.of("a", "b", "a", "b").map(of).toList()))
        .containsExactly("a in a", "b in b", "a in a", "b in b");
  }

  @Test
  void aBatchClosesAtItsBytesAndAStopRunsTheOpenOne() throws Exception {
    String large = "x".repeat(1200);
    List<AsyncResult<String>> three = submit(PATIENT, large, large, large);
    Deadline.await(
        "two have run",
        Deadline.TASK,
        () -> three.stream().filter(AsyncResult::isReady).count() == 2);

    worker.close();

    assertThat(ends(three)).containsExactlyInAnyOrder("of 2", "of 2", "of 1");
  }

  @Test
  void anItemThatThrowsIsFoundByHalving() throws Exception {
    assertThat(ends(submit(UPPER, "a", "throw", "c", "d")))
        .containsExactly("A", "IllegalArgumentException: poison", "C", "D");
    assertThat(RUNS).map(List::size).containsExactlyInAnyOrder(4, 2, 2, 1, 1);
  }

  @Test
  void anItemFailsAloneAndIsRetriedAlone() throws Exception {
    BROKEN.add("b");
    List<AsyncResult<String>> first = new ArrayList<>(submit(UPPER, "flaky", "b", "c"));
    first.add(pool.applyAsync(UPPER, List.of("no text")));

    assertThat(ends(first.subList(1, 4)))
        .satisfiesExactly(
            end -> assertThat(end).isEqualTo("IllegalStateException: b is broken"),
            end -> assertThat(end).isEqualTo("C"),
            end -> assertThat(end).contains("argument 'texts' cannot be a String"));
    assertThat(ends(submit(UPPER, "e", "f", "g"))).containsExactly("E", "F", "G");
    assertThat(first.get(0).get(Deadline.TASK)).isEqualTo("FLAKY");
    assertThat(RUNS).map(List::size).containsExactly(3, 4);
  }

  @Test
  void retriesFillTheirBatch() throws Exception {
    assertThat(ends(submit(UPPER, "flaky", "flaky", "flaky", "flaky"))).containsOnly("FLAKY");
    assertThat(RUNS).map(List::size).containsExactly(4, 4);
  }

  @Test
  void aWrongNumberOfResultsAndDoNotRetryFailAllCallsWithoutAnotherRun() throws Exception {
    assertThat(ends(submit(UPPER, "a", "drop", "c", "d")))
        .allMatch(end -> end.contains("returned 3 results for 4 calls"));
    assertThat(ends(submit(UPPER, "a", "no", "c", "d"))).containsOnly("DoNotRetry: all of them");
    assertThat(RUNS).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCallThatIsCancelledInItsOpenBatchNeverRunsAndHasNoAttempt(boolean isClaimed)
      throws Exception {
    TaskCall<String> call = UPPER.with("unwanted");
    TaskId<String> id = tasks.enqueue(isClaimed ? call.limits("four") : call);
    Deadline.await(
        "it waits", Deadline.TASK, () -> tasks.find(id).orElseThrow().startedAt() != null);

    tasks.cancel(id);

    assertThat(ends(List.of(tasks.result(id)))).containsExactly("revoked");
    assertThat(tasks.find(id).orElseThrow().attempts()).isZero();
    assertThat(tasks.find(id).orElseThrow().startedAt()).isNull();
    assertThat(ends(submit(UPPER, "a", "b", "c", "d"))).containsExactly("A", "B", "C", "D");
    assertThat(RUNS).singleElement().asInstanceOf(InstanceOfAssertFactories.LIST).hasSize(4);
  }

  @Test
  void aCallThatExpiresInItsOpenBatchNeverRuns() throws Exception {
    Instant expires = Instant.now().plusSeconds(3);
    List<AsyncResult<String>> all = new ArrayList<>();
    all.add(tasks.result(tasks.enqueue(UPPER.with("late").limits("four").expiresAt(expires))));
    all.add(tasks.result(tasks.enqueue(UPPER.with("late").expiresAt(expires))));
    all.add(pool.applyAsync(UPPER.with("late").expiresAt(expires)));
    Deadline.await("they have expired", Deadline.TASK, () -> Instant.now().isAfter(expires));

    all.add(submit(UPPER, "a", "b", "c", "d").get(0)); // fills a batch, whatever has reached it

    assertThat(ends(all)).containsExactly("revoked", "revoked", "revoked", "A");
    assertThat(RUNS).noneMatch(run -> run.contains("late"));
    assertThat(all.subList(0, 2))
        .map(late -> tasks.find(TaskId.of(late.id(), UPPER)).orElseThrow().attempts())
        .containsOnly(0);
  }

  @Test
  void aRunningBatchIsInterruptedOnceAllItsCallsAreCancelled() throws Exception {
    List<TaskId<String>> ids =
        tasks.enqueueAll(Collections.nCopies(4, UPPER.with("hold").limits("four")));
    Deadline.await("it runs", Deadline.TASK, RELEASE::hasQueuedThreads);

    ids.forEach(tasks::cancel);

    assertThat(ends(ids.stream().map(tasks::result).toList())).containsOnly("revoked");
    assertThat(RELEASE.hasQueuedThreads()).isFalse();
    assertThat(ids).map(id -> tasks.find(id).orElseThrow().attempts()).containsOnly(1);
  }

  @Test
  void theCallThatExceedsTheTimeLimitIsTheOnlyOneThatFails() throws Exception {
    assertThat(
            ends(
                Stream.of("a", "hold", "c", "d")
                    .map(text -> pool.applyAsync(UPPER.with(text).timeLimit(Duration.ofSeconds(1))))
                    .toList()))
        .map(end -> end.replaceFirst(":.*", ""))
        .containsExactly("A", "TimeLimitExceeded", "C", "D");
  }

  @Test
  void theItemsOfAMapRunInBatchesToo() throws Exception {
    assertThat(pool.map(UPPER, List.of("a", "b", "c", "d", "e", "f", "g", "h"), 8))
        .containsExactly("A", "B", "C", "D", "E", "F", "G", "H");
    assertThat(RUNS).map(List::size).containsExactly(4, 4);
  }

  @Test
  void aLimitCountsTheCallsOfABatch() throws Exception {
    List<TaskId<String>> ids =
        tasks.enqueueAll(Collections.nCopies(8, SMALL.with("a").limits("two")));

    assertThat(ends(ids.stream().map(tasks::result).toList())).containsOnly("A");
    assertThat(RUNS).allMatch(run -> run.size() <= 2);
  }

  @Test
  void eachStoredCallKeepsItsOwnRecord() throws Exception {
    BROKEN.add("b");
    List<TaskId<String>> ids =
        tasks.enqueueAll(Stream.of("a", "b", "flaky", "d").map(SMALL::with).toList());

    assertThat(ends(ids.stream().map(tasks::result).toList()))
        .containsExactly("A", "IllegalStateException: b is broken", "FLAKY", "D");
    assertThat(ids).map(id -> tasks.find(id).orElseThrow().attempts()).containsExactly(1, 1, 2, 1);
  }
}
