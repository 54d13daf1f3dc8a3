package dev.warren.it.batch;

import static dev.warren.it.batch.BatchWork.ALL_OF;
import static dev.warren.it.batch.BatchWork.BROKEN;
import static dev.warren.it.batch.BatchWork.RUNS;
import static dev.warren.it.batch.BatchWork.SMALL;
import static dev.warren.it.batch.BatchWork.TAGGED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.warren.ProgressBar;
import dev.warren.ResultStream;
import dev.warren.Shared;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.it.journal.Journal;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.payload.BlobCodec;
import dev.warren.payload.FolderBlobStore;
import dev.warren.wire.TaskError;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.plain.Worker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maps that an engine on PostgreSQL keeps. */
@Tag(Ci.EACH_VERSION)
class StoredMapTest {
  @TempDir private static Path blobs;
  private static String uri;
  @AutoClose private static EmbeddedProducer producer;

  @SuppressWarnings("UnusedVariable") // it only has to run
  @AutoClose
  private static EmbeddedWorker worker;

  @AutoClose private static Warren warren;
  private static StoredTasks tasks;

  @BeforeAll
  static void start() {
    uri = TestBroker.shared().newVirtualHost();
    producer =
        ProducerProcess.on(uri)
            .queue("tasks")
            .set("warren.limits.closed.concurrent", 0)
            .set("warren.queues.deployed.max-length", 10)
            .database(TestPostgres.shared().newDatabase(), TestPostgres.USER, TestPostgres.PASSWORD)
            .startEmbedded();
    worker =
        WorkerProcess.on(uri)
            .queue("tasks")
            .set("warren.payloads.blobs.folder", blobs)
            .running(BatchWorker.class)
            .startEmbedded();
    warren = Warren.connect(uri).codec(new BlobCodec(new FolderBlobStore(blobs)));
    tasks = warren.stored();
  }

  @BeforeEach
  void mend() {
    RUNS.clear();
    BROKEN.clear();
  }

  private static void deleteBlobs() throws IOException {
    try (Stream<Path> files = Files.list(blobs)) {
      for (Path blob : files.toList()) {
        Files.delete(blob);
      }
    }
  }

  /** The value of each item, or the type of its failure. */
  private static List<String> ends(StoredMap<String> map) throws Exception {
    List<String> ends = new ArrayList<>();
    try (ResultStream<String> results = map.results()) {
      while (results.hasNext()) {
        try {
          ends.add(results.next(Deadline.TASK));
        } catch (TaskFailedException e) {
          ends.add(e.remoteType());
        } catch (TaskRevokedException e) {
          ends.add("revoked");
        }
      }
    }
    return ends;
  }

  @Test
  void itemsOfManyPagesComeBackInOrderToAnotherClientAndFromAnyIndex() throws Exception {
    List<String> items = IntStream.range(0, 3000).mapToObj(i -> "x".repeat(200) + i).toList();
    String id = tasks.map(SMALL, items).id();

    try (Warren other = Warren.connect(uri)) {
      StoredMap<String> map = other.stored().findMap(id, SMALL).orElseThrow();

      assertThat(ends(map)).isEqualTo(items.stream().map(String::toUpperCase).toList());
      assertThat(map.results(2999).stream()).singleElement().asString().endsWith("X2999");
      assertThat(map.await(Deadline.TASK)).isEqualTo(new StoredMap.Status(3000, 3000, 0, true));
    }
    assertThat(producer.rest().get("/api/v1/groups/" + id).json().path("state").asString())
        .isEqualTo("SUCCEEDED");
  }

  @Test
  void theItemsThatABatchHasFinishedBehindFailedOnesDoNotRunAgain() throws Exception {
    BROKEN.addAll(List.of("x", "y"));

    StoredMap<String> map =
        tasks.map(SMALL.with(), List.of("flaky", "a", "x", "b", "c", "y", "d"), 7);

    assertThat(ends(map))
        .containsExactly(
            "FLAKY", "A", "IllegalStateException", "B", "C", "IllegalStateException", "D");
    assertThat(RUNS.stream().flatMap(List::stream)).containsOnlyOnce("a", "b", "c", "d");
  }

  @Test
  void aRetryLaterOfAWholeBatchUsesARetryOfEachOfItsItems() throws Exception {
    List<String> items = List.of("a", "b", "c", "busy", "d");

    assertThat(ends(tasks.map(SMALL.with(), items, 5)))
        .containsExactly("RetryLater", "RetryLater", "RetryLater", "RetryLater", "D");
    assertThat(RUNS).containsExactly(items.subList(0, 4), items.subList(0, 4), List.of("d"));
  }

  @Test
  void aRetryLaterOfOneItemCountsAlsoBehindAFailedItem() throws Exception {
    assertThat(ends(tasks.map(SMALL.with(), List.of("soon1", "soon2", "a"), 3)))
        .containsExactly("RetryLater", "RetryLater", "A");
    assertThat(RUNS.stream().flatMap(List::stream))
        .containsExactlyInAnyOrder("soon1", "soon1", "soon2", "soon2", "a");
  }

  @Test
  void aCallerThatComesBackFindsItsMapAndReadsNoItem() throws Exception {
    TaskCall<String> call = SMALL.with().idempotencyKey("again");
    Iterable<String> diesMidway =
        () -> Stream.iterate(0, i -> i + 1).map(i -> "x".repeat(100_000) + 1 / (5 - i)).iterator();
    assertThatThrownBy(() -> tasks.map(call, diesMidway)).isInstanceOf(ArithmeticException.class);
    StoredMap<String> map = tasks.map(call, List.of("a", "b"));

    assertThat(tasks.map(call, diesMidway).id()).isEqualTo(map.id());
    assertThat(ends(map)).containsExactly("A", "B");
    assertThat(RUNS.stream().flatMap(List::stream)).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void aKeyWithOtherItemsIsRefusedAndNamesItsMap() throws Exception {
    TaskCall<String> call = SMALL.with().idempotencyKey("other");
    StoredMap<String> map = tasks.map(call, List.of("a", "b"));

    assertThatThrownBy(() -> tasks.map(call, List.of("a", "c")))
        .isInstanceOf(TaskRefusedException.class)
        .hasMessageContaining(map.id());
    assertThatThrownBy(() -> tasks.map(call, List.of("b", "a")))
        .isInstanceOf(TaskRefusedException.class);
    assertThat(tasks.map(call, List.of("a", "b")).id()).isEqualTo(map.id());
    assertThat(ends(map)).containsExactly("A", "B");
  }

  @Test
  void onlyTheFailedItemsRunAgainAndOnlyOnce() throws Exception {
    BROKEN.addAll(List.of("b", "e"));
    StoredMap<String> map = tasks.map(SMALL.with(), List.of("a", "b", "c", "d", "e"), 2);
    assertThat(ends(map))
        .containsExactly("A", "IllegalStateException", "C", "D", "IllegalStateException");
    assertThat(map.await(Deadline.TASK).failed()).isEqualTo(2);
    mend();

    StoredMap<String> again = map.retryFailed();

    assertThat(ends(again)).containsExactly("B", "E");
    assertThat(map.retryFailed().id()).isEqualTo(again.id());
    assertThat(RUNS).containsExactly(List.of("b", "e"));
    assertThat(ends(again.retryFailed())).isEmpty();
  }

  @Test
  void theItemsBeforeOneThatCannotBeDecodedKeepTheirResults() throws Exception {
    try (Shared<String> gone = warren.pool().share("gone")) {
      deleteBlobs();

      assertThat(ends(tasks.map(SMALL.with(), List.of("a", "b", gone), 3)))
          .containsExactly("A", "B", TaskError.NOT_DECODABLE);
    }
  }

  @Test
  @SuppressWarnings("try") // the workers only have to run
  void aWorkerThatShutsDownInAChunkLeavesOnlyItsUnfinishedItems() throws Exception {
    WorkerProcess.Spec other =
        WorkerProcess.on(uri)
            .queue("deployed")
            .set("warren.worker.drain-timeout", "1ms")
            .running(BatchWorker.class);
    StoredMap<String> map;
    try (EmbeddedWorker old = other.startEmbedded()) {
      map =
          tasks.map(SMALL.with().onQueue("deployed"), List.of("a", "b", "c", "d", "deaf", "e"), 6);
      Deadline.await("its second batch runs", Deadline.TASK, BatchWork.RELEASE::hasQueuedThreads);
    }
    BatchWork.RELEASE.release();

    try (EmbeddedWorker next = other.startEmbedded()) {
      assertThat(ends(map)).containsExactly("A", "B", "C", "D", "DEAF", "E");
    }
    assertThat(RUNS.stream().flatMap(List::stream)).containsOnlyOnce("a", "b", "c", "d");
  }

  @Test
  @SuppressWarnings("try") // the worker only has to run
  void aChunkKeepsItsFinishedItemsWhenItsWorkerKillsTheChild(@TempDir Path folder)
      throws Exception {

    List<String> items = List.of("a", "b", "hang", "c");
    Journal cancelled = Journal.at(folder + "/cancelled");
    Journal stopped = Journal.at(folder + "/stopped");
    StoredMap<String> map;
    try (Worker old = impatientWorker()) {
      map = hanging(cancelled, items);
      map.cancel();
      assertThat(ends(map)).containsExactly("a", "b", "revoked", "revoked");

      map = hanging(stopped, items);
    }

    try (Worker next = impatientWorker()) {
      assertThat(ends(map)).isEqualTo(items);
      assertThat(stopped.begun()).containsExactly("a", "b", "hang", "hang", "c");

      var limited =
          BatchWork.NOTED
              .with(folder + "/limited")
              .onQueue("deployed")
              .timeLimit(Duration.ofSeconds(3));
      assertThat(ends(tasks.map(limited, items.subList(0, 3), 3)))
          .containsExactly("a", "b", "TimeLimitExceeded");
    }
  }

  @Test
  @SuppressWarnings("try") // the worker only has to run
  void anItemThatKillsItsChildFailsAloneAndNoFinishedItemRunsAgain(@TempDir Path folder)
      throws Exception {
    Journal journal = Journal.at(folder + "/halted");
    List<String> items = List.of("a", "halt", "b");
    try (Worker own = impatientWorker()) {
      assertThat(
              ends(tasks.map(BatchWork.NOTED.with(journal.file()).onQueue("deployed"), items, 3)))
          .containsExactly("a", "WorkerLostError", "b");
      assertThat(journal.begun()).containsOnlyOnce("a", "b");

      Journal batches = Journal.at(folder + "/batches");
      List<String> paths =
          Stream.of("a", "halt", "b", "c").map(item -> batches.file() + "/" + item).toList();
      assertThat(ends(tasks.map(BatchWork.NOTED_BATCH.with().onQueue("deployed"), paths, 4)))
          .containsExactly("A", "WorkerLostError", "B", "C");
      assertThat(batches.begun()).containsExactly("a+halt", "a", "halt", "halt", "b", "c");
    }
  }

  @Test
  void theRetryOfAnItemThatHasTimedOutRunsWithoutItsBatch() throws Exception {
    var limited = SMALL.with().softTimeLimit(Duration.ofSeconds(1));

    assertThat(ends(tasks.map(limited, List.of("hold", "a"), 2)))
        .containsExactly("SoftTimeLimitExceeded", "A");
    assertThat(RUNS)
        .containsExactly(List.of("hold", "a"), List.of("hold"), List.of("hold"), List.of("a"));
  }

  @Test
  void afterAStuckBatchOnlyTheItemAtFaultFails() throws Exception {
    List<String> items = List.of("frozen", "a", "b", "c", "d", "e");
    try {
      assertThat(ends(tasks.map(SMALL.with().timeLimit(Duration.ofSeconds(2)), items, 6)))
          .containsExactly("TimeLimitExceeded", "A", "B", "C", "D", "E");
    } finally {
      BatchWork.RELEASE.release(BatchWork.RELEASE.getQueueLength());
      Deadline.await("the batch ends", Deadline.TASK, () -> !BatchWork.RELEASE.hasQueuedThreads());
    }
  }

  @Test
  @SuppressWarnings("try") // the workers only have to run
  void aShutdownThatLeavesAThreadBehindKeepsTheFinishedItemsOfItsChunk() throws Exception {
    StoredMap<String> map;
    try (Worker old = impatientWorker()) {
      map = tasks.map(SMALL.with().onQueue("deployed"), List.of("a", "b", "c", "d", "stuck"), 5);
      Deadline.await("its second batch runs", Deadline.TASK, () -> RUNS.contains(List.of("stuck")));
    } finally {
      BatchWork.UNSTUCK.complete(true);
    }

    try (Worker next = impatientWorker()) {
      assertThat(ends(map)).containsExactly("A", "B", "C", "D", "STUCK");
    }
    assertThat(RUNS.stream().flatMap(List::stream)).containsOnlyOnce("a", "b", "c", "d");
  }

  private static Worker impatientWorker() {
    return Worker.builder(uri)
        .register(new BatchWork())
        .properties(
            WorkerProperties.defaults()
                .withQueue("deployed")
                .withConcurrency(1)
                .withMaxLostAttempts(2)
                .withDrainTimeout(Duration.ofMillis(1)))
        .start();
  }

  private static StoredMap<String> hanging(Journal journal, List<String> items) {
    StoredMap<String> map =
        tasks.map(BatchWork.NOTED.with(journal.file()).onQueue("deployed"), items, items.size());
    Deadline.await("an item hangs", Deadline.APP_START, () -> journal.begun().contains("hang"));
    awaitPart(map, "STARTED");
    return map;
  }

  @Test
  void aCancelledChunkKeepsTheItemsThatHaveFinished() throws Exception {

    StoredMap<String> map = tasks.map(SMALL.with(), List.of("a", "b", "c", "d", "hold", "e"), 6);
    awaitHeld(map);

    map.cancel();

    assertThat(map.await(Deadline.TASK).failed()).isEqualTo(2);
    assertThat(ends(map)).containsExactly("A", "B", "C", "D", "revoked", "revoked");
    BatchWork.RELEASE.release();
    assertThat(ends(map.retryFailed())).containsExactly("HOLD", "E");
  }

  @Test
  void aCancelledChunkBeginsNoItemBehindOneThatSwallowsTheInterrupt() throws Exception {
    StoredMap<String> map = tasks.map(SMALL.with(), List.of("deaf", "a", "b", "c", "d"), 5);
    awaitHeld(map);

    map.cancel();

    assertThat(ends(map)).endsWith("undone", "revoked");
    assertThat(RUNS).hasSize(1);
  }

  private static void awaitHeld(StoredMap<String> map) {
    Deadline.await("a batch holds", Deadline.TASK, BatchWork.RELEASE::hasQueuedThreads);
    awaitPart(map, "STARTED");
  }

  private static void awaitPart(StoredMap<String> map, String state) {
    String search = "/api/v1/tasks?state=" + state + "&group=" + map.id();
    Deadline.await(
        "a part is " + state,
        Deadline.TASK,
        () -> !producer.rest().get(search).json().path("tasks").isEmpty());
  }

  @Test
  void aCancelledChunkKeepsTheResultsThatWaitBehindARetry() throws Exception {
    String large = "b".repeat(50_000); // the third no longer fits the index
    StoredMap<String> map = tasks.map(SMALL.with(), List.of("later", large, large, large, "d"), 5);
    awaitPart(map, "RETRYING");

    map.cancel();

    assertThat(map.await(Deadline.TASK).failed()).isEqualTo(2);
    String value = "B".repeat(50_000);
    assertThat(ends(map)).containsExactly("revoked", value, value, value, "revoked");
    assertThat(
            producer
                .rest()
                .get("/api/v1/groups/" + map.id() + "/results")
                .json()
                .findValuesAsString("state"))
        .containsExactly("REVOKED", "SUCCEEDED", "SUCCEEDED", "SUCCEEDED", "REVOKED");
  }

  @Test
  void aCancelledMapEndsItsStreamAndWakesTheDurableTaskThatAwaitsIt() throws Exception {
    StoredMap<String> map = tasks.map(SMALL.with().limits("closed"), List.of("a", "b"));
    TaskId<Object> waiting = tasks.enqueue(ALL_OF.with(map.id()));
    assertThatThrownBy(() -> map.results().next(Duration.ZERO))
        .isInstanceOf(TimeoutException.class);
    assertThatThrownBy(map::retryFailed).hasMessageContaining("has not finished");
    Deadline.await(
        "it waits", Deadline.TASK, () -> tasks.find(waiting).orElseThrow().startedAt() != null);

    assertThat(map.cancel()).isTrue();

    assertThat(ends(map)).containsExactly("revoked", "revoked");
    assertThat(tasks.result(waiting).get(Deadline.TASK))
        .isEqualTo(Map.of("items", 2, "done", 2, "failed", 2, "isFinished", true));
    assertThat(map.cancel()).isFalse();
    assertThat(RUNS).isEmpty();
  }

  @Test
  void itemsFollowTheArgumentsOfTheCallWhichMayBeShared() throws Exception {
    try (Shared<String> tag = warren.pool().share("t")) {
      assertThat(ends(tasks.map(TAGGED.with(tag), List.of("a", "b"), 2)))
          .containsExactly("t[a, b]", "t[a, b]");
    }
    assertThat(blobs).isNotEmptyDirectory(); // the stored map still has the value
    try (Warren without = Warren.connect(uri)) {
      assertThatThrownBy(() -> without.pool().share("t"))
          .hasMessageContaining("needs a blob store");
    }
  }

  @Test
  void eachItemOfABatchFailsAndIsRetriedByItselfAndNoOtherRunsAgain() throws Exception {
    BROKEN.add("b");

    assertThat(ends(tasks.map(SMALL, List.of("flaky", "b", "c", "d"))))
        .containsExactly("FLAKY", "IllegalStateException", "C", "D");
    assertThat(RUNS.stream().flatMap(List::stream))
        .containsExactlyInAnyOrder("flaky", "flaky", "b", "c", "d");
  }

  @Test
  void largeResultsFitAlsoInAChunk() {
    TaskRef<String> large = TaskRef.of("b.large", String.class);
    List<Integer> lengths = IntStream.range(50_000, 50_040).boxed().toList();

    assertThat(tasks.map(large, lengths).results().stream().map(String::length)).isEqualTo(lengths);
    assertThat(tasks.map(large.with(), lengths, 100).results().stream().map(String::length))
        .isEqualTo(lengths);
  }

  @Test
  void anErrorHidesTheSecretsOfASharedValueAndNamesItsClose() {
    TaskRef<Object> login = TaskRef.of("b.login", Object.class);
    Shared<?> closed = warren.pool().share(new BatchWork.Account("ann", "hunter22"));
    closed.close();

    try (Shared<?> account = warren.pool().share(new BatchWork.Account("ann", "hunter22"))) {
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> warren.pool().applyAsync(login.with(account)).get(Deadline.TASK))
            .hasMessageContaining("password=[secret]");
      }
    }
    assertThatThrownBy(() -> warren.pool().applyAsync(login.with(closed)).get(Deadline.TASK))
        .hasMessageContaining("close it only after");
  }

  @Test
  void aWrongMapIsRefusedBeforeAnItemIsRead() {
    Iterable<String> unread = () -> Stream.<String>generate(() -> fail("read")).iterator();

    assertThatThrownBy(() -> tasks.map(SMALL.with().onQueue("typo"), unread))
        .isInstanceOf(TaskRefusedException.class)
        .hasMessageContaining("queue");
    assertThatThrownBy(() -> tasks.map(SMALL.with(), unread, 1001))
        .hasMessageContaining("1 to 1000");
    assertThatThrownBy(() -> tasks.map(SMALL.with().kwarg("a", 1), unread))
        .hasMessageContaining("keyword");
    assertThat(tasks.findMap(UUID.randomUUID().toString(), SMALL)).isEmpty();
    assertThatThrownBy(() ->
            tasks
                .result(tasks.enqueue(StoredMap.end(UUID.randomUUID().toString())))
                .get(Deadline.TASK))
        .hasMessageContaining("no map has the id");
  }

  @Test
  void aRunningMapShowsItsProgressAndFirstResultsAndADurableTaskAwaitsTheRest() throws Exception {
    StoredMap<String> map = tasks.map(SMALL.with(), List.of("a", "b", "hold"), 2);
    TaskId<Object> waiting = tasks.enqueue(ALL_OF.with(map.id()));

    assertThat(map.results().stream().limit(2)).containsExactly("A", "B");
    assertThat(map.status()).isEqualTo(new StoredMap.Status(3, 2, 0, false));
    BatchWork.RELEASE.release();

    assertThat(ProgressBar.await(map)).isEqualTo(new StoredMap.Status(3, 3, 0, true));
    assertThat(tasks.result(waiting).get(Deadline.TASK))
        .isEqualTo(Map.of("items", 3, "done", 3, "failed", 0, "isFinished", true));
  }

  @Test
  @SuppressWarnings("StreamToIterable") // a map reads its items once
  void aMapMayHaveMoreItemsThanAGroupOfTheRestApi() throws Exception {
    StoredMap<Integer> map =
        tasks.map(
            BatchWork.LENGTH.with(), Stream.generate(() -> "ab").limit(100_001)::iterator, 1000);

    assertThat(map.await(Deadline.HEALED))
        .isEqualTo(new StoredMap.Status(100_001, 100_001, 0, true));
    assertThat(map.results().stream().filter(Integer.valueOf(2)::equals).count())
        .isEqualTo(100_001);
  }
}
